/** When the log takes an admin command, a question, a start or an admission, and what blocks the finalization. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { readersOf, speaksFor } from "../../../protocol/ledger/administration/authority.ts";
import { mostUrgent, openWork } from "../../../protocol/ledger/administration/blockers.ts";
import { hasLateFacts } from "../../../protocol/ledger/facts/finalizing.ts";
import {
  claimsSinceFinalizing,
  outdatedVerdicts,
  unacceptedClaims,
} from "../../../protocol/ledger/administration/caveats.ts";
import { unfinished, verdictsHashOf } from "../../../protocol/ledger/administration/orders.ts";
import { countedDetailsOf } from "../../../protocol/ledger/administration/teams.ts";
import {
  isClosedTo,
  mustStartFirst,
  validateStart,
  validateStartMessage,
} from "../../../protocol/ledger/administration/windows.ts";
import { timeToAccept } from "../../../protocol/ledger/attestation.ts";
import { hasBecomePunctual, isOnTime } from "../../../protocol/ledger/grading.ts";
import { resultsAgeOf } from "../../../protocol/ledger/results-age.ts";
import { hashOfText, requestIdOf } from "../../../protocol/model/index.ts";
import { STATEMENT_ONLY } from "../../../protocol/model/statement-only.ts";
import { PROFILE } from "../../sessions/support/contest.ts";
import {
  ANN,
  BOB,
  CAT,
  enrolled,
  EVERYTHING,
  forged,
  GUS,
  GWEN,
  idsOf,
  JUDGE,
  keyOf,
  LOGIN,
  MEMBERS,
  MINUTE,
  minute,
  newLog,
  outcomes,
  override,
  problemsWith,
  RECOVERY_KEY,
  repeated,
  replacement,
  rulesWith,
  SAGE,
  secretLevel,
  sign,
  STANDBY,
  STRANGER,
} from "./support/log.ts";

const UNKNOWN = hashOfText("unknown");
const PAUSE = { type: "pause", reason: "" };
const FINALIZE = { type: "finalize", board: UNKNOWN };
const extend = (byMs) => ({ type: "extend", byMs });
const extraTime = ({ id }, minutes) => ({ type: "extra-time", node: id, extraMs: minutes * MINUTE, reason: "" });
const disqualify = ({ id }, out = true) => ({ type: "disqualify", node: id, out, reason: "copied" });
const rejudge = (selection = {}) => ({ type: "rejudge", selection: { ...EVERYTHING, ...selection }, reason: "" });
const answer = (question, toAll = false) => ({
  type: "answer",
  question,
  toAll,
  asked: null,
  content: { type: "open", text: "No" },
});
const dismiss = ({ id }) => ({ type: "dismiss", submission: id, reason: "" });

/** Each row is an action with the refusal that it gets, or without one if it is valid. */
function assertRefusals(log, rows) {
  for (const [action, refusal] of rows) assert.equal(log.refusal(action), refusal, JSON.stringify(action));
}

const message = (to, problem) => ({ type: "message", to: idsOf(to), problem });

const adjust = ({ id }, pointsMicros, penaltyMinutes) => ({ type: "adjust", node: id, pointsMicros, penaltyMinutes });

