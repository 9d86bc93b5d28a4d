/** The items of an `array.array`. Code is compiled for one type code, which it knows by the array's descriptor. */
import { type Code, F64, HINT, i32, i64, I64 } from "../../binary/code.ts";
import type { Emitter } from "./emitter.ts";
import { INTS, isOnly, SEEN } from "./feedback.ts";
import { ARRAY } from "./layout.ts";
import { long, longAt, shortened } from "./long-integers.ts";
import { floatAt, guardBits, intAt, operandAt, seenAt } from "./unboxing.ts";
import type { IntValue, Value } from "./values.ts";

export interface ItemFormat {
  readonly descriptor: number;
  readonly kind: "signed" | "unsigned" | "float";
  readonly bytes: number;
}

/** WebAssembly's opcodes, by the logarithm of the size. */
const LOADS = { signed: [0x30, 0x32, 0x34, 0x29], unsigned: [0x31, 0x33, 0x35, 0x29], float: [0, 0, 0x2a, 0x2b] };
const STORES = { integer: [0x3c, 0x3d, 0x3e, 0x37], float: [0, 0, 0x38, 0x39] };
const [PROMOTE, DEMOTE] = [0xbb, 0xb6];
const KINDS = { signed: "bhilq", unsigned: "BHILQ", float: "fd" } as const;

/** For an array or its iterator at this depth, if it always had the same type of numbers. */
export function formatAt(e: Emitter, depth: number): ItemFormat | undefined {
  const { type, identity: descriptor } = operandAt(e, depth);
  const { array, arrayIterator } = e.around.program.known;
  if (descriptor <= 0 || (type !== array && type !== arrayIterator)) return undefined;
  const letter = String.fromCharCode(e.heap.memory.u8(descriptor));
  const kind = (["signed", "unsigned", "float"] as const).find((each) => KINDS[each].includes(letter));
  return kind && { descriptor, kind, bytes: e.heap.word(descriptor, ARRAY.itemBytes) };
}

const shiftOf = ({ bytes }: ItemFormat): number => 31 - Math.clz32(bytes);

function placeIn(e: Emitter, array: Code, position: Code, format: ItemFormat): Code {
  e.guardNot(i32.ne(i32.load(array, ARRAY.descriptor), format.descriptor));
  return i32.add(i32.load(array, ARRAY.items), i32.shl(position, shiftOf(format)));
}

export function arrayItem(
  e: Emitter,
  array: Code,
  position: Pick<IntValue, "code" | "isScattered">,
  format: ItemFormat,
): Value {
  const { kind, bytes } = format;
  const item = [
    placeIn(e, array, position.code, format),
    position.isScattered ? [HINT, HINT] : [],
    LOADS[kind][shiftOf(format)]!,
    0,
    0,
  ];
  if (kind === "float") return { kind, code: e.temporary(F64, [item, bytes === 4 ? PROMOTE : []]) };
  const code = e.temporary(I64, item);
  if (bytes === 8) return shortened(e, long(e, code, kind === "signed" ? i64.shr(code, 63) : i64.of(0)));
  return { kind: "int", code, bits: 8 * bytes - Number(kind === "signed"), isScattered: true };
}

/** The depth of the value that `STORE_SUBSCR` stores. */
const STORED = 2;

export function canStore(e: Emitter, { kind, bytes }: ItemFormat): boolean {
  const seen = seenAt(e, STORED);
  if (kind === "float") return isOnly(seen, INTS | SEEN.float | SEEN.infinite);
  return isOnly(seen, INTS | SEEN.bool) || (bytes === 8 && isOnly(seen, INTS | SEEN.huge));
}

/** The interpreter raises the error for a number that does not fit. */
function fitting(e: Emitter, { kind, bytes }: ItemFormat): Code {
  if (kind === "float") return [floatAt(e, STORED), bytes === 4 ? DEMOTE : []];
  if (bytes === 8) {
    const { low, high } = longAt(e, STORED);
    e.guardNot(i64.ne(high, kind === "signed" ? i64.shr(low, 63) : 0));
    return low;
  }
  const value = intAt(e, STORED);
  if (kind === "signed") guardBits(e, value, 8 * bytes - 1);
  else e.guard(i64.ltU(value.code, 2 ** (8 * bytes)));
  return value.code;
}

export function storeInArray(e: Emitter, array: Code, position: Code, format: ItemFormat): void {
  const opcode = STORES[format.kind === "float" ? "float" : "integer"][shiftOf(format)]!;
  e.act(placeIn(e, array, position, format), fitting(e, format), [opcode, 0, 0]);
}
