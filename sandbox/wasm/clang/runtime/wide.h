// Arithmetic on 128 bits from operations on 64. Everything is inlined and has no loops, so that the functions built
// from it can have a fixed price (`fixed-prices.ts`).
#pragma once
#include <cstdint>

#define INLINE [[gnu::always_inline]] static inline

namespace dikast {

using u64 = uint64_t;
using u128 = unsigned __int128;

INLINE u64 high(u128 x) { return static_cast<u64>(x >> 64); }
INLINE u64 low(u128 x) { return static_cast<u64>(x); }
INLINE u128 join(u64 high, u64 low) { return static_cast<u128>(high) << 64 | low; }

/** Hides a value from the optimizer, which would turn the code below back into calls of the functions it implements. */
INLINE u64 opaque(u64 x) {
  __asm__("" : "+r"(x));
  return x;
}

INLINE u128 product(u64 a, u64 b) {
  const u64 a0 = opaque(a & 0xffffffff), a1 = a >> 32, b0 = opaque(b & 0xffffffff), b1 = b >> 32;
  const u64 first = a1 * b0 + (a0 * b0 >> 32);
  const u64 second = a0 * b1 + (first & 0xffffffff);
  return join(a1 * b1 + (first >> 32) + (second >> 32), a * b);
}

/** `count` is below 128. */
INLINE u128 shiftedLeft(u128 x, unsigned count) {
  const u64 h = opaque(high(x)), l = opaque(low(x));
  const unsigned n = count & 63;
  return count & 64 ? join(l << n, 0) : join(h << n | l >> 1 >> (63 - n), l << n);
}

/** `count` is below 128. `fill` is what comes in from the left. */
INLINE u128 shiftedRight(u128 x, unsigned count, u64 fill = 0) {
  const u64 h = opaque(high(x)), l = opaque(low(x));
  const unsigned n = count & 63;
  const u64 top = h >> n | fill << 1 << (63 - n);
  return count & 64 ? join(fill, top) : join(top, l >> n | h << 1 << (63 - n));
}

/** `x` is not zero. */
INLINE int leadingZeros(u128 x) { return high(x) ? __builtin_clzll(high(x)) : 64 + __builtin_clzll(low(x)); }

/** One digit of 32 bits in a long division (Knuth, TAOCP 4.3.1, algorithm D). Leaves the remainder in `rest`. */
INLINE u64 quotientDigit(u64& rest, u64 next, u64 divisor) {
  const u64 top = divisor >> 32;
  u64 digit = rest / top;
  const u64 taken = digit * (divisor & 0xffffffff), available = (rest - digit * top) << 32 | next;
  digit -= taken > available ? (taken - available > divisor ? 2 : 1) : 0;
  rest = (rest << 32 | next) - digit * divisor;
  return digit;
}

/** The divisor's top bit is set, and the divisor is greater than the high half of `x`. */
INLINE u64 narrowQuotient(u128 x, u64 divisor, u64& rest) {
  rest = high(x);
  const u64 first = quotientDigit(rest, low(x) >> 32, divisor);
  return first << 32 | quotientDigit(rest, low(x) & 0xffffffff, divisor);
}

}  // namespace dikast