test("commands: what they name must exist, and they must change something", () => {
  const log = newLog().at(10);
  const [judged, pending] = [log.judged(ANN, "WA"), log.submit(BOB)];
  const question = log.ask(ANN);
  log.order(disqualify(CAT));
  assertRefusals(log, [
    [{ type: "notice", problem: null }],
    [{ type: "notice", problem: "b" }],
    [{ type: "notice", problem: "z" }, "unknown-problem"],
    [message([ANN, GUS], null)],
    [message([ANN], "a")],
    [message([ANN, STRANGER], null), "unknown-node"],
    [message([ANN], "z"), "unknown-problem"],
    [adjust(GUS, 0, 5)],
    [adjust(ANN, 5, 0), "bad-adjustment"],
    [adjust(STRANGER, 0, 5), "unknown-node"],
    [answer(question, true)],
    [answer(judged.id)],
    [answer(judged.id, true), "unknown-question"],
    [answer(UNKNOWN), "unknown-question"],
    [override(judged, "AC")],
    [override(judged, null), "not-overridden"],
    [override(judged, "AC", 1), "bad-points"],
    [override(pending, "AC"), "not-judged"],
    [override({ id: UNKNOWN }, "AC"), "unknown-submission"],
    [{ type: "withdraw", problem: "a" }],
    [{ type: "withdraw", problem: "z" }, "unknown-problem"],
    [replacement("b")],
    [replacement("z"), "unknown-problem"],
    [disqualify(ANN)],
    [disqualify(CAT, false)],
    [disqualify(CAT), "unknown-node"],
    [disqualify(ANN, false), "unknown-node"],
    [disqualify(STRANGER), "unknown-node"],
    [rejudge()],
    [rejudge({ problem: "b" }), "nothing-selected"],
    [{ type: "rejudge-apply", rejudging: UNKNOWN }, "unknown-rejudging"],
    [{ type: "replay", submission: null }, "no-dead-letter"],
    [dismiss(pending), "no-dead-letter"],
    [{ type: "close-disputes" }, "cannot-settle"],
    [{ type: "accept-time", submission: UNKNOWN, at: 0 }, "unknown-submission"],
    [{ type: "accept-time", submission: judged.id, at: minute(0) }],
    [{ type: "accept-time", submission: judged.id, at: minute(0) - 1 }, "not-started"],
    [{ type: "switch-sandbox", judgeProfile: UNKNOWN }],
    [{ type: "switch-sandbox", judgeProfile: PROFILE }, "nothing-selected"],
    [{ type: "correct-clock", machine: SAGE.id, byMs: 0 }],
    [{ type: "correct-clock", machine: ANN.id }, "unknown-node"],
    [{ type: "reject-outage", machine: SAGE.id, from: 0, out: true }, "nothing-selected"],
    [{ type: "discard" }],
    [{ type: "schedule" }],
    [{ type: "restart-window", node: ANN.id }, "no-window"],
    [enrolled(STRANGER)],
    [enrolled(GUS, { login: LOGIN.id })],
    [enrolled(ANN, { enrolled: undefined })],
    ...[
      enrolled(ANN),
      enrolled(SAGE),
      enrolled(STRANGER, { enrolled: undefined }),
      enrolled(GUS, { enrolled: undefined, login: LOGIN.id }),
    ].map((action) => [action, "unknown-node"]),
    [{ type: "teams", teams: [GUS, ANN].flatMap((team) => enrolled(team).teams) }, "unknown-node"],
  ]);
  assertRefusals(newLog(rulesWith({ type: "ioi" })), [[adjust(ANN, 5, 0)], [adjust(ANN, 0, 5), "bad-adjustment"]]);
  assertRefusals(log.at(-1), [[replacement(), "not-started"], [replacement("a", { isEarly: true })]]);
  assertRefusals(log.at(0), [[replacement()]]);
});

test("commands: the clock can be paused while anyone competes, and no end moves into the past", () => {
  const log = newLog();
  assertRefusals(log, [[extend(1000 - 60 * MINUTE)], [extend(999 - 60 * MINUTE), "too-short"]]);
  log.at(40).order(extraTime(ANN, 30));
  assertRefusals(log, [
    [PAUSE],
    [{ type: "resume" }, "not-paused"],
    [extend(-20 * MINUTE)],
    [extend(-20 * MINUTE - 1), "too-short"],
    [extraTime(ANN, 30), "unknown-node"],
    [extraTime(BOB, 0), "unknown-node"],
    [extraTime(STRANGER, 5), "unknown-node"],
  ]);
  assertRefusals(log.at(70), [
    [PAUSE],
    [extend(1)],
    [extend(0)],
    [extraTime(ANN, 10)],
    [extraTime(ANN, 9.99), "too-short"],
    [extraTime(GUS, 1)],
  ]);
  assertRefusals(log.at(90), [[PAUSE, "over"]]);
  log.at(80).order(PAUSE);
  assertRefusals(log, [[PAUSE, "paused"], [{ type: "resume" }]]);
});

const correction = (byMs, more = {}) => ({
  type: "correct-clock",
  machine: SAGE.id,
  from: minute(10),
  until: minute(20),
  byMs,
  ...more,
});

