import assert from "node:assert/strict";
import { test } from "node:test";
import { exposeState, FreshState } from "../../../../sandbox/wasm/interpreter/reuse.ts";
import { takeSnapshot } from "../../../../sandbox/wasm/interpreter/snapshot.ts";
import { fromHex } from "../../../../protocol/model/bytes.ts";

const section = (id: number, hex: string): Uint8Array => {
  const body = fromHex(hex.replaceAll(" ", ""));
  return Uint8Array.of(id, body.length, ...body);
};
const CODE =
  "00 2300 4101 6a 2400 4209 2401" + // the imported global + 1, the own one = 9
  "4108 4105 360200 4108 4106 36420100 4108 28420100 0b"; // 5 into the memory, 6 into the second one; returns that
/** One global is imported, one its own; of two memories only the first is exported. */
const MODULE = Buffer.concat([
  fromHex("0061736d01000000"),
  section(1, "01 60 00 01 7f"),
  section(2, "01 0161 0167 03 7f01"),
  section(3, "01 00"),
  section(5, "02 01 01 03 00 01"),
  section(6, "02 7e01 4207 0b 7f00 4101 0b"),
  section(7, "02 03 72756e 00 00 06 6d656d6f7279 02 00"),
  section(10, `01 ${(CODE.replaceAll(" ", "").length / 2).toString(16)} ${CODE}`),
]);

test("an instance that was used: everything that its program changed is as before", () => {
  const module = new WebAssembly.Module(exposeState(MODULE));
  const global = new WebAssembly.Global({ value: "i32", mutable: true }, 3);
  const instance = new WebAssembly.Instance(module, { a: { g: global } });
  const memory = instance.exports["memory"] as WebAssembly.Memory;
  const all = (): Uint8Array => new Uint8Array(memory.buffer);
  all()[100] = 42;
  const fresh = new FreshState(instance, [global], takeSnapshot(all(), {}));
  const [hidden, second] = [instance.exports["state.3.1"], instance.exports["state.2.1"]] as [
    WebAssembly.Global,
    WebAssembly.Memory,
  ];

  assert.equal((instance.exports["run"] as () => number)(), 6);
  all()[100] = 0;
  assert.deepEqual([global.value, hidden.value, all()[8], new Uint8Array(second.buffer)[8]], [4, 9n, 5, 6]);
  assert.equal(fresh.restore(all()), true);
  assert.deepEqual(
    [global.value, hidden.value, all()[8], new Uint8Array(second.buffer)[8], all()[100]],
    [3, 7n, 0, 0, 42],
  );
  memory.grow(1);
  assert.equal(fresh.restore(all()), false);
});
