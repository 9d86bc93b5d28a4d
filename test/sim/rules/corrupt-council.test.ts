/** Liars who also hold the leader and the council can log whatever the fold accepts, and keep sources to themselves. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { confirmationProgress, withheldSubmissions } from "../../../sessions/index.ts";
import { SOURCE_WITHHELD } from "../../../protocol/ledger/administration/settling.ts";
import { CorruptCouncil } from "../../../sim/byzantine/corrupt-council.ts";
import { claimOf } from "../../../sim/index.ts";
import { FREE_ATTEMPTS_MAX } from "../../../protocol/ledger/attempts.ts";
import { convictByPanel } from "../../../protocol/ledger/disputes/convictions.ts";
import { decodeBody, submissionIdOf } from "../../../protocol/model/index.ts";
import { ATTEMPTS_MAX } from "../../../protocol/model/messages/evaluation.ts";
import { begin } from "../forks/script.ts";
import { finalize, lie, range, verdictOf, wait } from "./liars.ts";

const SMALL = { participants: 4, clusterSize: 4, problems: 2, durationMs: 100_000 };
const ALL = range(1, 4);
const progress = (s) => confirmationProgress(s.state(), s.state().live);

/** Stands for entries that an honest council would have refused. */
function editLogged(s, id, nodes, fields) {
  for (const node of nodes) Object.assign(s.ledger(node).submissions.get(id), fields);
}

/** Without an id, the nodes withhold every source. */
function withholdSource(s, id, nodes = ALL) {
  const isLeak = ({ type, to, message }) =>
    type === "send" &&
    to === s.id(0) &&
    message.kind === "submissions" &&
    decodeBody("submissions", message.body).messages.some((each) => id === undefined || submissionIdOf(each) === id);
  const outbound = (effects) => effects.filter((effect) => !isLeak(effect));
  for (const node of nodes) s.world.hosts[node].interceptors = [{ name: "withholding", outbound }];
}

/** The council attacks the next submission, with real blocks. Returns its id once the verdict is logged. */
function attack(s, name, truth, wanted) {
  const hosts = ALL.map((node) => s.world.hosts[node]);
  const council = new CorruptCouncil(s.contest, hosts, {
    wanted: () => (s.ledger(1).judged === 0 ? wanted : undefined),
    attacks: [name],
  });
  council.play();
  const id = s.submit(authorIn(s), truth);
  s.world.runWhile(() => s.ledger(1).judged === 0, s.world.now + 30e6, 1e4);
  assert.deepEqual(council.tried, [name]);
  return id;
}

const authorIn = (s) => ALL.find((node) => s.state(node).live.leading === null);
const scored = (s) =>
  [...s.ledger().standings.submissions.values()].flat().map(({ problem, verdict }) => `${problem} ${verdict}`);

function assertFinalizes(s) {
  s.until(110);
  for (let tries = 0; tries < 20 && s.ledger().administration.finalized === null; tries += 1) {
    finalize(s);
    wait(s, 20);
  }
  assert.notEqual(s.ledger().administration.finalized, null);
}

test("a receipt names another problem than its source: no honest machine signs a verdict", () => {
  const s = begin(SMALL);
  const id = s.submit(1, "AC", 2000);
  wait(s, 1);
  editLogged(s, id, range(0, 4), { problem: "p1" });
  wait(s, 60);
  assert.equal(verdictOf(s, id), undefined);
});

test("the leader tries to use up the attempts: the fold keeps enough for the correction", () => {
  const s = begin(SMALL);
  const id = attack(s, "no-attempt-left", "WA", "AC");
  assert.deepEqual([verdictOf(s, id), s.ledger(1).submissions.get(id).assignments.length], ["AC", FREE_ATTEMPTS_MAX]);
  assertFinalizes(s);
  assert.deepEqual(scored(s), ["p0 WA"]);
});

function withoutAttempts(options) {
  const s = begin({ clusterSize: 3, reruns: "none", ...options });
  const id = s.submit(1, "AC");
  wait(s, 1);
  const [first] = s.ledger().submissions.get(id).assignments;
  editLogged(s, id, range(0, 9), { assignments: Array.from({ length: ATTEMPTS_MAX }, () => first) });
  return { s, id };
}

test("a spot check of a submission with no attempt left: it ends undecided", () => {
  const { s } = withoutAttempts({ sessionMs: 10_000, checksPercent: 100 });
  s.world.runWhile(() => s.ledger().disputes.heard.length === 0, 200e6, 1e6);
  assert.equal(s.ledger().disputes.heard[0].outcome, "undecided");
});

