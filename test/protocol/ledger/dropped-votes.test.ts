/** A vote that dropped an acknowledged block counts only beside evidence against someone else (protocol.md §5). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { evidenceHolds } from "../../../protocol/ledger/certificates/evidence.ts";
import { ledgerRulebookOf } from "../../../protocol/ledger/earlier/rulebook.ts";
import { linkBlock, parseBlock } from "../../../protocol/ledger/linked-block.ts";
import { encodeBody, hashOf, nobleVerifier, signMessage } from "../../../protocol/model/index.ts";
import { signerOf } from "../../sessions/support/contest.ts";

const contest = hashOf(new Uint8Array([1]));
const [candidate, voter, liar, outsider] = [0, 1, 2, 3].map((index) => signerOf(index));
const council = [candidate.id, voter.id, liar.id].sort();
const head = { index: 4, term: 5, hash: hashOf(new Uint8Array([2])) };
const view = { head, councils: [council], term: 5, leader: liar.id, at: 0, base: head.hash, recovered: 0 };
const checks = {
  verifier: nobleVerifier,
  contest,
  isCouncil: () => true,
  isRecovery: () => false,
  startOfTerm: () => 0,
};
const [protocol2, protocol3] = [2, 3].map((protocol) => {
  return { ...checks, protocol, rulebook: ledgerRulebookOf({ protocol }), rulebookOf: ledgerRulebookOf };
});

const sign = (signer, kind, body) => signMessage(signer, contest, kind, encodeBody(kind, body));
const ballot = { cluster: null, session: 0, round: 7, candidate: candidate.id, head };

function forkBy(signer, times = [1, 2]) {
  const messages = times.map((at) => sign(signer, "block", { index: 4, term: 5, previous: contest, at, entries: [] }));
  return { type: "evidence", offence: "fork", accused: signer.id, messages };
}

function outcomeOf(rules, more, mark = { dropped: true }) {
  const votes = [
    { voter: candidate.id, head, signature: sign(candidate, "vote", ballot).signature },
    { voter: voter.id, head, ...mark, signature: sign(voter, "vote", { ...ballot, dropped: true }).signature },
  ];
  const certificate = { cluster: null, session: 0, round: 7, leader: candidate.id, votes };
  const entries = [{ type: "term", certificate, council }, ...more];
  const message = sign(candidate, "block", { index: 5, term: 7, previous: head.hash, at: 3, entries });
  const linked = linkBlock(rules, { ...view, protocol: rules.protocol }, parseBlock(message));
  return typeof linked === "string" ? linked : "valid";
}

test("dropped votes: a term is valid with evidence against the last leader", () => {
  assert.equal(outcomeOf(protocol3, [forkBy(liar)]), "valid");
});

for (const [what, rules, more] of [
  ["without evidence", protocol3, []],
  ["with evidence against the voter itself", protocol3, [forkBy(voter)]],
  ["with evidence against a node that has no office", protocol3, [forkBy(outsider)]],
  ["with evidence that proves nothing", protocol3, [forkBy(liar, [1, 1])]],
  ["in a contest of protocol 2", protocol2, [forkBy(liar)]],
] as const) {
  test(`dropped votes: a term is invalid ${what}`, () => {
    assert.equal(outcomeOf(rules, more), "unjustified-vote");
  });
}

test("dropped votes: a leader cannot remove the mark", () => {
  assert.equal(outcomeOf(protocol3, [], {}), "bad-certificate");
});

test("dropped votes: only an unmarked vote is evidence of hiding a block", () => {
  const ack = sign(voter, "ack", { index: 5, term: 6, hash: contest });
  const isEvidence = (cast) =>
    evidenceHolds(protocol3, true, {
      offence: "hidden-block",
      accused: voter.id,
      messages: [ack, sign(voter, "vote", cast)],
    });
  assert.deepEqual([isEvidence(ballot), isEvidence({ ...ballot, dropped: true })], [true, false]);
});
