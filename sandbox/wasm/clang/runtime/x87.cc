// Arithmetic, comparisons and conversions of `long double`, with the same results as an x87 unit, bit for bit.
//
// A name that ends in `$` replaces the library function that has one other character there: `x87.ts` redirects the
// calls of a program. The C library keeps its own functions, because it depends on all 113 bits.
// These functions call nothing and use no memory, so that each can have a fixed price (`fixed-prices.ts`).
#include "x87.h"

using namespace dikast;

INLINE Real sum(u128 a, u128 b) {
  if (magnitudeOf(a) < magnitudeOf(b)) {
    const u128 larger = b;
    b = a;
    a = larger;
  }
  const bool subtracts = signOf(a ^ b) != 0;
  if (!isFinite(a)) [[unlikely]] return realOf(subtracts && !isNan(a) && !isFinite(b) ? INVALID : a);
  if (isZero(b)) return realOf(isZero(a) ? a & b : a);
  const Parts x = partsOf(a), y = partsOf(b);
  const unsigned distance = x.exponent - y.exponent;
  // One bit of room for the carry.
  const u128 first = join(x.mantissa, 0) >> 1;
  const u128 second = distance < 63 ? join(y.mantissa >> (distance + 1), y.mantissa << (63 - distance))
                                    : shiftedSticky(join(y.mantissa, 0), distance + 1);
  const u128 total = subtracts ? first - second : first + second;
  if (total == 0) return realOf(0);
  const int shift = leadingZeros(total);
  return packed(signOf(a), x.exponent + 1 - shift, shiftedLeft(total, shift));
}

/** -1, 0 or 1; `unordered` if either is a NaN. */
INLINE int compared(Real first, Real second, int unordered) {
  const u128 a = bitsOf(first), b = bitsOf(second);
  if (isNan(a) || isNan(b)) [[unlikely]] return unordered;
  if (a == b || isZero(a | b)) return 0;
  return (static_cast<__int128>(a) < static_cast<__int128>(b)) != (signOf(a & b) != 0) ? -1 : 1;
}

/** A magnitude below 2^64 as a fixed-point number: the integer in the high half, the fraction in the low one. */
INLINE u128 fixedPoint(u128 bits) {
  const Parts x = partsOf(bits);
  return shiftedSticky(join(x.mantissa, 0), 63 - x.exponent);
}

INLINE bool isBelow(u128 bits, int power) { return static_cast<int>(high(bits) >> 48 & 0x7fff) < BIAS + power; }

/** As `fistp`: what does not fit becomes the smallest integer. */
INLINE u64 truncated(u128 bits, int width) {
  if (!isBelow(bits, width - 1)) return ~u64(0) << (width - 1);
  const u64 whole = high(fixedPoint(bits));
  return signOf(bits) ? 0 - whole : whole;
}

enum class Rounding { towardZero, down, up, halfAway, halfEven };

INLINE Real integral(Real value, Rounding rounding) {
  const u128 bits = bitsOf(value);
  if (!isBelow(bits, 63)) return realOf(bits);
  const u128 fixed = fixedPoint(bits);
  const u64 whole = high(fixed), fraction = low(fixed), sign = signOf(bits);
  const bool grows = rounding == Rounding::down       ? sign && fraction
                     : rounding == Rounding::up       ? !sign && fraction
                     : rounding == Rounding::halfAway ? fraction >= TOP
                     : rounding == Rounding::halfEven ? (fraction | (whole & 1)) > TOP
                                                      : false;
  return fromInteger(sign, whole + grows);
}

INLINE Real widened(double value) {
  const u64 bits = __builtin_bit_cast(u64, value), sign = bits & SIGN, fraction = bits << 12 >> 1;
  const int biased = static_cast<int>(bits >> 52 & 0x7ff);
  if (biased == 0x7ff) return realOf(join(sign | fraction >> 15, fraction << 49) | INFINITE);
  const u64 mantissa = biased ? fraction | TOP : fraction;
  if (mantissa == 0) return realOf(join(sign, 0));
  const int shift = __builtin_clzll(mantissa);
  return packed(sign, (biased ? biased : 1) - 1023 - shift, join(mantissa << shift, 0));
}

