/** How much of the log a browser reads and verifies, and what it says about a host that sends something else. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codec, committed, memberListCertificate, nobleVerifier, STORED } from "../../../protocol/model/index.ts";
import { LogChecker } from "../../../src/guest-client/log-checker.ts";
import { ContestLogBuilder } from "../../support/contest-maker.ts";
import { forged, verifier } from "../../support/signers.ts";

/** Its groups are the term, a receipt and a verdict for Ann, and the same for Bob and for Cy. */
const made = new ContestLogBuilder({ participants: 5, submissions: 3, perBlock: 1 });
const [ANN, BOB] = made.audit.ledger.submissions.values();
const base64 = (bytes) => Buffer.from(bytes).toString("base64");
const GROUPS = made.writes.filter(({ key }) => key.startsWith(STORED.log)).map(({ value }) => value);
const ROSTER = made.writes.find(({ key }) => key === STORED.roster).value;
const VERIFIED = { signed: 3, of: 5, fault: null };

/** The host sends up to `perReply` groups at once, and `host.groups` can be replaced. */
function browserOf(t, { submitter }, { groups = GROUPS, roster = ROSTER, perReply = 9 } = {}) {
  t.mock.method(nobleVerifier, "verify", (...args) => verifier.verify(...args));
  const host = { groups, reads: [] };
  const contest = { id: made.contest, manifest: made.audit.ledger.basis.manifest, authorities: [] };
  const checker = new LogChecker(contest, submitter, async (from) => {
    assert.ok(host.reads.push(from) < 20, "the reading never ends");
    const part = host.groups.slice(from, from + perReply);
    return {
      roster: from === 0 && roster !== null ? base64(roster) : null,
      groups: part.map(base64),
      isCut: from + perReply < GROUPS.length,
    };
  });
  return { checker, host };
}

function withFalseAcknowledgements(index) {
  const group = codec.decode(committed, GROUPS[index], 1e6);
  return GROUPS.with(index, codec.encode(committed, { ...group, acks: group.acks.map(forged) }));
}

test("log checker: the log is read in parts and only once, and the signed result can be looked up afterwards", async (t) => {
  const { checker, host } = browserOf(t, ANN, { perReply: 3 });
  assert.equal(checker.statementOf(ANN.id), undefined);
  assert.deepEqual(
    [await checker.check(ANN.id), await checker.check(ANN.id), host.reads],
    [VERIFIED, VERIFIED, [0, 3, 6]],
  );
  assert.deepEqual([checker.statementOf(ANN.id).verdict, checker.statementOf("unknown")], ["AC", undefined]);
});

test("log checker: without a verdict it continues later where it stopped, and starts over if that brings none", async (t) => {
  const { checker, host } = browserOf(t, BOB, { groups: GROUPS.slice(0, 4), perReply: 4 });
  assert.deepEqual(
    [await checker.check(BOB.id), checker.statementOf(BOB.id), host.reads.splice(0)],
    [undefined, undefined, [0, 4]],
  );
  assert.deepEqual([await checker.check(BOB.id), host.reads.splice(0)], [undefined, [4, 0, 4]]);
  host.groups = GROUPS;
  assert.deepEqual([await checker.check(BOB.id), host.reads], [VERIFIED, [4]]);
});

for (const [what, index, isNoticed] of [
  ["the term", 0, true],
  ["someone else's receipt", 1, false],
  ["someone else's verdict", 2, false],
  ["the guest's receipt", 3, true],
  ["the guest's verdict", 4, true],
  ["the last group, which vouches for all others", 6, true],
] as const) {
  test(`log checker: the signatures on ${what} are ${isNoticed ? "verified" : "skipped"}`, async (t) => {
    const { checker, host } = browserOf(t, BOB, { groups: withFalseAcknowledgements(index) });
    const { fault } = await checker.check(BOB.id);
    assert.deepEqual([/^the log is invalid: \w/.test(fault), host.reads], [isNoticed, isNoticed ? [0, 0] : [0]]);
  });
}

test("log checker: a missing member list is no lie, but an unsigned one and an unreadable block are", async (t) => {
  const unsigned = codec.encode(memberListCertificate, {
    ...codec.decode(memberListCertificate, ROSTER, 1e6),
    ballot: 1,
  });
  for (const [host, fault] of [
    [{ roster: null }],
    [{ roster: Uint8Array.of(0) }],
    [{ roster: unsigned }, "the organizers did not sign the list of participants"],
    [{ groups: GROUPS.with(1, Uint8Array.of(0)), perReply: 3 }, "the log is invalid: a block cannot be decoded"],
  ])
    assert.deepEqual(await browserOf(t, ANN, host).checker.check(ANN.id), fault && { signed: 0, of: 0, fault });
});
