/** Who reviews a dispute, and whose results count (protocol.md §7, §9). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setDisqualified } from "../../protocol/ledger/administration/disqualification.ts";
import { mapOf } from "../../protocol/ledger/clusters/history.ts";
import { validateChallenge, type SignedChallenge } from "../../protocol/ledger/disputes/challenges.ts";
import { drawDisputePanels } from "../../protocol/ledger/disputes/fold.ts";
import { drawDisputePanel, disputeQuorum } from "../../protocol/ledger/disputes/panel.ts";
import {
  addFault,
  suspendVotes,
  clearFault,
  electorate,
  isQuarantined,
} from "../../protocol/ledger/disputes/quarantine.ts";
import { newLedger } from "../../protocol/ledger/new-ledger.ts";
import type { Ledger, LedgerSubmission } from "../../protocol/ledger/state.ts";
import { type Hash, hashOf, type Instant, type NodeId, type Statement } from "../../protocol/model/index.ts";
import { contestOf, STARTS_AT } from "./support/contest.ts";

function ledgerOf(nodes: number, overrides = {}): Ledger {
  const { contest, manifest, roster: memberList, rosterHash: memberListHash } = contestOf(nodes, overrides);
  return newLedger({ contest, manifest, roster: memberList, rosterHash: memberListHash, startsAt: STARTS_AT });
}

function hash(text: string): Hash {
  return hashOf(new TextEncoder().encode(text));
}

/** Settled by the first two members of cluster 0 of session 0; sent in by a node of another cluster. */
function settled(ledger: Ledger): LedgerSubmission {
  const [judged = [], others = []] = mapOf(ledger.maps, 0)?.map.clusters ?? [];
  ledger.history.previous.push(hash("roster"), hash("block 0"), hash("block 1"));
  const statement: Statement = {
    block: hash("block 1"),
    submission: hash("submission"),
    attempt: 1,
    session: 0,
    cluster: 0,
    verdict: "AC",
    scoreMicros: 1_000_000,
    groupScoresMicros: [],
    costMax: 1,
    memoryBytesMax: 1,
    testsDone: 1,
    digest: hash("digest"),
    witness: null,
  };
  const at = (STARTS_AT + 1000) as Instant;
  const submission: LedgerSubmission = {
    id: statement.submission,
    submitter: others[0] as NodeId,
    problem: "hello",
    language: "cpp",
    at: STARTS_AT,
    index: 0,
    block: 0,
    phase: "settled",
    assignments: [{ session: 0, cluster: 0, at: STARTS_AT, revision: 0, index: 1, jury: null }],
    verdict: { statement, voters: judged.slice(0, 2), at, block: 2 },
    practice: false,
    council: [],
    triesFrom: 0,
    validFrom: 0,
    rejudging: null,
    dismissed: false,
    noVerdictReason: "",
    loggedAt: 0 as Instant,
    claimedAt: undefined,
    retries: 0,
  };
  ledger.submissions.set(submission.id, submission);
  return submission;
}

test("juries: quorum: two thirds, three, and more than had signed", () => {
  const rows = [
    [3, 2, 3],
    [4, 2, 3],
    [5, 2, 4],
    [7, 2, 5],
    [7, 5, 6],
    [11, 3, 8],
    [3, 3, 4],
  ] as const;
  for (const [size, votes, quorum] of rows)
    assert.equal(disputeQuorum(size, votes), quorum, `${size} against ${votes}`);
});

test("juries: drawn: none who had to do with the verdict; by the beacon; twice the cluster and one at most", () => {
  const ledger = ledgerOf(24);
  const submission = settled(ledger);
  const before = submission.verdict;
  assert.ok(before !== null);
  const [judged = []] = mapOf(ledger.maps, 0)?.map.clusters ?? [];
  const everybody = ledger.basis.roster.members.map((member) => member.id);
  const [by, liar, suspect] = everybody.filter((node) => !judged.includes(node) && node !== submission.submitter);
  assert.ok(by !== undefined && liar !== undefined && suspect !== undefined);
  ledger.excluded.add(liar);
  suspendVotes(ledger, liar, 0);
  for (const each of ["a", "b"]) addFault(ledger, suspect, hash(each), 2);
  const doubt = { submission, before, by, dissents: new Map() };
  const members = new Set<NodeId>();
  const drawn = new Set<string>();
  for (let lot = 0; lot < 40; lot += 1) {
    const disputePanel = drawDisputePanel(ledger, 0, hash(`beacon ${lot}`), doubt);
    assert.equal(disputePanel?.members.length, 7);
    assert.equal(disputePanel.quorum, 5);
    assert.deepEqual(drawDisputePanel(ledger, 0, hash(`beacon ${lot}`), doubt), disputePanel, "anyone draws the same");
    drawn.add(disputePanel.members.join());
    for (const member of disputePanel.members) members.add(member);
  }
  for (const node of [...judged, submission.submitter, by, liar, suspect]) assert.ok(!members.has(node));
  assert.equal(members.size, 24 - judged.length - 4, "everybody else comes to sit in one");
  assert.equal(drawn.size, 40);
});

