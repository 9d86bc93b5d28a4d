/** Trusted judges, encrypted verdicts, final tests and solvers in the fold. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { mostUrgent, openWork } from "../../../protocol/ledger/administration/blockers.ts";
import { majorityCounts, rerunnersOf } from "../../../protocol/ledger/confirmation/majority.ts";
import { isConfirmed } from "../../../protocol/ledger/confirmation/status.ts";
import { isOnTime } from "../../../protocol/ledger/grading.ts";
import { failedFinalTests, pretested, problemsWithPretests } from "../../../protocol/ledger/secrecy/final-tests.ts";
import { keepsSecrets, trustedJudges } from "../../../protocol/ledger/secrecy/judges.ts";
import { isSolver, solversOf } from "../../../protocol/ledger/secrecy/solvers.ts";
import { currentSourceKey } from "../../../protocol/ledger/secrecy/source-keys.ts";
import { hashOfText, PANEL, TRUSTED } from "../../../protocol/model/index.ts";
import { sealRuling } from "../../../protocol/model/sealed-ruling.ts";
import { sealStatement } from "../../../protocol/model/sealed-verdict.ts";
import { testsKeyOf } from "../../../protocol/model/secrecy.ts";
import {
  ANN,
  BOB,
  CAT,
  enrolled,
  EVERYTHING,
  GUS,
  GWEN,
  idsOf,
  JUDGE,
  keyOf,
  lockedBundle,
  LOGIN,
  MEMBERS,
  MINUTE,
  minute,
  newLog,
  outcomes,
  override,
  replacement,
  ROOT_KEY,
  rulesWith,
  SAGE,
  secretLevel,
  signerOf,
  STANDBY,
  STRANGER,
  withFinalTests,
} from "./support/log.ts";

const UNKNOWN = hashOfText("unknown");
const RESULT_KEY = keyOf(3);
const FINAL_KEY = testsKeyOf(ROOT_KEY, lockedBundle("final").content);
const secretLog = (overrides = {}) => newLog({ ...secretLevel(), ...overrides }).at(1);
const trust = ({ id }, trusted = true, more = {}) => ({ type: "judge", node: id, trusted, name: "judge", ...more });
const open = (...submissions) => ({
  type: "open-verdicts",
  keys: submissions.map(({ id }) => ({ submission: id, key: RESULT_KEY })),
});
const finalTests = (key = FINAL_KEY, problem = "a") => ({ type: "final-tests", problem, key });
const newSecretTests = replacement("a", { secretTests: lockedBundle("new") });
const sourceKey = ({ ledger }) => currentSourceKey(ledger, "a");

function judgeSealed(log, submission, verdict) {
  log.assign(submission);
  log.settle(submission, verdict, sealStatement(log.statement(submission, verdict), RESULT_KEY, "icpc"));
  return submission;
}

test("judges: a contestant cannot be one, and an invite undoes no decision", () => {
  const log = secretLog();
  log.order(trust(JUDGE));
  log.order(trust(STRANGER, false));
  for (const [action, refusal] of [
    [trust(JUDGE), "unknown-judge"],
    [trust(JUDGE, false)],
    [trust(STRANGER, false), "unknown-judge"],
    [trust(STRANGER)],
    [trust(STRANGER, true, { invite: 0 }), "unknown-judge"],
    [trust(LOGIN, true, { invite: 0 })],
    [trust(ANN), "contestant"],
    [trust(GUS), "contestant"],
    [trust(ANN, false)],
  ])
    assert.equal(log.refusal(action), refusal, JSON.stringify(action));
  assert.deepEqual([trustedJudges(log.ledger), sourceKey(log)], [idsOf([SAGE, JUDGE]), 0]);
});

test("judges: there are places for a thousand, and those that left or were locked out take none", () => {
  const log = secretLog();
  const { judges, away, lockedOut } = log.ledger.secrecy;
  log.order(trust(JUDGE));
  for (let count = 1; count < 1000; count += 1) judges.set(`judge ${count}`, { trusted: true });
  assert.deepEqual([log.refusal(trust(STRANGER)), log.refusal(trust(JUDGE, false))], ["too-many", undefined]);
  for (const gone of [away, lockedOut]) {
    gone.add("judge 1");
    assert.equal(log.refusal(trust(STRANGER)), undefined);
    gone.clear();
  }
});

test("judges: one that has left can still deliver a verdict, but a removed one cannot", () => {
  const log = secretLog();
  for (const judge of [JUDGE, LOGIN]) log.order(trust(judge));
  log.order(trust(LOGIN, false));
  assert.deepEqual(log.commit({ type: "judge-roll", left: idsOf([JUDGE, LOGIN, STRANGER]), back: [] }), [
    { type: "absent", nodes: [JUDGE.id] },
  ]);
  const submission = log.submit(ANN);
  log.assign(submission);
  assert.deepEqual([trustedJudges(log.ledger), submission.keyIndex], [[SAGE.id], 1]);
  assert.deepEqual(
    [LOGIN, BOB, JUDGE].flatMap(({ id }) => outcomes(log.settle(submission, "AC", {}, [id]))),
    ["foreign-evaluator", "foreign-evaluator", "settled"],
  );
  log.commit({ type: "judge-roll", left: [], back: [JUDGE.id] });
  assert.deepEqual(trustedJudges(log.ledger), idsOf([SAGE, JUDGE]));
});

/** What becomes of a hearing's verdict with these signatures, and how many verdicts a majority has then confirmed. */
function heardBy(protocol, ...signers) {
  const log = secretLog({ protocol });
  log.order(trust(JUDGE));
  const submission = log.submit(ANN);
  log.assign(submission);
  log.settle(submission, "WA", {}, [SAGE.id]);
  log.dispute(ANN, submission);
  log.beginSession(1);
  const [outcome] = outcomes(log.settle(submission, "AC", {}, idsOf(signers)));
  return [outcome, majorityCounts(log.ledger)?.confirmed];
}