/** The bits of a narrower format with that many bits of fraction and of exponent. */
INLINE u64 narrowed(Real value, int fractionBits, int exponentBits) {
  const u128 bits = bitsOf(value);
  const int biasedMax = (1 << exponentBits) - 1;
  const u64 sign = signOf(bits) >> (63 - fractionBits - exponentBits);
  const u64 infinite = static_cast<u64>(biasedMax) << fractionBits;
  if (isNan(bits)) return sign | infinite | u64(1) << (fractionBits - 1);
  const Parts x = partsOf(bits);
  const int biased = x.exponent + biasedMax / 2;
  if (biased >= biasedMax) return sign | infinite;
  const u128 fixed = shiftedSticky(join(x.mantissa, 0), 63 - fractionBits + (biased < 1 ? 1 - biased : 0));
  const u64 rounded = high(fixed) + ((low(fixed) | (high(fixed) & 1)) > TOP);
  return sign | ((static_cast<u64>(biased < 1 ? 0 : biased - 1) << fractionBits) + rounded);
}

INLINE Real fromSigned(int64_t x) { return fromInteger(x & SIGN, x < 0 ? 0 - static_cast<u64>(x) : x); }

INLINE Real fromWide(u64 sign, u128 magnitude) {
  if (magnitude == 0) return realOf(0);
  const int shift = leadingZeros(magnitude);
  return packed(sign, 127 - shift, shiftedLeft(magnitude, shift));
}

INLINE u128 toWide(Real value) {
  const u128 bits = bitsOf(value);
  if (!isBelow(bits, 128)) return 0;
  const Parts x = partsOf(bits);
  const u128 whole = x.exponent < 0 ? 0 : shiftedRight(join(x.mantissa, 0), 127 - x.exponent);
  return signOf(bits) ? 0 - whole : whole;
}