test("commands: a clock's correction must cover some of its stamps, and move none a minute beyond the start or now", () => {
  const log = newLog().at(30);
  const items = [10, 20].map((minutes) => ({ fact: hashOfText(`${minutes}`), at: minute(minutes) }));
  log.addStandby();
  log.carry(sign(SAGE, "stamp", { previous: null, at: log.now, items }), "fact");
  assertRefusals(log.at(25), [
    [correction(11 * MINUTE)],
    [correction(11 * MINUTE + 1), "in-future"],
    [correction(-11 * MINUTE)],
    [correction(-11 * MINUTE - 1), "before-start"],
    [correction(1, { machine: STANDBY.id }), "no-times"],
    [correction(1, { from: minute(11), until: minute(19) }), "no-times"],
  ]);
  assertRefusals(log.at(31), [[correction(12 * MINUTE)]]);
});

test("commands: a manual freeze can be lifted at any time, and the scheduled one only after the end", () => {
  const [FREEZE, UNFREEZE] = [{ type: "freeze" }, { type: "unfreeze" }];
  const [scheduled, manual] = [0, 1].map(() => newLog(rulesWith({ freezeMs: 10 * MINUTE })).at(10));
  assertRefusals(scheduled, [[FREEZE], [UNFREEZE, "not-frozen"]]);
  assertRefusals(scheduled.at(50), [
    [FREEZE, "frozen"],
    [UNFREEZE, "not-over"],
  ]);
  assertRefusals(scheduled.at(60), [[UNFREEZE]]);
  manual.order(FREEZE);
  assertRefusals(manual, [[FREEZE, "frozen"], [UNFREEZE]]);
});

const refusalsAround = (limit, fill, action, protocol = 7) =>
  [limit - 1, limit].map((size) => {
    const log = newLog({ protocol });
    fill(log.administration, size);
    return log.refusal(action);
  });

const requests = (administration, size) => Object.assign(administration, { requests: { size } });

test("commands: replacements, switches of the sandbox and commands in all have limits", () => {
  for (const refusals of [
    refusalsAround(100, ({ revisions }, size) => revisions.set("a", repeated(size, {})), replacement()),
    refusalsAround(100, (administration, size) => (administration.upgrades = repeated(size, { index: 0 })), {
      type: "switch-sandbox",
      judgeProfile: UNKNOWN,
    }),
    refusalsAround(300_000, requests, PAUSE),
    refusalsAround(100_000, requests, PAUSE, 4),
  ])
    assert.deepEqual(refusals, [undefined, "too-many"]);
});

test("commands: after finalizing, corrections stay possible, and settling becomes so when late facts arrive", () => {
  const log = newLog().at(10);
  const judged = log.judged(ANN, "AC");
  log.order(enrolled(GUS, { login: LOGIN.id }));
  const missed = log.at(59).source(BOB);
  log.at(61).finalize();
  const other = {
    problem: null,
    to: [],
    keys: [],
    submission: judged.id,
    node: ANN.id,
    selection: EVERYTHING,
    byMs: 1,
    ruling: override(judged, "WA").ruling,
  };
  const always = [
    "notice",
    "message",
    "freeze",
    "unfreeze",
    "missing-sources",
    "open-verdicts",
    "publish-keys",
    "switch-sandbox",
    "accept-time",
    "correct-clock",
    "discard",
    "reject-outage",
  ];
  const settling = [
    "answer",
    "close-disputes",
    "extend",
    "final-tests",
    "finalize",
    "rejudge-apply",
    "rejudge-cancel",
    "replay",
    "resume",
  ];
  const never = [
    "pause",
    "rejudge",
    "override",
    "dismiss",
    "disqualify",
    "replace",
    "withdraw",
    "adjust",
    "extra-time",
  ];
  const possible = () =>
    [...always, ...settling, ...never].filter((type) => log.refusal({ ...other, type }) !== "finalized");
  assert.deepEqual(possible(), always);
  assertRefusals(log, [
    [enrolled(GUS, { login: JUDGE.id })],
    ...[enrolled(GUS, { login: LOGIN.id }), enrolled(GUS), enrolled(GWEN, { login: JUDGE.id })].map((action) => [
      action,
      "finalized",
    ]),
    [{ type: "teams", teams: [GUS, GWEN].flatMap((team) => enrolled(team, { login: JUDGE.id }).teams) }, "finalized"],
  ]);
  const [{ submission: late }] = log.commit(log.receiptFor(missed));
  assert.deepEqual([hasLateFacts(log.ledger), mostUrgent(openWork(log.ledger, log.now))], [false, []]);
  log.order({ type: "accept-time", submission: late.id, at: minute(59), reason: "" });
  assert.deepEqual(possible(), [...always, ...settling]);
  assertRefusals(log, [[dismiss(late)], [override(late, "AC"), "not-judged"], [FINALIZE, "unjudged"]]);
  assert.ok(hasLateFacts(log.ledger));
  assert.deepEqual(mostUrgent(openWork(log.ledger, log.now)), [{ type: "unjudged", ids: [late.id], canSettle: true }]);
});

