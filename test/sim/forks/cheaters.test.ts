/** Cheaters who know the rules of the result, and unlucky organizers. Node 0 is the laptop. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { outagesOf } from "../../../protocol/ledger/facts/reports.ts";
import { requestIdOf, submissionIdOf } from "../../../protocol/model/index.ts";
import { signStandby } from "../../../sage/index.ts";
import { factsToAccept } from "../../../sessions/index.ts";
import { recoveryKeyOf } from "../../../sim/contest/standbys.ts";
import { plainProblem } from "../../../sim/contest/plain-manifest.ts";
import { EPOCH_MS } from "../../../sim/index.ts";
import { begin } from "./script.ts";

const SMALL = { participants: 6, councilSize: 3, durationMs: 105_000, seed: 1, safetyMs: 3_600_000 };
const WITH_STANDBY = { ...SMALL, sages: 2, appointed: { 1: "standby" } };
let serial = 0;

function signedAt(s, team, second, verdict = "AC") {
  const source = new TextEncoder().encode(`// ${verdict} 50 ${(serial += 1)}`);
  const program = { problem: "p0", language: "cpp", filename: "a.cpp", companions: [], source };
  return s.sign(team, "submission", { ...program, nonce: new Uint8Array(16), at: EPOCH_MS + second * 1000 });
}

const leaderOf = (s, node) => s.contest.nodeOf.get(s.state(node).live.leader.leader);

/** The first council attests a new solution with an old time. Every node still runs the honest code. */
function backdate(s, second, attestors = s.far) {
  const [team] = s.far;
  const message = signedAt(s, team, second);
  const submission = submissionIdOf(message);
  const leader = s.world.hosts[leaderOf(s, team)];
  for (const member of attestors)
    leader.receive(s.id(member), "direct", s.sign(member, "attestation", { submission, at: EPOCH_MS + second * 1000 }));
  leader.receive(s.id(team), "direct", message);
  return submission;
}

const outages = (s) =>
  JSON.stringify(
    outagesOf(s.ledger()).map((each) => [s.seconds(each.from), s.seconds(each.until), each.submissions.length]),
  );

test("times: a council backdates while the laptop is in touch", () => {
  const s = begin(WITH_STANDBY);
  s.until(151);
  const id = backdate(s, 25);
  s.until(175);
  assert.match(s.describe(id), /practice$/);
});

test("times: the laptop's own attestation is enough for an earlier time", () => {
  const s = begin(WITH_STANDBY);
  s.until(151);
  const id = backdate(s, 25, [0]);
  s.until(175);
  assert.equal(s.describe(id), "AC at 25 s");
});

test("facts: a standby's outage does not excuse a council that the laptop heard all the time", () => {
  const s = begin(WITH_STANDBY);
  s.world.crash(1);
  s.until(150);
  s.world.start(1);
  s.until(151);
  const id = backdate(s, 25);
  s.until(175);
  assert.match(s.describe(id), /practice$/, `${s.describe(id)} ${outages(s)}`);
});

for (const restarts of [false, true])
  test(`facts: an outage that is over stays over ${restarts ? "after a restart" : "without a restart"}`, () => {
    const s = begin(SMALL);
    s.world.crash(0);
    s.until(120);
    s.world.start(0);
    s.until(200);
    if (restarts) {
      s.world.crash(0);
      s.world.start(0);
    }
    s.until(201);
    const id = backdate(s, 25);
    s.until(225);
    assert.match(s.describe(id), /practice$/, `${s.describe(id)} ${outages(s)}`);
  });

test("facts: a laptop that saw the end restarts later: no solution can be dated into the contest", () => {
  const s = begin(SMALL);
  const end = s.end();
  s.until(170);
  s.world.crash(0);
  s.world.start(0);
  s.until(171);
  const id = backdate(s, end - 0.6);
  s.until(195);
  assert.match(s.describe(id), /practice$/, `${s.describe(id)} end ${end} ${outages(s)}`);
});

test("facts: a replaced council that has been back for minutes cannot add to its outage", () => {
  const s = begin({ ...SMALL, durationMs: 200_000 });
  s.cutUntil(190);
  s.until(400);
  assert.equal(s.ledger().history.recoveries.length, 1);
  const id = backdate(s, 25);
  s.until(425);
  assert.match(s.describe(id), /practice$/, `${s.describe(id)} ${outages(s)}`);
});

for (const dated of [20, 3620])
  test(`facts: a submission dated ${dated} s does not lock its team out`, () => {
    const s = begin({ ...SMALL, durationMs: 3_600_000 });
    const [team] = s.near;
    const first = signedAt(s, team, dated, "WA");
    s.world.hosts[s.leader()].receive(s.id(team), "direct", first);
    s.until(40);
    assert.equal(s.describe(submissionIdOf(first)), "WA at 20 s");
    const id = s.submit(team);
    s.until(100);
    assert.equal(s.describe(id), "AC at 40 s");
  });