extern "C" {

Real __addtf$(Real a, Real b) { return sum(bitsOf(a), bitsOf(b)); }

Real __subtf$(Real a, Real b) {
  const u128 second = bitsOf(b);
  return sum(bitsOf(a), isNan(second) ? second : second ^ join(SIGN, 0));
}

Real __multf$(Real first, Real second) {
  const u128 a = bitsOf(first), b = bitsOf(second);
  const u64 sign = signOf(a ^ b);
  if (!(isNormal(a) & isNormal(b))) {
    if (isNan(a) || isNan(b)) return realOf(isNan(a) ? a : b);
    const bool hasZero = isZero(a) || isZero(b);
    if (!isFinite(a) || !isFinite(b)) return realOf(hasZero ? INVALID : join(sign, 0) | INFINITE);
    if (hasZero) return realOf(join(sign, 0));
  }
  const Parts x = partsOf(a), y = partsOf(b);
  const u128 whole = product(x.mantissa, y.mantissa);
  const int carry = static_cast<int>(high(whole) >> 63);
  return packed(sign, x.exponent + y.exponent + carry, carry ? whole : whole << 1);
}

Real __divtf$(Real first, Real second) {
  const u128 a = bitsOf(first), b = bitsOf(second);
  const u64 sign = signOf(a ^ b);
  if (!(isNormal(a) & isNormal(b))) {
    if (isNan(a) || isNan(b)) return realOf(isNan(a) ? a : b);
    if ((!isFinite(a) && !isFinite(b)) || isZero(a | b)) return realOf(INVALID);
    if (!isFinite(a) || isZero(b)) return realOf(join(sign, 0) | INFINITE);
    if (!isFinite(b) || isZero(a)) return realOf(join(sign, 0));
  }
  const Parts x = partsOf(a), y = partsOf(b);
  const bool isSmaller = x.mantissa < y.mantissa;
  u64 rest;
  const u64 quotient = narrowQuotient(isSmaller ? join(x.mantissa, 0) : join(x.mantissa, 0) >> 1, y.mantissa, rest);
  // A quotient is never exactly halfway between two mantissas.
  const u64 fraction = rest > y.mantissa - rest ? TOP + 1 : rest != 0;
  return packed(sign, x.exponent - y.exponent - isSmaller, join(quotient, fraction));
}

Real sqrt$(Real value) {
  const u128 bits = bitsOf(value);
  if (isNan(bits) || isZero(bits) || bits == INFINITE) return realOf(bits);
  if (signOf(bits)) return realOf(INVALID);
  const Parts x = partsOf(bits);
  const u128 square = shiftedRight(join(x.mantissa, 0), ~x.exponent & 1);
  // One step of Newton's method from a double's root ends at most 1.25 below the true root.
  const double rough = __builtin_sqrt(static_cast<double>(high(square))) * 0x1p32;
  u64 root = rough < 0x1p64 ? static_cast<u64>(rough) : ~u64(0);
  const auto error = static_cast<int64_t>(low((square - product(root, root)) >> 20));
  root += static_cast<int64_t>(__builtin_floor(static_cast<double>(error) * 0x1p19 / rough - 0.25));
  root += square - product(root, root) > root;
  return packed(0, x.exponent >> 1, join(root, 0));
}

int __lttf$(Real a, Real b) { return compared(a, b, 1); }
int __gttf$(Real a, Real b) { return compared(a, b, -1); }
[[gnu::alias("__lttf$")]] int __letf$(Real, Real);
[[gnu::alias("__lttf$")]] int __eqtf$(Real, Real);
[[gnu::alias("__lttf$")]] int __netf$(Real, Real);
[[gnu::alias("__gttf$")]] int __getf$(Real, Real);
int __unordtf$(Real a, Real b) { return isNan(bitsOf(a)) || isNan(bitsOf(b)); }
Real fmin$(Real a, Real b) { return isNan(bitsOf(b)) || compared(a, b, 1) < 0 ? a : b; }
Real fmax$(Real a, Real b) { return isNan(bitsOf(b)) || compared(a, b, -1) > 0 ? a : b; }

Real __extenddftf$(double x) { return widened(x); }
Real __extendsftf$(float x) { return widened(x); }
double __trunctfdf$(Real x) { return __builtin_bit_cast(double, narrowed(x, 52, 11)); }
float __trunctfsf$(Real x) { return __builtin_bit_cast(float, static_cast<uint32_t>(narrowed(x, 23, 8))); }
Real __floatsit$(int x) { return fromSigned(x); }
Real __floatdit$(int64_t x) { return fromSigned(x); }
Real __floatunsit$(unsigned x) { return fromInteger(0, x); }
Real __floatundit$(u64 x) { return fromInteger(0, x); }
Real __floattit$(__int128 x) { return x < 0 ? fromWide(SIGN, 0 - static_cast<u128>(x)) : fromWide(0, x); }
Real __floatuntit$(u128 x) { return fromWide(0, x); }
int __fixtfs$(Real x) { return static_cast<int>(truncated(bitsOf(x), 32)); }
u64 __fixtfd$(Real x) { return truncated(bitsOf(x), 64); }
unsigned __fixunstfs$(Real x) { return static_cast<unsigned>(truncated(bitsOf(x), 64)); }
u128 __fixtft$(Real x) { return toWide(x); }
[[gnu::alias("__fixtft$")]] u128 __fixunstft$(Real);

/** As g++ does it: values below 2^63, negative ones included, are converted as signed. */
u64 __fixunstfd$(Real x) {
  const u128 bits = bitsOf(x);
  if (signOf(bits) || isBelow(bits, 63) || isNan(bits)) return truncated(bits, 64);
  return isBelow(bits, 64) ? partsOf(bits).mantissa : 0;
}

Real trunc$(Real x) { return integral(x, Rounding::towardZero); }
Real floor$(Real x) { return integral(x, Rounding::down); }
Real ceil$(Real x) { return integral(x, Rounding::up); }
Real round$(Real x) { return integral(x, Rounding::halfAway); }
Real rint$(Real x) { return integral(x, Rounding::halfEven); }
[[gnu::alias("rint$")]] Real nearbyint$(Real);
u64 llround$(Real x) { return truncated(bitsOf(integral(x, Rounding::halfAway)), 64); }
u64 llrint$(Real x) { return truncated(bitsOf(integral(x, Rounding::halfEven)), 64); }
}
