/** A guest's submission reaches its host before the end, and everyone who can give it a time only afterwards. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { sourceOf } from "../../../sim/contest/judge.ts";
import { GUEST_KEYS_FROM } from "../../../sim/contest/scenario.ts";
import { timeToAccept } from "../../../src/ledger/attestation.ts";
import { submissionIdOf } from "../../../src/model/index.ts";
import { begin } from "../forks/script.ts";

/** Returns a tenth of a second before the end, with a host that is neither a sage, the leader nor on the council. */
function lastMoment(options = {}) {
  const guests = [{ comesMs: 1e9, submissions: [] }];
  const s = begin({ joining: "given", attended: "sages", guests, durationMs: 30_000, reruns: "none", ...options });
  const host = s.near.find((node) => node !== s.leader());
  s.command(host, { type: "serve-guests", pages: ["http://127.0.0.1:8080"] });
  const end = s.ledger().basis.startsAt + 30_000;
  const untilMs = (afterEnd) => s.world.runUntil(s.world.now + 1000 * (end + afterEnd - s.state(host).now));
  s.until(s.end() - 1);
  // A state's time is that of its last event.
  s.command(host, { type: "serve-guests", pages: ["http://127.0.0.1:8080"] });
  untilMs(-100);
  const now = () => s.world.now / 1e6;
  const present = (at = end - 100) => {
    const program = { problem: "p0", language: "cpp", filename: "a.cpp", companions: [], nonce: new Uint8Array(16) };
    const message = s.sign(GUEST_KEYS_FROM, "submission", { ...program, source: sourceOf("AC", 50, at), at });
    s.command(host, { type: "present", message });
    return submissionIdOf(message);
  };
  const wait = (seconds) => s.until(now() + seconds);
  const logged = (id) => s.ledger(host).submissions.get(id);
  return { ...s, host, end, present, wait, logged, cutFor: (seconds) => s.cutUntil(now() + seconds, [host]) };
}

const SLOW = { latency: { type: "log-normal", medianMicros: 200_000, sigma: 0.01 } };

for (const isSageUp of [true, false]) {
  test(`last moment: a slow link, ${isSageUp ? "with" : "without"} a sage: what reached the host in time counts`, () => {
    const s = lastMoment(SLOW);
    if (!isSageUp) s.world.crash(0);
    const ids = [s.present(s.end - 101), s.present()];
    s.wait(8);
    for (const id of ids) assert.deepEqual([s.logged(id).practice, s.logged(id).at], [false, s.end - 1]);
    assert.ok(s.logged(ids[0]).index < s.logged(ids[1]).index);
  });
}

test("last moment: it reaches the host after the end, with an earlier time of its own: it is late", () => {
  const s = lastMoment();
  s.wait(0.2);
  const id = s.present();
  s.wait(5);
  assert.equal(s.logged(id).practice, true);
});

test("last moment: another node vouches for a submission that was signed after the end: it stays late", () => {
  const s = lastMoment();
  s.wait(0.2);
  const id = s.present(s.end + 100);
  s.wait(1);
  s.world.hosts[0].receive(s.id(s.host), "direct", s.sign(s.host, "in-time", { submission: id }));
  s.wait(5);
  assert.equal(s.logged(id).practice, true);
});

test("last moment: the host is cut off for longer than its word is taken: the organizer is offered the time", () => {
  const s = lastMoment();
  s.cutFor(6);
  s.wait(0.01);
  const id = s.present();
  s.wait(20);
  assert.deepEqual([s.logged(id).practice, timeToAccept(s.ledger(s.host), s.logged(id))], [true, s.end - 100]);
});

test("last moment: a contest of protocol 5: it is late, and the organizer is offered the time", () => {
  const s = lastMoment({ ...SLOW, protocol: 5 });
  const id = s.present();
  s.wait(8);
  assert.deepEqual([s.logged(id).practice, timeToAccept(s.ledger(s.host), s.logged(id))], [true, s.end - 100]);
});
