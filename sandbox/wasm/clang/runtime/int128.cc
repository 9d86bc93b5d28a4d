// What the compiler calls for `__int128`. An x86-64 processor needs one or two instructions for most of these, so each
// has a fixed price (`fixed-prices.ts`).
#include "wide.h"

using namespace dikast;
using i128 = __int128;

INLINE u128 truncatedProduct(u128 a, u128 b) {
  const u128 lower = product(low(a), low(b));
  return join(high(lower) + opaque(high(a) * low(b)) + opaque(low(a) * high(b)), low(lower));
}

/** Division by zero traps. */
INLINE u128 divide(u128 a, u128 b, u128& rest) {
  if (high(b) == 0) {
    const u64 upper = high(a) < low(b) ? 0 : high(a) / opaque(low(b));
    const int shift = __builtin_clzll(low(b) | 1);
    u64 scaledRest;
    const u128 scaled = shiftedLeft(join(high(a) - upper * low(b), low(a)), shift);
    const u64 lower = narrowQuotient(scaled, low(b) << shift, scaledRest);
    rest = scaledRest >> shift;
    return join(upper, lower);
  }
  // The divisor's leading 64 bits give an estimate that is right or one too small (Hacker's Delight, 9-5).
  const int shift = __builtin_clzll(high(b));
  u64 unused;
  u64 quotient = narrowQuotient(a >> 1, high(shiftedLeft(b, shift)), unused) >> (63 - shift);
  quotient -= quotient != 0;
  rest = a - truncatedProduct(quotient, b);
  if (rest < b) return quotient;
  rest -= b;
  return quotient + 1;
}

INLINE u128 negatedIf(bool negative, u128 x) { return negative ? 0 - x : x; }

INLINE double toDouble(u128 x) {
  if (high(x) == 0) return static_cast<double>(low(x));
  const int shift = leadingZeros(x);
  const u128 top = shiftedLeft(x, shift);
  const double scale = __builtin_bit_cast(double, static_cast<u64>(1023 + 64 - shift) << 52);
  return static_cast<double>(high(top) | (low(top) != 0)) * scale;
}

extern "C" {
u128 __multi3(u128 a, u128 b) { return truncatedProduct(a, b); }
u128 __ashlti3(u128 x, unsigned count) { return shiftedLeft(x, count); }
u128 __lshrti3(u128 x, unsigned count) { return shiftedRight(x, count); }
u128 __ashrti3(i128 x, unsigned count) { return shiftedRight(x, count, x < 0 ? ~u64(0) : 0); }
double __floatuntidf(u128 x) { return toDouble(x); }
double __floattidf(i128 x) { return toDouble(negatedIf(x < 0, x)) * (x < 0 ? -1 : 1); }

u128 __udivti3(u128 a, u128 b) {
  u128 rest;
  return divide(a, b, rest);
}

u128 __umodti3(u128 a, u128 b) {
  u128 rest;
  divide(a, b, rest);
  return rest;
}

u128 __divti3(i128 a, i128 b) {
  u128 rest;
  return negatedIf((a < 0) != (b < 0), divide(negatedIf(a < 0, a), negatedIf(b < 0, b), rest));
}

u128 __modti3(i128 a, i128 b) {
  u128 rest;
  divide(negatedIf(a < 0, a), negatedIf(b < 0, b), rest);
  return negatedIf(a < 0, rest);
}
}
