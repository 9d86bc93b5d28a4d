/** What a sage does by the clock: opening the contest, releasing the keys, revealing, and repeating what was lost. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeMemberList } from "../../protocol/model/index.ts";
import { setSageClock } from "../../sage/index.ts";
import { STARTS_AT } from "../sessions/support/contest.ts";
import { A, ada, B, bea, BEGINS_AT, CHAIN, cyd, LoneSage, stranger } from "./lone-sage.ts";

const KEYS = [{ problem: "hello", key: new Uint8Array(32).fill(5) }];
const NONCE = { nonce: new Uint8Array(16) };
const failed = (code, reason) => ({ type: "failed", code, reason });

/** The member list is signed, and the contest starts at `STARTS_AT`. */
function opened(options = {}) {
  const sage = new LoneSage(options);
  sage.register(ada);
  sage.open(STARTS_AT - sage.now);
  return sage;
}

test("opening: a planned contest closes its registration five seconds before the start, by the slowest clock", () => {
  const sage = new LoneSage({ manifest: { startsAt: STARTS_AT } });
  assert.deepEqual(sage.atStart, ["timer sage/sync in 1000 ms", "timer sage/open in 55000 ms"]);
  sage.register(ada);
  assert.deepEqual(sage.fire("open", STARTS_AT - 5001), ["timer sage/open in 1000 ms"]);
  setSageClock(sage.state, sage.now, 100);
  assert.deepEqual(sage.fire("open", STARTS_AT - 4901), ["timer sage/open in 1000 ms"]);
  sage.fire("open", STARTS_AT - 4900);
  assert.equal(decodeMemberList(sage.sent("roster").roster).startsAt, STARTS_AT);
});

function crowded(options) {
  const sage = new LoneSage(options);
  for (let number = 0; number < 1020; number += 1) sage.register(stranger(number));
  return sage;
}

test("opening: each node beyond a thousand puts 5 ms more between the member list and a planned start", () => {
  const planned = crowded({ manifest: { startsAt: STARTS_AT } });
  planned.fire("sync");
  assert.equal(planned.timerIn("open"), 54_900);
  planned.fire("open", STARTS_AT - 5100);
  assert.equal(decodeMemberList(planned.sent("roster").roster).startsAt, STARTS_AT);
  const byHand = crowded({ leadMs: 2000 });
  byHand.open();
  assert.equal(decodeMemberList(byHand.sent("roster").roster).startsAt, byHand.now + 2000, "a given lead is exact");
});

test("opening: without a planned start, timers open nothing", () => {
  const sage = new LoneSage();
  sage.register(ada);
  for (const timer of ["open", "ballot", "keys", "reveal", "reschedule"]) assert.deepEqual(sage.fire(timer), []);
});

test("opening: the contest opens at the wanted number of machines, and guests and banned nodes do not count", () => {
  const sage = new LoneSage({ openAtRegistered: 2 });
  sage.register(ada);
  sage.command({ type: "ban", node: ada.id, reason: "" });
  sage.register(B, { role: "guest" });
  sage.register(bea);
  assert.deepEqual(sage.view, { holdsSeat: true, registered: 1, everybody: 2, closed: false });
  sage.command({ type: "ban", node: B.id, reason: "" });
  sage.register(cyd);
  assert.deepEqual(sage.view, { holdsSeat: true, registered: 2, everybody: 2, closed: true });
});

test("opening: the command says why the contest cannot open", () => {
  const sage = new LoneSage();
  sage.open();
  assert.deepEqual(sage.reply, failed("nobody-registered", "nobody has registered yet"));
  sage.register(ada);
  sage.state.isRepairing = true;
  sage.open();
  const checking = "this sage is still checking whether the contest is already open; try again in a few seconds";
  assert.deepEqual(sage.reply, failed("opening", checking));
  assert.deepEqual(sage.fire("ballot"), ["timer sage/ballot"]);
  sage.state.isRepairing = false;
  sage.open();
  sage.open();
  assert.deepEqual(sage.reply, failed("already-open", "the contest is already open or opening"));
});

