/** Which of a council's times the organizer's machines believe, and in which outage. Node 0 is the laptop. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { outagesOf } from "../../../protocol/ledger/facts/reports.ts";
import { submissionIdOf } from "../../../protocol/model/index.ts";
import { unloggedOf } from "../../../sessions/unlogged/set.ts";
import { recoveryKeyOf } from "../../../sim/contest/standbys.ts";
import { signRemoval } from "../../../sim/faults/removal.ts";
import { EPOCH_MS } from "../../../sim/index.ts";
import { begin } from "./script.ts";

const timing = { heartbeatMs: 1000, suspectMs: 3000, deadMs: 7500, recoveryMs: 20_000 };
const SMALL = { participants: 6, councilSize: 3, timing, safetyMs: 3_600_000 };

/** A member of the first council makes a solution now, and all of that council attest that they had it at `second`. */
function backdate(s, second, receivers) {
  const at = EPOCH_MS + second * 1000;
  const program = { problem: "p0", language: "cpp", filename: "a.cpp", companions: [], nonce: new Uint8Array(16) };
  const message = s.sign(s.far[0], "submission", { ...program, source: new TextEncoder().encode("// AC 50 0"), at });
  const submission = submissionIdOf(message);
  const attestations = s.far.map((node) => s.sign(node, "attestation", { submission, at }));
  for (const node of new Set(receivers))
    for (const each of [message, ...attestations]) s.world.hosts[node].receive(each.signer, "direct", each);
  return submission;
}

function lockOutStandby(s) {
  const { keys, scenario } = s.contest;
  const key = recoveryKeyOf(scenario, keys.signer);
  assert.ok(signRemoval({ type: "replace-key", removed: 1 }, s.world.hosts[0], s.state(), keys, key));
}

test("stamps: the sage hands over: its successor believes no time from when the sage was in touch", () => {
  const s = begin(SMALL);
  const [heir, other] = s.near;
  s.until(60);
  s.submit(other);
  s.until(65);
  s.command(0, { type: "transfer", to: s.id(heir), addresses: [] });
  s.until(70);
  const id = backdate(s, 25, [s.leader()]);
  s.until(80);
  assert.equal(s.describe(id, heir), "AC at 65 s");
});

/** Returns when the sage has read the losing branch. `far` is the council that only that branch had. */
function afterUnnoticedSplit() {
  const s = begin({ ...SMALL, participants: 7 });
  s.cutUntil(150, s.near);
  s.until(100);
  s.submit(s.far[0]);
  s.submit(s.near[0]);
  s.until(150);
  s.world.runWhile(() => s.state().live.forks.droppedCouncils === null, 250e6, 1e5);
  const [{ council }] = s.state().live.forks.droppedCouncils.councils.slice(-1);
  s.far = council.map((id) => s.contest.nodeOf.get(id));
  return s;
}

test("stamps: a council attests behind a split that the sage did not notice: all its times are in one outage", () => {
  const s = afterUnnoticedSplit();
  const ids = [110, 120, 130].map((second) => backdate(s, second, [0]));
  s.until(s.world.now / 1e6 + 20);
  assert.deepEqual(
    ids.map((id) => s.describe(id)),
    ["AC at 110 s", "AC at 120 s", "AC at 130 s"],
  );
  assert.deepEqual(
    outagesOf(s.ledger()).map(({ submissions }) => submissions.length),
    [4],
  );
});

test("stamps: a member of the losing branch takes the seat: it opens no outage for each time that it is shown", () => {
  const s = afterUnnoticedSplit();
  s.until(s.world.now / 1e6 + 3);
  const heir = s.near.find((node) => s.state(node).live.forks.droppedCouncils !== null);
  s.command(0, { type: "transfer", to: s.id(heir), addresses: [] });
  s.until(s.world.now / 1e6 + 3);
  s.far = s.far.filter((node) => node !== heir);
  for (const second of [70, 90]) backdate(s, second, [heir]);
  s.until(s.world.now / 1e6 + 10);
  assert.equal(outagesOf(s.ledger(heir)).filter(({ machine }) => machine === s.id(heir)).length, 1);
});

test("stamps: a standby that is locked out shows a branch of its own: the laptop does not vouch for it", () => {
  const options = { ...SMALL, sages: 2, appointed: { 1: "standby" } };
  // The thief makes the branch in a world of his own, which has the same first blocks as the real one.
  const staged = begin(options);
  const friend = staged.near[1];
  staged.cutUntil(90, [1, friend]);
  staged.until(65);
  const id = staged.submit(friend);
  staged.submit(staged.far[0]);
  lockOutStandby(staged);
  const branch = () => unloggedOf(staged.state(friend), "branch")[0]?.message;
  assert.ok(staged.world.runWhile(() => branch() === undefined, 150e6));

  const s = begin(options);
  s.submit(s.far[0]);
  s.until(25);
  lockOutStandby(s);
  s.until(120);
  s.world.hosts[0].receive(s.id(friend), "direct", branch());
  s.until(130);
  assert.ok(s.state().live.forks.reviewed.size > 0, "the laptop has read the branch");
  const marks = s.ledger().facts.result.marks.get(id) ?? [];
  assert.deepEqual(
    marks.filter(({ stamp }) => stamp.by === s.id(0)),
    [],
  );
  assert.deepEqual(
    outagesOf(s.ledger()).filter(({ lockedOut }) => !lockedOut),
    [],
  );
});

test("stamps: a council member runs twice, and answers the sage from one side: the other side's receipt keeps its time", () => {
  const options = { ...SMALL, timing: { ...timing, recoveryMs: 60_000 } };
  const [twin, member] = begin(options).far;
  const s = begin({ ...options, twin });
  const [team] = s.near;
  s.cutUntil(70, [twin, member, team]);
  s.until(50);
  const id = s.submit(team);
  s.until(65);
  assert.deepEqual(
    [s.ledger(team), s.ledger()].map(({ submissions }) => submissions.has(id)),
    [true, false],
  );
  s.until(100);
  assert.equal(s.describe(id), "AC at 50 s");
  assert.deepEqual(
    outagesOf(s.ledger()).flatMap(({ submissions }) => submissions),
    [id],
  );
});

test("stamps: the laptop and its standby take over, and stamp just before their branch loses: the hall keeps its times", () => {
  const s = begin({ ...SMALL, sages: 2, appointed: { 1: "standby" } });
  const near = s.near.find((node) => node > 1);
  s.cutUntil(150, [0, 1, near]);
  s.until(60);
  const ids = s.far.map((node) => s.submit(node));
  s.until(149);
  s.submit(near);
  s.until(180);
  s.assertRepaired();
  assert.deepEqual(new Set(ids.map((id) => s.describe(id))), new Set(["AC at 60 s"]));
});
