/**
 * CPython has 32 bits for a hash here. They hold the *narrow* hash, which depends on all 64 bits of the *wide* one.
 * Together with the wide hash's *upper* part, it gives the wide hash back. The operands must be locals.
 */
import { type Code, i32, i64, type Local, tee } from "../../binary/code.ts";

/** Numbers are hashed modulo this prime. */
export const HASH_MODULUS = 2n ** 61n - 1n;
const GOLDEN_RATIO = BigInt.asIntN(64, 0x9e37_79b9_7f4a_7c15n);

const mixed = (upper: Code): Code => i32.wrap(i64.shrU(i64.mul(i64.extendU(upper), GOLDEN_RATIO), 32));

/** It is zero for a hash that fits in 32 bits, which is then its own narrow hash. */
export const upperOf = (wide: Code): Code => i32.wrap(i64.shr(i64.add(wide, 2 ** 31), 32));

/** In both widths, only an error is -1. */
export const narrowed = (wide: Code, scratch: Local): Code =>
  i32.sub(tee(scratch, i32.add(i32.wrap(wide), mixed(upperOf(wide)))), i32.and(i32.eq(scratch, -1), i64.ne(wide, -1)));

export const widened = (narrow: Code, upper: Code): Code =>
  i64.add(i64.extend(i32.sub(narrow, mixed(upper))), i64.shl(i64.extendU(upper), 32));

/** Turns -1 into -2. */
export const notAnError = (wide: Code): Code => i64.sub(wide, i64.extendU(i64.eq(wide, -1)));
