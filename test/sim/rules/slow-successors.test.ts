/** If every line is thin, any leader becomes slow, and replacing each leader in turn would stop the contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { UNLIMITED_LINE } from "../../../sessions/line.ts";
import { begin } from "../forks/script.ts";

/** Every voter finds each leader slow for 25 seconds. */
function replacementsAt(capacity) {
  const s = begin({ participants: 5, clusterSize: 5, timing: {} });
  for (let second = 21; second <= 45; second += 1) {
    for (const host of s.world.hosts.filter(({ index }) => index !== s.leader())) {
      const line = { ...UNLIMITED_LINE, capacity, slowPeers: [s.id(s.leader())] };
      host.handle(() => ({ type: "line-measured", at: host.clock.read(s.world.now), line }));
    }
    s.until(second);
  }
  return s.state().live.leader.round;
}

test("slow machines: the successor is slow too: voters replace it only if their own lines could do better", () => {
  assert.equal(replacementsAt(30_000), 1);
  assert.ok(replacementsAt(1_000_000) > 1);
});
