/** Which nodes advertise their contest on the local network. They have no listening address, so no socket is opened. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { advertisementOf, discoversNearby, startMdnsResponder } from "../../src/host/nearby.ts";
import { memoryNode } from "../support/memory-node.ts";

type Told = Parameters<typeof startMdnsResponder>;
const SETTINGS: readonly (readonly [
  nearby: "auto" | "on" | "off",
  isTerminal: boolean,
  isSage: boolean,
  tells: boolean,
])[] = [
  ["auto", true, true, true],
  ["auto", false, true, false],
  ["on", false, true, true],
  ["off", true, true, false],
  ["on", true, false, false],
];
for (const [nearby, isTerminal, isSage, tells] of SETTINGS) {
  const who = `${isSage ? "a sage" : "a participant"} ${isTerminal ? "in a terminal" : "that a script starts"}`;
  test(`nearby: ${nearby}: ${who} ${tells ? "tells" : "tells nothing"}`, async () => {
    const node = (isSage ? { organized: { listen: [], token: null } } : {}) as unknown as Told[0];
    const telling = await startMdnsResponder(node, { nearby } as Told[1], {} as Told[2], isTerminal);
    telling?.close();
    assert.equal(telling !== undefined, tells);
  });
}

test("nearby: off: the first page does not ask either", () => {
  assert.equal(discoversNearby("off").look, undefined);
  assert.notEqual(discoversNearby("auto").look, undefined);
});

for (const [settings, isAdvertised] of [
  ["registration: open", true],
  ["registration: token", false],
  ["registration: open\nexam: true", false],
] as const)
  test(`nearby: auto: ${JSON.stringify(settings)} is ${isAdvertised ? "advertised" : "advertised only on request"}`, async (t) => {
    const { node } = await memoryNode(t, `name: Round\nduration: 1h\n${settings}\n`);
    assert.equal(advertisementOf(node, "auto")?.name, isAdvertised ? "Round" : undefined);
    assert.equal(advertisementOf(node, "on")?.name, "Round");
  });
