// `abs` of the numbers of 128 bits.
#pragma clang system_header
#include <cstdlib>
#include <type_traits>

// The empty pack makes any `abs` of the program's own the better match.
template <class T, class... None,
          std::enable_if_t<(std::is_same_v<T, __int128> || std::is_same_v<T, __float128>) && sizeof...(None) == 0, int> = 0>
constexpr T abs(T x, None...) {
  if constexpr (std::is_same_v<T, __int128>) return x < 0 ? -x : x;
  else return __builtin_fabsf128(x);
}

namespace std {
using ::abs;

#ifdef _LIBCPP_COMPLEX
// The library's own version calls `abs`, and cannot see the one above.
template <>
inline _LIBCPP_CONSTEXPR_SINCE_CXX20 __int128 norm(const complex<__int128>& z) {
  return z.real() * z.real() + z.imag() * z.imag();
}
#endif
}  // namespace std
