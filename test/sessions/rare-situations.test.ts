/** Situations that campaigns once found. Each is set up on one node, so it cannot get lost when the timing changes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { endOf } from "../../protocol/contest/index.ts";
import { parseBlock } from "../../protocol/ledger/linked-block.ts";
import { encodeBody, submissionIdOf, termOf, TRUSTED } from "../../protocol/model/index.ts";
import { asDecision, factsToAccept } from "../../sessions/administration/deciding.ts";
import { checkClockAtStart, checkClockWithMembers } from "../../sessions/clock/checking.ts";
import { onCentralElectionTimer } from "../../sessions/election/central-election.ts";
import { onAsked } from "../../sessions/evaluation/evaluator.ts";
import { onInternalEvent } from "../../sessions/internal-events.ts";
import { continueJoining, learnAuthorities } from "../../sessions/joining/joining.ts";
import { onLedgerChange } from "../../sessions/ledger-changes.ts";
import { keepDropped, keepDroppedLog } from "../../sessions/log/dropped.ts";
import { takeFacts } from "../../sessions/log/exchange.ts";
import { restoreCommitted } from "../../sessions/log/restoring.ts";
import { followClock } from "../../sessions/session.ts";
import { attest, deliverAttested, hold, mayAttest } from "../../sessions/submissions/attesting.ts";
import { cutOffTime } from "../../sessions/submissions/cut-off-council.ts";
import { isNewcomer, noteNewcomer, onNewcomerSubmission } from "../../sessions/submissions/newcomers.ts";
import { deliver, keepSubmission } from "../../sessions/submissions/outbox.ts";
import {
  ANN,
  BOB,
  EVERYTHING,
  idsOf,
  MEMBERS,
  MINUTE,
  minute,
  newLog,
  rulesWith,
  SAGE,
  secretLevel,
  sign,
  signerOf,
  STANDBY,
  STRANGER,
} from "../protocol/ledger/support/log.ts";
import { bodyOf, loggedNode } from "./support/logged-node.ts";
import { keepFact } from "../../sessions/unlogged/set.ts";
import { foldRival } from "../../sessions/log/review.ts";
import { continueReplay } from "../../sessions/log/replay.ts";
import { logKey } from "../../sessions/log/catch-up.ts";
import { onConfirmationEvent } from "../../sessions/confirmation/duties.ts";
import { IN_FLIGHT_MS } from "../../sessions/stamps/outages.ts";
import { stampLate } from "../../sessions/stamps/stamping.ts";
import { startWatchingContact } from "../../sessions/stamps/contact.ts";
import { stamp } from "../protocol/ledger/support/rigging.ts";
import { becomeRefused } from "../../sessions/submissions/delivery.ts";

const kindsOf = (messages) => messages.map(({ kind }) => kind);

for (const [who, sage] of [
  ["the sage", SAGE],
  ["a standby that its log does not name yet", STANDBY],
] as const)
  test(`joining: ${who} admits a node in the last second: it delivers the admission after the end`, () => {
    const { m, log, unlogged } = loggedNode(STRANGER);
    learnAuthorities(m, [log.transfer(STANDBY, { standby: true })]);
    m.joining.admission = log.at(59.99).admission(STRANGER, {}, sage);
    log.at(61);
    continueJoining(m);
    assert.deepEqual(unlogged(), [m.joining.admission]);
  });

test("joining: a newcomer submits before the log has her admission: only a sage's admission gets her an attestation", () => {
  for (const [signer, role, isAttested] of [
    [SAGE, "participant", true],
    [SAGE, "juror", false],
    [BOB, "participant", false],
  ] as const) {
    const { m, live, log, sent, unlogged } = loggedNode();
    const admission = log.at(10).admission(STRANGER, { role }, signer);
    const { message } = log.source(STRANGER);
    noteNewcomer(m, live, bodyOf(admission), admission);
    assert.equal(isNewcomer(live, STRANGER.id), isAttested);
    if (!isAttested) continue;
    onNewcomerSubmission(m, live, bodyOf(message), message);
    assert.equal(sent().find(({ kind }) => kind === "attestation")?.at, log.now);
    assert.ok(unlogged().includes(admission), "the sage delivers her admission, in case she leaves");
  }
});

test("joining: a standby is appointed before the start: a registered node shows it its admission", () => {
  const { m, log, sent } = loggedNode(STRANGER, {}, { region: "" });
  m.joining.admission = log.admission(STRANGER);
  Object.assign(m, { live: null, admission: bodyOf(m.joining.admission) });
  learnAuthorities(m, [log.transfer(STANDBY, { standby: true })]);
  continueJoining(m);
  assert.equal(sent().find(({ kind }) => kind === "admissions")?.to, STANDBY.id);
});

test("ending: the sage's clock is behind its last receipt: the end comes after that receipt", () => {
  const { m, log } = loggedNode();
  const solution = log.at(10).submit(ANN);
  log.now -= 7000;
  const { action } = asDecision(m, { type: "extend", byMs: log.now - minute(60) });
  assert.equal(endOf({ ...log.administration.timeline, durationMs: action.durationMs }), solution.at + 1);
});

test("judging: a node catches up on a verdict and its rejudging at once: it reports the first one as it was logged", () => {
  const { m, live, log, notices } = loggedNode(ANN);
  const submission = log.submit(ANN);
  log.assign(submission);
  const settled = log.settle(submission, "AC").find(({ type }) => type === "settled");
  const rejudging = log.order({ type: "rejudge", selection: EVERYTHING, reason: "" });
  log.judge(submission, "WA");
  log.order({ type: "rejudge-apply", rejudging });
  assert.equal(submission.verdict.statement.verdict, "WA");
  onLedgerChange(m, live, settled, log.head.index);
  assert.equal(notices().find(({ type }) => type === "verdict-settled").verdict, "AC");
});

test("judging: a cheater shows its source only to have it judged: the sage keeps it for a rejudging", () => {
  const { m, live, log } = loggedNode();
  const source = log.source(ANN);
  const submission = submissionIdOf(source.message);
  log.commit(log.receiptFor(source));
  live.uncollected.set(submission, 1);
  live.leader = { leader: BOB.id };
  onAsked(m, live, { submission, attempt: 1, session: 0, cluster: TRUSTED, message: source.message }, BOB.id);
  assert.equal(live.uncollected.has(submission), false);
});

test("clocks: a sage takes a member list that it did not sign: it compares its confirmed clock again", () => {
  for (const signer of [SAGE, STANDBY]) {
    const { m, live, sent } = loggedNode();
    Object.assign(m.clock, { isSage: true, check: null });
    m.rosterCertificate.votes.push({ sage: signer.id });
    checkClockWithMembers(m, live);
    assert.equal(kindsOf(sent()).includes("time-request"), signer !== SAGE);
  }
});

test("clocks: a member has just restarted: it compares its clock before it stands for central leader", () => {
  const { m, live, sent } = loggedNode(ANN);
  followClock(m, live);
  const [{ cluster, leaders }] = live.sessions;
  leaders.set(cluster, { cluster, session: 0, round: 0, leader: ANN.id, votes: [] });
  live.centralElection.role = { type: "waiting", cause: "timeout" };
  checkClockAtStart(m);
  sent();
  onCentralElectionTimer(m, live);
  assert.deepEqual([...new Set(kindsOf(sent()))], ["time-request"]);
  assert.equal(live.centralElection.role.type, "waiting");
});

test("elections: a leader adopts a voter's blocks as a candidate: it gives up the block that it had under way", () => {
  const { m, live, lead } = loggedNode(ANN);
  lead();
  onInternalEvent(m, { type: "tail-adopted" });
  assert.equal(live.leading, null);
});

test("times: a sage has lost its seat, and the log does not say so yet: it promises no time", () => {
  const { m, live, log, sent } = loggedNode(STANDBY);
  const promises = () => {
    attest(m, live, log.source(ANN).message);
    return kindsOf(sent()).includes("attestation");
  };
  log.addStandby();
  assert.equal(promises(), true);
  learnAuthorities(m, [log.transfer(STANDBY, { standby: false, head: log.head, accepts: [] })]);
  assert.equal(promises(), false);
});

test("times: a leader said that a submission came too fast, and then ignores it: the sage is asked for a time", () => {
  const { m, live, log, sent } = loggedNode(ANN);
  live.leader = { leader: BOB.id };
  const { message, body } = log.source(ANN);
  keepSubmission(m, submissionIdOf(message), message, body);
  becomeRefused(m.outbox.get(submissionIdOf(message)), "too-fast");
  sent();
  for (const minutes of [1, 2]) {
    log.at(minutes);
    deliver(m);
  }
  assert.ok(sent().some(({ to, kind }) => to === SAGE.id && kind === "submission"));
});

test("times: in a rush, a quick verdict has emptied the outbox: the proof of an earlier time is still sent at once", () => {
  const { m, live, log, sent } = loggedNode(ANN);
  live.leader = { leader: BOB.id };
  const sources = Array.from({ length: 100 }, () => log.source(ANN));
  for (const { message } of sources) {
    const submission = submissionIdOf(message);
    hold(m, live, submission, [message, sign(SAGE, "attestation", { submission, at: m.now })]);
  }
  log.at(1).commit(log.receiptFor(sources[0]));
  sent();
  deliverAttested(m, live);
  const proofs = sent().filter(({ to, kind }) => to === BOB.id && kind === "attestation");
  assert.ok(proofs.some(({ submission }) => submission === submissionIdOf(sources[0].message)));
});

/** Another log of the same contest, as the losing side of a fork at its first block. */
function branchOf({ ledger, blocks }) {
  return { index: 1, ledger, blocks: blocks.slice(1), isOwn: true, isBelieved: true };
}

