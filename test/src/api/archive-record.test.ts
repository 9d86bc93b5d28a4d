/** What a website gets to know of an archived contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { recordOf } from "../../../src/api/archive/record.ts";
import { statusOf } from "../../../src/api/archive/training/views.ts";
import { enrolled, GUS, newLog } from "../../protocol/ledger/support/log.ts";
import { ContestLogBuilder } from "../../support/contest-maker.ts";

function recordWithoutFiles(ledger) {
  const empty = { problems: new Map(), statements: new Map(), counted: [], kept: [], log: { head: {} } };
  return recordOf({ ...empty, ledger, manifest: ledger.basis.manifest });
}

test("archive record: a hidden team has an adjustment: neither its id nor the reason is published", () => {
  const maker = new ContestLogBuilder({ participants: 7, submissions: 1, perBlock: 1 });
  const { ledger } = maker.audit;
  const [hidden, shown] = ledger.basis.roster.members.map(({ id }) => id);
  maker.order({ type: "teams", teams: [{ id: hidden, displayName: "Jury", revision: 1, hidden: true }] });
  for (const node of [hidden, shown])
    maker.order({ type: "adjust", node, pointsMicros: 0, penaltyMinutes: 5, reason: "a test" });
  const record = recordWithoutFiles(ledger);
  assert.deepEqual(Object.keys(record.rules.adjustments), [shown]);
  assert.equal(record.asOf, ledger.blockAt);
  assert.ok(!JSON.stringify(record).includes(hidden));
});

test("archive record: work arrives after finalizing: the website says so until the next finalization", () => {
  const log = newLog().at(1);
  const session = { submissions: { all: () => [] }, timeline: () => ({}), frozenFrom: () => null };
  const isShown = (isCompeting = false) =>
    statusOf({ ...session, isCompeting, record: recordWithoutFiles(log.ledger) }).hasLateFacts === true;
  const earlier = log.command(enrolled(GUS));
  log.at(61).finalize();
  assert.equal(isShown(), false);
  log.carry(earlier);
  assert.deepEqual([isShown(), isShown(true)], [true, false]);
  log.finalize();
  assert.equal(isShown(), false);
});
