/** When a council member gives up a leader that is alive but does not do its work (protocol.md §9). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText } from "../../protocol/model/index.ts";
import { councilByLot } from "../../protocol/ledger/clusters/attendance.ts";
import { watchLot } from "../../sessions/council/distrust.ts";
import { onIgnoredTimer, watchRequest } from "../../sessions/council/ignored.ts";
import { idsOf, sign, signerNamed } from "../support/signers.ts";
import { STARTS_AT } from "./support/contest.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";

const [SELF, PEER, LEADER, TEAM] = MEMBERS;
const COUNCIL = idsOf([SELF, PEER, LEADER]);

function councillor(self = SELF) {
  const { m, live, take } = loneNode(self);
  live.chain.committed = { ...live.chain.committed, councils: [COUNCIL] };
  live.ledger.council = COUNCIL;
  live.distrust.tenure = 0;
  live.leader = { cluster: null, session: 0, round: 0, leader: LEADER.id, votes: [] };
  /** Acts at each of these times after the start, and returns the kinds of messages that the leader gets. */
  const at = (times, act) =>
    times.map((afterMs) => {
      m.now = STARTS_AT + afterMs;
      act(m, live);
      const kinds = take("send").flatMap(({ to, message }) => (to === LEADER.id ? [message.kind] : []));
      return kinds.join();
    });
  return { m, live, at };
}

const admissionOf = (name) =>
  sign(SAGES[0], "admission", {
    node: signerNamed(name).id,
    at: STARTS_AT,
    displayName: name,
    role: "guest",
    capabilities: { languages: [], judgeProfile: hashOfText(""), slots: 0 },
    region: "",
  });

test("ignored requests: the council repeats one, and gives up a leader that has had three reminders", () => {
  const { m, live, at } = councillor();
  watchRequest(m, live, admissionOf("late"));
  assert.deepEqual(at([1, 2, 3], onIgnoredTimer), ["admission", "admission", "admission"]);
  live.distrust.tenure += 1;
  assert.deepEqual(at([4, 5, 6, 7], onIgnoredTimer), ["admission", "admission", "admission", "admission,distrust"]);
  live.catchUp.target = 0;
  assert.deepEqual(at([8], onIgnoredTimer), [""]);
});

test("ignored requests: a sage repeats one but gives up no leader, and other nodes do neither", () => {
  for (const [self, sent] of [
    [SAGES[1], "admission"],
    [TEAM, ""],
  ]) {
    const { m, live, at } = councillor(self);
    watchRequest(m, live, admissionOf("late"));
    assert.deepEqual(at([1, 2, 3, 4], onIgnoredTimer), [sent, sent, sent, sent]);
  }
});

test("the lot: a leader that keeps another council for twenty seconds is given up, and again after twenty more", () => {
  const { live, at } = councillor();
  const watch = (tenure) => (m) => watchLot(m, live, tenure);
  assert.deepEqual(at([0, 19_999, 20_000, 39_999, 40_000], watch(7)), ["", "", "distrust", "", "distrust"]);
  assert.deepEqual(at([60_000], watch(8)), [""], "a new leader gets its own time");
  live.ledger.council = councilByLot(live.ledger);
  assert.deepEqual(at([90_000], watch(8)), [""]);
});
