/** Which time an organizer is offered for a submission that arrived after the end. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { timeToAccept } from "../../../protocol/ledger/attestation.ts";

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
      administration: { timeline: { startsAt: 0, durationMs: 600_000, pauses: [{ from: 597_000, until: 598_000 }] } },
      submissions: new Map([other, LATE].map((each) => [each.id, each])),
      standings: { submissions: new Map([["ada", [other]]]) },
    };
    assert.equal(timeToAccept(ledger, LATE), expected);
  });
}
