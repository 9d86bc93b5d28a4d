/** Which time attestations prove, and which one an organizer is offered for a submission that arrived late. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { attestedTime, timeToAccept, unattestedClaim, validateTime } from "../../../protocol/ledger/attestation.ts";
import { addAttested, addReceipt, takesAttestedTime } from "../../../protocol/ledger/facts/entries.ts";
import { treeOf } from "../../../protocol/model/batch-signature.ts";
import { hashOfText, signingDigest } from "../../../protocol/model/index.ts";
import { addFact } from "../../../protocol/result/result.ts";
import { STARTS_AT } from "../../sessions/support/contest.ts";
import { loneNode, MEMBERS, SAGES } from "../../sessions/support/lone-node.ts";
import { receiptEntry } from "../../support/entries.ts";
import { forged, idsOf, sign, verifier } from "../../support/signers.ts";

const LATE = {
  id: "late",
  submitter: "ada",
  problem: "sum",
  index: 1,
  claimedAt: 590_000,
  at: 620_000,
  practice: true,
};

const CASES = [
  ["an earlier attempt that was slightly delayed stays ahead", { claimedAt: 580_000, at: 595_000 }, 595_001],
  ["an attempt whose delay was too short to be recorded stays ahead", { at: 591_000 }, 591_001],
  ["a teammate's later attempt is overtaken", { at: 595_000 }, 590_000],
  ["a teammate's later attempt that was delayed is overtaken", { claimedAt: 591_000, at: 595_000 }, 590_000],
  ["an attempt that is offered too does not hold it back", { claimedAt: 100_000, at: 595_000 }, 590_000],
  ["an attempt that was attested in a pause stays ahead", { claimedAt: 580_000, at: 597_500 }, 598_000],
  ["another problem does not matter", { problem: "product", claimedAt: 580_000, at: 595_000 }, 590_000],
] as const;

for (const [name, fields, expected] of CASES) {
  test(`claimed times: ${name}`, () => {
    const other = { id: "other", submitter: "ada", problem: "sum", index: 0, practice: false, ...fields };
    const ledger = {
      basis: { manifest: { durationMs: 600_000 } },
      administration: {
        orders: [],
        timeline: { startsAt: 0, durationMs: 600_000, pauses: [{ from: 597_000, until: 598_000 }] },
      },
      submissions: new Map([other, LATE].map((each) => [each.id, each])),
      standings: { submissions: new Map([["ada", [other]]]) },
    };
    assert.equal(timeToAccept(ledger, LATE), expected);
  });
}

const second = (count) => STARTS_AT + count * 1000;
const [OLD_COUNCIL, COUNCIL] = [MEMBERS.slice(0, 3), MEMBERS.slice(3, 6)];

/** A submission was signed at the start and logged in second 200. The council has changed in second 100. */
function loggedLate() {
  const { ledger } = loneNode(MEMBERS[0], { languages: ["python3"] }).live;
  ledger.history.councils.push(
    { index: 0, at: second(0), council: idsOf(OLD_COUNCIL) },
    { index: 1, at: second(100), council: idsOf(COUNCIL) },
  );
  const block = { index: 2, at: second(200) };
  const receipt = receiptEntry(ledger, { submitter: MEMBERS[8].id, problem: "hello", at: second(0) }, 1);
  addReceipt(ledger, ledger.facts, { ...receipt, at: block.at }, block, { verify: () => true });
  const id = receipt.submission;
  const said = (signer, at, submission = id) => sign(signer, "attestation", { submission, at: second(at) });
  const log = (...messages) => {
    const { type, fault } = addAttested(ledger, ledger.facts, { messages }, block, verifier).at(-1);
    return fault ?? type;
  };
  return { ledger, id, said, log };
}

test("attestations: they prove the time by which one sage, or most of a council in office, had the submission", () => {
  const { ledger, id, said } = loggedLate();
  const [ann, bob, cid] = COUNCIL;
  const former = [said(OLD_COUNCIL[0], 10), said(OLD_COUNCIL[1], 20)];
  for (const [what, messages, expected, now = 200] of [
    ["one member", [said(ann, 110)], undefined],
    ["one member twice", [said(ann, 110), said(ann, 120)], undefined],
    ["members of different councils", [said(ann, 110), former[0]], undefined],
    ["a vote for another submission", [said(ann, 110), said(bob, 120, hashOfText("other"))], undefined],
    ["the whole council", [said(cid, 130), said(ann, 110), said(bob, 120)], 120],
    ["15 s before it took office", [said(ann, 85), said(bob, 85)], 85],
    ["earlier than that", [said(ann, 84), said(bob, 84)], undefined],
    ["a council that left office ten minutes ago", former, 20, 700],
    ["longer ago than that", former, undefined, 701],
    ["a sage that is earlier than the council", [said(SAGES[0], 50), said(ann, 110), said(bob, 120)], 50],
    ["a sage before the start", [said(SAGES[0], -5)], 0],
  ])
    assert.equal(
      attestedTime(ledger, id, messages, second(now)),
      expected === undefined ? undefined : second(expected),
      what,
    );
});