test("disqualification: a member loses its roles until it is reinstated, but a proven liar does not get them back", () => {
  const log = newLog().at(10);
  const { attendance, excluded, quarantine } = log.ledger;
  log.addStandby(CAT);
  excluded.add(BOB.id);
  const teams = [ANN, BOB, CAT, GUS];
  for (const team of teams) log.order(disqualify(team));
  assert.deepEqual(
    [[...attendance.barred], [...excluded], [...quarantine.suspended]],
    [[ANN.id], idsOf([BOB, ANN]), [[ANN.id, -1]]],
  );
  assert.deepEqual(
    teams.map((team) => [log.row(team), log.administration.disqualified.get(team.id)]),
    repeated(4, [undefined, "copied"]),
  );
  for (const team of teams) log.order(disqualify(team, false));
  assert.deepEqual(
    [[...attendance.barred], [...excluded], [...quarantine.suspended], log.row(ANN).solved],
    [[], [BOB.id], [], 0],
  );
  const older = newLog({ protocol: 2 });
  older.order(disqualify(ANN));
  assert.deepEqual([older.row(ANN), older.ledger.excluded.size], [undefined, 0]);
});

const term = (leader) => ({ type: "term", certificate: { leader }, council: idsOf([ANN, BOB, CAT]) });

test("disqualification: the blocks of a disqualified leader count only for who may sign the next ones", () => {
  const log = newLog().at(10);
  log.order(disqualify(ANN));
  const entries = () => [log.receipt(BOB), { type: "council", council: [BOB.id] }];
  assert.deepEqual(outcomes(log.commit(term(ANN.id), ...entries())), ["term", "banned-leader"]);
  assert.deepEqual([outcomes(log.commit(...entries())), log.ledger.council], [["banned-leader"], [BOB.id]]);
  assert.deepEqual(outcomes(log.commit(term(CAT.id), ...entries())), ["term", "received"]);
});

const renamed = (team, displayName, more) => ({ id: team.id, revision: 1, displayName, ...more });

test("teams: a new name that is taken gets a number, and the scoreboard's details are those that were finalized", () => {
  const log = newLog().at(10);
  log.order({
    type: "teams",
    teams: [renamed(ANN, "TEAM 2", { room: "1" }), renamed(BOB, "team 0"), renamed(GUS, "guest 1", { room: "2" })],
  });
  assert.deepEqual(
    [ANN, BOB, GUS].map((team) => log.row(team).displayName),
    ["TEAM 2 (2)", "team 0", "guest 1 (2)"],
  );
  log.order(disqualify(GUS));
  assert.deepEqual(
    [ANN, GUS, STRANGER].map(({ id }) => countedDetailsOf(log.ledger, id).room),
    ["1", "2", undefined],
  );
});

const speakers = ({ administration, manifest }) =>
  [SAGE, STANDBY, STRANGER, ANN].filter(({ id }) => speaksFor(administration.seats, manifest, id));

test("authority: the organizer speaks and reads unless its key is a seat that has moved on", () => {
  const separate = newLog({ organizer: STRANGER.id, recoveryKey: undefined });
  const moved = newLog();
  moved.carry(moved.transfer(STANDBY, { serial: 1000 }));
  assert.deepEqual([speakers(separate), speakers(moved)], [[SAGE, STRANGER], [STANDBY]]);
  assert.deepEqual(
    [readersOf(separate.ledger), readersOf(moved.ledger)],
    [idsOf([SAGE, STRANGER]), idsOf([STANDBY, RECOVERY_KEY])],
  );
  assert.deepEqual(moved.carry(moved.transfer(ANN, { serial: 7 })), [
    { type: "void", entry: "authority", fault: "not-next" },
  ]);
});

