/** What `dikast stop` learns about the work that only this machine can judge. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { STANDBY_HANDLERS } from "../../../src/api/live/standbys.ts";
import { begin } from "../../sim/forks/script.ts";
import { finalize, wait } from "../../sim/rules/liars.ts";

test("last judge: late work waits in a finalized contest: it is counted, but is no reason to ask", () => {
  const s = begin({ durationMs: 30_000, participants: 3, evaluators: "organizers" });
  function answer() {
    const node = { id: s.id(0), peers: () => [] };
    const { isLast, lateUnjudged } = STANDBY_HANDLERS["is-last-judge"]({ node, state: s.state() });
    return [isLast, lateUnjudged];
  }
  assert.deepEqual(answer(), [true, undefined]);
  s.until(40);
  assert.equal(finalize(s, { withholdKeys: true }), "ordered");
  assert.deepEqual(answer(), [false, 0]);
  s.state().slots = 0;
  s.submit(1);
  wait(s, 2);
  assert.deepEqual(answer(), [false, 1]);
});