test("judges: two of them sign a hearing's verdict: it is void, because it would pass for a majority's", () => {
  assert.deepEqual(heardBy(8, SAGE), ["heard", 0]);
  assert.deepEqual(heardBy(8, SAGE, JUDGE), ["too-many-votes", 0]);
  assert.deepEqual(heardBy(7, SAGE, JUDGE), ["heard", undefined]);
});

test("reruns: neither an excluded member nor one that holds a sage's seat has a vote", () => {
  const log = secretLog();
  const submission = log.submit(GUS);
  const voters = () => rerunnersOf(log.ledger, submission).voters;
  const [liar, ...others] = voters();
  log.ledger.excluded.add(liar);
  assert.deepEqual(voters(), others);
  log.ledger.excluded.clear();
  log.addStandby(signerOf(liar));
  assert.deepEqual(voters(), others);
});

test("judges: each removal moves on to the next source key, until the last one", () => {
  const log = secretLog();
  const indexes = Array.from(
    { length: 8 },
    () => log.order(trust(JUDGE)) && log.order(trust(JUDGE, false)) && sourceKey(log),
  );
  assert.deepEqual(indexes, [1, 2, 3, 4, 5, 6, 7, 7]);
});

test("judges: a new recovery key locks them out, and only the new invite brings one back", () => {
  const [log, withoutJudges] = [secretLog(), secretLog()];
  log.order(trust(JUDGE));
  log.commit({ type: "judge-roll", left: [JUDGE.id], back: [] });
  for (const each of [log, withoutJudges]) {
    each.order(trust(STRANGER, false));
    each.carry(each.transfer(SAGE, { serial: 1000, recoveryKey: LOGIN.id }));
  }
  const { lockedOut, away } = log.ledger.secrecy;
  assert.deepEqual(
    [trustedJudges(log.ledger), [...lockedOut], away.size, sourceKey(log), sourceKey(withoutJudges)],
    [[SAGE.id], [JUDGE.id], 0, 1, 0],
  );
  assert.deepEqual(
    [trust(JUDGE, true, { invite: 0 }), trust(STRANGER, true, { invite: 1 })].map((action) => log.refusal(action)),
    ["unknown-judge", "unknown-judge"],
  );
  log.order(trust(JUDGE, true, { invite: 1 }));
  assert.deepEqual([trustedJudges(log.ledger), lockedOut.size], [idsOf([SAGE, JUDGE]), 0]);
});

