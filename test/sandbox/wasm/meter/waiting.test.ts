/** What the table for C and C++ charges beside instructions: recurrences, fresh pages and writes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { call, encode, i32, local, repeat, set, when } from "../../../../sandbox/wasm/binary/code.ts";
import { FREE_COST_TABLE, METER_EXPORT, meterModule } from "../../../../sandbox/wasm/meter/index.ts";
import { craft, I32 } from "../support/assembler.ts";

const FUEL = 10n ** 12n;
const FREE = { ...FREE_COST_TABLE, bulkUnits: 0, growPage: 0 };
const [LEFT, A, B, C] = [0, 1, 2, 3].map(local);

function costOf(code, prices, options, imports = []) {
  const functions = [{ locals: [1, 4, I32], code: [...encode(code).finish()] }];
  const costs = { ...FREE, ...prices };
  const { bytes } = meterModule(craft({ imports, functions, memory: [1, 0, 64] }), {
    costs,
    caches: false,
    ...options,
  });
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(bytes), {
    wasi_snapshot_preview1: { fd_write() {}, clock_time_get() {} },
  });
  exports[METER_EXPORT.fuel].value = FUEL;
  exports[METER_EXPORT.stack].value = 100_000n;
  exports[METER_EXPORT.pagesMax].value = 100;
  exports._start();
  return Number(FUEL - exports[METER_EXPORT.fuel].value);
}

const countDown = (body) => [
  set(LEFT, i32.of(100)),
  [0x03, 0x40, body, i32.sub(LEFT, 1), 0x22, LEFT.index, 0x0d, 0, 0x0b],
];
const step = (from) => i32.add(i32.mul(from, 5), 1);

const RECURRENCES = {
  "only the counter": [set(A, step(LEFT)), 1],
  "a product and a sum": [set(A, step(A)), 4],
  "the longer of two": [[set(A, step(A)), set(B, i32.remU(step(B), LEFT))], 15],
  "a remainder by a constant": [set(A, i32.remU(step(A), 7)), 11],
  "one through two locals": [[set(C, step(A)), set(A, B), set(B, C)], 2],
  "a list in memory": [set(A, i32.load(A)), 4],
  "one that a branch may skip": [when(B, set(A, step(A))), 1],
  "one after such a branch": [[when(B, set(C, A)), set(A, step(A))], 4],
  "none around an inner loop": [[set(A, step(A)), repeat(B)], 0],
};

for (const [name, [body, cycles]] of Object.entries(RECURRENCES))
  test(`meter: recurrence: ${name}: ${Number(cycles)} cycles`, () => {
    assert.equal(costOf(countDown(body), { cycle: 10 }), 100 * 10 * cycles);
  });

test("meter: recurrence: an iteration costs its instructions or its recurrence, whichever is more", () => {
  const costs = [30, 70].map((multiply) =>
    costOf(countDown(set(A, step(A))), { cycle: 10, instructions: { ...FREE.instructions, multiply } }),
  );
  assert.deepEqual(costs, [100 * 40, 100 * 70]);
});

test("meter: addressing: replaces the price of an addition and of a shift by a constant, and of nothing else", () => {
  const prices = { addressing: 1, instructions: { ...FREE.instructions, integer: 100 } };
  const costs = [i32.add(A, B), i32.shl(A, 2), i32.shl(A, B), i32.sub(A, 2)].map((value) =>
    costOf(set(A, value), prices),
  );
  assert.deepEqual(costs, [1, 1, 100, 100]);
});

const fill = (at, bytes) => [i32.of(at), i32.of(0), i32.of(bytes), 0xfc, 11, 0];
const grow = (pages) => [i32.of(pages), 0x40, 0, 0x1a];

test("meter: fresh pages: memory is charged at its first large fill, and not when it is reserved", () => {
  const MIB = 2 ** 20;
  const costs = [
    fill(3 * MIB, MIB),
    [fill(3 * MIB, MIB), fill(3 * MIB, MIB)],
    fill(3 * MIB, 4000),
    grow(16),
    [grow(16), fill(4 * MIB, MIB)],
  ].map((code) => costOf(code, { freshPage: 1 }, { nullBytes: 2 * MIB, fillMap: 0 }));
  assert.deepEqual(costs, [255, 255, 0, 0, 255]);
});

test("meter: fresh pages: a small step of the heap is charged at once, and not again when it is filled", () => {
  const MIB = 2 ** 20;
  const touch = i32.store8(i32.of(4 * MIB - 32_768 + 4095), 0, i32.of(1));
  const charge = (code) => costOf(code, { freshPage: 1 }, { nullBytes: 2 * MIB, fillMap: 0 });
  const steps = [grow(0), grow(1), grow(2), grow(3), [grow(2), fill(4 * MIB, MIB / 8)]];
  assert.deepEqual(
    steps.map((code) => charge([touch, code])),
    [0, 16, 32, 0, 32],
  );
  assert.equal(charge(grow(1)), 0, "a heap that is only reserved");
});

test("meter: growing by no pages: returns the size without asking the engine, which would replace the buffer", () => {
  const AT = 8192;
  const code = [...encode(i32.store(i32.of(AT), 0, [i32.of(0), 0x40, 0])).finish()];
  const options = { costs: { ...FREE, freshPage: 1 }, nullBytes: 4096, fillMap: 0 };
  const { bytes } = meterModule(craft({ functions: [{ code }], memory: [1, 0, 64] }), options);
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(bytes));
  exports[METER_EXPORT.fuel].value = FUEL;
  exports[METER_EXPORT.stack].value = 100_000n;
  exports[METER_EXPORT.pagesMax].value = 100;
  const { buffer } = exports[METER_EXPORT.memory];
  exports._start();
  assert.equal(buffer.detached, false);
  assert.equal(new DataView(buffer).getInt32(AT, true), 64);
});

test("meter: host calls: only a write has the surcharge", () => {
  const costs = ["fd_write", "clock_time_get"].map((name) =>
    costOf(call(0), { hostCall: 1, writeCall: 10 }, {}, [[name, 0]]),
  );
  assert.deepEqual(costs, [11, 1]);
});