test("forks: a council that only the losing branch had has attested a submission: a member keeps that proof", () => {
  const { m, live, log } = loggedNode(ANN);
  const [lost, council] = [newLog(), MEMBERS.slice(10, 13)];
  lost.ledger.history.councils.push({ index: 1, at: minute(0), council: idsOf(council) });
  const submission = submissionIdOf(log.at(2).source(ANN).message);
  hold(
    m,
    live,
    submission,
    council.map((member) => sign(member, "attestation", { submission, at: minute(1) })),
  );
  assert.equal(cutOffTime(m, live, submission), undefined);
  takeFacts(m, live, branchOf(lost), lost.ledger.facts);
  assert.equal(cutOffTime(m, live, submission), minute(1));
});

test("forks: a machine has extended the contest in its own room: once it is removed, that room was not open", () => {
  for (const isRemoved of [false, true]) {
    const { m, live, log } = loggedNode();
    const lost = newLog();
    for (const each of [log, lost]) each.addStandby();
    if (isRemoved) log.at(10).removeStandby();
    lost.at(20).order({ type: "extend", byMs: 30 * MINUTE }, STANDBY);
    const { id } = lost.at(70).submit(ANN);
    log.at(80);
    takeFacts(m, live, branchOf(lost), lost.ledger.facts);
    assert.equal(m.stamping.unsigned.get(id).open === true, !isRemoved);
  }
});