test("judges: any one of them hears a dispute, and the one that it contradicts is not excluded", () => {
  const log = secretLog();
  for (const judge of [JUDGE, LOGIN]) log.order(trust(judge));
  const submission = log.judged(ANN, "WA");
  log.dispute(ANN, submission);
  const [{ jury }] = log.beginSession(1);
  assert.deepEqual(jury, { session: 1, attempt: 2, members: idsOf([SAGE, JUDGE, LOGIN]), quorum: 1 });
  log.order(trust(LOGIN, false));
  assert.deepEqual(
    [LOGIN, JUDGE].flatMap(({ id }) => outcomes(log.settle(submission, "AC", {}, [id]))),
    ["foreign-evaluator", "heard"],
  );
  assert.deepEqual([log.row(ANN).solved, log.ledger.excluded.size, isConfirmed(submission)], [1, 0, true]);
});

test("judges: with another sandbox, one overturns a verdict only if more than the figures differ", () => {
  const found = [
    ["WA", { costMax: 2 }],
    ["TLE", {}],
    ["WA", { scoreMicros: 1 }],
  ].map(([verdict, figures]) => {
    const log = secretLog();
    const submission = log.judged(ANN, "WA");
    log.dispute(ANN, submission);
    log.beginSession(1);
    return log.settle(submission, verdict, { ...figures, profile: UNKNOWN })[0].heard.outcome;
  });
  assert.deepEqual(found, ["undecided", "overturned", "overturned"]);
});

test("frozen verdicts: they must be encrypted, and count once the freeze is over and their keys are logged", () => {
  const log = secretLog();
  const before = log.judged(BOB, "AC");
  log.at(2).order({ type: "freeze" });
  const [frozen, unjudged] = [log.submit(ANN), log.submit(CAT)];
  log.assign(frozen);
  const sealed = { sealed: keyOf(1) };
  assert.deepEqual(
    [
      ["AC", {}],
      ["AC", sealed],
      ["JE", { ...sealed, testValues: [1] }],
    ].flatMap(([verdict, change]) => outcomes(log.settle(frozen, verdict, change))),
    Array(3).fill("wrongly-sealed"),
  );
  judgeSealed(log, frozen, "AC");
  const rejudging = log.order({ type: "rejudge", selection: { ...EVERYTHING, verdict: "TLE" }, reason: "" });
  judgeSealed(log, frozen, "WA");
  assert.deepEqual(
    [log.row(ANN).cells[0].pending, log.refusal(open(before, frozen)), log.refusal(open(before))],
    [1, "still-frozen", "nothing-selected"],
  );
  log.at(3).order({ type: "unfreeze" });
  log.at(4).order({ type: "freeze" });
  assert.equal(log.refusal(open(frozen, log.submit(BOB))), "still-frozen");
  log.order(open(before, frozen, unjudged));
  assert.deepEqual([log.row(ANN).solved, before.resultKey, log.ledger.secrecy.sealed.size], [1, undefined, 1]);
  assert.equal(log.administration.rejudgings.get(rejudging).results.get(frozen.id).statement.verdict, "WA");
  assert.equal(judgeSealed(log, unjudged, "AC").verdict.statement.verdict, "AC");
});

const sealed = (submission, key, points) => ({
  ...override(submission),
  ruling: { type: "sealed", box: sealRuling(override(submission, "AC", points).ruling, key) },
});

test("frozen verdicts: a ruling on one is encrypted too, and counts only if it opens and is valid", () => {
  const log = secretLog();
  const before = log.judged(GUS, "WA");
  log.at(2).order({ type: "freeze" });
  const frozen = [ANN, BOB, CAT, GWEN].map((team) => judgeSealed(log, log.submit(team), "WA"));
  assert.deepEqual(
    [override(frozen[0], "AC"), sealed(before, RESULT_KEY)].map((action) => log.refusal(action)),
    ["wrongly-sealed", "wrongly-sealed"],
  );
  const id = log.order(sealed(frozen[0], RESULT_KEY));
  log.order(sealed(frozen[1], keyOf(4)));
  log.order(sealed(frozen[2], RESULT_KEY, 5));
  log.at(3).order({ type: "unfreeze" });
  log.order(open(...frozen));
  log.order(sealed(frozen[3], RESULT_KEY));
  assert.deepEqual(frozen[0].override, {
    id,
    by: SAGE.id,
    at: minute(2),
    verdict: "AC",
    pointsMicros: null,
    reason: "checked by hand",
  });
  assert.deepEqual(
    [ANN, BOB, CAT, GWEN].map((team) => log.row(team).solved),
    [1, 0, 0, 1],
  );
  assert.deepEqual(
    frozen.map(({ sealedOverride }) => sealedOverride),
    Array(4).fill(undefined),
  );
});