test("questions: each fault makes the entry void", () => {
  const log = newLog().at(10);
  log.order(disqualify(BOB));
  log.order(enrolled(GUS, { login: LOGIN.id }));
  const asked = log.question(ANN, { problem: "b" });
  log.carry(asked);
  for (const [message, fault] of [
    [sign(ANN, "start", { at: 0 }), "malformed"],
    [asked, "duplicate"],
    [forged(log.question(ANN)), "forged"],
    [log.question(GUS, { login: { key: LOGIN.id, signature: new Uint8Array(64) } }), "forged"],
    [log.question(GUS), "login-reset"],
    [log.question(BOB), "disqualified"],
    [log.question(STRANGER), "not-in-roster"],
    [log.question(ANN, { problem: "z" }), "unknown-problem"],
    [log.question(ANN, { again: UNKNOWN }), "unknown-question"],
  ])
    assert.deepEqual(log.carry(message, "question"), [{ type: "void", entry: "question", fault }]);
});

test("questions: a team may have ten open ones, and ten printouts besides", () => {
  const log = newLog().at(10);
  const ask = (signer, more) => outcomes(log.carry(log.question(signer, more)))[0];
  const eleven = (more) => Array.from({ length: 11 }, () => ask(ANN, more)).slice(9);
  assert.deepEqual(
    [eleven({}), eleven({ print: true }), ask(BOB)],
    [["asked", "too-many"], ["asked", "too-many-prints"], "asked"],
  );
  log.order(answer([...log.administration.questions.keys()][0]));
  assert.deepEqual([ask(ANN), unfinished(log.ledger, log.now).unanswered], ["asked", 11]);
});

test("questions: one that was long on its way shows when it was asked, and is kept after finalizing", () => {
  const log = newLog().at(61);
  const delayed = [15_000, 15_001].map((ms) => log.ask(ANN, { at: log.now - ms }));
  assert.deepEqual(
    delayed.map((id) => log.now - log.administration.questions.get(id).at),
    [0, 15_001],
  );
  log.finalize();
  assert.deepEqual(
    [1, 0].flatMap((ms) => outcomes(log.carry(log.question(ANN, { at: log.now - ms })))),
    ["asked", "finalized"],
  );
});

test("questions: an open one is encrypted again once for each transfer, and only by its author", () => {
  const log = newLog().at(10);
  const [open, answered] = [log.ask(ANN), log.ask(ANN)];
  log.order(answer(answered));
  const again = (signer, id) => outcomes(log.carry(log.question(signer, { again: id })))[0];
  assert.equal(again(ANN, open), "unknown-question");
  log.addStandby();
  assert.deepEqual(
    [again(BOB, open), again(ANN, answered), again(ANN, open), again(ANN, open)],
    ["unknown-question", "unknown-question", "resealed", "unknown-question"],
  );
});

test("questions: one from before the start was encrypted for the transfers of its own time", () => {
  const log = newLog();
  log.carry(log.transfer(STANDBY, { standby: true, at: minute(-5) }));
  log.at(1).addStandby(JUDGE);
  assert.deepEqual(
    [-6, -5, 0].map((at) => log.administration.questions.get(log.ask(ANN, { at: minute(at) })).resealed),
    [0, 1, 2],
  );
});

test("questions: an answer that is logged first waits for its question, even if the team is out by then", () => {
  const log = newLog().at(10);
  const question = log.question(ANN);
  const id = log.order(answer(requestIdOf(question), true));
  log.order(disqualify(ANN));
  const [{ question: logged }] = log.at(11).carry(question);
  assert.deepEqual(idsOf(logged.answers), [id]);
});

test("comments: since protocol 4, a private answer to a submission opens a thread for its team", () => {
  const log = newLog().at(10);
  const { id } = log.submit(ANN);
  const comments = [log.at(11).order(answer(id)), log.order(answer(id))];
  const thread = log.administration.questions.get(id);
  assert.deepEqual(
    { ...thread, answers: idsOf(thread.answers) },
    {
      id,
      asker: ANN.id,
      at: minute(10),
      problem: "a",
      content: { type: "open", text: "" },
      resealed: 0,
      answers: comments,
    },
  );
  const refusals = [3, 4]
    .map((protocol) => newLog({ protocol }))
    .map((older) => older.refusal(answer(older.submit(ANN).id)));
  assert.deepEqual(refusals, ["unknown-question", undefined]);
});

