/** The model of branches: what it can predict is cheap, and its charges depend on nothing but the program's path. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { attachSecondMemory, withoutSecondMemory } from "../../../../sandbox/browser/worker/second-memory.ts";
import { call, either, encode, i32, local, repeat, ret, set, when } from "../../../../sandbox/wasm/binary/code.ts";
import {
  beginProfile,
  C_COST_TABLE,
  COST_TABLE,
  METER_EXPORT,
  meterModule,
  readProfile,
} from "../../../../sandbox/wasm/meter/index.ts";
import { RunMeter } from "../../../../sandbox/wasm/wasi/index.ts";
import { craft, I32, text } from "../support/assembler.ts";

const ITERATIONS = 5_000_000;
const FUEL = 10 ** 13;
const [LEFT, RANDOM, SUM, INNER] = [0, 1, 2, 3].map(local);
const WORK = set(SUM, i32.add(SUM, 1));
const randomBit = (index) => i32.and(i32.shrU(RANDOM, 31 - index), 1);
const decrement = (counter) => set(counter, i32.sub(counter, 1));
const countedLoop = (counter, body) => [0x03, 0x40, body, i32.sub(counter, 1), 0x22, counter.index, 0x0d, 0, 0x0b];

/** Function 0 repeats the body with new random bits. Function 1 calls itself as often as its argument says. */
function moduleOf(body) {
  const shifted = (shift, bits) => set(RANDOM, i32.xor(RANDOM, shift(RANDOM, bits)));
  const xorshift = [shifted(i32.shl, 13), shifted(i32.shrU, 17), shifted(i32.shl, 5)];
  const main = [set(RANDOM, i32.of(1)), countedLoop(LEFT, [xorshift, body])];
  const recursive = [when(i32.eqz(LEFT), ret()), call(1, i32.sub(LEFT, 1))];
  return craft({
    types: [[[I32], []]],
    functions: [main, recursive].map((code) => ({ locals: [1, 3, I32], code: [...encode(code).finish()] })),
    exports: [[...text("run"), 0, 0]],
  });
}

const instantiate = (bytes) => new WebAssembly.Instance(new WebAssembly.Module(bytes));
const start = (body, options) => instantiate(meterModule(moduleOf(body), { costs: C_COST_TABLE, ...options }).bytes);

function costOf(instance, costMax = FUEL) {
  const meter = new RunMeter(instance, { costMax, memoryBytesMax: 0 }, 0);
  instance.exports.run(ITERATIONS);
  return meter.cost;
}

function mispredictionsPerIteration(body) {
  const free = costOf(start(body, { costs: { ...C_COST_TABLE, misprediction: 0 } }));
  return (costOf(start(body)) - free) / C_COST_TABLE.misprediction / ITERATIONS;
}

const COIN = when(randomBit(0), WORK);
const CASES = {
  "a branch that is always taken": [when(LEFT, WORK), 0, 0.01],
  "a branch that alternates": [when(i32.and(LEFT, 1), WORK), 0, 0.01],
  "a branch with a period of 20": [when(i32.remU(LEFT, 20), WORK), 0, 0.01],
  "a loop of constant length": [[set(INNER, i32.of(5)), repeat(INNER, decrement(INNER))], 0, 0.01],
  "a random branch": [COIN, 0.4, 0.6],
  "a random branch that is rarely taken": [when(i32.eqz(i32.shrU(RANDOM, 28)), WORK), 0.04, 0.09],
  "a random branch between equal arms": [either(randomBit(0), WORK, WORK), 0.4, 0.6],
  "three branches on one random bit": [[COIN, COIN, COIN], 0.4, 0.7],
  "six independent random branches": [
    [0, 1, 2, 3, 4, 5].map((bit) => when(randomBit(bit), Array(bit + 1).fill(WORK))),
    2,
    3.3,
  ],
  "a loop of random length": [[set(INNER, i32.shrU(RANDOM, 29)), repeat(INNER, decrement(INNER))], 0.7, 1],
  "a recursion of random depth": [call(1, i32.shrU(RANDOM, 29)), 0.7, 2],
};

for (const [name, [body, least, most]] of Object.entries(CASES))
  test(`meter: branches: ${name}: ${Number(least)} to ${Number(most)} mispredictions`, () => {
    const found = mispredictionsPerIteration(body);
    assert.ok(found >= least && found <= most, String(found));
  });

test("meter: branches: the table of earlier contests charges the same for every pattern", () => {
  const [random, alternating] = [RANDOM, LEFT].map((bits) => when(i32.and(bits, 1), []));
  assert.equal(costOf(start(random, { costs: COST_TABLE })), costOf(start(alternating, { costs: COST_TABLE })));
});

const MIXED = [
  [COIN, call(1, randomBit(1))],
  [set(INNER, i32.add(randomBit(2), 1)), countedLoop(INNER, WORK)],
  [set(INNER, i32.of(2)), countedLoop(INNER, when(randomBit(3), WORK))],
];
const MIXED_COST = costOf(start(MIXED));

test("meter: branches: the cost does not depend on the limit, and a run stops soon after it", () => {
  assert.equal(costOf(start(MIXED), MIXED_COST + 1), MIXED_COST);
  for (const limit of [1000, 10 ** 8]) {
    const instance = start(COIN);
    assert.throws(() => costOf(instance, limit), WebAssembly.RuntimeError);
    assert.ok(instance.exports[METER_EXPORT.fuel].value > -200 * C_COST_TABLE.misprediction);
  }
});

test("meter: branches: the cost is the same without prepaid loops, and a profile adds up to it", () => {
  assert.equal(costOf(start(MIXED, { prepays: false })), MIXED_COST);

  const instance = start(MIXED, { profile: { accounts: 3, accountAt: (offset) => 1 + (offset % 2) } });
  const { [METER_EXPORT.profile]: memory, [METER_EXPORT.fuel]: fuel } = instance.exports;
  beginProfile(memory, BigInt(FUEL));
  assert.equal(costOf(instance), MIXED_COST);
  const [unassigned, first, second] = readProfile(memory, 3, fuel.value);
  assert.deepEqual([unassigned, first + second], [0, MIXED_COST]);
});

test("meter: branches: the cost is the same in an engine with one memory for each module", () => {
  const { module, memory } = withoutSecondMemory(meterModule(moduleOf(MIXED), { costs: C_COST_TABLE }).bytes);
  const instance = instantiate(module);
  attachSecondMemory(instance, memory, undefined);
  assert.equal(costOf(instance), MIXED_COST);
});

test("meter: branches: an instance whose models were emptied costs the same again", () => {
  const instance = start(MIXED, { managed: { unlikelyBranchCost: 0 } });
  const first = costOf(instance);
  new Uint8Array(instance.exports[METER_EXPORT.cacheModel].buffer).fill(0);
  assert.equal(costOf(instance), first);
});