const publish = (...keys) => ({ type: "publish-keys", keys: keys.map((key) => ({ problem: "a", key })) });

test("keys: all of them are published once, after finalizing and unfreezing, and clusters judge from then on", () => {
  const log = secretLog();
  log.order({ type: "freeze" });
  const frozen = judgeSealed(log, log.submit(ANN), "AC");
  const steps = [() => log.at(61).finalize(), () => log.order({ type: "unfreeze" }), () => log.order(open(frozen))];
  assert.deepEqual(
    [log.refusal(publish(ROOT_KEY)), ...steps.map((step) => step() && log.refusal(publish(ROOT_KEY)))],
    ["not-final", "still-frozen", "still-frozen", undefined],
  );
  assert.deepEqual(
    [publish(keyOf(1)), publish(ROOT_KEY, ROOT_KEY)].map((action) => log.refusal(action)),
    ["wrong-key", "wrong-key"],
  );
  log.order(publish(ROOT_KEY));
  assert.deepEqual(
    [log.refusal(publish(ROOT_KEY)), keepsSecrets(log.ledger), newLog().refusal(publish(ROOT_KEY))],
    ["published", false, "no-secrets"],
  );
  assert.ok(log.judged(ANN, "AC").verdict.statement.cluster < 2);
});

test("keys: replaced tests must be as secret as the contest, and only a secret contest withholds keys", () => {
  const withFinal = replacement("a", { finalTests: lockedBundle("new") });
  const actions = [replacement(), newSecretTests, withFinal, { type: "finalize", withholdKeys: true }];
  const refusals = (overrides) => actions.map((action) => newLog(overrides).at(61).refusal(action));
  assert.deepEqual(refusals({}), [undefined, "no-secrets", "no-secrets", "no-secrets"]);
  assert.deepEqual(refusals(withFinalTests()), [undefined, "no-secrets", undefined, "no-secrets"]);
  assert.deepEqual(refusals(secretLevel()), ["open-tests", undefined, "open-tests", undefined]);
});

test("keys: a replacement keeps public tests only in a contest that has them, and not before protocol 8", () => {
  const { bundle, content } = lockedBundle("old");
  const publicTests = { bundle, content };
  const refusal = (overrides, action) =>
    newLog(overrides)
      .at(1)
      .refusal({ ...action, publicTests });
  assert.equal(refusal({}, replacement()), undefined);
  assert.equal(refusal(secretLevel(), newSecretTests), "open-tests");
  const older = newLog({ protocol: 7 }).at(1);
  assert.throws(() => older.order({ ...replacement(), publicTests }), /not-entitled/);
});

test("final tests: they start after the end with the right key, rejudge what passed, and rule out more time", () => {
  const log = newLog(withFinalTests()).at(1);
  const { ledger } = log;
  const [passed, waiting] = [log.judged(ANN, "AC"), log.submit(BOB)];
  log.judged(CAT, "WA");
  log.judged(CAT, "AC", { problem: "b" });
  assert.equal(log.refusal(finalTests()), "not-over");
  assert.deepEqual(
    [finalTests(), finalTests(FINAL_KEY, "b"), finalTests(FINAL_KEY, "z")].map((action) => log.at(60).refusal(action)),
    ["unjudged", "nothing-selected", "unknown-problem"],
  );
  log.judge(waiting, "WA");
  log.submit(GUS);
  assert.deepEqual(
    [finalTests(null), finalTests(keyOf(1)), { type: "finalize" }].map((action) => log.refusal(action)),
    ["wrong-key", "wrong-key", "final-tests-due"],
  );
  assert.deepEqual(
    [mostUrgent(openWork(ledger, log.now)), problemsWithPretests(ledger)],
    [[{ type: "final-tests-due", ids: ["a"], canSettle: true }], ["a"]],
  );
  const run = log.order(finalTests());
  assert.partialDeepStrictEqual(log.administration.rejudgings.get(run), {
    reason: "final tests",
    selection: { ...EVERYTHING, problem: "a" },
    submissions: [{ id: passed.id }],
  });
  assert.deepEqual(
    [...ledger.secrecy.publicKeys.values()].map((key) => [...key]),
    [[...FINAL_KEY]],
  );
  assert.deepEqual(
    [mostUrgent(openWork(ledger, log.now)), problemsWithPretests(ledger)],
    [[{ type: "final-tests-running", ids: [run], canSettle: true }], ["a"]],
  );
  assert.deepEqual(
    [{ type: "extend", byMs: 1 }, { type: "extra-time", node: ANN.id, extraMs: 1 }, finalTests(null)].map((action) =>
      log.refusal(action),
    ),
    ["final-tests-begun", "final-tests-begun", "unjudged"],
  );
  log.judge(passed, "WA");
  assert.deepEqual(mostUrgent(openWork(ledger, log.now)), [{ type: "new-verdicts", ids: [run], canSettle: true }]);
  log.order({ type: "rejudge-apply", rejudging: run });
  assert.deepEqual(
    [
      problemsWithPretests(ledger),
      passed.assignments[1].revision,
      log.row(ANN).solved,
      log.refusal({ type: "finalize" }),
    ],
    [[], 1, 0, undefined],
  );
});

