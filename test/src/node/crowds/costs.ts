/** What a crowd may cost if an organizer's home line is to carry a thousand. */
import assert from "node:assert/strict";

const below = (what, bytes, limit) => assert.ok(bytes > 0 && bytes < limit, `${what}: ${bytes} bytes, of ${limit}`);

const total = (phases, of) => phases.reduce((sum, phase) => sum + of(phase), 0);
const padding = ({ roles }) => roles.contestant.kinds["(padding)"] ?? 0;
/** Padding is paid once for each connection, however much is submitted. A node gets about as much as it sends. */
const received = (phase) => phase.roles.ordinary.receivedBytes - padding(phase);

export function assertAffordable({ options: { nodes }, phases: { join, waiting, start, settle, idle, busy } }) {
  below("the sage, for a waiting node in a second", waiting.roles.sage.sentBytes / waiting.seconds / nodes, 250);
  assert.equal(waiting.roles.sage.kinds.manifest, undefined, "no waiting node gets the manifest again");
  below("the sage, for the start", start.roles.sage.sentBytes, 300_000 + 4000 * nodes);
  below("the busy leader, in a second", busy.roles.leader.sentBytes / busy.seconds, 2.5e6 / 8);
  const phases = [join, waiting, start, settle, idle, busy];
  below("a contestant's padding", total(phases, padding), 70_000 + 1000 * total(phases, ({ seconds }) => seconds));
  const anywayBytes = (received(idle) / idle.seconds) * busy.seconds;
  // This includes the node's share of the judging, which is large in a small crowd.
  const perSubmission = (received(busy) - anywayBytes) / busy.verdicts;
  below("a contestant, for each submission", perSubmission, 10_000 + 100_000 / nodes);
}
