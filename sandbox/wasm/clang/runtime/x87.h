// The `long double` of x86-64 inside WebAssembly's. Both have 15 bits of exponent, so every x87 number is a binary128
// number whose last 49 bits are zero. Operands that have more bits (constants, for example) are rounded first.
#pragma once
#include "wide.h"

namespace dikast {

using Real = long double;

constexpr int BIAS = 16383;
constexpr u64 SIGN = u64(1) << 63;
constexpr u64 TOP = u64(1) << 63;
constexpr u128 INFINITE = static_cast<u128>(0x7fff) << 112;
/** The NaN that x87 produces has its sign set. */
constexpr u128 INVALID = static_cast<u128>(0xffff8) << 108;

INLINE Real realOf(u128 bits) { return __builtin_bit_cast(Real, bits); }

/** The bits of `x`, rounded to a mantissa of 64 bits (to nearest, ties to even). */
INLINE u128 bitsOf(Real x) {
  const u128 bits = __builtin_bit_cast(u128, x);
  const u128 rounded = bits + ((u64(1) << 48) - 1 + (low(bits) >> 49 & 1));
  return join(high(rounded), low(rounded) >> 49 << 49);
}

INLINE u64 signOf(u128 bits) { return high(bits) & SIGN; }
INLINE u128 magnitudeOf(u128 bits) { return join(high(bits) & ~SIGN, low(bits)); }
INLINE bool isNan(u128 bits) { return magnitudeOf(bits) > INFINITE; }
INLINE bool isFinite(u128 bits) { return (high(bits) >> 48 & 0x7fff) != 0x7fff; }
INLINE bool isZero(u128 bits) { return magnitudeOf(bits) == 0; }
INLINE bool isNormal(u128 bits) { return (high(bits) >> 48 & 0x7fff) - 1 < 0x7ffe; }

/** A finite number that is not zero: `mantissa` × 2^(`exponent` − 63), with the mantissa's top bit set. */
struct Parts {
  u64 mantissa;
  int exponent;
};

INLINE Parts partsOf(u128 bits) {
  const int biased = static_cast<int>(high(bits) >> 48 & 0x7fff);
  const u64 fraction = high(bits) << 16 >> 1 | low(bits) >> 49;
  if (biased != 0) [[likely]] return {fraction | TOP, biased - BIAS};
  const int shift = __builtin_clzll(fraction | 1);
  return {fraction << shift, 1 - BIAS - shift};
}

/** Shifts right by any count, and sets the last bit if a set bit was lost. */
INLINE u128 shiftedSticky(u128 x, unsigned count) {
  if (count >= 128) return x != 0;
  const u128 kept = shiftedRight(x, count);
  return kept | (shiftedLeft(kept, count) != x);
}

/** Rounds `mantissa` × 2^(`exponent` − 127). The mantissa's top bit is set. */
INLINE Real packed(u64 sign, int exponent, u128 mantissa) {
  int biased = exponent + BIAS;
  if (static_cast<unsigned>(biased - 1) >= 0x7ffe) [[unlikely]] {
    if (biased > 0) return realOf(join(sign, 0) | INFINITE);
    mantissa = shiftedSticky(mantissa, 1 - biased);
    biased = 1;
  }
  const u64 kept = high(mantissa);
  const u64 up = (low(mantissa) | (kept & 1)) > TOP;
  // The leading bit adds one to the exponent, and so does a carry out of the mantissa.
  return realOf(join(sign + (static_cast<u64>(biased - 1) << 48) + (kept >> 15), kept << 49) + (up << 49));
}

INLINE Real fromInteger(u64 sign, u64 magnitude) {
  if (magnitude == 0) return realOf(join(sign, 0));
  const int shift = __builtin_clzll(magnitude);
  return packed(sign, 63 - shift, join(magnitude << shift, 0));
}

}  // namespace dikast
