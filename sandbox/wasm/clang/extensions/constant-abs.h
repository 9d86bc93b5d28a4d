// GCC computes these at compile time. clang prefers an overload with `enable_if` to the library's.
#pragma clang system_header
#include <cmath>
#include <cstdlib>

#define __CONSTANT(T, NAME, VALUE) \
  constexpr T NAME(T x) __attribute__((enable_if(true, ""))) { return VALUE; }
__CONSTANT(int, abs, __builtin_abs(x))
__CONSTANT(long, abs, __builtin_labs(x))
__CONSTANT(long long, abs, __builtin_llabs(x))
__CONSTANT(float, abs, __builtin_fabsf(x))
__CONSTANT(double, abs, __builtin_fabs(x))
__CONSTANT(long double, abs, __builtin_fabsl(x))
__CONSTANT(long, labs, __builtin_labs(x))
__CONSTANT(long long, llabs, __builtin_llabs(x))
__CONSTANT(float, fabs, __builtin_fabsf(x))
__CONSTANT(double, fabs, __builtin_fabs(x))
__CONSTANT(long double, fabs, __builtin_fabsl(x))
__CONSTANT(long double, fabsl, __builtin_fabsl(x))
#undef __CONSTANT

namespace std {
using ::abs, ::labs, ::llabs, ::fabs, ::fabsl;
}
