/** Which array accesses of a loop are shown to the model of caches, and how. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { KIND } from "../../../sandbox/wasm/jvm/classes/descriptors.ts";
import { Block, int, intOperation, load, PROBE, statement, variable, WASM } from "../../../sandbox/wasm/jvm/code/ir.ts";
import { refineProbes } from "../../../sandbox/wasm/jvm/code/probes.ts";

const [array, counter, node, row, sum] = [0, 1, 2, 3, 4].map((index) => variable(KIND.int, index));
const set = (target, value) => statement("set", [value], { result: target.number });

function element(base, index, probe, kind = KIND.int) {
  const address = intOperation(WASM.add, base, intOperation(WASM.shl, index, int(2)));
  return Object.assign(load(kind, WASM.load, address, 8, kind === KIND.int ? "I" : "L"), { probe });
}

test("probes: walks along an array, down a column, at random and along a chain are told apart", () => {
  const along = element(array, counter, PROBE.element);
  const column = element(row, int(7), PROBE.none);
  const random = element(array, intOperation(WASM.mul, counter, counter), PROBE.element);
  const chain = element(array, node, PROBE.element);
  const loop = new Block();
  loop.loop = loop;
  loop.statements = [
    set(row, element(array, counter, PROBE.none, KIND.reference)),
    ...[along, column, random].map((access) => set(sum, intOperation(WASM.add, sum, access))),
    set(node, chain),
    set(counter, intOperation(WASM.add, counter, int(1))),
  ];
  loop.end("branch", counter, loop, new Block());
  refineProbes([loop]);
  assert.deepEqual(
    [along, column, random, chain].map(({ probe }) => probe),
    [PROBE.none, PROBE.element, PROBE.element, PROBE.object],
  );
});