/** Empty blocks that follow the node's log. */
function blocksAfter({ chain, ledger }, count) {
  let { index, hash } = chain.committed.head;
  return Array.from({ length: count }, () => {
    index += 1;
    const block = sign(signerOf(ledger.council[0]), "block", {
      index,
      term: 0,
      previous: hash,
      at: minute(1),
      entries: [],
    });
    ({ hash } = parseBlock(block));
    return block;
  });
}

const groupOf = (blocks) => ({ blocks, acks: [{ member: ANN.id, signature: new Uint8Array(64) }] });

test("forks: a member leaves a branch with a term that never committed: it names that term, so that it can vote again", () => {
  const { m, live, log, unlogged } = loggedNode(ANN);
  m.rosterCertificate.votes.push({ sage: SAGE.id, signature: new Uint8Array(64) });
  const term = termOf(0, 3);
  live.acknowledged = { ...log.head, term };
  const left = { old: live, fork: 1, groups: [groupOf(blocksAfter(live, 1))], facts: [] };
  keepDropped(m, left);
  assert.equal(unlogged().map(bodyOf)[0]?.openTerm, term, "under the same member list");
  keepDroppedLog(m, left);
  assert.partialDeepStrictEqual(unlogged().map(bodyOf), [{ hasLeft: true, head: { term } }], "under another one");
});

test("restarting: a stored group repeats blocks of the one before: the later blocks are restored too", () => {
  const { live } = loggedNode(ANN);
  const blocks = blocksAfter(live, 3);
  for (const group of [blocks.slice(0, 2), blocks.slice(1)])
    restoreCommitted(live, encodeBody("committed", groupOf(group)), () => false);
  assert.equal(live.chain.committed.head.hash, parseBlock(blocks[2]).hash);
});

