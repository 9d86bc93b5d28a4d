// Mathematical functions that can be evaluated at compile time, as GCC evaluates them: `constexpr double PI = acos(-1)`.
//
// `long double` has 113 bits at compile time. What is computed with them and rounded once is right to the last bit of a double, but for
// rare cases; results of type `long double` are rounded to the 64 bits that they have on x86.
#pragma once
extern "C++" {

namespace __dikast_math {
using __quad = long double;
using __integer = __int128;

constexpr __quad __pi = 3.14159265358979323846264338327950288L;
/** What `__pi / 2` lacks. */
constexpr __quad __half_pi_rest = 4.33590506506189051239852201302167613e-35L;
constexpr __quad __ln2 = 0.693147180559945309417232121458176568L;
constexpr __quad __ln10 = 2.30258509299404568401799145468436421L;
constexpr __quad __infinity = __builtin_huge_vall();

constexpr __quad __round_to_64_bits(__quad __x) {
  const __quad __product = __x * 562949953421313.0L;
  return __product - __product == 0 ? __product - (__product - __x) : __x;
}

constexpr __quad __c_trunc(__quad __x) {
  return __x > -1e30L && __x < 1e30L ? __builtin_copysignl(static_cast<__quad>(static_cast<__integer>(__x)), __x) : __x;
}
constexpr __quad __c_floor(__quad __x) {
  const __quad __whole = __c_trunc(__x);
  return __whole > __x ? __whole - 1 : __whole;
}
constexpr __quad __c_ceil(__quad __x) {
  const __quad __whole = __c_trunc(__x);
  return __whole < __x ? __whole + 1 : __whole;
}
constexpr __quad __c_round(__quad __x) {
  const __quad __whole = __c_trunc(__x), __rest = __x - __whole;
  return __rest >= 0.5L ? __whole + 1 : __rest <= -0.5L ? __whole - 1 : __whole;
}
constexpr __quad __c_rint(__quad __x) {
  const __quad __below = __c_floor(__x), __rest = __x - __below;
  if (__rest < 0.5L || !(__rest <= 1)) return __below;
  return __rest > 0.5L || __below / 2 != __c_floor(__below / 2) ? __below + 1 : __below;
}
constexpr __quad __c_nearbyint(__quad __x) { return __c_rint(__x); }

/** `__x` times a power of two. */
constexpr __quad __c_ldexp(__quad __x, int __exponent) {
  __quad __factor = __exponent < 0 ? 0.5L : 2;
  for (unsigned __n = __exponent < 0 ? 0u - static_cast<unsigned>(__exponent) : static_cast<unsigned>(__exponent); __n != 0; __n >>= 1) {
    if (__n & 1) __x *= __factor;
    if (__n > 1) __factor *= __factor;
  }
  return __x;
}
/** The exponent of a finite number that is not zero: it lies between 1 and 2 times that power of two. */
constexpr int __exponent_of(__quad __x) {
  int __exponent = 0;
  __x = __builtin_fabsl(__x);
  for (int __step = 8192; __step > 0; __step /= 2) {
    const __quad __power = __c_ldexp(1, __step);
    if (__x >= __power) {
      __x /= __power;
      __exponent += __step;
    } else if (__x < 1 && __x * __power < 2) {
      __x *= __power;
      __exponent -= __step;
    }
  }
  return __exponent;
}
constexpr __quad __c_logb(__quad __x) { return __x == 0 ? -__infinity : static_cast<__quad>(__exponent_of(__x)); }

constexpr __quad __c_sqrt(__quad __x) {
  if (!(__x > 0) || __x == __infinity) return __x < 0 ? __builtin_nanl("") : __x;
  const int __half = __exponent_of(__x) / 2;
  const __quad __scaled = __c_ldexp(__x, -2 * __half);
  __quad __root = (1 + __scaled) / 2;
  for (int __i = 0; __i < 8; ++__i) __root = (__root + __scaled / __root) / 2;
  return __c_ldexp(__root, __half);
}

constexpr __quad __c_expm1(__quad __x);
constexpr __quad __c_exp(__quad __x) {
  if (__x != __x) return __x;
  if (__x > 12000) return __infinity;
  if (__x < -12000) return 0;
  const __quad __halvings = __c_rint(__x / __ln2), __rest = __x - __halvings * __ln2;
  __quad __sum = 1, __term = 1;
  for (int __i = 1; __i < 30; ++__i) __sum += __term *= __rest / __i;
  return __c_ldexp(__sum, static_cast<int>(__halvings));
}
constexpr __quad __c_expm1(__quad __x) {
  if (!(__x > -0.5L && __x < 0.5L)) return __c_exp(__x) - 1;
  __quad __sum = 0, __term = 1;
  for (int __i = 1; __i < 30; ++__i) __sum += __term *= __x / __i;
  return __sum;
}
constexpr __quad __c_exp2(__quad __x) {
  const __quad __whole = __c_floor(__x);
  if (!(__whole > -16000 && __whole < 16000)) return __c_exp(__x * __ln2);
  return __c_ldexp(__c_exp((__x - __whole) * __ln2), static_cast<int>(__whole));
}

/** log((1 + s) / (1 - s)) for small s. */
constexpr __quad __log_of_ratio(__quad __s) {
  __quad __sum = 0, __power = __s;
  for (int __i = 1; __i < 48; __i += 2, __power *= __s * __s) __sum += __power / __i;
  return 2 * __sum;
}
struct __scaled {
  int __exponent;
  /** The logarithm of what is left. */
  __quad __rest;
};
constexpr __scaled __logarithm(__quad __x) {
  int __exponent = __exponent_of(__x);
  __quad __m = __c_ldexp(__x, -__exponent);
  if (__m > 1.4142135623730951L) {
    __m /= 2;
    ++__exponent;
  }
  return {__exponent, __log_of_ratio((__m - 1) / (__m + 1))};
}
constexpr __quad __c_log(__quad __x) {
  if (!(__x > 0) || __x == __infinity) return __x == 0 ? -__infinity : __x < 0 ? __builtin_nanl("") : __x;
  const __scaled __l = __logarithm(__x);
  return __l.__exponent * __ln2 + __l.__rest;
}
constexpr __quad __c_log2(__quad __x) {
  if (!(__x > 0) || __x == __infinity) return __c_log(__x);
  const __scaled __l = __logarithm(__x);
  return __l.__exponent + __l.__rest / __ln2;
}
/** A power of ten has a whole logarithm. */
constexpr __quad __c_log10(__quad __x) { return __round_to_64_bits(__c_log(__x) / __ln10); }
constexpr __quad __c_log1p(__quad __x) {
  return __x > -0.2L && __x < 0.2L ? __log_of_ratio(__x / (2 + __x)) : __c_log(1 + __x);
}

constexpr __quad __c_cbrt(__quad __x) {
  if (__x == 0 || __x - __x != 0) return __x;
  const __quad __a = __builtin_fabsl(__x), __root = __c_exp(__c_log(__a) / 3);
  return __builtin_copysignl(__root - (__root * __root * __root - __a) / (3 * __root * __root), __x);
}

constexpr __quad __c_pow(__quad __x, __quad __y) {
  if (__y == 0 || __x == 1) return 1;
  const bool __whole = __c_trunc(__y) == __y, __odd = __whole && __c_trunc(__y / 2) != __y / 2;
  if (__x == 0) {
    const __quad __size = __y > 0 ? 0 : __infinity;
    return __odd ? __builtin_copysignl(__size, __x) : __size;
  }
  if (__whole && __y > -1100000 && __y < 1100000) {
    __quad __product = 1, __factor = __x;
    for (int __n = static_cast<int>(__builtin_fabsl(__y)); __n != 0; __n >>= 1) {
      if (__n & 1) __product *= __factor;
      if (__n > 1) __factor *= __factor;
    }
    return __y < 0 ? 1 / __product : __product;
  }
  if (__x < 0 && !__whole) return __builtin_nanl("");
  const __quad __size = __c_exp(__y * __c_log(__builtin_fabsl(__x)));
  return __x < 0 && __odd ? -__size : __size;
}

constexpr __quad __c_fmod(__quad __x, __quad __y) {
  if (__y == 0 || __x - __x != 0) return __builtin_nanl("");
  __quad __rest = __builtin_fabsl(__x);
  const __quad __by = __builtin_fabsl(__y);
  while (__rest >= __by) {
    __quad __part = __c_ldexp(__by, __exponent_of(__rest) - __exponent_of(__by));
    if (__part > __rest) __part /= 2;
    __rest -= __part;
  }
  return __builtin_copysignl(__rest, __x);
}
constexpr __quad __c_remainder(__quad __x, __quad __y) {
  const __quad __by = __builtin_fabsl(__y), __rest = __c_fmod(__x, 2 * __by);
  return __rest - __by * __c_rint(__rest / __by);
}
constexpr __quad __c_fdim(__quad __x, __quad __y) { return __x > __y ? __x - __y : 0; }
constexpr __quad __c_hypot(__quad __x, __quad __y) { return __c_sqrt(__x * __x + __y * __y); }

struct __turned {
  int __quarter;
  __quad __angle;
};
constexpr __turned __turn(__quad __x) {
  const __quad __quarters = __c_rint(__x / (__pi / 2));
  const __quad __angle = __x - __quarters * (__pi / 2) - __quarters * __half_pi_rest;
  return {static_cast<int>(static_cast<__integer>(__quarters) & 3), __angle};
}
/** Sine or cosine, from its first term. */
constexpr __quad __wave(__quad __x, __quad __term, int __from) {
  __quad __sum = __term;
  for (int __i = __from; __i < 32; __i += 2) __sum += __term *= -__x * __x / (__i * (__i + 1));
  return __sum;
}
constexpr __quad __quarter_wave(__turned __t) {
  const __quad __size = __t.__quarter & 1 ? __wave(__t.__angle, 1, 1) : __wave(__t.__angle, __t.__angle, 2);
  return __t.__quarter & 2 ? -__size : __size;
}
constexpr __quad __c_sin(__quad __x) { return __x - __x != 0 ? __builtin_nanl("") : __quarter_wave(__turn(__x)); }
constexpr __quad __c_cos(__quad __x) {
  if (__x - __x != 0) return __builtin_nanl("");
  const __turned __t = __turn(__x);
  return __quarter_wave({(__t.__quarter + 1) & 3, __t.__angle});
}
constexpr __quad __c_tan(__quad __x) { return __c_sin(__x) / __c_cos(__x); }

constexpr __quad __c_atan(__quad __x) {
  if (__x > 1) return __pi / 2 - __c_atan(1 / __x);
  if (__x < -1) return -__pi / 2 - __c_atan(1 / __x);
  // Half of the angle, twice: then the series is short.
  for (int __i = 0; __i < 2; ++__i) __x /= 1 + __c_sqrt(1 + __x * __x);
  __quad __sum = 0, __power = __x;
  for (int __i = 1; __i < 52; __i += 2, __power *= -__x * __x) __sum += __power / __i;
  return 4 * __sum;
}
constexpr __quad __c_atan2(__quad __y, __quad __x) {
  if (__x != __x || __y != __y) return __builtin_nanl("");
  const bool __left = __builtin_copysignl(1, __x) < 0;
  if (__y == 0) return __left ? __builtin_copysignl(__pi, __y) : __y;
  if (__x == 0) return __builtin_copysignl(__pi / 2, __y);
  const __quad __angle = __c_atan(__y / __x);
  return __left ? __angle + __builtin_copysignl(__pi, __y) : __angle;
}
constexpr __quad __c_asin(__quad __x) { return __c_atan2(__x, __c_sqrt((1 - __x) * (1 + __x))); }
constexpr __quad __c_acos(__quad __x) { return __c_atan2(__c_sqrt((1 - __x) * (1 + __x)), __x); }

constexpr __quad __c_sinh(__quad __x) {
  const __quad __e = __c_expm1(__builtin_fabsl(__x));
  return __builtin_copysignl((__e + __e / (__e + 1)) / 2, __x);
}
constexpr __quad __c_cosh(__quad __x) { return (__c_exp(__x) + __c_exp(-__x)) / 2; }
constexpr __quad __c_tanh(__quad __x) {
  if (!(__x > -50 && __x < 50)) return __x != __x ? __x : __builtin_copysignl(1, __x);
  const __quad __e = __c_expm1(2 * __x);
  return __e / (__e + 2);
}
constexpr __quad __c_asinh(__quad __x) {
  const __quad __a = __builtin_fabsl(__x);
  return __builtin_copysignl(__c_log1p(__a + __a * __a / (1 + __c_sqrt(1 + __a * __a))), __x);
}
constexpr __quad __c_acosh(__quad __x) { return __c_log(__x + __c_sqrt((__x - 1) * (__x + 1))); }
constexpr __quad __c_atanh(__quad __x) { return __c_log1p(2 * __x / (1 - __x)) / 2; }

// Each function for the three types: at run time it is the compiler's own, an instruction or a call of the C library. `math.h`
// declares none of them in C++ (`header-patches.ts`); those of <cmath> call these. Templates, so that a program may have its own.
#define _DIKAST_MATH(_NAME, _TYPE, _SUFFIX, _ROUND, _PARAMETERS, _ARGUMENTS)                                  \
  constexpr _TYPE __at_##_NAME##_SUFFIX _PARAMETERS noexcept {                                                \
    return __builtin_is_constant_evaluated() ? static_cast<_TYPE>(_ROUND(__c_##_NAME _ARGUMENTS))             \
                                             : static_cast<_TYPE>(__builtin_##_NAME##_SUFFIX _ARGUMENTS);     \
  }
#define _DIKAST_UNARY(_NAME)                                                            \
  _DIKAST_MATH(_NAME, float, f, , (float __x), (__x))                                   \
  _DIKAST_MATH(_NAME, double, , , (double __x), (__x))                                  \
  _DIKAST_MATH(_NAME, long double, l, __round_to_64_bits, (long double __x), (__x))
#define _DIKAST_BINARY(_NAME)                                                           \
  _DIKAST_MATH(_NAME, float, f, , (float __x, float __y), (__x, __y))                   \
  _DIKAST_MATH(_NAME, double, , , (double __x, double __y), (__x, __y))                 \
  _DIKAST_MATH(_NAME, long double, l, __round_to_64_bits, (long double __x, long double __y), (__x, __y))
_DIKAST_UNARY(acos) _DIKAST_UNARY(acosh) _DIKAST_UNARY(asin) _DIKAST_UNARY(asinh) _DIKAST_UNARY(atan)
_DIKAST_UNARY(atanh) _DIKAST_UNARY(cbrt) _DIKAST_UNARY(ceil) _DIKAST_UNARY(cos) _DIKAST_UNARY(cosh)
_DIKAST_UNARY(exp) _DIKAST_UNARY(exp2) _DIKAST_UNARY(expm1) _DIKAST_UNARY(floor) _DIKAST_UNARY(log)
_DIKAST_UNARY(log10) _DIKAST_UNARY(log1p) _DIKAST_UNARY(log2) _DIKAST_UNARY(logb) _DIKAST_UNARY(nearbyint)
_DIKAST_UNARY(rint) _DIKAST_UNARY(round) _DIKAST_UNARY(sin) _DIKAST_UNARY(sinh) _DIKAST_UNARY(sqrt)
_DIKAST_UNARY(tan) _DIKAST_UNARY(tanh) _DIKAST_UNARY(trunc)
_DIKAST_BINARY(atan2) _DIKAST_BINARY(fdim) _DIKAST_BINARY(fmod) _DIKAST_BINARY(hypot) _DIKAST_BINARY(pow)
_DIKAST_BINARY(remainder)
#undef _DIKAST_MATH
#undef _DIKAST_UNARY
#undef _DIKAST_BINARY
}  // namespace __dikast_math

// The C library's names for `float` and `long double`.
#define _DIKAST_NAMED(_NAME, _TYPE)  \
  template <class = int>             \
  constexpr _TYPE _NAME(_TYPE __x) noexcept { return __dikast_math::__at_##_NAME(__x); }
#define _DIKAST_NAMED_OF_TWO(_NAME, _TYPE)  \
  template <class = int>                    \
  constexpr _TYPE _NAME(_TYPE __x, _TYPE __y) noexcept { return __dikast_math::__at_##_NAME(__x, __y); }
#define _DIKAST_UNARY(_NAME) _DIKAST_NAMED(_NAME##f, float) _DIKAST_NAMED(_NAME##l, long double)
#define _DIKAST_BINARY(_NAME) _DIKAST_NAMED_OF_TWO(_NAME##f, float) _DIKAST_NAMED_OF_TWO(_NAME##l, long double)
_DIKAST_UNARY(acos) _DIKAST_UNARY(acosh) _DIKAST_UNARY(asin) _DIKAST_UNARY(asinh) _DIKAST_UNARY(atan)
_DIKAST_UNARY(atanh) _DIKAST_UNARY(cbrt) _DIKAST_UNARY(ceil) _DIKAST_UNARY(cos) _DIKAST_UNARY(cosh)
_DIKAST_UNARY(exp) _DIKAST_UNARY(exp2) _DIKAST_UNARY(expm1) _DIKAST_UNARY(floor) _DIKAST_UNARY(log)
_DIKAST_UNARY(log10) _DIKAST_UNARY(log1p) _DIKAST_UNARY(log2) _DIKAST_UNARY(logb) _DIKAST_UNARY(nearbyint)
_DIKAST_UNARY(rint) _DIKAST_UNARY(round) _DIKAST_UNARY(sin) _DIKAST_UNARY(sinh) _DIKAST_UNARY(sqrt)
_DIKAST_UNARY(tan) _DIKAST_UNARY(tanh) _DIKAST_UNARY(trunc)
_DIKAST_BINARY(atan2) _DIKAST_BINARY(fdim) _DIKAST_BINARY(fmod) _DIKAST_BINARY(hypot) _DIKAST_BINARY(pow)
_DIKAST_BINARY(remainder)
#undef _DIKAST_NAMED
#undef _DIKAST_NAMED_OF_TWO
#undef _DIKAST_UNARY
#undef _DIKAST_BINARY
}