test("facts: an extension after the end does not make the practice of a cut-off room count", () => {
  const s = begin(SMALL);
  s.cutUntil(200);
  s.until(130);
  const id = s.submit(s.far[0]);
  s.until(170);
  assert.match(s.describe(id, s.far[0]), /at 130 s, practice$/);
  s.order({ type: "extend", byMs: 300_000 });
  s.until(260);
  assert.match(s.describe(id), /at 130 s, practice$/);
});

function removeStandby(s) {
  const { contest, keys, scenario } = s.contest;
  const { now, live, joining } = s.state();
  const key = recoveryKeyOf(scenario, keys.signer);
  const { head } = live.chain.committed;
  const accepts = factsToAccept(s.state());
  const removal = signStandby(
    { key, contest, seats: joining.seats, seat: s.id(0), to: s.id(1), addresses: [], now, head, accepts },
    false,
  );
  s.world.hosts[0].receive(s.id(0), "direct", s.sign(0, "authorities", { messages: [removal] }));
}

function signedByThief(s, action, counter, previous = null) {
  const decision = { counter, previous, replaces: [] };
  return s.sign(1, "order", { nonce: new Uint8Array(16), at: s.state(1).now, action, decision });
}

const sendAsThief = (s, message) => s.world.send(s.world.hosts[1], s.id(s.leader()), message);

for (const counter of [EPOCH_MS + 20_000, Number.MAX_SAFE_INTEGER])
  test(`facts: the organizer can still decide after a thief has used the counter ${counter}`, () => {
    const s = begin({ ...WITH_STANDBY, durationMs: 3_600_000 });
    sendAsThief(s, signedByThief(s, { type: "disqualify", node: s.id(3), out: true, reason: "a rival" }, counter));
    s.until(25);
    s.world.crash(1);
    removeStandby(s);
    s.until(40);
    const { disqualified } = s.ledger().administration;
    // The removal does not accept a decision that nothing could outrank.
    assert.equal(disqualified.size, counter === Number.MAX_SAFE_INTEGER ? 0 : 1);
    for (const out of disqualified.size === 0 ? [true, false] : [false])
      s.order({ type: "disqualify", node: s.id(3), out, reason: "" });
    assert.equal(disqualified.size, 0);
  });

for (const cover of ["stamp", "notice"])
  test(`facts: a decision that a thief hid behind a ${cover} does not count after the removal`, () => {
    const s = begin({ ...WITH_STANDBY, durationMs: 3_600_000 });
    const hidden = signedByThief(
      s,
      { type: "disqualify", node: s.id(3), out: true, reason: "a rival" },
      EPOCH_MS + 9e6,
    );
    const previous = requestIdOf(hidden);
    const notice = signedByThief(s, { type: "notice", problem: null, text: "Hello" }, EPOCH_MS + 9e6 + 1, previous);
    sendAsThief(s, cover === "stamp" ? s.sign(1, "stamp", { previous, at: s.state(1).now, items: [] }) : notice);
    s.until(25);
    removeStandby(s);
    s.until(60);
    assert.equal(s.ledger().administration.seats.wasRemoved(s.id(1)), true);
    assert.equal(s.ledger().administration.disqualified.size, 0);
    sendAsThief(s, hidden);
    s.until(70);
    assert.equal(s.ledger().administration.disqualified.size, 0, "the removed machine has disqualified a team");
  });

test("facts: a modified client is not judged during a pause", () => {
  const s = begin({ ...SMALL, durationMs: 3_600_000 });
  s.order({ type: "pause", reason: "fire drill" });
  s.until(80);
  const [team] = s.near;
  const message = signedAt(s, team, 19);
  for (const node of [0, s.leader()]) s.world.send(s.world.hosts[team], s.id(node), message);
  s.until(110);
  assert.equal(s.describe(submissionIdOf(message)), "not in the log");
});

test("facts: with one attempt allowed, three submissions at once get one verdict during the contest", () => {
  const s = begin({ ...SMALL, manifest: { problems: [plainProblem("p0", { submissionsMax: 1 })] } });
  const [team] = s.near;
  const messages = ["WA", "WA", "AC"].map((verdict, place) => signedAt(s, team, 17 + place / 10, verdict));
  const verdicts = () => messages.map((message) => s.describe(submissionIdOf(message)).split(" ")[0]);
  for (const message of messages) s.world.hosts[0].receive(s.id(team), "direct", message);
  s.until(60);
  assert.deepEqual(verdicts(), ["WA", "pending", "pending"]);
  s.until(s.end() + 20);
  assert.deepEqual(verdicts(), ["WA", "WA", "AC"]);
});