for (const action of [{ type: "freeze" }, { type: "extend", byMs: -45 * MINUTE }])
  test(`forks: a machine leaves before its last notice is logged: its "${action.type}" keeps verdicts encrypted`, () => {
    const { m, log } = loggedNode(SAGE, { ...secretLevel(), ...rulesWith({ freezeMs: 10 * MINUTE }) });
    log.addStandby();
    log.at(1).order(action, STANDBY);
    keepFact(m, log.command({ type: "notice", problem: null, text: "Goodbye." }, STANDBY));
    log.at(9).removeStandby(STANDBY, factsToAccept(m));
    assert.equal(log.at(10).submit(ANN).sealed, true);
  });

test("forks: a team has two receipts of one moment: both are carried over with that time", () => {
  const { m, live } = loggedNode(ANN);
  const lost = newLog().at(1);
  const [, second] = [lost.submit(ANN), lost.submit(ANN)];
  assert.ok([...lost.ledger.submissions.values()].some(({ at }) => at > second.loggedAt));
  assert.deepEqual(
    takeFacts(m, live, branchOf(lost), lost.ledger.facts).map(({ at }) => at),
    [minute(1), minute(1)],
  );
});

test("forks: a rival's blocks do not follow the log: none of them is taken", () => {
  const { m, live } = loggedNode(ANN);
  assert.deepEqual(foldRival(m, live, { index: 1, groups: [groupOf(blocksAfter(live, 2).slice(1))] }), []);
});

test("forks: a stored group holds the fork: a review folds its common blocks, and a switch fetches them again", () => {
  for (const [purpose, index] of [
    ["review", 1],
    ["switch", 0],
  ]) {
    const { m, live } = loggedNode(ANN);
    const replay = {
      purpose,
      name: purpose,
      rival: { index: 2 },
      until: 2,
      fresh: live,
      voids: new Set(),
      ownKeys: [],
      own: [],
    };
    const value = encodeBody("committed", groupOf(blocksAfter(live, 2)));
    continueReplay(m, replay, purpose, [{ key: logKey(2), value }]);
    assert.equal(live.chain.committed.head.index, index, purpose);
  }
});

test("forks: a rejudging was applied in the other room, and ends here later: the sage confirms all of its verdicts", () => {
  const { m, live, log } = loggedNode();
  onConfirmationEvent(m, { type: "roster-known" });
  const [first, last] = [log.judged(ANN, "WA"), log.judged(BOB, "WA")];
  log.order({ type: "rejudge-apply", rejudging: log.order({ type: "rejudge", selection: EVERYTHING, reason: "" }) });
  log.judge(first, "AC");
  log.assign(last);
  onConfirmationEvent(m, { type: "block-committed", changes: log.settle(last, "AC") });
  assert.deepEqual([...live.confirming.backlog.keys()], [first.id, last.id]);
});

test("times: a council member has just lost a seat: it attests nothing while the log would take that for a sage's word", () => {
  const member = signerOf(loggedNode().live.chain.committed.councils[0][0]);
  const { m, live, log } = loggedNode(member);
  const pass = (from, { id }, serial) =>
    sign(from, "authority", { seat: SAGE.id, serial, to: id, addresses: [], at: m.now, roster: null, accepts: [] });
  log.carry(pass(SAGE, member, 1));
  const givingBack = pass(member, SAGE, 2);
  assert.ok(learnAuthorities(m, [givingBack]));
  assert.equal(mayAttest(m, live), false);
  log.carry(givingBack);
  assert.equal(mayAttest(m, live), true);
});

test("restarting: the sage has stamped a submission whose receipt is from its time away: it looks at that again", () => {
  const { m, live, log } = loggedNode();
  const [before, during] = [log.at(1).submit(ANN), log.at(10).submit(ANN)];
  for (const { id } of [before, during]) stamp(log.at(20), { fact: id, at: minute(20) });
  m.stamping.contact.inTouchAt = minute(5);
  startWatchingContact(m, live);
  stampLate(m, live, live.ledger.facts);
  const timeOf = ({ id }) => m.stamping.unsigned.get(id).councilAt;
  assert.deepEqual([before, during].map(timeOf), [minute(5) - IN_FLIGHT_MS, minute(10)]);
});
