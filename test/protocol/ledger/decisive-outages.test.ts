/** A council that was out of touch knows when the organizer is asked, and tries to change a rank without that. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decisiveOutages } from "../../../protocol/ledger/facts/decisive-outages.ts";
import { supposing } from "../../../protocol/ledger/supposing.ts";
import { submissionIdOf } from "../../../protocol/model/index.ts";
import { signSubmission } from "../../../protocol/model/submission-header.ts";
import {
  ANN,
  BOB,
  CAT,
  contest,
  MINUTE,
  minute,
  newLog,
  problemsWith,
  rulesWith,
  SAGE,
  sign,
  STANDBY,
} from "./support/log.ts";

const SECOND = 1 / 60;

const valued = (value) => ({ scoreMicros: value, testValues: [value] });

function stamp(log, fact, fields = {}, signer = SAGE) {
  log.carry(sign(signer, "stamp", { previous: null, at: log.now, items: [{ fact, at: log.now, ...fields }] }), "fact");
}

const vouch = (log, fact, minutes) => stamp(log, fact, { councilAt: minute(minutes), vouched: true });

function seen(log, verdict, overrides = {}, inStatement = {}) {
  const submission = log.judged(ANN, verdict, overrides, inStatement);
  stamp(log, submission.id);
  return submission;
}

function backdated(log, verdict, minutes, overrides = {}, inStatement = {}) {
  const submission = log.judged(ANN, verdict, { at: minute(minutes), ...overrides }, inStatement);
  vouch(log, submission.id, minutes);
  return submission;
}

/** A program that is signed now, and logged by `send`. */
function presigned(log, minutes, previous) {
  const program = { problem: "a", language: "cpp", filename: "a.cpp", source: Uint8Array.of(1), companions: [] };
  const author = { signer: ANN, contest, manifest: log.manifest };
  const signed = signSubmission(author, { ...program, nonce: log.nonce(), at: minute(minutes) }, previous);
  const id = submissionIdOf(signed.message);
  const send = () => {
    log.commit(log.receiptFor(signed));
    return log.ledger.submissions.get(id);
  };
  return { id, send };
}

/** The number of submissions in each outage that the organizer is asked about. */
const asked = (log, stake = "score") =>
  decisiveOutages(log.ledger, log.now, stake).map(({ submissions }) => submissions.length);

test("marked times: they change no score: no one is asked", () => {
  const log = newLog();
  seen(log.at(10), "AC");
  backdated(log.at(30), "WA", 20, { problem: "b" });
  backdated(log.at(70), "AC", 65, { problem: "b" });
  assert.deepEqual(asked(log), []);
});

test("marked times: one outage changes a score and another does not: only the first is asked about", () => {
  const log = newLog();
  backdated(log.at(15), "AC", 10);
  backdated(log.at(30), "WA", 20, { problem: "b" });
  assert.deepEqual(
    decisiveOutages(log.ledger, log.now, "score").map(({ from }) => from),
    [minute(10)],
  );
});

test("marked times: a council and a thief give the same time: the organizer is asked", () => {
  const log = newLog();
  log.addStandby();
  log.at(5).removeStandby();
  const { id } = backdated(log.at(50), "AC", 10);
  stamp(log, id, { at: minute(10) }, STANDBY);
  assert.deepEqual(asked(log), [1]);
});

test("marked times: a wrong attempt is dated so late that it is over the limit: the organizer is asked", () => {
  const log = newLog(problemsWith({ submissionsMax: 1 }));
  const wrong = log.at(12).judged(ANN, "WA");
  stamp(log, wrong.id, { at: minute(10), open: true });
  stamp(log, log.judged(ANN, "AC", { at: minute(11) }).id, { at: minute(11) });
  assert.equal(log.row(ANN).solved, 1);
  assert.deepEqual(asked(log), [1]);
});

test("marked times: a rival's window is dated back: the organizer is asked", () => {
  const log = newLog({ windowMs: 30 * MINUTE });
  const [{ fact }] = log.at(5).carry(sign(ANN, "start", { at: minute(20) }));
  vouch(log.at(21), fact, 5);
  seen(log.at(25), "AC");
  assert.equal(log.row(ANN).penaltyMinutes, 20);
  assert.deepEqual(asked(log), [1]);
});

test("marked times: a program that was held back takes the true time of its successor: the organizer is asked", () => {
  const log = newLog();
  const held = presigned(log.at(10), 10 - SECOND);
  const decoy = presigned(log, 10, held.id).send();
  stamp(log, decoy.id);
  log.at(11).judge(decoy, "CE");
  log.at(50).judge(held.send(), "AC");
  vouch(log, held.id, 10 + 10 * SECOND);
  assert.equal(log.row(ANN).penaltyMinutes, 10);
  assert.deepEqual(asked(log), [1]);
});

