/** Which verdicts an organizer's machine runs again, in what order, and whom it blames for a missing source. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { peerOf } from "../../sessions/liveness/state.ts";
import { hashOfText, TRUSTED } from "../../protocol/model/index.ts";
import { openOrder } from "../../protocol/ledger/administration/orders.ts";
import { addToBacklog, awaitedAmong, recordFailure, renewPlan, takeNext } from "../../sessions/confirmation/backlog.ts";
import { needsCrossCheck } from "../../sessions/confirmation/cross-check.ts";
import { retryDeadLetters } from "../../sessions/confirmation/retrying.ts";
import {
  isWithheld,
  isWithheldByTeam,
  noteCollected,
  noteUnanswered,
  restoreWithheld,
} from "../../sessions/confirmation/withheld.ts";
import { idsOf } from "../support/signers.ts";
import { PROFILE, STARTS_AT } from "./support/contest.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";

const [ANN, BOB, CID, DAN] = idsOf(MEMBERS);

function confirmer(signer = SAGES[0], overrides = {}) {
  const node = loneNode(signer, { judgeProfile: PROFILE, sages: [{ id: SAGES[0].id, addresses: [] }], ...overrides });
  const { m, live } = node;
  m.config.secretBytes = (length) => new Uint8Array(length);
  live.confirming.isTrusted = signer === SAGES[0];
  /** Ann's submission, which Bob and Cid have judged, while Dan was not asked. */
  function logged(name, { verdict = "AC", ...fields } = {}) {
    const statement = { attempt: 1, cluster: 0, verdict, scoreMicros: 0, groupScoresMicros: [] };
    const submission = {
      id: hashOfText(name),
      name,
      submitter: ANN,
      problem: "hello",
      language: "cpp",
      index: 0,
      practice: false,
      rejudging: null,
      loggedAt: m.now,
      council: [],
      assignments: [{ cluster: 0, at: m.now, members: [BOB, CID, DAN] }],
      verdict: { statement, voters: [BOB, CID], at: m.now },
      ...fields,
    };
    live.ledger.submissions.set(submission.id, submission);
    return submission;
  }
  function planAfter(ms) {
    m.now += ms;
    renewPlan(m, live);
    const names = [];
    for (let next = takeNext(m, live); next !== undefined; next = takeNext(m, live)) names.push(next.name);
    return names;
  }
  return { ...node, logged, planAfter };
}

test("confirming: points come before rejections, then late work from the oldest, and last what decides nothing", () => {
  const { m, live, logged, planAfter } = confirmer();
  live.ledger.administration.disqualified.set(BOB, "cheating");
  for (const submission of [
    logged("disqualified", { submitter: BOB }),
    logged("newer late", { practice: true, index: 9 }),
    logged("older late", { practice: true, index: 8 }),
    logged("rejected", { verdict: "WA" }),
    logged("accepted"),
    logged("in another language", { language: "python3" }),
    logged("own", { submitter: m.self }),
    logged("being rejudged", { rejudging: {} }),
  ])
    addToBacklog(m, live, submission);
  assert.deepEqual(planAfter(0), ["accepted", "rejected", "older late", "newer late", "disqualified"]);
});

test("confirming: a failed run is retried ever more slowly, at least every ten minutes, and a sage never gives up", () => {
  const { m, live, logged, planAfter } = confirmer();
  const submission = logged("one");
  addToBacklog(m, live, submission);
  for (const seconds of [1, 4, 16, 64, 256, 600, 600]) {
    recordFailure(m, live, submission.id, "no memory");
    assert.deepEqual([planAfter(seconds * 1000 - 1), planAfter(1)], [[], ["one"]], `${seconds} s`);
  }
});

test("confirming: finalizing waits for late work from before it began, and for whatever could clear a node", () => {
  const { live, logged } = confirmer();
  live.confirming.lateWork = { receipts: 5 };
  live.ledger.administration.disqualified.set(BOB, "cheating");
  const due = [
    logged("in time", { index: 7 }),
    logged("older late", { practice: true, index: 4 }),
    logged("newer late", { practice: true, index: 5 }),
    logged("with testimony", { practice: true, index: 6, testimony: {} }),
    logged("disqualified", { submitter: BOB }),
    logged("disputed", { problem: "withdrawn" }),
    logged("not disputed", { problem: "withdrawn" }),
  ];
  live.ledger.standings.rules = { ...live.ledger.standings.rules, withdrawn: ["withdrawn"] };
  for (const name of ["disputed", "disqualified"]) live.ledger.disputes.open.set(hashOfText(name), {});
  assert.deepEqual(
    awaitedAmong(live, due).map(({ name }) => name),
    ["in time", "older late", "with testimony", "disputed"],
  );
});

