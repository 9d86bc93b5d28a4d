// GCC's internal versions of <bit>. Unlike the standard's, they take signed numbers too, whose sign bit does not count.
#pragma clang system_header
#include <bit>
#include <limits>
#include <type_traits>

namespace std {

// libc++ has these four for unsigned numbers.
#define __SIGNED(T)                                                                                  \
  constexpr int __countl_zero(signed T x) noexcept { return __builtin_clzg((unsigned T)x, int(sizeof x * 8)) - 1; } \
  constexpr int __countr_zero(signed T x) noexcept { return __builtin_ctzg((unsigned T)x, int(sizeof x * 8) - 1); } \
  constexpr int __popcount(signed T x) noexcept { return __builtin_popcountg((unsigned T)x); }       \
  constexpr signed T __bit_ceil(signed T x) noexcept { return std::__bit_ceil((unsigned T)x); }
__SIGNED(char) __SIGNED(short) __SIGNED(int) __SIGNED(long) __SIGNED(long long) __SIGNED(__int128)
#undef __SIGNED

template <class T>
constexpr int __bit_width(T x) noexcept {
  return numeric_limits<T>::digits - std::__countl_zero(x);
}

template <class T>
constexpr T __bit_floor(T x) noexcept {
  return x == 0 ? 0 : T(1) << (std::__bit_width(x) - 1);
}

template <class T>
constexpr bool __has_single_bit(T x) noexcept {
  return std::__popcount(x) == 1;
}

template <class T>
constexpr int __countl_one(T x) noexcept {
  return std::__countl_zero(T(~x));
}

template <class T>
constexpr int __countr_one(T x) noexcept {
  return std::__countr_zero(T(~x));
}

template <class T>
constexpr T __rotl(T x, int count) noexcept {
  constexpr int bits = numeric_limits<T>::digits;
  const int left = (count % bits + bits) % bits;
  return left == 0 ? x : T(x << left | x >> (bits - left));
}

template <class T>
constexpr T __rotr(T x, int count) noexcept {
  return std::__rotl(x, -(count % numeric_limits<T>::digits));
}

}  // namespace std
