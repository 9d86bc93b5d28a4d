/** The meter's options for code that the Java translator makes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { COST_CLASSES, COST_TABLE, METER_EXPORT, meterModule } from "../../../../sandbox/wasm/meter/index.ts";
import { craft, I32, signed, text } from "../support/assembler.ts";

const FUEL = 10n ** 12n;
const FREE = Object.fromEntries(COST_CLASSES.map((name) => [name, 0]));
const [NOP, BLOCK, LOOP, TRY, CATCH, THROW, END, BR, BR_IF, CALL, CALL_INDIRECT, DROP] = [
  0x01, 0x02, 0x03, 0x06, 0x07, 0x08, 0x0b, 0x0c, 0x0d, 0x10, 0x11, 0x1a,
];
const [GET, CONST, LOAD, EQZ, SUB, MUL, EMPTY] = [0x20, 0x41, 0x28, 0x45, 0x6b, 0x6c, 0x40];
const MULTIPLY = [GET, 0, GET, 0, MUL, DROP];

/** Function 0 is exported. Function 1, if there is one, is entry 0 of the table. Each takes one number. */
function start(codes, prices, managed = {}, imports = {}) {
  const original = craft({
    types: [[[I32], []]],
    functions: codes.map((code) => ({ code })),
    table: [1, 0x70, 0, 1],
    tags: [[0, 0]],
    elements: codes.length > 1 ? [[0, CONST, 0, END, 1, 1]] : [],
    exports: [[...text("run"), 0, 0]],
  });
  const { bytes } = meterModule(original, {
    costs: { ...COST_TABLE, steadyPercent: 100, instructions: { ...FREE, ...prices } },
    managed: { unlikelyBranchCost: 0, unwindingCost: 0, ...managed },
    copies: false,
  });
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(bytes), imports);
  const cost = (argument, fuel = FUEL) => {
    exports[METER_EXPORT.fuel].value = fuel;
    exports[METER_EXPORT.stack].value = 100_000n;
    exports.run(argument);
    return Number(fuel - exports[METER_EXPORT.fuel].value);
  };
  return { exports, cost };
}

const body = (hint) => [[BLOCK, EMPTY, GET, 0, ...hint, BR_IF, 0, ...MULTIPLY, END]];

test("managed code: an unlikely branch has its own price, and what it skips is paid for", () => {
  const prices = { multiply: 1000, branch: 50 };
  const [plain, hinted] = [[], [NOP]].map((hint) => start(body(hint), prices, { unlikelyBranchCost: 3 }).cost);
  assert.deepEqual([plain(0), plain(1), hinted(0), hinted(1)], [1050, 50, 1003, 1003]);
});

test("managed code: a loop that is closed by an unlikely branch still runs out of fuel", () => {
  const { exports, cost } = start([[LOOP, EMPTY, GET, 0, NOP, BR_IF, 0, END]], { iteration: 1 });
  assert.throws(() => cost(1, 1000n), WebAssembly.RuntimeError);
  assert.ok(exports[METER_EXPORT.fuel].value < 0n);
});

/** Multiplies, and calls itself through the table until its argument is 0. */
function descend(atBottom) {
  const deeper = [GET, 0, CONST, 1, SUB, CONST, 0, CALL_INDIRECT, 0, 0];
  return [...MULTIPLY, BLOCK, EMPTY, GET, 0, EQZ, BR_IF, 0, ...deeper, BR, 1, END, ...atBottom];
}

test("managed code: fuel and stack are counted through tables", () => {
  const { exports, cost } = start([[GET, 0, CALL, 1], descend([])], { multiply: 1000, entry: 1 });
  assert.equal(cost(9), 10 * 1001 + 1);
  assert.throws(() => cost(5000), WebAssembly.RuntimeError);
  assert.ok(exports[METER_EXPORT.stack].value < 0n);
});

test("managed code: a handler sees what the frames that were left have used, and pays for leaving them", () => {
  const codes = [[TRY, EMPTY, GET, 0, CALL, 1, CATCH, 0, DROP, END], descend([GET, 0, THROW, 0])];
  assert.equal(start(codes, { multiply: 1000 }).cost(9), 10_000);
  const { cost } = start(codes, {}, { unwindingCost: 2 });
  assert.ok(cost(0) >= 2 * 80);
  assert.equal(cost(9), 10 * cost(0));
});

test("managed code: a second module charges the account of the first", () => {
  const first = start([[]], {});
  const second = start([MULTIPLY], { multiply: 7 }, { stateFrom: "image" }, { image: first.exports });
  assert.equal(second.cost(1), 7);
  assert.equal(first.exports[METER_EXPORT.fuel].value, FUEL - 7n);
});

const load = (hint) => [[CONST, ...signed(8192), ...hint, LOAD, 2, 0, DROP]];

test("managed code: only marked loads wait for memory, and the host can empty the model", () => {
  assert.equal(start(load([]), {}).cost(0), 0);
  const { exports, cost } = start(load([NOP, NOP]), {});
  const miss = 64 * COST_TABLE.chained.beyondFar;
  assert.deepEqual([cost(0), cost(0)], [miss, 0]);
  new Uint8Array(exports[METER_EXPORT.cacheModel].buffer).fill(0);
  assert.equal(cost(0), miss);
});

test("managed code: a line that was just written costs no wait for memory", () => {
  const { cost } = start([[...load([NOP, NOP, NOP])[0], ...load([NOP, NOP])[0]]], {});
  assert.equal(cost(0), 0);
});
