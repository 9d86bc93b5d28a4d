// Mathematical functions of `long double` (see `x87.cc` for the names). They compute with pairs of doubles to about 72
// bits and round once, so nearly every result is the correctly rounded one, as glibc's are on x86-64. Zeros,
// infinities, NaNs and extreme arguments go to the C library, which is slow.
#include <math.h>
#include "x87.h"

using namespace dikast;

namespace {

/** The number `hi + lo`, where `lo` is at most about one unit in the last place of `hi`. */
struct Pair {
  double hi, lo = 0;
};

constexpr Pair pairOf(Real x) { return {static_cast<double>(x), static_cast<double>(x - static_cast<double>(x))}; }

/** `a` is zero or at least as large as `b`. */
INLINE Pair orderedSum(double a, double b) {
  const double sum = a + b;
  return {sum, b - (sum - a)};
}

INLINE Pair exactSum(double a, double b) {
  const double sum = a + b, part = sum - a;
  return {sum, (a - (sum - part)) + (b - part)};
}

/** Dekker's product, because WebAssembly has no fused multiply-add. */
INLINE Pair exactProduct(double a, double b) {
  constexpr double SPLIT = 0x1p27 + 1;
  const double p = a * b, sa = a * SPLIT, sb = b * SPLIT;
  const double a1 = sa - (sa - a), a0 = a - a1, b1 = sb - (sb - b), b0 = b - b1;
  return {p, ((a1 * b1 - p) + a1 * b0 + a0 * b1) + a0 * b0};
}

INLINE Pair operator-(Pair a) { return {-a.hi, -a.lo}; }
INLINE Pair operator+(Pair a, Pair b) {
  const Pair sum = exactSum(a.hi, b.hi);
  return exactSum(sum.hi, sum.lo + (a.lo + b.lo));
}
INLINE Pair operator-(Pair a, Pair b) { return a + -b; }
INLINE Pair operator*(Pair a, Pair b) {
  const Pair p = exactProduct(a.hi, b.hi);
  return orderedSum(p.hi, p.lo + (a.hi * b.lo + a.lo * b.hi));
}
INLINE Pair operator/(Pair a, Pair b) {
  const double q = a.hi / b.hi;
  const Pair p = exactProduct(q, b.hi);
  return orderedSum(q, ((a.hi - p.hi) - p.lo + a.lo - q * b.lo) / b.hi);
}
INLINE Pair scaled(Pair a, double powerOfTwo) { return {a.hi * powerOfTwo, a.lo * powerOfTwo}; }
INLINE double twoTo(int power) { return __builtin_bit_cast(double, static_cast<u64>(power + 1023) << 52); }

INLINE Pair root(Pair a) {
  const double r = __builtin_sqrt(a.hi);
  const Pair p = exactProduct(r, r);
  return orderedSum(r, r == 0 ? 0 : ((a.hi - p.hi) - p.lo + a.lo) / (2 * r));
}

/** Whether the magnitude is in [2^`from`, 2^`to`). */
INLINE bool isWithin(u128 bits, int from, int to) {
  return (high(bits) >> 48 & 0x7fff) - static_cast<u64>(BIAS + from) < static_cast<u64>(to - from);
}

/** Squares and products of such numbers neither overflow nor underflow a pair. */
INLINE bool isModerate(u128 bits) { return isWithin(bits, -200, 200); }
INLINE bool isPositive(u128 bits) { return bits - 1 < INFINITE - 1; }

INLINE Pair toPair(Parts x) {
  const double unit = twoTo(x.exponent - 63);
  return orderedSum(static_cast<double>(x.mantissa >> 11) * 2048 * unit, static_cast<double>(x.mantissa & 2047) * unit);
}

/** The exponent is within a double's range. */
INLINE Pair toPair(u128 bits) { return scaled(toPair(partsOf(bits)), signOf(bits) ? -1 : 1); }

/** Rounds `a` × 2^`power`. */
INLINE Real toReal(Pair a, int power = 0) {
  const u64 bits = __builtin_bit_cast(u64, a.hi);
  if (a.hi == 0) return realOf(0);
  const int exponent = static_cast<int>(bits >> 52 & 0x7ff) - 1023;
  const auto tail = static_cast<int64_t>((bits & SIGN ? -a.lo : a.lo) * twoTo(110 - exponent));
  // The leading bit is bit 126, so the tail may carry or borrow.
  const u128 sum = (join(bits << 11 | TOP, 0) >> 1) + (static_cast<u128>(static_cast<__int128>(tail)) << 16);
  const int shift = __builtin_clzll(high(sum));
  return packed(bits & SIGN, exponent + power + 1 - shift, shiftedLeft(sum, shift));
}

INLINE Real rounded(Real x) { return realOf(bitsOf(x)); }

namespace exact = __dikast_math;
constexpr Pair ONE = {1}, PI = pairOf(exact::__pi), LN2 = pairOf(exact::__ln2);
constexpr Pair LOG2_E = pairOf(1 / exact::__ln2), LOG10_E = pairOf(1 / exact::__ln10);

template <int COUNT>
struct Table {
  Pair at[COUNT];
  template <class Function>
  constexpr explicit Table(Function function) {
    for (int i = 0; i < COUNT; i++) at[i] = pairOf(function(i));
  }
};

constexpr Table<64> POWERS_OF_TWO([](int i) { return exact::__c_exp(exact::__ln2 * i / 64); });
constexpr Table<65> SINES([](int i) { return i == 64 ? 1 : exact::__c_sin(exact::__pi * i / 128); });
constexpr Table<65> ARCTANGENTS([](int i) { return exact::__c_atan(i / 64.0L); });

/** e^x − 1 for |x| ≤ ln(2)/128. */
INLINE Pair smallExpm1(Pair x) {
  const double r = x.hi;
  const Pair square = exactProduct(r, r);
  const double rest =
      square.hi * r * (1. / 6 + r * (1. / 24 + r * (1. / 120 + r * (1. / 720 + r * (1. / 5040 + r / 40320)))));
  const Pair sum = orderedSum(r, square.hi / 2);
  return orderedSum(sum.hi, sum.lo + (x.lo + (r + square.hi / 2) * x.lo + square.lo / 2 + rest));
}

/** e^x is the result times 2^`power`. */
Pair exponential(Pair x, int& power) {
  const double steps = __builtin_rint(x.hi * (64 / LN2.hi));
  const int whole = static_cast<int>(steps);
  power = whole >> 6;
  const Pair base = POWERS_OF_TWO.at[whole & 63];
  return base + base * smallExpm1(x - Pair{steps / 64} * LN2);
}

/** |x| is below 512. */
Pair exponentialMinusOne(Pair x) {
  if (__builtin_fabs(x.hi) < LN2.hi / 128) return smallExpm1(x);
  int power;
  const Pair mantissa = exponential(x, power);
  return scaled(mantissa, twoTo(power)) - ONE;
}

Real exponentialAsReal(Pair x) {
  if (__builtin_fabs(x.hi) > 12000) return realOf(x.hi > 0 ? INFINITE : 0);
  int power;
  const Pair mantissa = exponential(x, power);
  return toReal(mantissa, power);
}

/** ln(1 + x) for x > −1: one step of Newton's method from the logarithm of a double. */
Pair logarithmOfOnePlus(Pair x) {
  const Pair whole = ONE + x;
  const double rough = __builtin_log(whole.hi) + whole.lo / whole.hi;
  return Pair{rough} + (x + whole * exponentialMinusOne({-rough}));
}

/** The logarithm of a positive number is `power` × ln(2) plus the result. */
INLINE Pair logarithmOfMantissa(u128 bits, int& power) {
  const Parts x = partsOf(bits);
  const bool isHalved = x.mantissa > 0xb504f333f9de6484;
  power = x.exponent + isHalved;
  return logarithmOfOnePlus(toPair(Parts{x.mantissa, -isHalved}) - ONE);
}

Pair logarithm(u128 bits) {
  int power;
  const Pair rest = logarithmOfMantissa(bits, power);
  return Pair{static_cast<double>(power)} * LN2 + rest;
}

INLINE Pair tableSine(unsigned step) {
  const unsigned within = step & 127;
  return scaled(SINES.at[within > 64 ? 128 - within : within], step & 128 ? -1 : 1);
}

/** An angle as a number of steps of π/128, with the sine and the cosine (minus one) of the remainder. */
struct Angle {
  unsigned step;
  Pair sine, cosineMinusOne;

