/** Reading and writing the binary format. The expected bytes are those of the WebAssembly core specification, §5. */
import assert from "node:assert/strict";
import { test } from "node:test";
import * as assembler from "../../../sandbox/wasm/binary/assembler.ts";
import * as code from "../../../sandbox/wasm/binary/code.ts";
import { leb, sectionsOf, signedLeb } from "../../../sandbox/wasm/binary/module.ts";
import { Reader } from "../../../sandbox/wasm/binary/reader.ts";
import { Writer } from "../../../sandbox/wasm/binary/writer.ts";
import { fromSections, signed, text, unsigned } from "./support/assembler.ts";

const { i32, i64, f64 } = code;
const hex = (bytes) => Buffer.from(bytes).toString("hex");
const encoded = (part) => hex(code.encode(part).view());
const readerOf = (...bytes) => new Reader(Uint8Array.from(bytes.flat()));
const BORDERS = [0, 6, 7, 13, 14, 20, 21, 27, 28, 31].flatMap((bits) => [2 ** bits - 1, 2 ** bits]);

function written(write) {
  const out = new Writer(1);
  write(out);
  return [...out.finish()];
}

test("binary: unsigned numbers are written and read at each border between two lengths", () => {
  for (const value of [...BORDERS, 2 ** 32 - 1]) {
    const bytes = unsigned(value);
    assert.deepEqual([leb(value), written((out) => out.u32(value)), readerOf(bytes).u32()], [bytes, bytes, value]);
    assert.deepEqual(signedLeb(value), signed(value));
  }
});

test("binary: signed numbers are written and read at each border between two lengths", () => {
  for (const value of BORDERS.flatMap((each) => [each, -each - 1])) {
    const bytes = signed(value);
    assert.deepEqual([written((out) => out.signed(value)), readerOf(bytes).s33()], [bytes, value]);
    assert.deepEqual(
      [i64.of(value), i64.of(BigInt(value)), i32.of(value)].map(encoded),
      [
        [0x42, ...bytes],
        [0x42, ...bytes],
        [0x41, ...signed(value | 0)],
      ].map(hex),
    );
  }
});

const padded = (length) => readerOf(Array(length - 1).fill(0x80), 0);

test("binary: a number may be padded with zeros up to its greatest length, and no further", () => {
  assert.deepEqual([padded(5).u32(), padded(5).s33(), padded(10).skipLeb()], [0, 0, undefined]);
  assert.throws(() => padded(6).u32(), /integer too large/);
  assert.throws(() => padded(6).s33(), /integer too long/);
  assert.throws(() => padded(11).skipLeb(), /integer too long/);
});

test("binary: a reader stays within its part of the module", () => {
  const bytes = Uint8Array.of(9, 2, 7, 8, 9);
  const reader = new Reader(bytes, 1, 4);
  assert.deepEqual([reader.done, reader.skipBytes(), reader.done], [false, 2, true]);
  assert.throws(() => reader.byte(), /unexpected end/);
  assert.throws(() => new Reader(bytes, 1, 3).skipBytes(), /unexpected end/);
  assert.throws(() => new Reader(bytes, 1, 3).name(), /unexpected end/);
  assert.equal(new Reader(bytes, 1, 4).count(), 2);
  assert.throws(() => new Reader(bytes, 1, 3).count(), /longer than its section/);
  assert.equal(new Reader(bytes, 5).done, true);
  for (const [from, to] of [
    [3, 2],
    [0, 6],
  ])
    assert.throws(() => new Reader(bytes, from, to), /a section reaches beyond the module/);
  assert.throws(() => sectionsOf(fromSections([1, 0]).subarray(0, -1)), /reaches beyond the module/);
});

test("binary: a writer copies short, long and empty ranges, and keeps them as it grows", () => {
  const source = Uint8Array.from({ length: 60 }, (_, index) => index);
  const ranges = [
    [1, 4],
    [5, 5],
    [9, 7],
    [10, 60],
    [2, 3],
  ];
  assert.deepEqual(
    written((out) => ranges.forEach(([from, to]) => out.range(source, from, to))),
    ranges.flatMap(([from, to]) => [...source.subarray(from, to)]),
  );
});

const [A, B, C] = [0, 1, 2].map(code.local);

