// `sfmt19937` of <ext/random>: the SIMD-oriented Fast Mersenne Twister of Saito and Matsumoto, with their parameters.
#pragma clang system_header
#include <cstdint>
#include <cstring>

namespace __gnu_cxx {

template <class Result>
class __fast_twister {
 public:
  using result_type = Result;
  static constexpr Result default_seed = 5489;
  static constexpr Result min() { return 0; }
  static constexpr Result max() { return ~Result(0); }

  explicit __fast_twister(Result value = default_seed) { seed(value); }

  void seed(Result value = default_seed) {
    words_[0] = uint32_t(value);
    for (uint32_t i = 1; i < WORDS; i++) words_[i] = 1812433253 * (words_[i - 1] ^ words_[i - 1] >> 30) + i;
    // The period is full only if this parity is odd.
    if (!__builtin_parity((words_[0] & 1) ^ (words_[3] & 0x13c9e684))) words_[0] ^= 1;
    next_ = WORDS;
  }

  Result operator()() {
    if (next_ == WORDS) refill();
    Result result;
    std::memcpy(&result, words_ + next_, sizeof result);
    next_ += sizeof result / sizeof *words_;
    return result;
  }

  void discard(unsigned long long count) {
    while (count-- > 0) (*this)();
  }

 private:
  static constexpr int WORDS = 624;

  /** The state consists of blocks of four words. Each is renewed from itself, a distant one and the two before it. */
  void refill() {
    constexpr uint32_t MASK[] = {0xdfffffef, 0xddfecb7f, 0xbffaffff, 0xbffffff6};
    const uint32_t *older = words_ + WORDS - 8, *last = words_ + WORDS - 4;
    for (int at = 0; at < WORDS; at += 4) {
      uint32_t* own = words_ + at;
      const uint32_t* distant = words_ + (at + 4 * 122) % WORDS;
      for (int i = 3; i >= 0; i--) {
        const uint32_t up = own[i] << 8 | (i > 0 ? own[i - 1] >> 24 : 0);
        const uint32_t down = older[i] >> 8 | (i < 3 ? older[i + 1] << 24 : 0);
        own[i] ^= up ^ (distant[i] >> 11 & MASK[i]) ^ down ^ last[i] << 18;
      }
      older = last;
      last = own;
    }
    next_ = 0;
  }

  uint32_t words_[WORDS];
  int next_;
};

using sfmt19937 = __fast_twister<uint32_t>;
using sfmt19937_64 = __fast_twister<uint64_t>;

}  // namespace __gnu_cxx
