/** The helpers for text. */
import { type Code, i32, i64, rarely, repeat, ret, select, set, tee, when } from "../../../binary/code.ts";
import { BYTES, STRING, TYPE, WORKSPACE } from "../layout.ts";
import { all, any, hasType, inWorkspace, isAscii, sizeOf } from "../objects.ts";
import { define, type Definitions } from "./define.ts";

/** So many digits fit in 60 bits. */
export const DIGITS_MAX = 18;
export const [MINUS, ZERO, NEWLINE] = [45, 48, 10];
const [TAB, RETURN, SPACE] = [9, 13, 32];

const isSpace = (character: Code): Code =>
  any(i32.eq(character, SPACE), i32.leU(i32.sub(character, TAB), RETURN - TAB));
const failure = ret(i32.of(0));

export const TEXT = {
  /**
   * Puts the numbers of a string or of bytes among the workspace's values. It returns 0 unless there are exactly so
   * many, all short and plain. Both kinds of text end with a zero byte.
   */
  parseInts: define("iiiiiil", (text, count, place, end, character, first, isNegative, out, value) => {
    const next = set(character, i32.load8(tee(place, i32.add(place, 1))));
    const skipSpaces = repeat(isSpace(character), next);
    return [
      rarely(all(hasType(text, TYPE.str), i32.eqz(isAscii(text))), failure),
      set(place, i32.add(text, select(hasType(text, TYPE.str), i32.of(STRING.asciiData), i32.of(BYTES.data)))),
      set(end, i32.add(place, sizeOf(text))),
      set(character, i32.load8(place)),
      set(out, inWorkspace(i32.of(WORKSPACE.values))),
      skipSpaces,
      repeat(
        count,
        when(tee(isNegative, i32.eq(character, MINUS)), next),
        set(first, place),
        set(value, i64.of(0)),
        repeat(
          i32.leU(i32.sub(character, ZERO), 9),
          set(value, i64.add(i64.mul(value, 10), i64.extendU(i32.sub(character, ZERO)))),
          next,
        ),
        rarely(i32.geU(i32.sub(i32.sub(place, first), 1), DIGITS_MAX), failure),
        rarely(i32.eq(character, MINUS), failure),
        i64.store(out, 0, select(isNegative, i64.sub(i64.of(0), value), value)),
        set(out, i32.add(out, 8)),
        set(count, i32.sub(count, 1)),
        skipSpaces,
      ),
      i32.eq(place, end),
    ];
  }),
} satisfies Definitions;
