// The 64-bit hash of GCC's library. <__functional/hash.h> includes this in its namespace (`wide-types.ts`).
using __wide_hash_t = unsigned long long;

inline __wide_hash_t __hash_bytes(const void* __bytes, size_t __length, __wide_hash_t __seed = 0xc70f6907) {
  constexpr __wide_hash_t __factor = 0xc6a4a7935bd1e995;
  const auto __mixed = [](__wide_hash_t __x) { return __x ^ __x >> 47; };
  const char* __at = static_cast<const char*>(__bytes);
  __wide_hash_t __hash = __seed ^ __length * __factor, __word = 0;
  for (; __length >= 8; __length -= 8, __at += 8) {
    __builtin_memcpy(&__word, __at, 8);
    __hash = (__hash ^ __mixed(__word * __factor) * __factor) * __factor;
  }
  if (__length != 0) {
    __word = 0;
    for (size_t __i = 0; __i < __length; ++__i) __word |= __wide_hash_t(static_cast<unsigned char>(__at[__i])) << 8 * __i;
    __hash = (__hash ^ __word) * __factor;
  }
  return __mixed(__mixed(__hash) * __factor);
}

/** For `vector<bool>`: the whole words of 64 bits, and then the other bits. */
inline __wide_hash_t __hash_bits(const void* __bits, size_t __count) {
  const size_t __whole = __count / 64 * 8, __rest = __count % 64;
  if (__count == 0) return 0;
  const __wide_hash_t __hash = __whole == 0 ? 0xc70f6907 : std::__hash_bytes(__bits, __whole);
  if (__rest == 0) return __hash;
  __wide_hash_t __word = 0;
  __builtin_memcpy(&__word, static_cast<const char*>(__bits) + __whole, (__rest + 7) / 8);
  __word &= ~(~0ull << __rest);
  return std::__hash_bytes(&__word, (__rest + 7) / 8, __hash);
}