test("admissions: a sage's word counts, and a name that is taken gets a number", () => {
  const log = newLog().at(10);
  log.addStandby();
  log.removeStandby();
  for (const [message, fault] of [
    [sign(SAGE, "start", { at: 0 }), "malformed"],
    [log.admission(STRANGER, { team: GUS.id }), "closed"],
    [log.admission(STRANGER, { at: minute(0) - 1 }), "closed"],
    [log.admission(GUS), "known"],
    [log.admission(STRANGER, {}, ANN), "not-a-sage"],
    [log.admission(STRANGER, {}, STANDBY), "not-a-sage"],
    [forged(log.admission(STRANGER)), "forged"],
  ])
    assert.deepEqual(log.carry(message, "admission"), [{ type: "void", entry: "admission", fault }]);
  const admitted = log.carry(log.admission(STRANGER, { displayName: "Guest 0", at: minute(0) }));
  assert.deepEqual(admitted, [{ type: "admitted", member: { id: STRANGER.id, displayName: "Guest 0 (2)" } }]);
  log.at(61).finalize();
  log.carry(log.admission(LOGIN, { role: "guest" }));
  const { members, guests } = log.ledger.maps;
  assert.deepEqual(
    [members.has(STRANGER.id), guests.has(LOGIN.id), log.row(STRANGER).solved, log.row(LOGIN)],
    [true, true, 0, undefined],
  );
});

const restart = ({ id }) => ({ type: "restart-window", node: id });

test("windows: who may start, when, and who may read the problems meanwhile", () => {
  const log = newLog({ windowMs: 20 * MINUTE }).at(10);
  const { ledger } = log;
  log.start(ANN);
  log.order(disqualify(BOB));
  log.order(extraTime(GUS, 10));
  log.order({ type: "judge", node: JUDGE.id, trusted: true, name: "judge" });
  log.at(20).order(PAUSE);
  log.at(21).order({ type: "resume" });
  const startOf = ({ id }, minutes) => validateStart(ledger, id, minute(minutes));
  assert.deepEqual(
    [ANN, BOB, STRANGER].map((team) => startOf(team, 30)),
    ["started-already", "disqualified", "not-a-contestant"],
  );
  assert.deepEqual(
    [-0.01, 0, 20, 60.99, 61].map((minutes) => startOf(CAT, minutes)),
    ["not-started", undefined, "start-paused", undefined, "over"],
  );
  assert.deepEqual([startOf(GUS, 70), validateStart(newLog().ledger, ANN.id, log.now)], [undefined, "no-window"]);
  assert.deepEqual(
    [ANN, CAT, GUS, SAGE, JUDGE, STRANGER].filter(({ id }) => isClosedTo(ledger, id, minute(70))),
    [CAT, GUS, STRANGER],
  );
  assert.equal(isClosedTo(ledger, CAT.id, minute(71)), false);
  assert.deepEqual(
    [
      [ANN, 25],
      [CAT, 25],
      [CAT, 61],
    ].map(([{ id }, at]) => mustStartFirst(log.administration.timeline, id, minute(at))),
    [false, true, false],
  );
  assertRefusals(log, [[restart(ANN)], [restart(CAT), "no-start"]]);
  assertRefusals(log.at(61), [[restart(ANN), "over"]]);
  log.order(enrolled(GUS, { login: LOGIN.id }));
  assert.deepEqual(
    [sign(GUS, "start", { at: 0 }), log.question(CAT)].map((message) => validateStartMessage(ledger, message, log.now)),
    ["login-reset", "not-a-contestant"],
  );
});

