import assert from "node:assert/strict";
import { test } from "node:test";
import { slim } from "../../../../sandbox/wasm/interpreter/sections.ts";
import { BRANCH_HINTS, meterModule } from "../../../../sandbox/wasm/meter/index.ts";
import { craft, text } from "../support/assembler.ts";

test("a slim interpreter keeps the meter's branch hints, and no other custom section", () => {
  const { bytes } = meterModule(craft({ functions: [{ code: [0x03, 0x40, 0x0c, 0, 0x0b] }] }));
  const named = Buffer.concat([bytes, Uint8Array.of(0, 6, ...text("other"))]);
  const slimmed = Buffer.from(slim(named, { keepExport: () => true, dropData: true }));
  assert.ok(WebAssembly.validate(slimmed));
  assert.deepEqual([slimmed.includes(BRANCH_HINTS), slimmed.includes("other")], [true, false]);
});
