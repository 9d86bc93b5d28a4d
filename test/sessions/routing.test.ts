import assert from "node:assert/strict";
import { test } from "node:test";
import { ContestWorld, idealKeys, plainScenario } from "../../sim/index.ts";
import { decodeMessage, encodeMessage, signMessage } from "../../protocol/model/index.ts";

for (const kind of ["of-a-later-version", "constructor"]) {
  test(`routing: a stranger's message of the kind "${kind}": sages and participants ignore it`, () => {
    const contest = new ContestWorld(plainScenario({ participants: 3 }), idealKeys(1));
    const { world } = contest;
    contest.begin();
    world.runUntil(5_000_000);
    const stranger = contest.keys.signer(99);
    const message = decodeMessage(encodeMessage(signMessage(stranger, contest.contest, kind, new Uint8Array(1))));
    assert.ok(message);
    for (const { machine, clock } of world.hosts) {
      const at = clock.read(world.now);
      assert.deepEqual(machine?.step({ type: "message-received", at, from: stranger.id, via: "direct", message }), {
        effects: [],
        validity: { outcome: "ignore", code: "unknown-kind" },
      });
    }
  });
}