test("disputes: what is void: no jury, an earlier verdict, too many lost, a result that says the same", () => {
  const ledger = ledgerOf(9);
  const submission = settled(ledger);
  const [judged = [], others = []] = mapOf(ledger.maps, 0)?.map.clusters ?? [];
  const doubt: SignedChallenge = {
    id: hash("doubt"),
    signer: others[1] as NodeId,
    submission: submission.id,
    attempt: 1,
    reason: "",
    result: null,
  };
  assert.equal(validateChallenge(ledger, doubt), undefined);
  assert.equal(validateChallenge(ledger, { ...doubt, attempt: 2 }), "other-attempt");
  assert.equal(validateChallenge(ledger, { ...doubt, submission: hash("another") }), "unknown-submission");
  assert.equal(validateChallenge(ledger, { ...doubt, signer: hash("stranger") as string as NodeId }), "not-in-roster");
  const same = submission.verdict?.statement as Statement;
  const outvoted = judged[2] as NodeId;
  assert.equal(validateChallenge(ledger, { ...doubt, signer: outvoted, result: same }), "no-dissent");
  const other = { ...same, digest: hash("other") };
  assert.equal(validateChallenge(ledger, { ...doubt, signer: outvoted, result: other }), undefined);
  assert.equal(validateChallenge(ledger, { ...doubt, result: other }), "no-dissent", "it was not asked");
  const dropped = { ...other, block: hash("a block of another branch") };
  assert.equal(validateChallenge(ledger, { ...doubt, signer: outvoted, result: dropped }), "no-dissent");
  assert.equal(
    validateChallenge(ledger, { ...doubt, signer: outvoted, result: { ...other, cluster: 1 } }),
    "no-dissent",
  );
  ledger.disputes.lost.set(doubt.signer, 3);
  assert.equal(validateChallenge(ledger, doubt), "spent");
  ledger.disputes.lost.clear();
  for (const node of others) suspendVotes(ledger, node, 0);
  for (const node of mapOf(ledger.maps, 0)?.map.clusters[2] ?? []) suspendVotes(ledger, node, 0);
  assert.equal(validateChallenge(ledger, doubt), "no-jury");
});

test("quarantine: two faults bar from later tasks on; a jury that agrees takes one back; a cluster is not left without a majority", () => {
  const ledger = ledgerOf(5);
  const [a, b, c, d, e] = ledger.basis.roster.members.map((member) => member.id) as [
    NodeId,
    NodeId,
    NodeId,
    NodeId,
    NodeId,
  ];
  const members = [a, b, c, d, e];
  assert.deepEqual(addFault(ledger, a, hash("one"), 5), []);
  assert.deepEqual(addFault(ledger, a, hash("one"), 6), [], "the same submission is one fault");
  assert.deepEqual(addFault(ledger, a, hash("two"), 7), [{ type: "quarantined", node: a, index: 7 }]);
  assert.deepEqual(electorate(ledger, members, e, 7), [a, b, c, d], "tasks of the same block and before count");
  assert.deepEqual(electorate(ledger, members, e, 8), [b, c, d]);
  suspendVotes(ledger, b, 7);
  assert.deepEqual(electorate(ledger, members, e, 8), [a, b, c, d], "two of five are no majority");
  assert.deepEqual(clearFault(ledger, a, hash("two"), 9), [{ type: "released", node: a, index: 9 }]);
  assert.ok(!isQuarantined(ledger, a));
  assert.deepEqual(electorate(ledger, members, e, 10), [a, c, d]);
});

test("disqualification: the node's results stop counting even in earlier tasks, until it is reinstated", () => {
  const ledger = ledgerOf(5);
  const members = ledger.basis.roster.members.map(({ id }) => id);
  const [cheater, liar, ...others] = members;
  suspendVotes(ledger, cheater, 7);
  setDisqualified(ledger, cheater, "cheating");
  assert.deepEqual([electorate(ledger, members, "guest", 0), [...ledger.excluded]], [[liar, ...others], [cheater]]);

  ledger.excluded.add(liar);
  for (const reason of ["cheating", null]) for (const node of [cheater, liar]) setDisqualified(ledger, node, reason);
  assert.deepEqual([isQuarantined(ledger, cheater), [...ledger.excluded]], [false, [liar]], "a proven liar stays out");
});

function drawAfter(change, manifest = {}) {
  const ledger = ledgerOf(9, { checksPercent: 100, ...manifest });
  const submission = settled(ledger);
  submission.verdict.at = STARTS_AT - 75_000;
  submission.loggedAt = STARTS_AT;
  ledger.disputes.unchecked.add(submission);
  change(submission, ledger);
  const changes = drawDisputePanels(ledger, 0, { index: 3, at: STARTS_AT + 2000 });
  if (changes.some(({ type }) => type === "disputed")) return "checked";
  return ledger.disputes.unchecked.has(submission) ? "waits" : "let off";
}

const none = () => {};

const heldUp = (submission) => (submission.loggedAt -= 1);

test("spot checks: a verdict is drawn only by a beacon that was unknown at the time, and only if it is still open to doubt", () => {
  assert.deepEqual(
    [none, ({ verdict }) => (verdict.at += 1)].map((change) => drawAfter(change)),
    ["checked", "waits"],
  );
  assert.equal(
    drawAfter(heldUp, { checksPercent: 0 }),
    "checked",
    "a leader may have waited for a cluster that suits it",
  );
  for (const manifest of [{ checksPercent: 0 }, { deterministic: false }])
    assert.equal(drawAfter(none, manifest), "let off");
  for (const change of [
    ({ verdict }, { disputes }) => disputes.decided.set(verdict, { outcome: "upheld" }),
    (submission) => (submission.rejudging = hash("rejudging")),
    (submission) => (submission.confirmation = { attempt: 1 }),
    (_, { administration }) => (administration.finalized = {}),
  ])
    assert.equal(drawAfter(change), "let off", String(change));
});
