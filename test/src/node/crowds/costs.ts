/** What a crowd may cost if an organizer's home line is to carry a thousand. */
import assert from "node:assert/strict";

const below = (what, bytes, limit) => assert.ok(bytes > 0 && bytes < limit, `${what}: ${bytes} bytes, of ${limit}`);

export function assertAffordable({ options: { nodes }, phases: { waiting, start, idle, busy } }) {
  below("the sage, for a waiting node in a second", waiting.roles.sage.sentBytes / waiting.seconds / nodes, 250);
  assert.equal(waiting.roles.sage.kinds.manifest, undefined, "no waiting node gets the manifest again");
  below("the sage, for the start", start.roles.sage.sentBytes, 300_000 + 4000 * nodes);
  below("the busy leader, in a second", busy.roles.leader.sentBytes / busy.seconds, 2.5e6 / 8);
  const anywayBytes = (idle.roles.ordinary.receivedBytes / idle.seconds) * busy.seconds;
  // This includes the node's share of the judging, which is large in a small crowd.
  const perSubmission = (busy.roles.ordinary.receivedBytes - anywayBytes) / busy.verdicts;
  below("a contestant, for each submission", perSubmission, 10_000 + 100_000 / nodes);
}