test("keys: they are released at the start and not before, announced once, and repeated for four seconds", () => {
  const sage = opened({ problemKeys: KEYS });
  assert.deepEqual(sage.fire("keys", STARTS_AT - 5000), ["timer sage/keys in 1000 ms"]);
  assert.deepEqual(sage.fire("keys", STARTS_AT - 1), ["timer sage/keys in 1 ms"]);
  assert.deepEqual(sage.hear(bea, "contest-request", NONCE), ["manifest → bea", "roster → bea"]);
  const repeating = ["problem-keys → all", "timer sage/keys in 1000 ms"];
  assert.deepEqual(sage.fire("keys", STARTS_AT), ["notice keys-released 1", ...repeating]);
  assert.deepEqual(sage.sent("problem-keys"), { keys: KEYS });
  assert.deepEqual(sage.fire("keys", STARTS_AT + 3999), repeating);
  assert.deepEqual(sage.fire("keys", STARTS_AT + 4000), ["problem-keys → all"]);
  assert.deepEqual(sage.hear(bea, "contest-request", NONCE), ["manifest → bea", "roster → bea", "problem-keys → bea"]);
});

test("keys: a sage that doubts its clock waits that much longer", () => {
  const sage = opened({ problemKeys: KEYS });
  setSageClock(sage.state, STARTS_AT, 300);
  assert.deepEqual(sage.fire("keys", STARTS_AT), ["timer sage/keys in 300 ms"]);
});

test("keys: with individual windows, only the sage's own node gets them", () => {
  const sage = opened({ problemKeys: KEYS });
  // A valid manifest with windows would need encrypted problems.
  sage.state.manifest = { ...sage.state.manifest, windowMs: 60_000 };
  assert.deepEqual(sage.fire("keys", STARTS_AT + 4000), ["notice keys-released 1", "problem-keys → A"]);
  assert.deepEqual(sage.hear(bea, "contest-request", NONCE), ["manifest → bea", "roster → bea"]);
});

test("keys: a contest without sealed problems releases nothing", () => {
  assert.deepEqual(opened().fire("keys", STARTS_AT), []);
});

const dueAt = (session) => STARTS_AT + session * 600_000 - 60_000;

test("reveals: each session's preimage is published once, a minute before it, until the chain ends", () => {
  const sage = opened();
  const isRevealed = (at) => sage.fire("reveal", at).includes("reveal → all");
  assert.equal(isRevealed(dueAt(1) - 1), false);
  assert.equal(sage.timerIn("reveal"), 1);
  assert.deepEqual(sage.fire("reveal", dueAt(1)).slice(0, 2), ["reveal → all", "notice revealed 1"]);
  assert.deepEqual(sage.sent("reveal"), { sage: A.id, session: 1, preimage: CHAIN[2] });
  assert.equal(sage.timerIn("reveal"), 600_000);
  assert.equal(isRevealed(dueAt(1) + 1), false);

  setSageClock(sage.state, dueAt(2), 1);
  assert.equal(isRevealed(dueAt(2)), false, "a clock in doubt");
  setSageClock(sage.state, dueAt(2), 0);
  assert.equal(isRevealed(dueAt(2)), true);
  setSageClock(sage.state, dueAt(2), 0);
  assert.equal(isRevealed(dueAt(2)), false);
  setSageClock(sage.state, dueAt(1), 0);
  assert.equal(isRevealed(dueAt(1)), true, "the clock was set back");
  assert.equal(isRevealed(dueAt(CHAIN.length - 1)), false);
});

test("reveals: a sage that has passed its seat on reveals nothing", () => {
  const sage = opened();
  sage.command({ type: "transfer", to: ada.id, addresses: [] });
  assert.ok(!sage.fire("reveal", STARTS_AT + 540_000).includes("reveal → all"));
});

test("syncing: until the member list is signed, a sage repeats its admissions and asks the others for theirs", () => {
  const sage = new LoneSage({ sages: [A, B] });
  assert.deepEqual(sage.atStart, ["admissions → B", "timer sage/sync in 1000 ms"]);
  assert.deepEqual(sage.sent("admissions"), { messages: [] });
  const asking = ["contest-request → B", "timer sage/sync in 10000 ms"];
  assert.deepEqual(sage.fire("sync", BEGINS_AT + 1000), ["admissions → B", ...asking]);
  sage.register(ada);
  assert.deepEqual(sage.fire("sync"), ["admissions → B", ...asking]);
  assert.deepEqual(sage.sent("admissions"), { messages: [sage.admission(A, ada)] });
  assert.deepEqual(sage.hear(B, "admissions", { messages: [] }), ["admissions → B"]);
  sage.open();
  assert.deepEqual(sage.fire("sync"), asking);
});