  explicit Angle(Pair x) {
    // π needs a third double: the sine of the `long double` nearest to π must be accurate too.
    constexpr double PI_REST = -2.9947698097183397e-33;
    const double steps = __builtin_rint(x.hi * (128 / PI.hi)), turns = steps / 128;
    step = static_cast<unsigned>(static_cast<int64_t>(steps));
    const Pair first = exactProduct(turns, PI.hi), second = exactProduct(turns, PI.lo);
    const Pair coarse = exactSum(x.hi - first.hi, x.lo) - Pair{first.lo} - Pair{second.hi};
    const Pair r = coarse - Pair{second.lo + turns * PI_REST};
    const Pair square = exactProduct(r.hi, r.hi);
    const double s = square.hi;
    sine = orderedSum(r.hi, r.lo - s * r.lo / 2 - r.hi * s * (1. / 6 - s * (1. / 120 - s * (1. / 5040 - s / 362880))));
    cosineMinusOne = orderedSum(-s / 2, s * s * (1. / 24 - s * (1. / 720 - s / 40320)) - square.lo / 2 - r.hi * r.lo);
  }

  /** The sine after that many more quarter turns. */
  Pair sineAfter(unsigned quarters) const {
    const Pair s = tableSine(step + 64 * quarters), c = tableSine(step + 64 * quarters + 64);
    return s + (c * sine + s * cosineMinusOne);
  }
};

INLINE bool isAngle(u128 bits) { return isWithin(bits, -200, 36); }

/** The angle of a point that is not the origin. */
Pair angleOf(Pair y, Pair x) {
  const Pair a = scaled(y, y.hi < 0 ? -1 : 1), b = scaled(x, x.hi < 0 ? -1 : 1);
  const bool isSteep = a.hi > b.hi;
  const Pair small = isSteep ? b : a, large = isSteep ? a : b;
  const double step = __builtin_rint(64 * small.hi / large.hi);
  const Pair slope = {step / 64};
  const Pair u = (small - slope * large) / (large + slope * small);
  const double s = u.hi * u.hi;
  const double rest = u.lo - s * u.lo - u.hi * s * (1. / 3 - s * (1. / 5 - s * (1. / 7 - s * (1. / 9 - s / 11))));
  Pair angle = ARCTANGENTS.at[static_cast<int>(step)] + orderedSum(u.hi, rest);
  if (isSteep) angle = scaled(PI, 0.5) - angle;
  if (x.hi < 0) angle = PI - angle;
  return scaled(angle, y.hi < 0 ? -1 : 1);
}

INLINE Pair otherLeg(Pair x) { return root((ONE - x) * (ONE + x)); }

/** x^n for 1 ≤ n ≤ 512. It is exact whenever the result fits. */
Real integerPower(u128 bits, unsigned n, bool isInverse) {
  const Parts x = partsOf(bits);
  Pair result = ONE, square = toPair(Parts{x.mantissa, 0});
  for (unsigned left = n;; square = square * square) {
    if (left & 1) result = result * square;
    if ((left >>= 1) == 0) break;
  }
  if (signOf(bits) && (n & 1)) result = -result;
  const int power = x.exponent * static_cast<int>(n);
  return isInverse ? toReal(ONE / result, -power) : toReal(result, power);
}

}  // namespace