test("a rejudging of a submission with no attempt left: it ends without a new verdict", () => {
  const { s, id } = withoutAttempts();
  const selection = { submission: id, problem: null, language: null, verdict: null };
  const rejudging = s.order({ type: "rejudge", selection, reason: "" });
  wait(s, 5);
  assert.equal(s.ledger().administration.rejudgings.get(rejudging).results.get(id), null);
});

test("a leader has used up the free attempts, and the liars abstain from a rejudging: the sage judges it", () => {
  const s = begin(SMALL);
  const id = s.submit(1, "AC");
  wait(s, 1);
  const [first] = s.ledger().submissions.get(id).assignments;
  for (const node of range(0, 4))
    editLogged(s, id, [node], { assignments: Array.from({ length: FREE_ATTEMPTS_MAX }, () => first) });
  lie(s, ALL, (request) => claimOf(request, "JE", ""));
  const selection = { submission: id, problem: null, language: null, verdict: null };
  const rejudging = s.order({ type: "rejudge", selection, reason: "" });
  const { results } = s.ledger().administration.rejudgings.get(rejudging);
  s.world.runWhile(() => !results.has(id), 200e6, 1e6);
  assert.equal(results.get(id)?.statement.verdict, "AC");
});

const withoutConfirmations = (event) => (event.message?.kind === "confirmation" ? undefined : event);

test("the liars ignore a correction: finalizing waits however long that takes", () => {
  const timing = { heartbeatMs: 1000, suspectMs: 3000, deadMs: 4000, recoveryMs: 3_600_000 };
  const s = begin({ ...SMALL, timing });
  lie(s, ALL);
  for (const node of ALL) s.world.hosts[node].interceptors = [{ name: "ignoring", inbound: withoutConfirmations }];
  const id = s.submit(1, "WA");
  // The sage fails so often that it would give this verdict up, and then gets a result after all.
  const repair = lie(s, [0], (request) => claimOf(request, "JE", ""));
  s.world.runWhile(() => progress(s).stuck.length === 0, 100e6, 1e6);
  repair();
  s.until(150);
  assert.deepEqual([verdictOf(s, id), finalize(s)], ["AC", "confirming"]);
});

for (const [verdict, excluded] of [
  ["WA", 0],
  ["AC", 1],
])
  test(`a panel excluded a node over a withheld AC, and the jury rules ${verdict}: ${excluded} stay excluded`, () => {
    const s = begin(SMALL);
    const id = attack(s, "withheld-source", "WA", "AC");
    wait(s, 1);
    for (const node of range(0, 4)) convictByPanel(s.ledger(node), [s.id(authorIn(s))], id, 2);
    s.order({ type: "override", submission: id, verdict, reason: "The source was withheld." });
    assert.equal(s.ledger().excluded.size, 1);
    assertFinalizes(s);
    assert.equal(s.ledger().excluded.size, excluded);
  });

test("a panel excluded a node over late work whose source is withheld: finalizing clears it without the jury", () => {
  const s = begin(SMALL);
  s.until(110);
  withholdSource(s);
  const id = s.submit(1, "WA");
  wait(s, 2);
  for (const node of range(0, 4)) convictByPanel(s.ledger(node), [s.id(authorIn(s))], id, 2);
  assert.deepEqual([s.state().live.uncollected.has(id), s.ledger().excluded.size], [true, 1]);
  assertFinalizes(s);
  assert.equal(s.ledger().excluded.size, 0);
});

test("the last source is withheld, its keepers leave, and the sage restarts: finalizing stops", () => {
  const s = begin(SMALL);
  attack(s, "withheld-source", "WA", "AC");
  wait(s, 5);
  for (const node of range(0, 4)) s.world.crash(node);
  wait(s, 400);
  s.world.start(0);
  wait(s, 400);
  assert.equal(finalize(s), "unconfirmed");
});

/** Node 1 submits, the nodes of `withholders` keep the source from the sage, and all sign the opposite verdict. */
function submitWithheld(s, truth, withholders = ALL) {
  lie(s, ALL);
  withholdSource(s, undefined, withholders);
  return s.submit(1, truth);
}

test("a team withholds its source: the jury counts it as a wrong attempt, until the source arrives", () => {
  const s = begin({ ...SMALL, durationMs: 200_000 });
  const id = submitWithheld(s, "AC");
  wait(s, 45);
  assert.equal(s.ledger().submissions.get(id).override?.reason, SOURCE_WITHHELD);
  restartSage(s);
  s.world.hosts[1].interceptors = [];
  assertFinalizes(s);
  assert.deepEqual([scored(s), s.ledger().submissions.get(id).override], [["p0 AC"], undefined]);
});

const withoutSources = (event) => (/^submissions?$/.test(event.message?.kind) ? undefined : event);

