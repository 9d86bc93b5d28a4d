/**
 * Every instruction that the meter allows, apart from control flow. A letter stands for a type: `i` i32, `l` i64,
 * `f` f32, `d` f64, `v` v128 and `r` funcref. The list comes from the specification and the engine, not from the meter.
 */
import { fromSections, signed, unsigned, vector } from "../support/assembler.ts";

const TYPE = { i: 0x7f, l: 0x7e, f: 0x7d, d: 0x7c, v: 0x7b, r: 0x70 };
export const typesOf = (letters) => letters.split("").map((letter) => TYPE[letter]);
export const range = (from, to) => Array.from({ length: to - from + 1 }, (_, index) => from + index);
export const int = (value) => [0x41, ...signed(value)];

const SIXTEEN_BYTES = range(0, 15);
export const CONSTANT = {
  i: int(5),
  l: [0x42, 5],
  f: [0x43, 0, 0, 0x80, 0x3f],
  d: [0x44, 0, 0, 0, 0, 0, 0, 0xf0, 0x3f],
  v: [0xfd, 12, ...SIXTEEN_BYTES],
  r: [0xd0, 0x70],
};

/** An access still needs its offset, which stands between `code` and `lane`. */
function instruction(code, signature, more = {}) {
  const [takes, gives] = signature.split(">");
  return { code, takes, gives, isAccess: false, lane: [], ...more };
}

export function bytesOf({ code, isAccess, lane }, offset = 0) {
  return isAccess ? [...code, 0, ...unsigned(offset), ...lane] : code;
}

/** Asks the engine which of the signatures an instruction has. Returns nothing if it does not exist. */
function withSignatureAmong(signatures) {
  return (code) => {
    const found = signatures.find((signature) => {
      const [takes, gives] = signature.split(">").map(typesOf);
      const body = [0, ...takes.flatMap((_, local) => [0x20, local]), ...code, 0x0b];
      const type = [0x60, takes.length, takes, gives.length, gives];
      return WebAssembly.validate(fromSections([1, 1, type], [3, 1, 0], [10, vector([[body.length, ...body]])]));
    });
    return found === undefined ? [] : [instruction(code, found)];
  };
}

const NUMBERS = ["i", "l", "f", "d"];
const SCALAR_SIGNATURES = [
  ..."ii>i ll>l ll>i ff>f dd>d ff>i dd>i".split(" "),
  ...NUMBERS.flatMap((from) => NUMBERS.map((to) => `${from}>${to}`)),
];
const VECTOR_SIGNATURES = "vv>v v>v vi>v v>i vvv>v i>v l>v f>v d>v".split(" ");
const access = (code, signature, lane = []) => instruction(code, signature, { isAccess: true, lane });

export const LOADS = "ilfdiiiillllll".split("").map((type, index) => access([0x28 + index], `i>${type}`));
export const STORES = "ilfdiilll".split("").map((type, index) => access([0x36 + index], `i${type}>`));
export const ARITHMETIC = [
  ...range(0x45, 0xc4).map((opcode) => [opcode]),
  ...range(0, 7).map((opcode) => [0xfc, opcode]),
].flatMap(withSignatureAmong(SCALAR_SIGNATURES));

export const SELECTS = NUMBERS.map((type) => instruction([0x1b], `${type}${type}i>${type}`));

/** These need a memory, a table, a global, and a segment of each kind. */
export const OTHERS = [
  instruction([0x01], ">"),
  instruction([0x1c, 1, TYPE.i], "iii>i"),
  instruction([0x23, 0], ">i"),
  instruction([0x24, 0], "i>"),
  instruction([0x25, 0], "i>r"),
  instruction([0x26, 0], "ir>"),
  instruction([0x3f, 0], ">i"),
  instruction([0x40, 0], "i>i"),
  instruction([0xd1], "r>i"),
  instruction([0xd2, 0], ">r"),
  instruction([0xfc, 8, 0, 0], "iii>"),
  instruction([0xfc, 9, 0], ">"),
  instruction([0xfc, 10, 0, 0], "iii>"),
  instruction([0xfc, 11, 0], "iii>"),
  instruction([0xfc, 12, 0, 0], "iii>"),
  instruction([0xfc, 13, 0], ">"),
  instruction([0xfc, 14, 0, 0], "iii>"),
  instruction([0xfc, 15, 0], "ri>i"),
  instruction([0xfc, 16, 0], ">i"),
  instruction([0xfc, 17, 0], "iri>"),
];

const LANE_SIGNATURES = "v>i v>i vi>v v>i v>i vi>v v>i vi>v v>l vl>v v>f vf>v v>d vd>v".split(" ");
export const VECTORS = [
  ...[...range(0, 10), 92, 93].map((opcode) => access([0xfd, opcode], "i>v")),
  access([0xfd, 11], "iv>"),
  ...range(84, 91).map((opcode) => access([0xfd, opcode], opcode < 88 ? "iv>v" : "iv>", [1])),
  instruction([0xfd, 13, ...SIXTEEN_BYTES], "vv>v"),
  ...LANE_SIGNATURES.map((signature, index) => instruction([0xfd, 21 + index, 1], signature)),
  ...[...range(14, 20), ...range(35, 83), ...range(94, 255)]
    .map((opcode) => [0xfd, ...unsigned(opcode)])
    .flatMap(withSignatureAmong(VECTOR_SIGNATURES)),
];

export const ALL = [...LOADS, ...STORES, ...ARITHMETIC, ...SELECTS, ...OTHERS, ...VECTORS];
