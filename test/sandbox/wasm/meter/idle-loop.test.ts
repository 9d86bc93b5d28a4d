/** A run ends at once in a loop that changes nothing. Any other loop runs as it would without that. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { METER_EXPORT, meterModule } from "../../../../sandbox/wasm/meter/index.ts";
import { craft, I32 } from "../support/assembler.ts";

const FUEL = 10_000_000n;
const [BLOCK, LOOP, END] = [[0x02, 0x40], [0x03, 0x40], 0x0b];
const [BR, BR_IF, GET, SET, TEE, CONSTANT, EQZ, ADD, NE] = [0x0c, 0x0d, 0x20, 0x21, 0x22, 0x41, 0x45, 0x6a, 0x47];
const TALLY = 8;
const count = (address) => [CONSTANT, address, CONSTANT, address, 0x29, 0, 0, 0x42, 1, 0x7c, 0x37, 0, 0];

/** Each iteration adds 1 to the tally, which shows how many have run. */
function run(body, idleLoops) {
  const code = [CONSTANT, 1, SET, 1, BLOCK, LOOP, count(TALLY), body, END, END].flat();
  const module = craft({ functions: [{ locals: [1, 2, I32], code }] });
  const { bytes } = meterModule(module, { idleLoops, prepays: false });
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(bytes));
  exports[METER_EXPORT.fuel].value = FUEL;
  exports[METER_EXPORT.stack].value = 1_000_000n;
  let hasTrapped = false;
  try {
    exports._start();
  } catch (error) {
    assert.ok(error instanceof WebAssembly.RuntimeError, String(error));
    hasTrapped = true;
  }
  const iterations = new DataView(exports.memory.buffer).getInt32(TALLY, true);
  return { iterations, hasTrapped, fuel: exports[METER_EXPORT.fuel].value };
}

for (const [title, body] of Object.entries({
  "has no condition": [BR, 0],
  "tests a local that it never sets": [GET, 1, CONSTANT, 5, NE, BR_IF, 0],
  "never takes its exit": [GET, 0, BR_IF, 1, BR, 0],
})) {
  test(`meter: an idle loop that ${title}: the fuel is gone after one iteration`, () => {
    const { iterations, hasTrapped, fuel } = run(body, { tally: TALLY });
    assert.deepEqual([iterations, hasTrapped, fuel < 0n], [1, true, true]);
    assert.ok(run(body, {}).iterations > 1000, "a store to any other address is a change");
  });
}

for (const [title, body] of Object.entries({
  "ends after its first iteration": [GET, 1, EQZ, BR_IF, 0],
  "takes its exit": [GET, 1, BR_IF, 1, BR, 0],
  "divides by zero": [GET, 1, GET, 0, 0x6d, BR_IF, 0],
  "advances a counter": [GET, 0, CONSTANT, 1, ADD, TEE, 0, CONSTANT, 50, NE, BR_IF, 0],
  "sets its condition": [GET, 0, BR_IF, 1, CONSTANT, 1, SET, 0, BR, 0],
  "reads the tally": [CONSTANT, TALLY, 0x28, 2, 0, CONSTANT, 50, NE, BR_IF, 0],
  "counts elsewhere in memory": [...count(16), BR, 0],
  "only branches to the end of a block": [...BLOCK, BR, 0, END],
})) {
  test(`meter: a loop that ${title}: it runs and costs the same`, () => {
    assert.deepEqual(run(body, { tally: TALLY }), run(body, undefined));
  });
}
