/** A shortcut in `PyNumber_Long` for short decimal texts. Many programs spend most of their time reading them. */
import {
  brIf,
  call,
  encode,
  END,
  i32,
  I32,
  i64,
  I64,
  local,
  openBlock,
  repeat,
  ret,
  select,
  set,
  tee,
} from "../binary/code.ts";
import { leb } from "../binary/module.ts";
import { Reader } from "../binary/reader.ts";
import { BYTES, STRING, TYPE } from "./compiler/layout.ts";
import { all, hasType, sizeOf } from "./compiler/objects.ts";

const DIGITS_MAX = 18;
const [MINUS, ZERO, NEWLINE] = [45, 48, 10];

/**
 * Takes digits with an optional minus sign and an optional line break. The original code handles anything else.
 * @param newInt the index of `PyLong_FromLongLong`.
 */
export function withQuickParsing(body: Uint8Array, newInt: number): Uint8Array {
  const reader = new Reader(body);
  const groups = reader.u32();
  const start = reader.offset;
  let count = 1;
  for (let i = 0; i < groups; i++) {
    count += reader.u32();
    reader.byte();
  }
  const text = local(0);
  const [at, end, isNegative, digit] = [local(count), local(count + 1), local(count + 2), local(count + 3)];
  const value = local(count + 4);
  const usually = Symbol();
  const isAscii = i32.eq(i32.and(i32.load(text, STRING.state), STRING.compactAscii), STRING.compactAscii);
  const shortcut = [
    openBlock(usually),
    brIf(usually, i32.eqz(text)),
    brIf(usually, i32.eqz(i32.or(hasType(text, TYPE.bytes), all(hasType(text, TYPE.str), isAscii)))),
    set(at, i32.add(text, select(hasType(text, TYPE.bytes), i32.of(BYTES.data), i32.of(STRING.asciiData)))),
    set(end, i32.add(at, sizeOf(text))),
    set(at, i32.add(at, tee(isNegative, i32.eq(i32.load8(at), MINUS)))),
    set(end, i32.sub(end, i32.eq(i32.load8(i32.sub(end, 1)), NEWLINE))),
    brIf(usually, i32.geU(i32.sub(i32.sub(end, at), 1), DIGITS_MAX)),
    repeat(
      i32.ne(at, end),
      brIf(usually, i32.gtU(tee(digit, i32.sub(i32.load8(at), ZERO)), 9)),
      set(value, i64.add(i64.mul(value, 10), i64.extendU(digit))),
      set(at, i32.add(at, 1)),
    ),
    ret(call(newInt, select(isNegative, i64.sub(i64.of(0), value), value))),
    END,
  ];
  const out = encode([leb(groups + 2), [...body.subarray(start, reader.offset)], 4, I32, 1, I64, shortcut]);
  out.raw(body.subarray(reader.offset));
  return out.finish();
}