test("marked times: they change only the time of the last solve: the organizer is asked", () => {
  const log = newLog();
  backdated(log.at(50.25), "AC", 30);
  const wrong = log.judged(ANN, "WA", { at: minute(29) });
  stamp(log.at(50.5), wrong.id, { councilAt: minute(29), vouched: true });
  assert.equal(log.row(ANN).penaltyMinutes, 50);
  assert.deepEqual(asked(log), [2]);
});

test("marked times: a better answer to an optimization problem comes after the end: the organizer is asked", () => {
  const log = newLog({
    ...rulesWith({ type: "ioi" }),
    ...problemsWith({ optimization: "max", fullScoreMicros: null }),
  });
  seen(log.at(10), "AC", {}, valued(1_000_000));
  backdated(log.at(70), "AC", 59, {}, valued(9_000_000));
  assert.deepEqual(asked(log, "rank"), [1]);
});

for (const [what, bobsMinute, expected] of [
  ["stays behind Bob", 5, []],
  ["passes Bob", 15, [1]],
  ["ties with Bob", 10, [1]],
] as const)
  test(`marked times: in a ranking, Ann gains ten minutes and ${what}: asked about ${expected.length}`, () => {
    const log = newLog();
    stamp(log, log.at(bobsMinute).judged(BOB, "AC").id);
    backdated(log.at(20), "AC", 10);
    assert.deepEqual([asked(log, "rank"), asked(log, "score")], [expected, [1]]);
  });

test("marked times: in a ranking, rejecting all keeps the order, but only Ann may have lied: the organizer is asked", () => {
  const log = newLog();
  backdated(log.at(30), "AC", 10);
  vouch(log, log.at(35).judged(BOB, "AC", { at: minute(15) }).id, 15);
  assert.deepEqual(asked(log, "rank"), [2]);
});

/** Bob is far ahead with two solves. He solves the first problem in this minute. */
function withLeader(bobsMinute) {
  const log = newLog();
  for (const problem of ["a", "b"]) stamp(log, log.at(bobsMinute).judged(BOB, "AC", { problem }).id);
  return log;
}

test("marked times: Ann stays second, but takes Bob's first solve: the organizer is asked", () => {
  const log = withLeader(15);
  backdated(log.at(20), "AC", 10);
  assert.deepEqual([log.row(ANN).rank, log.row(ANN).cells[0].first], [2, true]);
  assert.deepEqual(asked(log, "rank"), [1]);
});

test("marked times: Ann stays first, and gets a solve from after the end for her season: the organizer is asked", () => {
  const log = newLog();
  seen(log.at(10), "AC");
  backdated(log.at(70), "AC", 59, { problem: "b" });
  assert.equal(log.row(ANN).solved, 2);
  assert.deepEqual(asked(log, "rank"), [1]);
});

test("marked times: a solution is dated to before a wrong attempt of the same outage: the organizer is asked", () => {
  const log = newLog();
  stamp(log, log.at(5).judged(CAT, "AC").id);
  const wrong = log.at(10).judged(ANN, "WA");
  const solution = log.at(30).judged(ANN, "AC", { at: minute(9) });
  vouch(log, solution.id, 9);
  vouch(log, wrong.id, 10);
  stamp(log, log.at(40).judged(BOB, "AC").id);
  // Her true penalty is 50, but rejecting the times leaves her 29.
  assert.deepEqual([log.row(ANN).penaltyMinutes, log.row(BOB).penaltyMinutes], [9, 40]);
  assert.deepEqual(asked(log, "rank"), [2]);
});

test("marked times: a thief starts a rival's window early with her key: the organizer is asked, and can undo it", () => {
  const log = newLog({ windowMs: 30 * MINUTE });
  log.addStandby();
  log.at(5).removeStandby();
  stamp(log, log.at(25).start(ANN)[0].fact);
  seen(log.at(35), "AC");
  const [{ fact }] = log.at(40).carry(sign(ANN, "start", { at: minute(1) }));
  stamp(log, fact);
  stamp(log, fact, { at: minute(1) }, STANDBY);
  assert.equal(log.row(ANN).solved, 0);
  assert.deepEqual(asked(log, "rank"), [1]);
  const [{ machine, from, until, lockedOut }] = decisiveOutages(log.ledger, log.now, "rank");
  log.order({ type: "reject-outage", machine, from, until, lockedOut, out: true, reason: "" });
  assert.equal(log.row(ANN).penaltyMinutes, 10);
});

test("supposing: a solution was overtaken by the next attempt: it keeps its place", () => {
  const log = newLog();
  const solution = presigned(log.at(10), 10 - SECOND);
  const next = presigned(log, 10, solution.id).send();
  stamp(log, next.id);
  stamp(log.at(10 + 10 * SECOND), solution.send().id);
  const { submissions } = supposing(log.ledger, { actions: [], at: log.now });
  assert.ok(submissions.get(solution.id).at < submissions.get(next.id).at);
});
