import assert from "node:assert/strict";
import { test } from "node:test";
import { hasRoomFor } from "../../sessions/guests/capacity.ts";
import { begin } from "../sim/forks/script.ts";

test("a full host has room for a guest only in the last minute", () => {
  const guests = [{ comesMs: 1e9, submissions: [] }];
  const s = begin({ joining: "given", attended: "sages", participants: 3, guests, durationMs: 90_000 });
  const [signer] = s.ledger().maps.guests.keys();
  s.state().outbox.bytes += 128 * 1024 * 1024;
  const hasRoomAt = (secondsLeft) => {
    s.until(s.end() - secondsLeft);
    return hasRoomFor(s.state(), { signer, body: new Uint8Array(1) });
  };
  assert.deepEqual([70, 30, -20].map(hasRoomAt), [false, true, false]);
});
