import assert from "node:assert/strict";
import { test } from "node:test";
import { statusLineOf } from "../../../protocol/model/status-line.ts";

test("status line: each situation has one stage and one kind of results", () => {
  for (const [facts, expected] of [
    [null, "loading not-final"],
    [{ phase: "waiting" }, "waiting not-final"],
    [{ phase: "running", secrecy: { pretests: ["sum"] } }, "running provisional"],
    [{ phase: "running", paused: true, frozen: true }, "paused frozen"],
    [{ phase: "ended" }, "over not-final"],
    [{ phase: "ended", final: true, frozen: true }, "over frozen"],
    [{ phase: "ended", final: true }, "final final"],
    [{ phase: "ended", final: true, hasLateFacts: true }, "final may-change"],
  ]) {
    const { stage, results } = statusLineOf(facts);
    assert.equal(`${stage} ${results}`, expected);
  }
});

test("status line: an outage hides its consequences", () => {
  const alerts = { loading: "loading", undelivered: "undelivered", offline: "offline" };
  assert.equal(statusLineOf(null, alerts).alert, "offline");
  assert.equal(statusLineOf(null, { ...alerts, offline: false }).alert, "undelivered");
  assert.equal(statusLineOf(null, { offline: false }).alert, null);
});
