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
  let end;
  const { s, findings } = afterSplit((during) => {
    during.order(EXTEND);
    during.order({ type: "freeze" });
    during.order({ type: "notice", problem: null, text: "Hello." }, 1);
    during.submit(3);
    end = during.end();
  });
  assert.deepEqual([s.end(3), findings], [end, ["not-frozen"]]);
});
