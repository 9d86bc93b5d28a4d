/** In a large network, the central leader announces committed blocks in batches. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody, signMessage } from "../../protocol/model/index.ts";
import { announce } from "../../sessions/council/announcing.ts";
import { loneNode, MEMBERS } from "./support/lone-node.ts";

function leaderOfManyNodes() {
  const { m, live, take } = loneNode(MEMBERS[0]);
  m.timing = { ...m.timing, announcePerThousandMs: 100_000 };
  live.leading = { pendingAnnouncements: { blocks: [], acks: [], bytes: 0, end: 0, told: new Set() } };
  const message = signMessage(MEMBERS[0], m.contest, "block", Uint8Array.of(1));
  const body = { blocks: [message], acks: [{ member: m.self, signature: message.signature }] };
  /** Returns the sizes of the batches that go out when this block is committed. */
  return (index, bytes = 100) => {
    const committed = [{ view: { councils: [[]] }, block: { index, entries: [] } }];
    announce(m, live, committed, { body: new Uint8Array(bytes) }, body);
    return take("publish").map((effect) => decodeBody("committed", effect.message.body).blocks.length);
  };
}

test("announcing: a batch goes out at 24 blocks, at 512 KiB, and before a block that does not follow it", () => {
  const commit = leaderOfManyNodes();
  for (let index = 1; index < 24; index += 1) assert.deepEqual(commit(index), []);
  assert.deepEqual(commit(24), [24]);
  assert.deepEqual([commit(25, 512 * 1024 - 1), commit(26, 1)], [[], [2]]);
  assert.deepEqual([commit(27), commit(29)], [[], [1]]);
});
