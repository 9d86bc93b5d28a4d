// Where the C library converts between text and floating-point numbers.
#include <cstdio>
#include "x87.h"

using namespace dikast;

extern "C" {

/** `printf` starts with this function, so it prints the digits of the x87 value even for a constant of 113 bits. */
Real frexpl(Real value, int* exponent) {
  const u128 bits = bitsOf(value);
  *exponent = 0;
  if (isZero(bits) || !isFinite(bits)) return realOf(bits);
  const Parts x = partsOf(bits);
  *exponent = x.exponent + 1;
  return packed(signOf(bits), -1, join(x.mantissa, 0));
}

Real __divtf$(Real, Real);
Real __real___floatscan(FILE* file, int precision, int acceptsPrefix);

/**
 * `scanf` and `strtod` read numbers here (the linker is told so), which takes the C library 25 times as long as glibc.
 * A plain decimal of up to 19 digits that lies entirely in the buffer needs only one correctly rounded division.
 * @param precision 0 for `float`, 1 for `double`, 2 for `long double`.
 */
Real __wrap___floatscan(FILE* file, int precision, int acceptsPrefix) {
  // The fields `rpos` and `shend` of this C library's FILE: the next character and the end of what may be scanned.
  const char*& position = reinterpret_cast<const char**>(file)[1];
  const char* const end = reinterpret_cast<const char**>(file)[21];
  const char* at = position;
  while (at != end && (*at == ' ' || *at == '\n')) at++;
  const u64 sign = at != end && *at == '-' ? SIGN : 0;
  at += sign != 0;
  u64 digits = 0, divisor = 1;
  const char* const start = at;
  for (; at != end && static_cast<unsigned>(*at - '0') < 10; at++) digits = digits * 10 + (*at - '0');
  const bool hasPoint = at != end && *at == '.';
  for (at += hasPoint; at != end && static_cast<unsigned>(*at - '0') < 10; at++, divisor *= 10)
    digits = digits * 10 + (*at - '0');
  const unsigned count = at - start - hasPoint;
  if (at != end && count - 1 < 19 && (*at | 32) != 'e' && (*at | 32) != 'x') {
    const Real quotient = __divtf$(fromInteger(sign, digits), fromInteger(0, divisor));
    // The caller rounds a second time, which is only wrong if the first rounding ended exactly halfway.
    const u64 dropped = partsOf(bitsOf(quotient)).mantissa << (precision == 0 ? 24 : 53);
    if (precision == 2 || dropped != TOP) {
      position = at;
      return quotient;
    }
  }
  return __real___floatscan(file, precision, acceptsPrefix);
}
}
