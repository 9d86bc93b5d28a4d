/** Which entries with facts the log of protocol 7 takes, and what it takes back when a machine is removed. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { heldCommandsIn, isSettled } from "../../../protocol/ledger/administration/latest.ts";
import { IGNORED_MAX } from "../../../protocol/ledger/facts/decisions.ts";
import { hasLateFacts } from "../../../protocol/ledger/facts/finalizing.ts";
import { outagesOf } from "../../../protocol/ledger/facts/reports.ts";
import { countOf } from "../../../protocol/ledger/scheduling/limits.ts";
import { isTrustedJudge } from "../../../protocol/ledger/secrecy/judges.ts";
import { hashOfText, requestIdOf } from "../../../protocol/model/index.ts";
import {
  ANN,
  BOB,
  CAT,
  enrolled,
  EVERYTHING,
  forged,
  GUS,
  idsOf,
  JUDGE,
  LOGIN,
  MINUTE,
  minute,
  newLog,
  outcomes,
  override,
  problemsWith,
  replacement,
  rulesWith,
  SAGE,
  sign,
  STANDBY,
  STRANGER,
} from "./support/log.ts";

const UNKNOWN = hashOfText("unknown");
const NOTICE = { type: "notice", problem: null, text: "Hello" };
const REJUDGE = { type: "rejudge", selection: EVERYTHING, reason: "" };
const IMPOSTOR = { id: LOGIN.id, sign: (digest) => JUDGE.sign(digest) };
const trust = ({ id }, trusted = true) => ({ type: "judge", node: id, trusted, name: "judge" });
const stamp = (log, signer = SAGE, more = {}) =>
  sign(signer, "stamp", { previous: null, at: log.now, items: [], ...more });

test("receipts: one must repeat what its team has signed, and have the time of its block", () => {
  const log = newLog(problemsWith({ languages: ["c"] })).at(10);
  const valid = log.receipt(ANN, { problem: "b" });
  const changes = [
    { header: undefined },
    { header: log.question(ANN) },
    { submission: UNKNOWN },
    { submitter: BOB.id },
    { problem: "a" },
    { language: "c" },
    { login: LOGIN.id },
  ];
  for (const [entry, fault] of [
    ...changes.map((change) => [{ ...valid, ...change }, "not-signed"]),
    [{ ...valid, at: log.now + 1 }, "misdated"],
    [{ ...valid, at: log.now - 10_001 }, "misdated"],
    [log.receipt(STRANGER), "not-in-roster"],
    [log.receipt(ANN, { problem: "z" }), "unknown-problem"],
    [log.receipt(ANN), "language-not-allowed"],
    [log.receipt(ANN, { problem: "b", language: "c" }), "language-not-allowed"],
    [{ ...valid, header: forged(valid.header) }, "forged"],
    [log.receipt(GUS, { problem: "b", login: IMPOSTOR }), "forged"],
  ])
    assert.deepEqual(log.commit(entry), [{ type: "void", entry: "receipt", fault }]);
  assert.deepEqual(
    outcomes(log.commit({ ...valid, at: log.now - 10_000 }, valid, log.receipt(ANN, { language: "c" }))),
    ["received", "duplicate", "received"],
  );
});

test("receipts: a submission that does not count is kept as practice, with the reason", () => {
  const log = newLog({ ...problemsWith({ submissionsMax: 1 }), windowMs: 20 * MINUTE }).at(1);
  for (const team of [ANN, GUS]) log.start(team);
  log.order(enrolled(GUS, { login: LOGIN.id }));
  const made = [
    [2, ANN],
    [3, ANN],
    [4, BOB],
    [5, GUS],
    [21, ANN],
  ].map(([at, team]) => log.at(at).submit(team));
  assert.deepEqual(
    made.map(({ practice, heldOut }) => practice && (heldOut ?? "late")),
    [false, "too-many", "not-started", "old-login", "late"],
  );
  assert.deepEqual(
    [[...log.administration.waiting.keys()], countOf(log.ledger.limits, ANN.id, "a")],
    [idsOf(made.slice(1)), 1],
  );
  const changes = log.carry(log.command({ type: "dismiss", submission: made[0].id, reason: "" }));
  assert.deepEqual(
    [changes.slice(1), made[0].phase, made[1].practice, log.row(ANN).cells[0].pending],
    [[{ type: "retimed", submission: made[1], at: minute(3) }], "dead-letter", false, 1],
  );
  assert.deepEqual([log.administration.waiting.has(made[1].id), countOf(log.ledger.limits, ANN.id, "a")], [false, 1]);
});

test("receipts: a stamp, a comment or a dismissal that was logged first takes effect with the receipt", () => {
  const log = newLog().at(61);
  const [stamped, commented, dismissed] = [ANN, BOB, CAT].map((team) => log.receipt(team, { at: minute(58) }));
  log.carry(stamp(log, SAGE, { items: [{ fact: stamped.submission, at: minute(59), open: true }] }), "fact");
  log.order({
    type: "answer",
    question: commented.submission,
    toAll: false,
    asked: null,
    content: { type: "open", text: "Nice" },
  });
  log.order({ type: "dismiss", submission: dismissed.submission, reason: "" });
  const changes = log.commit(stamped, commented, dismissed);
  assert.deepEqual(
    changes.map(({ type, wasStamped = false, submission }) => [type, wasStamped, submission.practice]),
    [
      ["received", true, false],
      ["received", false, true],
      ["received", false, true],
      ["dead-letter", false, true],
    ],
  );
  assert.deepEqual(
    [changes[0].submission.at, log.administration.questions.get(commented.submission).answers.length],
    [minute(59), 1],
  );
});

const start = (signer, at, more = {}) => sign(signer, "start", { at, ...more });

test("starts: a team may have eight for each window and login, and each fault makes the entry void", () => {
  const log = newLog({ windowMs: 20 * MINUTE }).at(1);
  const first = start(ANN, 0);
  assert.deepEqual(log.carry(first), [
    { type: "started", team: ANN.id, at: minute(1), fact: requestIdOf(first) },
    { type: "rederived" },
  ]);
  for (const [message, fault] of [
    [first, "duplicate"],
    [start(STRANGER, 0), "not-a-contestant"],
    [log.question(ANN), "no-window"],
    [forged(start(BOB, 0)), "forged"],
    [start(GUS, 0, { login: { key: LOGIN.id, signature: new Uint8Array(64) } }), "forged"],
  ])
    assert.deepEqual(log.carry(message, "start"), [{ type: "void", entry: "start", fault }]);
  assert.deepEqual(outcomes(newLog().carry(first)), ["no-window"]);
  const taken = (from) =>
    Array.from({ length: 10 }, (_, index) => log.at(3).carry(start(ANN, from + index))[0]).filter(
      ({ type }) => type === "started",
    ).length;
  assert.equal(taken(1), 7);
  log.order({ type: "restart-window", node: ANN.id, reason: "" });
  assert.equal(taken(100), 8);
});

test("starts: an earlier stamp moves the window, and with it the time at which the team's work stops counting", () => {
  const log = newLog({ windowMs: 20 * MINUTE }).at(15);
  const start = sign(ANN, "start", { at: minute(5) });
  log.carry(start);
  log.at(20).judged(ANN, "AC");
  assert.equal(log.row(ANN).penaltyMinutes, 5);
  const changes = log.carry(
    stamp(log, SAGE, { items: [{ fact: requestIdOf(start), at: minute(5), open: true }] }),
    "fact",
  );
  assert.deepEqual([outcomes(changes), log.row(ANN).penaltyMinutes], [["rederived"], 15]);
});

test("the organizer's facts: only its machines sign them, once, and a removed one only so many", () => {
  const log = newLog().at(1);
  log.addStandby();
  log.removeStandby();
  const { facts } = log.ledger;
  for (const [type, factOf] of [
    ["order", (signer) => log.command(NOTICE, signer)],
    ["fact", (signer) => stamp(log.at(1 + log.head.index), signer)],
  ] as const) {
    const valid = factOf(SAGE);
    log.carry(valid, type);
    facts.ignored = IGNORED_MAX - 1;
    assert.deepEqual(
      [log.carry(factOf(STANDBY), type).filter(({ type: change }) => change !== "rederived"), facts.ignored],
      [[], IGNORED_MAX],
    );
    for (const [message, fault] of [
      [factOf(ANN), "not-entitled"],
      [valid, "duplicate"],
      [forged(factOf(SAGE)), "forged"],
      [factOf(STANDBY), "too-many"],
    ])
      assert.deepEqual(log.carry(message, type), [{ type: "void", entry: type, fault }]);
  }
  assert.deepEqual(
    [outcomes(log.carry(log.question(SAGE), "fact")), log.administration.notices.length],
    [["not-entitled"], 1],
  );
});

const period = (from, until) => ({ from: minute(from), until: minute(until) });

test("outages: the stamps of one add up, with the periods in which the machine was off", () => {
  const log = newLog().at(30);
  log.addStandby();
  const outages = [
    { ...period(10, 20), off: period(15, 16) },
    { ...period(10, 19), off: period(15, 18) },
    { ...period(10, 14), off: period(11, 12) },
    period(10, 13),
    period(2, 3),
  ];
  for (const outage of outages)
    assert.deepEqual(outcomes(log.carry(stamp(log, SAGE, { outage }), "fact")), ["rederived"]);
  log.carry(stamp(log, STANDBY, { outage: period(1, 2) }), "fact");
  log.removeStandby();
  const record = { machine: SAGE.id, isRejected: false, submissions: [] };
  assert.deepEqual(outagesOf(log.ledger), [
    { ...record, ...period(2, 3), off: [] },
    { ...record, ...period(10, 20), off: [period(11, 12), period(15, 18)] },
  ]);
});

test("decisions: a late one takes its place by its time, and one that lost or has nothing to do is not void", () => {
  const log = newLog();
  const [early, superseded] = [log.at(5).command(NOTICE), log.command(trust(JUDGE))];
  const late = log.at(10).order(NOTICE);
  log.order(trust(JUDGE, false));
  const idle = [
    { type: "replay", submission: null },
    trust(JUDGE, false),
    { type: "rejudge-cancel", rejudging: UNKNOWN },
    {
      type: "message",
      message: UNKNOWN,
      to: [STRANGER.id],
      audience: "",
      problem: null,
      content: { type: "open", text: "" },
    },
  ];
  const messages = [early, superseded, ...idle.map((action) => log.command(action))];
  assert.deepEqual(
    messages.flatMap((message) => outcomes(log.carry(message))),
    Array(6).fill("ordered"),
  );
  assert.deepEqual(
    [idsOf(log.administration.notices), log.administration.orders[0].loggedAt, isTrustedJudge(log.ledger, JUDGE.id)],
    [[requestIdOf(early), late], minute(10), false],
  );
  const invalid = [
    trust(ANN),
    { ...NOTICE, problem: "z" },
    replacement("a", { secretTests: { bundle: UNKNOWN, content: UNKNOWN, keyHash: UNKNOWN } }),
  ];
  assert.deepEqual(
    [invalid.flatMap((action) => outcomes(log.carry(log.command(action)))), log.administration.orders.length],
    [["contestant", "unknown-problem", "no-secrets"], 8],
  );
});

test("decisions: the end of a rejudging that is logged before its beginning is not lost", () => {
  const statuses = [
    ["rejudge-cancel", true],
    ["rejudge-apply", true],
    ["rejudge-apply", false],
  ].map(([type, hasWork]) => {
    const log = newLog();
    const submission = hasWork ? log.judged(ANN, "WA") : undefined;
    const rejudge = log.command(REJUDGE);
    log.order({ type: "rejudge-cancel", rejudging: UNKNOWN });
    log.order({ type, rejudging: requestIdOf(rejudge) });
    log.carry(rejudge);
    const rejudging = log.administration.rejudgings.get(requestIdOf(rejudge));
    const before = rejudging.status;
    if (submission !== undefined) log.judge(submission, "AC");
    log.order({ type: "rejudge-cancel", rejudging: rejudging.id });
    return [before, rejudging.status];
  });
  assert.deepEqual(statuses, [
    ["cancelled", "cancelled"],
    ["judging", "applied"],
    ["applied", "applied"],
  ]);
});

test("decisions: withdrawals and adjustments are part of the scoreboard's rules until they are taken back", () => {
  const log = newLog();
  const withdraw = (problem, out) => log.order({ type: "withdraw", problem, out, reason: "" });
  const adjust = ({ id }, pointsMicros, penaltyMinutes) =>
    log.order({ type: "adjust", node: id, pointsMicros, penaltyMinutes, reason: "late" });
  const rules = () => [log.ledger.standings.rules.withdrawn, log.ledger.standings.rules.adjustments];
  for (const problem of ["b", "a"]) withdraw(problem, true);
  adjust(ANN, 0, 5);
  adjust(BOB, 7, 0);
  assert.deepEqual(rules(), [
    ["a", "b"],
    {
      [ANN.id]: { pointsMicros: 0, penaltyMinutes: 5, reason: "late" },
      [BOB.id]: { pointsMicros: 7, penaltyMinutes: 0, reason: "late" },
    },
  ]);
  for (const problem of ["b", "a"]) withdraw(problem, false);
  for (const team of [ANN, BOB]) adjust(team, 0, 0);
  assert.deepEqual(rules(), [undefined, undefined]);
});

test("a removal: it takes back everything that the machine ordered, except what it accepts", () => {
  const sealedBundle = hashOfText("first tests");
  const log = newLog(problemsWith({ sealedBundle })).at(1);
  const { ledger, administration } = log;
  log.addStandby();
  const [judged, pending, question] = [log.judged(ANN, "WA"), log.submit(BOB), log.ask(ANN)];
  log.order(trust(LOGIN));
  log.order(replacement("b"));
  const accepted = log.order(NOTICE, STANDBY);
  const answer = { type: "answer", question, toAll: true, asked: null, content: { type: "open", text: "No" } };
  const stolen = [
    NOTICE,
    answer,
    override(judged, "AC"),
    { type: "dismiss", submission: pending.id, reason: "" },
    { type: "disqualify", node: CAT.id, out: true, reason: "" },
    enrolled(GUS, { login: LOGIN.id }),
    trust(JUDGE),
    trust(LOGIN, false),
    replacement("a"),
    replacement("b", { sealedBundle: UNKNOWN }),
    REJUDGE,
  ].map((action, index) => log.at(2 + index).order(action, STANDBY));
  const changes = log.at(20).removeStandby(STANDBY, [accepted]);
  assert.deepEqual(
    changes.filter(({ restored, type }) => restored !== undefined || type === "retried"),
    [
      { type: "rederived", restored: "a" },
      { type: "rederived", restored: "b" },
      { type: "retried", submission: pending },
    ],
  );
  assert.deepEqual(
    [idsOf(administration.notices), administration.questions.get(question).answers, administration.orders.length],
    [[accepted], [], 3],
  );
  assert.deepEqual(
    [judged.override, log.row(ANN).solved, pending.phase, administration.disqualified.size, administration.teams.size],
    [undefined, 0, "accepted", 0, 0],
  );
  assert.deepEqual(
    [JUDGE, LOGIN].map(({ id }) => isTrustedJudge(ledger, id)),
    [false, true],
  );
  const { sealedBundle: second } = replacement();
  assert.deepEqual(
    ["a", "b"].map((problem) => administration.revisions.get(problem).map((revision) => revision.sealedBundle)),
    [
      [second, sealedBundle],
      [second, UNKNOWN, second],
    ],
  );
  assert.deepEqual(
    [administration.rejudgings.get(stolen.at(-1)).status, idsOf(heldCommandsIn(ledger))],
    ["cancelled", stolen],
  );
});

test("a removal: an accepted decision that arrives later brings its predecessors into effect", () => {
  const log = newLog().at(1);
  log.addStandby();
  log.order(NOTICE, STANDBY);
  const last = log.command(NOTICE, STANDBY);
  log.removeStandby(STANDBY, [requestIdOf(last)]);
  assert.equal(log.administration.notices.length, 0);
  assert.deepEqual(
    [outcomes(log.carry(last)), log.administration.notices.length],
    [["ordered", "ordered", "rederived"], 2],
  );
});

test("a finalization: it takes effect with its last part, and ends when its signer is removed", () => {
  const log = newLog().at(1);
  log.addStandby();
  const submission = log.judged(ANN, "WA");
  const figures = { verdict: "AC", scoreMicros: 1, groupScoresMicros: [], costMax: 0, memoryBytesMax: 0 };
  const part = sign(STANDBY, "findings", {
    decisions: [],
    teams: [{ id: ANN.id, displayName: "Final name" }],
    starts: [],
    submissions: [{ submission: submission.id, at: minute(1), figures }],
  });
  const command = log
    .at(61)
    .command({ type: "finalize", board: UNKNOWN, parts: [requestIdOf(part)], cleared: true }, STANDBY);
  assert.deepEqual([log.carry(command), isSettled(log.ledger)], [[], false]);
  assert.deepEqual([outcomes(log.at(62).carry(part, "fact")), isSettled(log.ledger)], [["ordered", "rederived"], true]);
  assert.deepEqual(log.administration.finalized, {
    id: requestIdOf(command),
    by: STANDBY.id,
    at: minute(61),
    board: UNKNOWN,
    cleared: true,
  });
  assert.deepEqual([log.row(ANN).displayName, log.row(ANN).solved, log.row(BOB)], ["Final name", 1, undefined]);
  log.removeStandby();
  assert.deepEqual([log.administration.finalized, log.row(ANN).solved, log.row(BOB).solved], [null, 0, 0]);
});

test("a finalization: later decisions leave the scoreboard alone until the next one, and a new login needs none", () => {
  const log = newLog(rulesWith({ type: "ioi" })).at(1);
  const submission = log.judged(ANN, "WA");
  log.order(enrolled(GUS));
  const earlier = log.command(enrolled(STRANGER));
  log.at(61).finalize();
  log.order(enrolled(GUS, { revision: 2, login: LOGIN.id, room: "7" }));
  log.order(NOTICE);
  assert.deepEqual(
    [hasLateFacts(log.ledger), isSettled(log.ledger), log.row(GUS).room, log.administration.teams.get(GUS.id).login],
    [false, false, undefined, LOGIN.id],
  );
  log.carry(earlier);
  assert.equal(hasLateFacts(log.ledger), true);
  for (const action of [
    override(submission, "AC", 500_000),
    { type: "disqualify", node: BOB.id, out: true, reason: "" },
    { type: "extend", byMs: 1 },
  ])
    log.order(action);
  const shown = () => [
    log.row(ANN).pointsMicros,
    log.row(BOB) !== undefined,
    log.row(STRANGER) !== undefined,
    log.administration.timeline.durationMs - 60 * MINUTE,
  ];
  assert.deepEqual(shown(), [0, true, false, 0]);
  log.finalize();
  assert.deepEqual([shown(), hasLateFacts(log.ledger)], [[500_000, false, true, 1], false]);
});

test("a late joiner: a decision about the team that was logged before its admission takes effect with it", () => {
  const log = newLog().at(1);
  const admission = log.admission(STRANGER);
  log.order({ type: "teams", teams: [{ id: STRANGER.id, revision: 1, displayName: "Owls", room: "7" }] });
  assert.equal(log.row(STRANGER), undefined);
  log.carry(admission);
  assert.partialDeepStrictEqual(log.row(STRANGER), { displayName: "Owls", room: "7" });
});
