/** Protocol 6: what a merge does with the other room's commands, and what it reports. Node 1 is the standby. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ROOMS } from "./rooms.ts";
import { begin } from "./script.ts";

const EXTEND = { type: "extend", byMs: 300_000 };

function afterSplit(act) {
  const s = begin({ ...ROOMS, protocol: 6, durationMs: 300_000 });
  s.cutUntil(120, [1, 3]);
  s.until(80);
  act(s);
  s.until(170);
  s.assertRepaired();
  return { s, findings: s.merges().flatMap(({ findings }) => findings.map(({ type }) => type)) };
}

test("merge: both rooms extend the contest: the organizer is told", () => {
  const { findings } = afterSplit((s) => [0, 1].map((sage) => s.order(EXTEND, sage)));
  assert.deepEqual(findings, ["both-moved-end"]);
});

test("merge: the losing room extends and freezes: both apply, and the other room's readable verdict is reported", () => {
  // A tie decides which room loses, so each one tries.
  const lost = [0, 1].flatMap((sage) => {
    const rival = 3 - sage;
    let end;
    const { s, findings } = afterSplit((during) => {
      during.order(EXTEND, sage);
      during.order({ type: "freeze" }, sage);
      during.order({ type: "notice", problem: null, text: "Hello." }, 1 - sage);
      during.submit(rival);
      end = during.end(sage);
    });
    assert.equal(s.end(rival), end);
    return s.notices.some(({ type, switched, seenBy }) => type === "fork" && switched && seenBy === sage)
      ? [findings]
      : [];
  });
  assert.deepEqual(lost[0], ["not-frozen"]);
});
