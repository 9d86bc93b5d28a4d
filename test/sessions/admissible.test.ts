/** Which submissions and late joiners a contest takes, and whether waiting helps those that it refuses. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { applyAdmission } from "../../protocol/ledger/administration/late-admission.ts";
import { decodeBody } from "../../protocol/model/index.ts";
import { signSubmission } from "../../protocol/model/submission-header.ts";
import { isOvertakenByPause, PENDING_MAX, validateSubmission } from "../../sessions/submissions/admissible.ts";
import { plainProblem } from "../../sim/contest/plain-manifest.ts";
import { contest, forged, sign, signerNamed, verifier } from "../support/signers.ts";
import { PROFILE, STARTS_AT } from "./support/contest.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";

const [ANN, BOB] = MEMBERS;
const STRANGER = signerNamed("stranger");
const PAUSED_AT = STARTS_AT + 10_000;
const FILE = { filename: "a.cpp", source: new Uint8Array(10) };
const forGood = (code) => ({ code, retryMs: null });
const forNow = (code) => ({ code, retryMs: 2000 });

function newContest() {
  const { m, live } = loneNode(SAGES[0], { problems: [plainProblem("hello", { sourceBytesMax: 10 })] });
  const { administration } = live.ledger;
  function bodyOf(fields = {}, signer = ANN) {
    const body = { problem: "hello", language: "cpp", ...FILE, companions: [], nonce: new Uint8Array(16), at: m.now };
    return decodeBody(
      "submission",
      signSubmission({ signer, contest, manifest: m.manifest }, { ...body, ...fields }).message.body,
    );
  }
  const refusalOf = (body, circumstances, signer = ANN) => validateSubmission(m, live, body, signer.id, circumstances);
  const pause = (until) =>
    (administration.timeline = { ...administration.timeline, pauses: [{ from: PAUSED_AT, until }] });
  return { m, live, administration, bodyOf, refusalOf, pause };
}

test("submissions: one that breaks the contest's rules is refused for good, even if it has a stamp", () => {
  const { bodyOf, refusalOf } = newContest();
  const good = bodyOf();
  for (const isStamped of [false, true]) {
    assert.equal(refusalOf(good, { isStamped }), undefined);
    for (const [body, code, signer] of [
      [bodyOf({ problem: "other" }), "unknown-problem"],
      [bodyOf({ language: "python3" }), "language-not-allowed"],
      [bodyOf({ source: new Uint8Array(11) }), "source-too-large"],
      [bodyOf({}, STRANGER), "not-in-roster", STRANGER],
      [good, "malformed", BOB],
      [{ ...good, header: undefined }, "malformed"],
      [{ ...good, header: forged(good.header) }, "malformed"],
      [{ ...good, source: Uint8Array.of(1) }, "malformed"],
    ])
      assert.deepEqual(refusalOf(body, { isStamped }, signer), forGood(code));
  }
});

test("submissions: the start, a disqualification and a reset do not stop one with a stamp, but a pause does", () => {
  const { administration, bodyOf, refusalOf, pause } = newContest();
  const body = bodyOf();
  const refusalsAt = (at) => [false, true].map((isStamped) => refusalOf(body, { at, isStamped }));
  pause(PAUSED_AT + 1000);
  assert.deepEqual(refusalsAt(STARTS_AT - 1), [forNow("not-started"), undefined]);
  assert.deepEqual(refusalsAt(PAUSED_AT), [forNow("paused"), forNow("paused")]);
  for (const at of [STARTS_AT, PAUSED_AT - 1, PAUSED_AT + 1000])
    assert.deepEqual(refusalsAt(at), [undefined, undefined]);
  administration.teams.set(ANN.id, { login: BOB.id });
  assert.deepEqual(refusalsAt(STARTS_AT), [forGood("login-reset"), undefined]);
  administration.disqualified.set(ANN.id, "cheating");
  assert.deepEqual(refusalsAt(STARTS_AT), [forGood("disqualified"), undefined]);
});

test("submissions: full queues put one off, but that of practice only if it really came after the end", () => {
  const { m, live, administration, bodyOf, refusalOf } = newContest();
  const body = bodyOf();
  const end = STARTS_AT + m.manifest.durationMs;
  for (let index = 1; index < 2000; index += 1) administration.waiting.set(index, {});
  assert.equal(refusalOf(body, { at: end }), undefined);
  administration.waiting.set(0, {});
  assert.deepEqual(
    [{ at: end }, { at: end - 1 }, { at: end, isPunctual: true }].map((circumstances) =>
      refusalOf(body, circumstances),
    ),
    [forNow("overloaded"), undefined, undefined],
  );
  live.leading = { queue: Array.from({ length: PENDING_MAX - 1 }) };
  assert.equal(refusalOf(body), undefined);
  live.ledger.pending.set("one", {});
  assert.deepEqual(refusalOf(body), forNow("overloaded"));
});

test("submissions: a valid one that was signed up to 2 s into the current pause keeps its time", () => {
  const { m, live, bodyOf, pause } = newContest();
  const isKept = (afterMs, fields) =>
    isOvertakenByPause(m, live, bodyOf({ at: PAUSED_AT + afterMs, ...fields }), ANN.id);
  assert.equal(isKept(0), false);
  pause(null);
  assert.deepEqual([isKept(2000), isKept(2001), isKept(0, { problem: "other" })], [true, false, false]);
  pause(PAUSED_AT + 5000);
  assert.equal(isKept(0), false);
});

test("admissions: only a sage's counts, once and from the start on, and a taken name is made distinct", () => {
  const { ledger } = newContest().live;
  const capabilities = { languages: [], judgeProfile: PROFILE, slots: 0 };
  const fields = { node: STRANGER.id, displayName: "Team 0", role: "guest", capabilities, region: "", at: STARTS_AT };
  const by = (signer, changes) => sign(signer, "admission", { ...fields, ...changes });
  const outcomes = [
    by(ANN),
    forged(by(SAGES[0])),
    by(SAGES[0], { at: STARTS_AT - 1 }),
    by(SAGES[0], { team: ANN.id }),
    { ...by(SAGES[0]), kind: "order" },
    by(SAGES[0]),
    by(SAGES[1]),
  ].map((message) => applyAdmission(ledger, { message }, { at: STARTS_AT }, verifier).fault);
  assert.deepEqual(outcomes, ["not-a-sage", "forged", "closed", "closed", "malformed", undefined, "known"]);
  assert.match(ledger.maps.guests.get(STRANGER.id).displayName, /^Team 0.+/);
  assert.ok(ledger.standings.teams.has(STRANGER.id));
});