test("finalizing: the blockers are listed in the order in which they are best settled", () => {
  const log = newLog({}, 12).at(5);
  const { ledger } = log;
  const [disputed, first, second] = [ANN, BOB, CAT].map((team) => log.judged(team, "WA"));
  const [unjudged, failed] = [log.submit(ANN), log.submit(BOB)];
  log.giveUp(failed);
  log.dispute(ANN, disputed);
  const question = log.ask(ANN);
  const [judging, judged] = [first, second].map(({ id }) => log.order(rejudge({ submission: id })));
  log.judge(second, "AC");
  log.order(extraTime(GUS, 5));
  log.order(extraTime(GWEN, 1));
  log.at(66).giveUp(log.submit(CAT));
  log.submit(CAT);
  assert.deepEqual(mostUrgent(openWork(ledger, minute(59))), [{ type: "running", ids: [], canSettle: true }]);
  assert.deepEqual(mostUrgent(openWork(ledger, minute(62))), [{ type: "extra-time", ids: [GUS.id], canSettle: true }]);
  assert.deepEqual(mostUrgent(openWork(ledger, log.now)), [
    { type: "unjudged", ids: [unjudged.id], canSettle: true },
    { type: "judge-errors", ids: [failed.id], canSettle: true },
    { type: "questions", ids: [question], canSettle: true },
    { type: "rejudgings", ids: [judging], canSettle: true },
    { type: "new-verdicts", ids: [judged], canSettle: true },
    { type: "disputes", ids: [disputed.id], canSettle: true, heardAt: minute(70) },
  ]);
  assert.deepEqual(unfinished(ledger, minute(64)), {
    isRunning: true,
    unjudged: 2,
    deadLetters: 1,
    unanswered: 1,
    rejudgings: 2,
    disputes: 1,
  });
  assert.equal(log.at(64).refusal(FINALIZE), "not-over");
  log.at(66);
  const steps = [
    dismiss(unjudged),
    dismiss(failed),
    { type: "rejudge-cancel", rejudging: judging },
    { type: "rejudge-apply", rejudging: judged },
    { type: "close-disputes" },
    answer(question),
  ];
  const refusals = steps.map((step) => log.order(step) && log.refusal(FINALIZE));
  assert.deepEqual(refusals, [...Array(4).fill("unjudged"), "unanswered", undefined]);
  assert.deepEqual(mostUrgent(openWork(ledger, log.now)), []);
  const [{ before, ...heard }] = ledger.disputes.heard;
  assert.deepEqual(heard, {
    submission: disputed.id,
    by: ANN.id,
    reason: "",
    dissenters: [],
    openedAt: minute(5),
    at: minute(66),
    after: null,
    outcome: "undecided",
    liars: [],
  });
  assert.deepEqual([before, outcomes(log.dispute(ANN, disputed))], [disputed.verdict, ["heard-already"]]);
});

for (const [work, begin] of Object.entries({
  "a submission": (log) => log.submit(ANN),
  "a judge error": (log) => log.giveUp(log.submit(ANN)),
  "a dispute": (log) => log.dispute(ANN, log.judged(ANN, "WA")),
  "a rejudging": (log) => {
    const submission = log.judged(ANN, "WA");
    log.order(rejudge());
    log.judge(submission, "WA");
  },
})) {
  test(`finalizing: ${work} alone prevents it`, () => {
    const log = newLog({}, 12).at(5);
    begin(log);
    assert.equal(log.at(60).refusal(FINALIZE), "unjudged");
  });
}

test("finalizing: it does not wait for a dispute that the jury has ruled on, or that no one is left to hear", () => {
  for (const settle of [
    (log, submission) => log.order(override(submission, "AC")),
    (log) => log.order(disqualify(ANN)),
    (log) => MEMBERS.slice(1, 10).forEach(({ id }) => log.ledger.attendance.absent.set(id, 0)),
  ]) {
    const log = newLog({}, 12).at(5);
    const submission = log.judged(ANN, "WA");
    log.dispute(ANN, submission);
    settle(log, submission);
    assert.deepEqual([log.at(60).refusal(FINALIZE), mostUrgent(openWork(log.ledger, log.now))], [undefined, []]);
  }
});

test("caveats: verdicts from replaced tests count until they are rejudged, overridden or erased", () => {
  const log = newLog().at(5);
  const [overridden] = [BOB, ANN, GUS].map((team) => log.judged(team, "AC"));
  log.judged(CAT, "AC", { problem: "b" });
  log.order(replacement("a", { sealedBundle: UNKNOWN, reason: STATEMENT_ONLY }));
  const caveats = () => outdatedVerdicts(log.ledger);
  assert.deepEqual(caveats(), []);
  log.order(replacement());
  log.judged(CAT, "AC");
  assert.deepEqual(caveats(), [{ type: "replaced-tests", problem: "a", count: 3 }]);
  log.order(override(overridden, "AC"));
  log.order(enrolled(GUS, { erased: true }));
  log.at(61).judged(ANN, "WA");
  assert.deepEqual(caveats(), [{ type: "replaced-tests", problem: "a", count: 1 }]);
  log.order(rejudge());
  assert.deepEqual(caveats(), []);
});

