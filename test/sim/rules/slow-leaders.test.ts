/** Voters replace a leader by what they have timed themselves, and only if a successor could do better. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { UNLIMITED_LINE } from "../../../sessions/line.ts";
import { Arrivals } from "../../../sessions/sending/capacity.ts";
import { Uplink } from "../../../sessions/sending/index.ts";
import { begin } from "../forks/script.ts";

const lineOf = (mbit) => ({ upBitsPerSecond: mbit * 1e6, downBitsPerSecond: 100e6, delayMicros: 10_000 });
const contestOn = (lines) => begin({ participants: 5, clusterSize: 5, timing: {}, lines });
const onEqualLines = (mbit) => contestOn(Array(6).fill(lineOf(mbit)));

const PROGRAM = { type: "submit", problem: "p0", language: "cpp", filename: "a.cpp" };
const submitting = (s, bytes) => (second) =>
  s.command(1 + (second % 5), { ...PROGRAM, source: Buffer.from(`// AC 50 ${second}\n`.padEnd(bytes)) });

/** Calls `step` once a second, and returns how often the leader changed. */
function replacements(s, seconds, step = submitting(s, 100)) {
  let count = 0;
  for (let second = 1; second <= seconds; second += 1) {
    const before = s.leader();
    step(second);
    s.until(s.world.now / 1e6 + 1);
    if (s.leader() !== before) count += 1;
  }
  return count;
}

/** Each voter's uplink reports `timingOf(node)` for every peer. */
function report(s, timingOf, capacity = 1e6) {
  const timings = s.world.hosts.map(({ id, index }) => [
    id,
    { roundTripMs: 20, recentBytes: 20_000, ...timingOf(index) },
  ]);
  for (const host of s.world.hosts) {
    const peers = new Map(timings.filter(([id]) => id !== host.id));
    const line = { ...UNLIMITED_LINE, roundTripMs: 20, nearestMs: 20, capacity, peers };
    host.handle(() => ({ type: "line-measured", at: host.clock.read(s.world.now), line }));
  }
}

const withoutComplaints = (event) => (event.message?.kind === "slow-leader" ? undefined : event);
const slowDown = ({ disk }) => (disk.drawSyncMicros = () => 320_000);

test("slow leaders: its probes are prompt, but its disk is slow: its voters replace it", () => {
  const s = onEqualLines(20);
  const slow = s.leader();
  slowDown(s.world.hosts[slow]);
  assert.equal(replacements(s, 12), 1);
  assert.ok(s.state(s.leader()).congestion.votedOutAt.has(s.id(slow)));
});

test("slow leaders: every disk is slow: one successor is tried, and stays", () => {
  const s = onEqualLines(20);
  s.world.hosts.forEach(slowDown);
  assert.equal(replacements(s, 35), 1);
});

test("slow leaders: leading makes each node slow: every successor gets three times as long", () => {
  const s = contestOn();
  const step = () => report(s, (node) => (node === s.leader() ? { roundTripMs: 1000 } : {}));
  assert.deepEqual(
    [6, 6, 6, 20].map((seconds) => replacements(s, seconds, step)),
    [1, 0, 1, 0],
  );
});

test("slow leaders: a successor does well, and turns slow later: it goes as soon as the first", () => {
  const s = contestOn();
  const slow = () => report(s, (node) => (node === s.leader() ? { roundTripMs: 1000 } : {}));
  const well = () => report(s, () => ({}));
  assert.deepEqual([replacements(s, 6, slow), replacements(s, 31, well), replacements(s, 6, slow)], [1, 0, 1]);
});

test("slow leaders: its line is thin: it goes if several voters' bursts arrive faster, but not for one", () => {
  const s = contestOn();
  const others = [1, 2, 3, 4, 5].filter((node) => node !== s.leader());
  const counts = [1, 3].map((fast) => {
    const timingOf = (node) => ({ bytesPerSecond: others.slice(0, fast).includes(node) ? 1e6 : 60_000 });
    return replacements(s, 6, () => report(s, timingOf, 60_000));
  });
  assert.deepEqual(counts, [0, 1]);
});

test("slow leaders: equal lines are full, and every peer claims a fast one: the leader stays", (t) => {
  const { value: receive } = Object.getOwnPropertyDescriptor(Uplink.prototype, "receive");
  t.after(() => (Uplink.prototype.receive = receive));
  Uplink.prototype.receive = function (from, packet, nowMs) {
    const boasting = packet.map((frame) => (frame.type === "confirm" ? { ...frame, rate: 1e9 } : frame));
    receive.call(this, from, boasting, nowMs);
  };
  const s = onEqualLines(0.5);
  assert.equal(replacements(s, 15, submitting(s, 8000)), 0);
  const { isFull, peers } = s.state(s.leader()).line;
  assert.ok(isFull);
  for (const { bytesPerSecond } of peers.values()) assert.ok(Math.abs(bytesPerSecond - 62_500) < 15_000);
});

test("slow leaders: its line is thin, and its voters neither send timed bursts nor complain: it resigns", (t) => {
  t.mock.method(Arrivals.prototype, "note", () => {});
  const s = onEqualLines(20);
  for (const host of s.world.hosts) host.interceptors = [{ name: "older", inbound: withoutComplaints }];
  s.world.network.lines.change(s.leader(), lineOf(0.3));
  assert.equal(replacements(s, 15, submitting(s, 4000)), 1);
});

test("slow leaders: one council member sleeps, and another holds the commits up: the leader stays", () => {
  const s = begin({ participants: 4, clusterSize: 5, timing: {}, lines: Array.from({ length: 5 }, () => lineOf(20)) });
  const [submitter, slow, asleep] = [1, 2, 3, 4].filter((node) => node !== s.leader());
  s.world.pause(asleep);
  s.world.hosts[slow].disk.drawSyncMicros = () => 500_000;
  const count = replacements(s, 20, () => s.submit(submitter));
  assert.equal(count, 0);
});

test("slow leaders: routers make equal thin lines look fast while idle: the leaders do not resign one after another", () => {
  const s = contestOn(Array.from({ length: 6 }, () => ({ ...lineOf(0.5), burstBytes: 32_000 })));
  assert.equal(replacements(s, 30, submitting(s, 8000)), 1);
});

test("slow leaders: one resigns: its successor leads before its heartbeats would be missed", () => {
  const s = contestOn();
  const leader = s.leader();
  const resignation = s.sign(leader, "slow-leader", { leader: s.id(leader), at: s.state(leader).now });
  for (const { id } of s.world.hosts) s.world.send(s.world.hosts[leader], id, resignation);
  s.until(20.3);
  assert.notEqual(s.leader(), leader);
});
