/**
 * Converts node ids to and from base58. They all have the same length, so four digits are converted at a time. A
 * general conversion is thirty times slower, and a member list has up to 100,000 ids.
 */
const ALPHABET = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
const FOUR = 58 ** 4;
/** Three bytes: a remainder below {@link FOUR} and a limb fit a double exactly. */
const LIMB = 2 ** 24;
const LIMBS = 13;
/** Zero, which is the digit `1` in front, and 38 bytes. */
const BYTES = 39;
const CHARACTERS = 53;

/** Built in one piece, because a concatenated string takes half as much memory again. */
const codes = Array.from({ length: CHARACTERS }, () => ALPHABET.charCodeAt(0));
const DIGITS = new Int8Array(128).fill(-1);
for (let digit = 0; digit < 58; digit += 1) DIGITS[ALPHABET.charCodeAt(digit)] = digit;

const limbs = new Float64Array(LIMBS);

/** @param bytes 39, the first one 0 and the second one above 34 */
export function nodeIdText(bytes: Uint8Array): string {
  for (let at = 0; at < LIMBS; at += 1) {
    limbs[at] =
      ((bytes[3 * at] as number) << 16) | ((bytes[3 * at + 1] as number) << 8) | (bytes[3 * at + 2] as number);
  }
  for (let quad = 0; quad < LIMBS; quad += 1) {
    let rest = 0;
    for (let at = 0; at < LIMBS; at += 1) {
      const value = rest * LIMB + (limbs[at] as number);
      const quotient = Math.floor(value / FOUR);
      limbs[at] = quotient;
      rest = value - quotient * FOUR;
    }
    const end = CHARACTERS - 4 * quad;
    for (let at = end - 1; at >= end - 4; at -= 1) {
      codes[at] = ALPHABET.charCodeAt(rest % 58);
      rest = Math.floor(rest / 58);
    }
  }
  return String.fromCharCode.apply(null, codes);
}

/** The id's 39 bytes, or undefined if the text is not their base58 form. */
export function nodeIdBytes(text: string): Uint8Array | undefined {
  if (text.length !== CHARACTERS || text[0] !== "1") return undefined;
  limbs.fill(0);
  for (let first = 1; first < CHARACTERS; first += 4) {
    let carry = 0;
    for (let at = first; at < first + 4; at += 1) {
      const digit = DIGITS[text.charCodeAt(at)] ?? -1;
      if (digit < 0) return undefined;
      carry = carry * 58 + digit;
    }
    for (let at = LIMBS - 1; at >= 0; at -= 1) {
      const value = (limbs[at] as number) * FOUR + carry;
      carry = Math.floor(value / LIMB);
      limbs[at] = value - carry * LIMB;
    }
    if (carry > 0) return undefined;
  }
  const bytes = new Uint8Array(BYTES);
  for (let at = 0; at < LIMBS; at += 1) {
    const limb = limbs[at] as number;
    bytes[3 * at] = limb >> 16;
    bytes[3 * at + 1] = limb >> 8;
    bytes[3 * at + 2] = limb;
  }
  // With one more leading digit, that digit would be zero.
  return bytes[0] === 0 && bytes[1] !== 0 ? bytes : undefined;
}