test("caveats: late work on replaced tests is stale once the contest is final, and always in protocol 5", () => {
  for (const [protocol, expected] of [
    [5, "stale-late-work"],
    [7, "replaced-tests"],
  ]) {
    const log = newLog({ protocol }).at(61);
    log.judged(ANN, "AC");
    log.order(replacement());
    assert.deepEqual(outdatedVerdicts(log.ledger), [{ type: expected, problem: "a", count: 1 }]);
    assert.deepEqual(resultsAgeOf(log.ledger), { final: false, asOf: minute(61) });
    log.at(62).finalize();
    log.at(63).commit();
    assert.deepEqual(outdatedVerdicts(log.ledger), [{ type: "stale-late-work", problem: "a", count: 1 }]);
    assert.deepEqual(resultsAgeOf(log.ledger), { final: true, asOf: minute(62) });
  }
});

test("delayed submissions: a claim that missed the end is listed, and after finalizing only a new one", () => {
  for (const type of ["icpc", "ioi"]) {
    const log = newLog(rulesWith({ type }));
    const made = [
      [10, 10.99, ANN],
      [20, 21, ANN],
      [59.99, 60, BOB],
      [59, 60, CAT],
      [60, 65, BOB],
    ].map(([signedAt, at, team]) => log.at(at).judged(team, "WA", { at: minute(signedAt) }));
    log.order(disqualify(CAT));
    assert.deepEqual(unacceptedClaims(log.ledger), [made[2]]);
    log.finalize();
    assert.deepEqual(claimsSinceFinalizing(log.ledger), []);
    log.submit(GUS, { at: minute(58) });
    log.at(66).submit(GUS, { at: minute(59) });
    assert.equal(claimsSinceFinalizing(log.ledger).length, 2);
  }
});

const offered = (...earlier) => {
  const log = newLog();
  for (const [signedAt, at, problem = "a"] of earlier) log.at(at).submit(ANN, { at: minute(signedAt), problem });
  return timeToAccept(log.ledger, log.at(20).submit(ANN, { at: minute(10) })) - minute(10);
};

test("delayed submissions: the time that is offered never overtakes the team's previous attempt", () => {
  assert.deepEqual([offered(), offered([9, 9]), offered([9.9, 10.5]), offered([10.01, 10.02])], [0, 0, 30_001, 1201]);
  assert.deepEqual(
    [offered([9.9, 10.5, "b"]), offered([10.1, 10.5]), offered([10.05, 10.05]), offered([5, 15])],
    [0, 0, 0, 0],
  );
});

test("grades: late work is on time after an extension, as far as the team has attempts left", () => {
  const log = newLog(problemsWith({ submissionsMax: 2 }));
  const made = [
    [50, "a"],
    [60, "b"],
    [61, "a"],
    [62, "a"],
    [75, "b"],
  ].map(([at, problem]) => log.at(at).submit(ANN, { problem }));
  const punctual = () => made.map((each) => isOnTime(log.ledger, each));
  assert.deepEqual(punctual(), [true, false, false, false, false]);
  log.at(80).order(extend(10 * MINUTE));
  assert.deepEqual(punctual(), [true, true, true, false, false]);
  assert.equal(hasBecomePunctual(log.ledger, made[0]), false);
});

test("the hash of the verdicts: it covers what counts, in any order, and opening a verdict does not change it", () => {
  const log = newLog(secretLevel()).at(10);
  const hashes = new Set();
  const isNew = () => hashes.size < hashes.add(verdictsHashOf(log.ledger)).size;
  const open = log.submit(ANN);
  assert.deepEqual([isNew(), log.judge(open, "AC") && isNew()], [true, true]);
  log.at(11).order({ type: "freeze" });
  const [frozen] = [ANN, BOB].map((team) => log.judged(team, "JE", {}, { sealed: keyOf(1) }));
  assert.equal(isNew(), true);
  log.order({ type: "override", submission: frozen.id, ruling: { type: "sealed", box: new Uint8Array(1040) } });
  assert.equal(isNew(), true);
  log.submit(CAT);
  log.at(61).judged(CAT, "JE", {}, { sealed: keyOf(1) });
  assert.equal(isNew(), false);
  const reversed = { ...log.ledger, submissions: new Map([...log.ledger.submissions].reverse()) };
  assert.equal(verdictsHashOf(reversed), verdictsHashOf(log.ledger));
});
