import assert from "node:assert/strict";
import { test } from "node:test";
import { Pacer } from "../../../../src/node/bundles/pacing.ts";

/** Uploads over a simulated line with an unlimited queue. Time passes only while the pacer waits for a ping. */
async function upload(t: test.TestContext, bytesPerMs: number, roundTripMs: number, seconds: number) {
  let [nowMs, busyUntilMs, queueMsMax] = [0, 0, 0];
  t.mock.method(performance, "now", () => nowMs);
  const pacer = new Pacer(async () => {
    const [askedMs, answeredMs] = [nowMs, Math.max(nowMs, busyUntilMs) + roundTripMs];
    await new Promise((resolve) => setImmediate(resolve));
    nowMs = answeredMs;
    return answeredMs - askedMs;
  });
  const send = ({ byteLength }: { readonly byteLength: number }): boolean => {
    busyUntilMs = Math.max(nowMs, busyUntilMs) + byteLength / bytesPerMs;
    queueMsMax = Math.max(queueMsMax, busyUntilMs - nowMs);
    return true;
  };
  await pacer.write({ send }, new Uint8Array(bytesPerMs * seconds * 1_000));
  return { queueMsMax, share: (seconds * 1_000) / busyUntilMs };
}

for (const [megabits, roundTripMs, recorded] of [
  [2, 20, "queue 131 ms, share 0.907"],
  [20, 20, "queue 72 ms, share 0.993"],
  [20, 154, "queue 206 ms, share 0.920"],
] as const) {
  test(`pacing: ${megabits} Mbit/s and ${roundTripMs} ms: the line is used, and its queue stays short`, async (t) => {
    const { queueMsMax, share } = await upload(t, megabits * 125, roundTripMs, 20);
    assert.ok(queueMsMax <= 2 * roundTripMs + 150, `${queueMsMax} ms`);
    assert.ok(share >= 0.7, `${share}`);
    assert.equal(`queue ${Math.round(queueMsMax)} ms, share ${share.toFixed(3)}`, recorded);
  });
}