test("binary: each operator has the opcode of the specification, after its operands", () => {
  const COMPARISONS = "eq ne lt ltU gt gtU le leU ge geU".split(" ");
  const ARITHMETIC = "add sub mul div divU rem remU and or xor shl shr shrU".split(" ");
  const runs = [
    [i32, COMPARISONS, 0x46],
    [i64, COMPARISONS, 0x51],
    [i32, ARITHMETIC, 0x6a],
    [i64, ARITHMETIC, 0x7c],
    [f64, "eq ne lt gt le ge".split(" "), 0x61],
    [f64, "add sub mul div".split(" "), 0xa0],
  ];
  for (const [type, names, first] of runs)
    for (const [index, name] of names.entries())
      assert.equal(encoded(type[name](A, B)), `20002001${hex([first + index])}`, name);
  const unary = [i32.eqz, i32.clz, i32.popcnt, i32.wrap, i64.eqz, i64.clz, i64.popcnt, i64.extend, f64.sqrt];
  assert.deepEqual(
    unary.map((operator) => encoded(operator(A))),
    "45 67 69 a7 50 79 7b ac 9f".split(" ").map((opcode) => `2000${opcode}`),
  );
});

const [OUTER, INNER] = [Symbol("outer"), Symbol("inner")];
const EXPRESSIONS = {
  "a number as an operand": [[i32.add(A, 5), i64.add(A, 5n)], "2000 4105 6a 2000 4205 7c"],
  "a load and a store": [i32.store(A, 200, [i32.load(B), f64.load(C, 8)]), "2000 2001 280000 2002 2b0008 3600c801"],
  "floats, with one NaN on every machine": [[f64.of(1), f64.of(NaN)], "44000000000000f03f 44000000000000f87f"],
  assignments: [[code.set(A, code.tee(B, C)), code.set(B)], "2002 2201 2100 2101"],
  "a condition": [code.when(A, code.drop(B)), "2000 0440 2001 1a 0b"],
  "a rare condition": [code.rarely(A, code.ret(), code.ret(B)), "2000 01 0440 0f 2001 0f 0b"],
  "a choice of branches": [code.either(A, B, C, code.I32), "2000 047f 2001 05 2002 0b"],
  "a choice of values": [code.select(A, B, C), "2001 2002 2000 1b"],
  calls: [[code.call(200, A), code.callIndirect(3, A, B)], "2000 10c801 2001 2000 110300"],
  "a loop": [code.repeat(A, code.UNREACHABLE), "0340 2000 0440 00 0c01 0b 0b"],
  "branches by name": [
    [
      code.openBlock(OUTER),
      code.openLoop(INNER),
      code.brIf(OUTER, A),
      code.br(INNER),
      code.END,
      code.br(OUTER),
      code.END,
    ],
    "0240 0340 2000 0d01 0c00 0b 0c00 0b",
  ],
  "an import": [assembler.importEntry("a", "b", "memory", assembler.limits(2)), "0161 0162 02 0002"],
  "a segment of a table": [assembler.tableSegment(3, [1, 200]), "00 4103 0b 02 01 c801"],
};

for (const [name, [expression, bytes]] of Object.entries(EXPRESSIONS))
  test(`binary: the encoding of ${name}`, () => assert.equal(encoded(expression), bytes.replaceAll(" ", "")));

test("binary: a branch to a block that has ended is refused", () => {
  assert.throws(
    () => code.encode([code.openBlock(OUTER), code.END, code.br(OUTER)]),
    /a branch is outside of its target/,
  );
});

test("binary: entries that are read from a module can be put back as bytes, between its custom sections", () => {
  const [before, after] = ["before", "after"].map((name) => [0, text(name)]);
  const module = new assembler.Assembler(fromSections(before, [3, 2, 5, 0x81, 1], after));
  const entries = module.read("function", (reader) => reader.u32());
  assert.deepEqual(
    entries.map(({ value }) => value),
    [5, 129],
  );
  assert.deepEqual([module.read("table", assert.fail), module.bodies()], [[], []]);
  module.set({ function: [entries[1].bytes], code: [Uint8Array.of(0, 0x0b)] });
  assert.equal(
    hex(module.finish({ keepsCustom: true })),
    hex(fromSections(before, [3, 1, 0x81, 1], [10, 1, 2, 0, 0x0b], after)),
  );
});

test("binary: names of functions count from the given index, and the module's own name is optional", () => {
  const named = assembler.withNames(fromSections(), undefined, ["a", "b"], 7);
  assert.equal(hex(named), hex(fromSections([0, text("name"), 1, 7, 2, 7, text("a"), 8, text("b")])));
});