test("final tests: a submission that they could not judge is tried again until the jury rules on it", () => {
  const log = newLog(withFinalTests()).at(1);
  const submission = log.judged(ANN, "AC");
  log.order(override(submission, "AC"));
  const other = log.judged(BOB, "AC");
  assert.deepEqual([pretested(log.ledger, "a"), failedFinalTests(log.ledger, "a")], [[submission, other], []]);
  const run = log.at(60).order(finalTests());
  log.order({ type: "rejudge-apply", rejudging: run });
  assert.deepEqual(mostUrgent(openWork(log.ledger, log.now)), [
    { type: "final-test-errors", ids: [other.id], canSettle: true },
  ]);
  assert.deepEqual([log.refusal(finalTests(null)), log.ledger.pending.size], [undefined, 0]);
  log.order(override(other, "AC"));
  assert.deepEqual(mostUrgent(openWork(log.ledger, log.now)), []);
});

test("final tests: they wait for a dispute of their problem, even if the jury has ruled on it", () => {
  const log = newLog(withFinalTests(), 12).at(1);
  const submission = log.judged(ANN, "WA");
  log.dispute(ANN, submission);
  log.order(override(submission, "WA"));
  log.beginSession(6);
  assert.equal(log.refusal(finalTests()), "unjudged");
  assert.deepEqual(mostUrgent(openWork(log.ledger, log.now))[0], {
    type: "disputes",
    ids: [submission.id],
    canSettle: true,
  });
});

const due = (problem) => {
  const log = newLog({ ...withFinalTests(problem), ...rulesWith({ type: "ioi" }) }).at(1);
  const made = [
    [ANN, "AC"],
    [ANN, "WA"],
    [ANN, "CE"],
    [BOB, "AC"],
    [GUS, "AC"],
  ].map(([team, verdict], index) => log.at(index).judged(team, verdict));
  log.order(enrolled(GUS, { erased: true }));
  log.at(5).order({ type: "freeze" });
  made.push(log.judged(BOB, "AC"));
  return pretested(log.ledger, "a").map((each) => made.indexOf(each));
};

test("final tests: with points, everything that compiled is run, or in an optimization problem each team's last", () => {
  assert.deepEqual(
    [due({}), due({ optimization: "max" })],
    [
      [0, 1, 3, 5],
      [1, 3, 5],
    ],
  );
});

test("final tests: at a secret level they need no key, and a team with extra time still gets the pretests", () => {
  const log = secretLog(secretLevel("organizers", { finalTests: lockedBundle("final") }));
  assert.equal(log.at(60).refusal(finalTests()), "wrong-key");
  const between = log.at(61).submit(ANN);
  log.at(62).order(finalTests(null));
  const afterwards = log.at(63).submit(ANN);
  log.at(64).order({ type: "extra-time", node: ANN.id, extraMs: 30 * MINUTE, reason: "" });
  assert.deepEqual(
    [ANN, BOB].map((team) => log.judged(team, "AC").assignments[0].revision),
    [0, 1],
  );
  assert.deepEqual(
    [isOnTime(log.ledger, between), isOnTime(log.ledger, afterwards), log.ledger.secrecy.publicKeys.size],
    [true, false, 0],
  );
});

const solversLog = (overrides = {}) => newLog({ ...secretLevel("solvers"), ...overrides }, 12).at(1);

