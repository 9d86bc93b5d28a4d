/** What the grades, the website and the organizer's review say about results that may still change. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { unattestedClaim } from "../../../protocol/ledger/attestation.ts";
import { combinedAge } from "../../../protocol/model/results-age.ts";
import { recordVisit } from "../../../src/api/handlers/presence.ts";
import { noteReport, unheardGuests } from "../../../src/api/handlers/unheard-guests.ts";
import { gradeSpreadsheet } from "../../../src/archive/index.ts";
import { resultsIn } from "../../../src/classroom/rules/results/index.ts";
import { begin } from "../../sim/forks/script.ts";
import { finalize } from "../../sim/rules/liars.ts";
import { memoryNode } from "../../support/memory-node.ts";
import { signerNamed } from "../../support/signers.ts";

const s = begin({ participants: 1, evaluators: "organizers", durationMs: 60_000, seed: 1 });
const id = s.submit(1);
s.until(70);

test("grades: they say whether they are final, and work that only missed the finalization is not late", async () => {
  assert.equal((await gradeSpreadsheet(resultsIn(s.ledger()), [])).age.final, false);
  assert.equal(finalize(s), "ordered");
  const logged = s.ledger().submissions.get(id);
  const held = { ...logged, id: "held", practice: true, heldOut: "not-finalized", claimedAt: logged.at - 5 };
  const results = resultsIn({ ...s.ledger(), submissions: new Map([["held", held]]) });
  const { age, rows } = await gradeSpreadsheet(results, []);
  assert.deepEqual([age.final, results.late], [true, []]);
  assert.equal(rows[1].at(-1), "Has work that counts once you finalize again");
  assert.equal(unattestedClaim(s.ledger(), held), undefined);
});

test("age: a table of several contests is as old as the oldest one that is not final", () => {
  const [old, open, recent] = [1, 2, 3].map((asOf) => ({ final: asOf !== 2, asOf }));
  assert.deepEqual([combinedAge([recent, open, old]), combinedAge([recent, old])], [open, recent]);
});

const ADA = signerNamed("ada");
/** The times of the reports are counted from the start. */
const END = 60_000;
const report = (heardAt, flags = {}) => ({ heardAt, hasUndelivered: false, isLeaving: false, ...flags });

for (const [situation, reports, isNamed] of [
  ["it was last heard before the end", [report(END - 1)], true],
  ["it reports after the end", [report(END)], false],
  ["it reports after the end, and still has work", [report(END, { hasUndelivered: true })], true],
  ["its page was closed", [report(0, { isLeaving: true })], false],
  ["its page was closed with work left", [report(0, { isLeaving: true, hasUndelivered: true })], true],
  ["its page was closed and opened again", [report(0, { isLeaving: true }), report(END - 1)], true],
  ["its page was closed after it had reported", [report(END), report(0, { isLeaving: true })], false],
] as const)
  test(`unheard guests: ${situation}: it is ${isNamed ? "named" : "not named"}`, async (t) => {
    const { node, start, pass } = await memoryNode(t, "name: Lesson\nduration: 1m\nevaluators: organizers\n");
    await start({ Ada: ADA });
    await recordVisit(node, ADA.id, "desk");
    assert.deepEqual(unheardGuests(node), []);
    await pass(END + 1000);
    const { startsAt } = node.status();
    for (const each of reports) await noteReport(node, ADA.id, "desk", { ...each, heardAt: startsAt + each.heardAt });
    assert.deepEqual(unheardGuests(node), isNamed ? [ADA.id] : []);
  });