test("attestations: two share a signature: each is logged alone, and its signature proves no other time", () => {
  const { ledger, id, said, log } = loggedLate();
  const both = [said(SAGES[0], 50), said(SAGES[0], 40, hashOfText("other"))];
  const tree = treeOf(both.map(({ kind, body }) => signingDigest(kind, ledger.basis.contest, body)));
  const signature = tree.signatureOf(0, SAGES[0].sign(tree.root));
  assert.deepEqual(
    [40, 50].map((at) => log({ ...said(SAGES[0], at, id), signature })),
    ["forged", "attested"],
  );
});

test("attestations: a sage's is logged as its own stamp, and a majority's as the stamp of their council", () => {
  const { ledger, id, said, log } = loggedLate();
  const { marks, councilStamps } = ledger.facts.result;
  assert.equal(log(said(OLD_COUNCIL[0], 60), said(OLD_COUNCIL[1], 70), said(SAGES[0], 80)), "attested");
  const { at, council } = councilStamps.get(id).find((stamp) => stamp.at < second(200));
  assert.deepEqual([at, council, marks.has(id)], [second(70), idsOf(OLD_COUNCIL), false]);
  assert.equal(log(said(COUNCIL[0], 50), said(SAGES[1], 50)), "attested");
  assert.deepEqual(
    marks.get(id).map((mark) => [mark.at, mark.stamp.by, mark.stamp.isSingle]),
    [[second(50), SAGES[1].id, true]],
  );
  assert.equal(councilStamps.get(id).length, 2);
});

test("attestations: an entry is void unless it proves an earlier time with real signatures", () => {
  const { said, log } = loggedLate();
  const messages = [
    said(SAGES[0], 50, hashOfText("other")),
    said(COUNCIL[0], 150),
    said(SAGES[0], 200),
    forged(said(SAGES[0], 50)),
  ];
  assert.deepEqual(
    messages.map((message) => log(message)),
    ["unknown-submission", "not-attested", "not-earlier", "forged"],
  );
});

test("attestations: the log takes five for one submission, however many ordinary stamps it has", () => {
  const { ledger, id, said, log } = loggedLate();
  for (const { id: by } of SAGES) {
    const at = second(200);
    addFact(ledger.facts.result, {
      type: "stamp",
      id: hashOfText(by),
      by,
      at,
      previous: null,
      items: [{ fact: id, at }],
    });
  }
  for (const at of [50, 40, 30, 20, 10]) assert.equal(log(said(SAGES[0], at)), "attested");
  assert.equal(takesAttestedTime(ledger.facts, id, second(0)), false);
});

test("claimed times: one can be accepted only if it is earlier, and the contest was running then", () => {
  const { ledger, id } = loggedLate();
  const { administration } = ledger;
  administration.timeline = { ...administration.timeline, pauses: [{ from: second(50), until: second(60) }] };
  const submission = { ...ledger.submissions.get(id), at: second(200) };
  assert.deepEqual(
    [-1, 0, 50, 60, 199, 200].map((at) => validateTime(ledger, submission, second(at))),
    ["not-started", undefined, "paused", undefined, undefined, "not-earlier"],
  );
});

for (const [name, fields, isOffered, attestedAt] of [
  ["a delay of a minute", { at: 160_000 }, true],
  ["a shorter delay", { at: 159_999 }, false],
  ["a delay that an attestation will shorten", { at: 160_000 }, false, 159_999],
  ["a short delay across the end", LATE, true],
  ["the same with an attestation from before the end", LATE, false, 599_999],
  ["the same with an attestation from after the end", LATE, true, 600_000],
  ["work that only waits for another finalization", { ...LATE, heldOut: "not-finalized" }, false],
  ["a claim from after the end", { ...LATE, claimedAt: 600_000, at: 900_000 }, false],
] as const) {
  test(`claimed times: ${name}: the organizer is ${isOffered ? "asked" : "not asked"}`, () => {
    const ledger = {
      basis: { manifest: { durationMs: 600_000 } },
      administration: { orders: [], timeline: { startsAt: 0, durationMs: 600_000 } },
    };
    const submission = { claimedAt: 100_000, practice: false, ...fields };
    assert.equal(unattestedClaim(ledger, submission, attestedAt), isOffered ? submission.claimedAt : undefined);
  });
}