test("solvers: a member becomes one with a full score that counts and can be seen", () => {
  const log = solversLog();
  log.judged(ANN, "AC");
  log.judged(BOB, "WA", {}, { scoreMicros: 1_000_000 });
  log.judged(BOB, "AC", {}, { scoreMicros: 999_999 });
  log.judged(GUS, "AC");
  log.at(61).judged(CAT, "AC");
  assert.deepEqual([solversOf(log.ledger, "a"), [...log.ledger.secrecy.solves.get("a").keys()]], [[ANN.id], [ANN.id]]);
  for (const overrides of [
    secretLevel("organizers"),
    rulesWith({ tieBreak: "time" }),
    ...[{ fullScoreMicros: null }, { worstScoreMicros: 5 }, { finalTests: lockedBundle("final") }].map((problem) =>
      secretLevel("solvers", problem),
    ),
  ]) {
    const other = solversLog(overrides);
    other.judged(ANN, "AC");
    assert.equal(isSolver(other.ledger, ANN.id, "a"), false, JSON.stringify(overrides).slice(0, 200));
  }
});

for (const [event, happen, key, protocol = 7] of [
  ["an override", (log, solve) => [0, 1].map(() => log.order(override(solve, "AC"))), 1],
  ["an override in protocol 3", (log, solve) => log.order(override(solve, "AC")), 0, 3],
  ["new tests", (log) => log.order(newSecretTests), 1],
  ["a disqualification", (log) => log.order({ type: "disqualify", node: ANN.id, out: true, reason: "" }), 0],
  ["an exclusion", (log) => log.ledger.excluded.add(ANN.id), 0],
  ["a lost dispute", (log, solve) => [log.dispute(BOB, solve), log.beginSession(1), log.settle(solve, "WA")], 1],
] as const) {
  test(`solvers: ${event} ends the right to judge, and the source key is number ${key}`, () => {
    const log = solversLog({ protocol });
    const solve = log.judged(ANN, "AC");
    log.order(override(log.judged(ANN, "WA"), "TLE"));
    assert.deepEqual([isSolver(log.ledger, ANN.id, "a"), sourceKey(log)], [true, 0]);
    happen(log, solve);
    assert.deepEqual([isSolver(log.ledger, ANN.id, "a"), sourceKey(log)], [false, key]);
  });
}

/** Nine members have solved the problem in protocol 7, the last one at that minute. */
function withPool(lastAt = 9.5) {
  const log = solversLog({ protocol: 7 });
  for (const team of MEMBERS.slice(0, 8)) log.judged(team, "AC");
  log.at(lastAt).judged(MEMBERS[8], "AC");
  log.beginSession(1);
  return log;
}

function firstAttempt(log, team) {
  const submission = log.submit(team);
  log.assign(submission);
  return submission;
}

test("solvers in protocol 7: a first attempt goes to a panel of three if nine others had solved before the beacon was known", () => {
  const log = withPool();
  const [first, second] = [0, 1].map(() => firstAttempt(log, GUS));
  const [{ cluster, jury }] = first.assignments;
  assert.deepEqual([cluster, new Set(jury).size, second.assignments[0].jury], [PANEL, 3, jury]);
  assert.ok(jury.every((node) => solversOf(log.ledger, "a").includes(node)));
  assert.deepEqual(
    [[SAGE.id], jury.slice(2), jury.slice(1)].flatMap((voters) => outcomes(log.settle(first, "AC", {}, voters))),
    ["foreign-evaluator", "no-majority", "settled"],
  );
  log.assign(second);
  const suspended = withPool();
  suspended.ledger.quarantine.suspended.set(ANN.id, 0);
  const trusted = [second, firstAttempt(log, ANN), firstAttempt(withPool(9.51), GUS), firstAttempt(suspended, GUS)];
  assert.deepEqual(
    trusted.map(({ assignments }) => assignments.at(-1).cluster),
    Array(4).fill(TRUSTED),
  );
});

test("solvers in protocol 7: a member that a panel has accepted joins the pool only after a trusted judge has run it too", () => {
  const log = withPool();
  log.addStandby();
  const made = [
    [MEMBERS[9], "AC"],
    [MEMBERS[10], "WA"],
    [GUS, "AC"],
  ].map(([team, verdict]) => log.judged(team, verdict));
  assert.equal(isSolver(log.ledger, MEMBERS[9].id, "a"), false);
  const changes = log.beginSession(2);
  assert.deepEqual([outcomes(changes), changes[0].hearing.submission], [["disputed", "jury"], made[0]]);
  log.settle(made[0], "AC", {}, [STANDBY.id]);
  assert.deepEqual([solversOf(log.ledger, "a").at(-1), sourceKey(log)], [MEMBERS[9].id, 0]);
});
