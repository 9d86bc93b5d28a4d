/** What a website gets to know of an archived contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { recordOf } from "../../../src/api/archive/record.ts";
import { ContestLogBuilder } from "../../support/contest-maker.ts";

test("archive record: a hidden team has an adjustment: neither its id nor the reason is published", () => {
  const maker = new ContestLogBuilder({ participants: 7, submissions: 1, perBlock: 1 });
  const { ledger } = maker.audit;
  const [hidden, shown] = ledger.basis.roster.members.map(({ id }) => id);
  maker.order({ type: "teams", teams: [{ id: hidden, displayName: "Jury", revision: 1, hidden: true }] });
  for (const node of [hidden, shown])
    maker.order({ type: "adjust", node, pointsMicros: 0, penaltyMinutes: 5, reason: "a test" });
  const { manifest } = ledger.basis;
  const empty = { problems: new Map(), statements: new Map(), counted: [], kept: [], log: { head: {} } };
  const record = recordOf({ ...empty, ledger, manifest });
  assert.deepEqual(Object.keys(record.rules.adjustments), [shown]);
  assert.equal(record.asOf, ledger.blockAt);
  assert.ok(!JSON.stringify(record).includes(hidden));
});
