/** The meter refuses whatever it does not understand, and names the reason. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { meterModule, MODULE_BYTES_MAX } from "../../../../sandbox/wasm/meter/index.ts";
import { fromSections, I32, text, unsigned } from "../support/assembler.ts";

const TYPE = [1, 1, 0x60, 0, 0];
const [END, TRAP, ZERO] = [0x0b, 0x00, [0x41, 0]];
const body = (...bytes) => [10, 1, bytes.flat(Infinity).length, bytes];
const withCode = (...code) => fromSections(TYPE, [3, 1, 0], [5, 1, 0, 1], body(0, code, END));
const withLocals = (count) => fromSections(TYPE, [3, 1, 0], body(1, unsigned(count), I32, END));
const withTables = (count) => fromSections([4, count, Array.from({ length: count }, () => [0x70, 0, 0])]);
const withParameter = (...type) => fromSections([1, 1, 0x60, 1, type, 0]);

const MALFORMED = [
  ["no module header", Uint8Array.of(0, 0x61, 0x73, 0x6d, 2, 0, 0, 0)],
  ["unexpected end", fromSections(TYPE).subarray(0, -1)],
  ["unexpected end", fromSections(TYPE, [3, 1, 0], body(0, 0x01))],
  ["section 1 twice", fromSections(TYPE, TYPE)],
  ["section 1 has trailing bytes", fromSections([...TYPE, 0])],
  ["a vector is longer than its section", fromSections([1, 2, 0x60])],
  ["a name is not UTF-8", fromSections([0, 1, 0xff])],
  ["integer too large", fromSections([1, 0x80, 0x80, 0x80, 0x80, 0x10])],
  ["integer too long", withCode(0x25, Array(10).fill(0x80), 0)],
  ["type index", fromSections(TYPE, [3, 1, 1])],
  ["functions without code", fromSections(TYPE, [3, 1, 0])],
  ["functions and bodies differ in number", fromSections(TYPE, [3, 2, 0, 0], body(0, END))],
  ["function index", fromSections([7, 1, text("f"), 0, 0])],
  ["function index", withCode(0x10, 1)],
  ["function index", withCode(0xd2, 1)],
  ["global index", withCode(0x23, 0)],
  ["global index", withCode(ZERO, 0x24, 0)],
  ["tag index", withCode(0x06, 0x40, 0x07, 0, END)],
  ["label", withCode(0x0c, 1)],
  ["block type", withCode(0x02, 1, END)],
  ["catch clause", withCode(0x1f, 0x40, 1, 4, 0, END)],
  ["code after the end of a function", withCode(END)],
  ["instruction", withCode(TRAP, 0xfc, 18)],
  ["it does not validate", withCode(ZERO)],
];

const UNSUPPORTED = [
  ["section 14", fromSections([14])],
  ["import kind 5", fromSections([2, 1, text("a"), text("b"), 5])],
  ["an export with a reserved name", fromSections([5, 1, 0, 1], [7, 2, text("m"), 2, 0, text("dikast.fuel"), 2, 0])],
  ["value type 0x7a", withParameter(0x7a)],
  ["value type 0x80", withParameter(0x80)],
  ["value type 0x6e", withParameter(0x6e)],
  ["garbage-collected types", withParameter(0x63, 0x6e)],
  ["garbage-collected types", fromSections([1, 1, 0x5f, 0])],
  ["garbage-collected types", withCode(0xfb, 0)],
  ["shared memory (threads)", fromSections([5, 1, 3, 1, 1])],
  ["64-bit memory or custom page sizes", fromSections([5, 1, 4, 1])],
  ["several memories", fromSections([5, 2, 0, 1, 0, 1])],
  ["several memories", withCode(ZERO, 0x40, 1)],
  ["several memories", withCode(ZERO, 0x28, 64, 0, 0)],
  ["several memories", withCode(ZERO, 0x2b, 64, 0, 0)],
  ["tables with initializers", fromSections([4, 1, 0x40, 0, 0x70, 0, 0, 0xd0, 0x70, END])],
  ["element segment", fromSections([9, 1, 8])],
  ["constant instruction 0x6d", fromSections([6, 1, I32, 0, ZERO, ZERO, 0x6d, END])],
  ["atomic instructions (threads)", withCode(0xfe, 3, 0)],
  ["atomic instructions (threads)", withCode(TRAP, 0xfe, 3, 0)],
  ["relaxed SIMD", withCode(0xfd, unsigned(0x100))],
  ["relaxed SIMD", withCode(TRAP, 0xfd, unsigned(0x100))],
  ["instruction 0x14", withCode(0x14, 0)],
];

const BEYOND_BOUNDS = [
  ["module size", new Uint8Array(MODULE_BYTES_MAX + 1)],
  ["tables", withTables(17)],
  ["memory", fromSections([5, 1, 0, unsigned(65_537)])],
  ["locals of a function", withLocals(49_001)],
];

const KINDS = [
  ["DIKAST_METER_MALFORMED", "malformed WebAssembly", MALFORMED],
  ["DIKAST_METER_UNSUPPORTED", "not allowed in the sandbox", UNSUPPORTED],
  ["DIKAST_METER_BOUND", "beyond the sandbox's bounds", BEYOND_BOUNDS],
] as const;

for (const [code, kind, rows] of KINDS) {
  for (const [reason, alike] of Map.groupBy(rows, ([name]) => String(name))) {
    test(`meter: refusals: ${kind}: ${reason}`, () => {
      // With the cache model, another pass reads the code first.
      for (const [, module] of alike)
        for (const caches of [true, false])
          assert.throws(() => meterModule(module, { caches }), {
            name: "MeterError",
            code,
            message: `${kind}: ${reason}`,
          });
    });
  }
}

test("meter: refusals: an instruction or a type that does not exist is named", () => {
  assert.throws(() => meterModule(withCode(ZERO, 0x11, 1, 0), { caches: false }), /malformed WebAssembly: type index$/);
  assert.throws(
    () => meterModule(withCode(0xfc, 18), { caches: false }),
    /not allowed in the sandbox: instruction 0xfc 18$/,
  );
  assert.throws(
    () => meterModule(withCode(0xfd, unsigned(154)), { caches: false }),
    /malformed WebAssembly: instruction 0xfd 154$/,
  );
});

test("meter: refusals: a module that is exactly at a bound is accepted", () => {
  for (const module of [withTables(16), withLocals(49_000), fromSections([5, 1, 0, unsigned(65_536)])])
    assert.ok(WebAssembly.validate(meterModule(module).bytes));
});

for (const [reason, module, more] of [
  ["not allowed in the sandbox: tail calls in managed code", withCode(0x12, 0)],
  ["not allowed in the sandbox: try_table in managed code", withCode(0x1f, 0x40, 0, END)],
  [
    "not allowed in the sandbox: globals in a module that shares its account",
    fromSections([6, 1, I32, 0, ZERO, END]),
    { stateFrom: "runtime" },
  ],
  ["malformed WebAssembly: label", withCode(ZERO, 0x01, 0x0d, 1)],
] as const) {
  test(`meter: refusals in managed code: ${reason}`, () => {
    assert.throws(() => meterModule(module, { managed: { unlikelyBranchCost: 1, ...more } }), { message: reason });
  });
}
