import assert from "node:assert/strict";
import { test } from "node:test";
import { meterModule } from "../../../../sandbox/wasm/meter/index.ts";
import { WasiEngine } from "../../../../sandbox/wasm/runner/index.ts";
import { craft, I32, signed, text } from "../support/assembler.ts";
import { LIMITS, NO_INPUT, wasi } from "../support/threads.ts";

/** `if (n) descend(n - 1)`, with the given call instruction. */
function descending(depth, call) {
  const descend = { type: 1, code: [0x20, 0, 0x04, 0x40, 0x20, 0, 0x41, 1, 0x6b, ...call, 0x0b] };
  const main = { code: [0x41, ...signed(depth), 0x10, 1] };
  const elements = [[0, 0x41, 0, 0x0b, 1, 1]];
  return wasi(
    craft({
      types: [
        [[], []],
        [[I32], []],
      ],
      functions: [main, descend],
      table: [1, 0x70, 0, 1],
      elements,
    }),
  );
}

for (const [kind, call] of [
  ["direct", [0x12, 1]],
  ["indirect", [0x41, 0, 0x13, 1, 0]],
] as const) {
  test(`meter: ${kind} tail calls take no stack, and each costs the same`, () => {
    const [one, two, many] = [1, 2, 200_001].map((depth) =>
      new WasiEngine().run(descending(depth, call), NO_INPUT, LIMITS),
    );
    assert.deepEqual(many.status, { type: "exited", code: 0 });
    assert.ok(two.cost > one.cost);
    // The first few calls that the model of branches sees are mispredicted.
    const excess = (many.cost - one.cost) / (200_000 * (two.cost - one.cost));
    assert.ok(excess >= 1 && excess < 1.02, String(excess));
  });
}

test("meter: a module's custom sections are dropped, except those that the caller names", () => {
  const sections = ["kept", "else"].flatMap((name) => [0, 7, ...text(name), 1, 2]);
  const module = Uint8Array.from([...craft({ functions: [{ code: [] }] }), ...sections]);
  const metered = new WebAssembly.Module(meterModule(module, { keepCustomSections: ["kept"] }).bytes);
  const contentsOf = (name) =>
    WebAssembly.Module.customSections(metered, name).map((each) => [...new Uint8Array(each)]);
  assert.deepEqual([contentsOf("kept"), contentsOf("else")], [[[1, 2]], []]);
});