test("cross-checks: a member that did not sign leaves the sages six seconds, and gives up after three failures", () => {
  const { m, live, logged, planAfter } = confirmer(MEMBERS[3]);
  const submission = logged("one");
  addToBacklog(m, live, submission);
  assert.deepEqual([planAfter(5999), planAfter(1)], [[], ["one"]]);
  const plans = [1, 2, 3].map(() => {
    recordFailure(m, live, submission.id, "no memory");
    return planAfter(600_000);
  });
  assert.deepEqual(plans, [["one"], ["one"], []]);
});

const none = () => {};

test("cross-checks: they are only for verdicts that win points, and that a dispute could still change", () => {
  const isChecked = (change, node = DAN, manifest = {}) => {
    const { live, logged } = confirmer(MEMBERS[3], manifest);
    const submission = logged("one");
    change(submission, live.ledger);
    return needsCrossCheck(live, submission, node);
  };
  assert.deepEqual(
    [DAN, BOB, ANN].map((node) => isChecked(none, node)),
    [true, false, false],
  );
  assert.equal(isChecked(none, DAN, { deterministic: false }), false);
  for (const change of [
    (submission) => (submission.practice = true),
    (submission) => (submission.confirmation = { attempt: 1 }),
    (submission) => (submission.rejudging = {}),
    ({ verdict }) => (verdict.statement.verdict = "WA"),
    ({ verdict }, { disputes }) => disputes.decided.set(verdict, {}),
    ({ id }, { disputes }) => disputes.open.set(id, {}),
    (_, { excluded }) => excluded.add(DAN),
  ])
    assert.equal(isChecked(change), false, String(change));
});

function blameOf({ requests = 16, wasAway = false, hearsCouncil = true, hearsTeam = false }) {
  const { m, live, logged } = confirmer();
  const council = live.chain.committed.councils[0];
  const submission = logged("one", { submitter: idsOf(MEMBERS).find((node) => !council.includes(node)) });
  live.uncollected.set(submission.id, {});
  live.recovery.watchedSince = STARTS_AT + (wasAway ? 1 : 0);
  for (const node of hearsCouncil ? council : []) peerOf(m, node).heardAt = m.now;
  if (hearsTeam) peerOf(m, submission.submitter).heardAt = m.now;
  for (let request = 0; request < requests; request += 1) noteUnanswered(m, live, submission);
  if (isWithheldByTeam(live, submission.id)) return "team";
  return isWithheld(live, submission.id) ? "anyone" : "no one";
}

test("missing sources: one is withheld after 16 requests, and by its team only if the sage heard from that", () => {
  assert.deepEqual([{}, { wasAway: true, hearsTeam: true }].map(blameOf), ["anyone", "team"]);
  for (const situation of [{ requests: 15, hearsTeam: true }, { wasAway: true }, { hearsCouncil: false }])
    assert.equal(blameOf(situation), "no one");
});

test("missing sources: a restarted sage remembers those whose keepers were online, until it has collected them", () => {
  const { m, live, logged, take } = confirmer();
  const submissions = [logged("gone home"), logged("connected", { council: [BOB] })];
  peerOf(m, BOB).connected = true;
  m.now += 1;
  submissions.push(logged("recent"), logged("practice", { practice: true }));
  m.now += 24 * m.timing.deadMs - 1;
  for (const submission of submissions) noteUnanswered(m, live, submission);
  const writes = () => take("store").flatMap((effect) => effect.writes);
  const stored = writes();
  const restarted = confirmer().live;
  for (const { key } of stored) restoreWithheld(restarted, key);
  assert.deepEqual([...restarted.confirming.withheld], ["connected", "recent"].map(hashOfText));
  noteCollected(m, live, hashOfText("connected"));
  assert.deepEqual(writes(), [{ key: stored[0].key, value: undefined }]);
});

function retriesAfter(change) {
  const { m, live, logged } = confirmer();
  const submission = logged("one");
  live.ledger.administration.deadLetters.set(submission.id, submission);
  m.secrets.judges.set(m.self, { at: m.now, languages: ["cpp"], locked: [] });
  change({ m, submission, ...live.ledger });
  retryDeadLetters(m, live);
  m.now += 1;
  retryDeadLetters(m, live);
  return [...m.requests.values()].filter(({ message }) => openOrder(message).action.submission === submission.id)
    .length;
}

const tried = ({ submission }) => submission.assignments.push({ cluster: TRUSTED, at: STARTS_AT });

function triedInOutage(contest) {
  tried(contest);
  contest.facts.result.outages.set("stamp", { outage: { from: STARTS_AT, until: STARTS_AT } });
}

test("dead letters: a sage retries one once, unless a trusted judge that was online has had its attempt", () => {
  assert.deepEqual([() => {}, triedInOutage].map(retriesAfter), [1, 1]);
  for (const change of [
    tried,
    ({ m }) => m.secrets.judges.clear(),
    ({ m }) => (m.stamping.contact.outage = { from: STARTS_AT, until: null }),
    ({ administration }) => (administration.finalized = {}),
    ({ administration, submission }) =>
      administration.orders.push({ action: { type: "replay", submission: submission.id } }),
  ])
    assert.equal(retriesAfter(change), 0, String(change));
});