extern "C" {

Real sin$(Real x) {
  const u128 bits = bitsOf(x);
  if (isZero(bits)) return x;
  return isAngle(bits) ? toReal(Angle(toPair(bits)).sineAfter(0)) : rounded(__builtin_sinl(realOf(bits)));
}

Real cos$(Real x) {
  const u128 bits = bitsOf(x);
  if (isZero(bits)) return 1;
  return isAngle(bits) ? toReal(Angle(toPair(bits)).sineAfter(1)) : rounded(__builtin_cosl(realOf(bits)));
}

void sincos$(Real x, Real* sine, Real* cosine) {
  *sine = sin$(x);
  *cosine = cos$(x);
}

Real tan$(Real x) {
  const u128 bits = bitsOf(x);
  if (!isAngle(bits)) return rounded(__builtin_tanl(realOf(bits)));
  const Angle angle(toPair(bits));
  return toReal(angle.sineAfter(0) / angle.sineAfter(1));
}

Real atan2$(Real first, Real second) {
  const u128 y = bitsOf(first), x = bitsOf(second);
  if (isModerate(y) && (isModerate(x) || isZero(x))) return toReal(angleOf(toPair(y), isZero(x) ? Pair{0} : toPair(x)));
  if (isZero(y) && !isNan(x)) return signOf(x) ? toReal(signOf(y) ? -PI : PI) : first;
  return rounded(__builtin_atan2l(realOf(y), realOf(x)));
}

Real atan$(Real x) { return atan2$(x, 1); }

Real asin$(Real x) {
  const u128 bits = bitsOf(x);
  if (!isWithin(bits, -200, 0)) return rounded(__builtin_asinl(realOf(bits)));
  return toReal(angleOf(toPair(bits), otherLeg(toPair(bits))));
}

Real acos$(Real x) {
  const u128 bits = bitsOf(x);
  if (!isWithin(bits, -200, 0)) return rounded(__builtin_acosl(realOf(bits)));
  return toReal(angleOf(otherLeg(toPair(bits)), toPair(bits)));
}

Real hypot$(Real first, Real second) {
  const u128 a = bitsOf(first), b = bitsOf(second);
  if (isZero(a) || isZero(b)) return realOf(magnitudeOf(a | b));
  if (!isModerate(a) || !isModerate(b)) return rounded(__builtin_hypotl(realOf(a), realOf(b)));
  const Pair x = toPair(a), y = toPair(b);
  return toReal(root(x * x + y * y));
}

Real cbrt$(Real value) {
  const u128 bits = bitsOf(value);
  if (!isModerate(bits)) return rounded(__builtin_cbrtl(realOf(bits)));
  const Pair x = toPair(bits);
  const double r = __builtin_cbrt(x.hi);
  return toReal(orderedSum(r, (x - exactProduct(r, r) * Pair{r}).hi / (3 * r * r)));
}

Real exp$(Real x) {
  const u128 bits = bitsOf(x);
  return isModerate(bits) ? exponentialAsReal(toPair(bits)) : __builtin_expl(x);
}

Real exp2$(Real x) {
  const u128 bits = bitsOf(x);
  return isModerate(bits) ? exponentialAsReal(toPair(bits) * LN2) : __builtin_exp2l(x);
}

Real expm1$(Real x) {
  const u128 bits = bitsOf(x);
  if (isWithin(bits, -200, 9)) return toReal(exponentialMinusOne(toPair(bits)));
  return isWithin(bits, -BIAS, 0) || isNan(bits) ? x : signOf(bits) ? -1 : exp$(x);
}

Real log$(Real x) {
  const u128 bits = bitsOf(x);
  return isPositive(bits) ? toReal(logarithm(bits)) : isZero(bits) ? -HUGE_VALL : __builtin_logl(signOf(bits) ? -1 : x);
}

Real log2$(Real x) {
  const u128 bits = bitsOf(x);
  if (!isPositive(bits)) return log$(x);
  int power;
  const Pair rest = logarithmOfMantissa(bits, power);
  return toReal(Pair{static_cast<double>(power)} + rest * LOG2_E);
}

Real log10$(Real x) {
  const u128 bits = bitsOf(x);
  return isPositive(bits) ? toReal(logarithm(bits) * LOG10_E) : log$(x);
}

Real log1p$(Real x) {
  const u128 bits = bitsOf(x);
  if (isWithin(bits, -200, -1)) return toReal(logarithmOfOnePlus(toPair(bits)));
  if (isWithin(bits, -BIAS, -1)) return x;
  if (isWithin(bits, -1, 200) && !signOf(bits)) return toReal(logarithmOfOnePlus(toPair(bits)));
  return log$(realOf(bits) + 1);
}

Real pow$(Real base, Real exponent) {
  const u128 x = bitsOf(base), y = bitsOf(exponent);
  if (!isPositive(magnitudeOf(x)) || !isModerate(y)) return __builtin_powl(realOf(x), realOf(y));
  const Parts n = partsOf(y);
  const bool isInteger = n.exponent >= 63 || (n.exponent >= 0 && n.mantissa << n.exponent << 1 == 0);
  if (isInteger && n.exponent < 9) return integerPower(x, n.mantissa >> (63 - n.exponent), signOf(y));
  if (signOf(x) && !isInteger) return realOf(INVALID);
  const bool isNegative = signOf(x) && n.exponent <= 63 && (n.mantissa >> (63 - n.exponent) & 1);
  const Real magnitude = exponentialAsReal(toPair(y) * logarithm(magnitudeOf(x)));
  return isNegative ? -magnitude : magnitude;
}

Real sinh$(Real x) {
  const u128 bits = bitsOf(x);
  if (!isWithin(bits, -200, 9)) return isWithin(bits, -BIAS, 0) ? x : rounded((exp$(x) - exp$(-x)) / 2);
  const Pair e = exponentialMinusOne(toPair(magnitudeOf(bits)));
  return toReal(scaled(e + e / (e + ONE), signOf(bits) ? -0.5 : 0.5));
}

Real cosh$(Real x) {
  const u128 bits = bitsOf(x);
  if (!isWithin(bits, -200, 9)) return rounded((exp$(x) + exp$(-x)) / 2);
  const Pair e = exponentialMinusOne(toPair(magnitudeOf(bits))) + ONE;
  return toReal(e + ONE / e, -1);
}

Real tanh$(Real x) {
  const u128 bits = bitsOf(x);
  if (!isWithin(bits, -200, 7)) return isWithin(bits, -BIAS, 0) ? x : __builtin_tanhl(x);
  const Pair e = exponentialMinusOne(scaled(toPair(magnitudeOf(bits)), 2));
  return toReal(scaled(e / (e + Pair{2}), signOf(bits) ? -1 : 1));
}

/** Stirling's series, after smaller arguments are raised to 32 by Γ(x + 1) = x Γ(x). */
Real lgamma$(Real value) {
  const u128 bits = bitsOf(value);
  if (signOf(bits) || !isModerate(bits)) return __builtin_lgammal(value);
  Pair x = toPair(bits), factors = ONE;
  if (x.lo == 0 && (x.hi == 1 || x.hi == 2)) return 0;
  for (; x.hi < 32; x = x + ONE) factors = factors * x;
  constexpr Pair HALF_LN_TWO_PI = pairOf(exact::__c_log(2 * exact::__pi) / 2);
  const double t = 1 / x.hi, s = t * t;
  const double rest = t * s * (1. / 360 - s * (1. / 1260 - s * (1. / 1680 - s * (1. / 1188 - s * (691. / 360360 - s / 156)))));
  const Pair sum = (x - Pair{0.5}) * logarithmOfOnePlus(x - ONE) - x + HALF_LN_TWO_PI + ONE / (Pair{12} * x) - Pair{rest};
  return toReal(factors.hi == 1 ? sum : sum - logarithm(bitsOf(toReal(factors))));
}

Real fmod$(Real first, Real second) {
  const u128 a = bitsOf(first), b = bitsOf(second);
  if (!isPositive(magnitudeOf(a)) || !isPositive(magnitudeOf(b))) return __builtin_fmodl(realOf(a), realOf(b));
  if (magnitudeOf(a) < magnitudeOf(b)) return realOf(a);
  const Parts x = partsOf(a), y = partsOf(b);
  u64 rest = x.mantissa >= y.mantissa ? x.mantissa - y.mantissa : x.mantissa;
  for (int left = x.exponent - y.exponent; left > 0; left -= 64)
    narrowQuotient(shiftedLeft(rest, left < 64 ? left : 64), y.mantissa, rest);
  if (rest == 0) return realOf(join(signOf(a), 0));
  const int shift = __builtin_clzll(rest);
  return packed(signOf(a), y.exponent - shift, join(rest << shift, 0));
}
}