test("a withheld source reaches only one of two sages: they do not overrule each other in every block", () => {
  const s = begin({ ...SMALL, sages: 2, durationMs: 200_000 });
  for (const sage of [0, 1]) s.world.hosts[sage].interceptors = [{ name: "kept out", inbound: withoutSources }];
  const id = s.submit(2, "AC");
  wait(s, 45);
  const rulings = () => s.ledger().administration.orders.filter(({ action }) => action.type === "override").length;
  const before = rulings();
  assert.equal(s.ledger().submissions.get(id).override?.reason, SOURCE_WITHHELD);
  s.world.hosts[1].interceptors = [];
  s.world.runWhile(() => rulings() === before, 150e6, 1e4);
  wait(s, 2);
  assert.deepEqual([rulings() - before, s.ledger().submissions.get(id).override], [1, undefined]);
});

test("a rival's source is withheld, and she cannot reach the sage: it is pending, and finalizing waits for a person", () => {
  const s = begin({ ...SMALL, ignoresWithheld: true });
  withholdSource(s);
  const id = s.submit(1, "AC");
  s.until(220);
  const listed = () => withheldSubmissions(s.state().live).map((each) => each.id);
  assert.deepEqual([finalize(s), scored(s), listed()], ["unconfirmed", ["p0 undefined"], [id]]);
  s.order({ type: "override", submission: id, verdict: "AC", reason: SOURCE_WITHHELD });
  assert.deepEqual([listed(), finalize(s), scored(s)], [[], "ordered", ["p0 AC"]]);
});

test("a team withholds the source of a false AC for good: after the suggested answer it has a wrong attempt", () => {
  const s = begin(SMALL);
  submitWithheld(s, "WA");
  s.until(110);
  assert.deepEqual([finalize(s), scored(s)], ["ordered", ["p0 WA"]]);
  assert.equal(progress(s).corrected, 0);
});

test("the council withholds a rival's source, and the rival leaves at once: its true verdict counts", () => {
  const s = begin(SMALL);
  const id = submitWithheld(s, "AC", [2, 3, 4]);
  wait(s, 0.5);
  s.world.crash(1);
  assertFinalizes(s);
  assert.deepEqual([scored(s), s.ledger().submissions.get(id).override], [["p0 AC"], undefined]);
});

test("the sage was offline, the submitter has left, and the council withholds the source: the team is not blamed", () => {
  const s = begin(SMALL);
  s.world.crash(0);
  const id = submitWithheld(s, "AC", [2, 3, 4]);
  wait(s, 2);
  s.world.crash(1);
  wait(s, 10);
  s.world.start(0);
  s.until(220);
  assert.deepEqual([finalize(s), s.ledger().submissions.get(id).override], ["unconfirmed", undefined]);
});

test("a team withholds a source that never gets a verdict: the jury dismisses it after the end", () => {
  const s = begin(SMALL);
  withholdSource(s);
  const id = s.submit(1, "AC", 10_000_000);
  s.until(s.end() - 5);
  assert.equal(s.ledger().submissions.get(id).dismissed, false);
  s.until(s.end() + 20);
  assert.deepEqual([s.ledger().submissions.get(id).dismissed, finalize(s)], [true, "ordered"]);
});

function logAsLeader(s, entries) {
  s.state(s.leader()).live.leading.queue.push(...entries.map((entry) => ({ type: "entry", entry })));
  s.order({ type: "notice", problem: null, text: "This makes the leader cut a block." });
}

function restartSage(s) {
  s.world.crash(0);
  s.world.start(0);
  wait(s, 1);
}

test("the leader forges a departure beside a genuine one: a node that restarts does not believe it", () => {
  const s = begin();
  const [accomplice, victim] = s.near;
  const genuine = s.sign(accomplice, "departure", { index: s.state().live.chain.committed.head.index });
  logAsLeader(s, [{ type: "departure", messages: [genuine, { ...genuine, signer: s.id(victim) }] }]);
  const hasDeparted = () => s.ledger().attendance.departed.has(s.id(victim));
  assert.equal(hasDeparted(), false);
  restartSage(s);
  assert.equal(hasDeparted(), false);
});

test("the leader forges the abstentions of a dead letter: a node that restarts still expects a retry", () => {
  const s = begin({ ...SMALL, attemptsMax: 1 });
  const submission = s.submit(1, "AC", 50_000);
  wait(s, 1);
  const [{ session, cluster }] = s.ledger().submissions.get(submission).assignments;
  const signed = s.sign(1, "abstention", { submission, attempt: 1, session, cluster, reason: "" });
  const abstentions = range(2, 4).map((node) => ({ ...signed, signer: s.id(node) }));
  logAsLeader(s, [{ type: "dead-letter", submission, reason: "", abstentions }]);
  const willRetry = () => s.ledger().administration.toRetry.has(submission);
  assert.equal(willRetry(), true);
  restartSage(s);
  assert.equal(willRetry(), true);
});
