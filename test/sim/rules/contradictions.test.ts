/** Nodes that sign contradicting certificates, and a ban by the organizer, while the contest runs (protocol.md §9). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { disqualificationOf } from "../../../sessions/administration/reasons.ts";
import { begin } from "../forks/script.ts";
import { wait } from "./liars.ts";

const contest = () => begin({ participants: 6, councilSize: 3 });
const excludedIn = (s) => new Set([...s.ledger().excluded].map((id) => s.contest.nodeOf.get(id)));

test("contradictions: two certificates of one round expose exactly the nodes that voted in both", () => {
  const s = contest();
  const view = s.state(1).live.sessions[0];
  const first = view.leaders.get(view.cluster);
  const { cluster, session, round } = first;
  const nodeOf = (id) => s.contest.nodeOf.get(id);
  const [twice, honest] = first.votes.map(({ voter }) => nodeOf(voter));
  const rival = view.members.map(nodeOf).find((node) => node !== twice && node !== honest);
  const vote = { cluster, session, round, candidate: s.id(rival), head: null };
  const votes = [twice, rival].map((node) => ({
    voter: s.id(node),
    head: null,
    signature: s.sign(node, "vote", vote).signature,
  }));
  s.world.hosts[honest].receive(
    s.id(rival),
    "direct",
    s.sign(rival, "leader", { ...first, leader: s.id(rival), votes }),
  );
  wait(s, 10);
  assert.deepEqual(excludedIn(s), new Set([twice]));
});

test("contradictions: a member that announces a central leader with forged votes is excluded", () => {
  const s = contest();
  const { leader } = s.state().live;
  const [liar, hearer] = s.near.filter((node) => node !== s.leader());
  const announcement = s.sign(liar, "leader", { ...leader, round: leader.round + 1, leader: s.id(liar) });
  s.world.hosts[hearer].receive(s.id(liar), "direct", announcement);
  wait(s, 3);
  assert.deepEqual([excludedIn(s), s.state(hearer).live.leader], [new Set([liar]), leader]);
});

test("a ban during the contest disqualifies the node in the log too, and is answered once", () => {
  const s = contest();
  const replies = s.command(0, { type: "ban", node: s.id(2), reason: "x".repeat(300) });
  wait(s, 1);
  assert.deepEqual(replies, [{ type: "done" }]);
  assert.deepEqual([...s.ledger(1).administration.disqualified], [[s.id(2), ""]]);
  // The reason is private.
  const reasonAt = (node) => disqualificationOf(s.state(node), s.ledger(node), s.id(2));
  assert.deepEqual([0, 2].map(reasonAt), ["x".repeat(200), "x".repeat(200)]);
  const [refusal] = s.command(1, { type: "ban", node: s.id(3), reason: "" });
  assert.deepEqual([refusal.code, s.ledger(1).administration.disqualified.size], ["not-a-sage", 1]);
  assert.match(refusal.reason, /^this command needs a sage's node/);
});
