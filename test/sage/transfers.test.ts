/** A sage passes its seat on, gets it back, or reclaims it (protocol.md §2). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody, hashOf, hashOfText, Seats, TRANSFERS_MAX } from "../../protocol/model/index.ts";
import { setSageClock, signKeyReplacement, signStandby, signTakeover } from "../../sage/index.ts";
import { A, ada, B, bea, BEGINS_AT, C, cyd, dan, eve, LoneSage } from "./lone-sage.ts";

const ADDRESSES = Array.from({ length: 9 }, (_, index) => `/memory/${index}`);
const FACTS = [hashOfText("the last stamp")];
const HEAD = { index: 3, term: 1, hash: hashOfText("head") };
const ELSEWHERE = "another node holds this sage's authority; take it back with `dikast sage transfer --back`";

const bodyOf = ({ body }) => decodeBody("authority", body);
const lastSigned = (sage) => bodyOf(sage.sent("authorities").messages.at(-1));
const transfer = (sage, to) => sage.command({ type: "transfer", to: to.id, addresses: [] });
const reclaim = (sage) => sage.command({ type: "reclaim", addresses: [] });
const authorityOf = (seat, serial, to) => ({
  seat: seat.id,
  serial,
  to: to.id,
  addresses: [],
  at: BEGINS_AT,
  roster: null,
});
const tell = (sage, signer, body) =>
  sage.hear(eve, "authorities", { messages: [sage.sign(signer, "authority", body)] });
const appointmentOf = (sage, to, key = eve) => ({
  key,
  contest: sage.contest,
  seats: sage.state.seats,
  seat: A.id,
  to: to.id,
  addresses: [],
  now: sage.now,
});

function assertRefused(sage, effects, code, reason) {
  assert.deepEqual({ effects, reply: sage.reply }, { effects: [], reply: { type: "failed", code, reason } });
}

function withAda(options = {}) {
  const sage = new LoneSage(options);
  sage.register(ada);
  return sage;
}

test("transfer: the new holder gets the admissions first, and every machine hears of it once it is stored", () => {
  const sage = withAda({ sages: [A, B] });
  sage.register(bea);
  sage.register(cyd, { role: "guest" });
  assert.deepEqual(sage.command({ type: "transfer", to: ada.id, addresses: ADDRESSES, accepts: FACTS }), [
    "admissions → ada",
    "store sage/authorities",
    "authorities → all",
    "authorities → B",
    "authorities → ada",
    "authorities → bea",
  ]);
  assert.deepEqual(sage.reply, { type: "transferred", seats: [A.id], to: ada.id });
  assert.deepEqual(lastSigned(sage), { ...authorityOf(A, 1, ada), addresses: ADDRESSES.slice(0, 8), accepts: FACTS });
  sage.restart();
  assert.equal(sage.view.holdsSeat, false);
});

test("transfer: a sage without its seat refuses every command that needs it, and signs nothing", () => {
  const sage = withAda({ sages: [A, B], manifest: { startsAt: BEGINS_AT + 60_000 } });
  transfer(sage, ada);
  for (const command of [
    { type: "transfer", to: B.id, addresses: [] },
    { type: "give-back", seat: A.id, addresses: [] },
    { type: "open-contest", inMs: null },
    { type: "enroll", teams: [{ id: bea.id, displayName: "bea" }] },
    { type: "ban", node: ada.id, reason: "" },
  ])
    assertRefused(sage, sage.command(command), "no-authority", ELSEWHERE);
  assert.deepEqual(sage.hear(B, "roster-prepare", { epoch: 0, ballot: 1 }), []);
  assert.deepEqual(sage.fire("reschedule"), []);
});

test("transfer: only another sage or a registered machine can get the seat, and not while the contest opens", () => {
  const sage = withAda({ sages: [A, B] });
  sage.register(bea, { role: "guest" });
  sage.register(cyd);
  sage.command({ type: "ban", node: cyd.id, reason: "" });
  for (const to of [A, bea, cyd, dan])
    assertRefused(sage, transfer(sage, to), "unknown-node", "that node is neither registered nor a sage");
  sage.open();
  assertRefused(sage, transfer(sage, B), "opening", "the contest is opening; try again in a few seconds");
});

test("transfer: a sage gives back only a seat that it holds for another, and otherwise passes on all its seats", () => {
  const sage = withAda({ sages: [A, B, C] });
  const giveBack = (seat) => sage.command({ type: "give-back", seat: seat.id, addresses: [], accepts: FACTS });
  for (const seat of [A, B]) assertRefused(sage, giveBack(seat), "no-authority", ELSEWHERE);
  for (const seat of [B, C]) tell(sage, seat, authorityOf(seat, 1, A));
  giveBack(B);
  assert.deepEqual(sage.reply, { type: "transferred", seats: [B.id], to: B.id });
  assert.deepEqual(lastSigned(sage), { ...authorityOf(B, 2, B), accepts: FACTS });
  transfer(sage, B);
  assert.deepEqual(sage.reply, { type: "transferred", seats: [A.id, C.id], to: B.id });
});

test("transfer: a seat cannot be passed on more than a hundred times", () => {
  const sage = new LoneSage({ sages: [A, B] });
  const messages = Array.from({ length: TRANSFERS_MAX - 1 }, (_, index) => {
    const [from, to] = index % 2 === 0 ? [B, A] : [A, B];
    return sage.sign(from, "authority", authorityOf(B, index + 1, to));
  });
  sage.hear(B, "authorities", { messages });
  sage.command({ type: "give-back", seat: B.id, addresses: [] });
  assert.equal(lastSigned(sage).serial, TRANSFERS_MAX);

  const other = new LoneSage({ self: B, sages: [A, B] });
  other.hear(A, "authorities", sage.sent("authorities"));
  assertRefused(other, transfer(other, A), "no-authority", "this seat has been transferred too often");
});

test("transfer: another sage's is passed on once, and sent to every former or present sage that connects", () => {
  const sage = withAda({ sages: [A, B] });
  assert.deepEqual(sage.step({ type: "peer-connected", peer: B.id }), []);
  const announcing = ["store sage/authorities", "authorities → all", "authorities → ada", "authorities → B"];
  assert.deepEqual(tell(sage, B, authorityOf(B, 1, ada)), announcing);
  assert.deepEqual(tell(sage, B, authorityOf(B, 1, ada)), []);
  assert.deepEqual(sage.step({ type: "peer-connected", peer: B.id }), ["authorities → B"]);
  assert.deepEqual(sage.step({ type: "peer-connected", peer: bea.id }), []);
  assert.deepEqual(
    sage.fire("sync").filter((line) => line.startsWith("authorities")),
    ["authorities → all"],
  );
});

test("reclaim: the sage listens for eight seconds, also after a restart, and keeps reminding the former holder", () => {
  const sage = withAda({ openAtRegistered: 2 });
  assertRefused(sage, reclaim(sage), "no-authority", "this node already has its authority");
  transfer(sage, ada);
  sage.command({ type: "reclaim", addresses: ADDRESSES, head: HEAD, accepts: FACTS });
  assert.deepEqual(sage.reply, { type: "transferred", seats: [A.id], to: A.id });
  const details = { addresses: ADDRESSES.slice(0, 8), head: HEAD, accepts: FACTS };
  assert.deepEqual(lastSigned(sage), { ...authorityOf(A, 1000, A), ...details });
  sage.register(bea);
  assert.deepEqual(sage.fire("sync"), ["authorities → all", "authorities → ada", "timer sage/sync in 10000 ms"]);

  sage.now += 5000;
  sage.restart();
  // The wait keeps its length when the clock is set back.
  setSageClock(sage.state, BEGINS_AT, 0);
  sage.fire("sync", BEGINS_AT + 7999);
  assert.equal(sage.view.closed, false);
  sage.fire("sync", BEGINS_AT + 8000);
  assert.equal(sage.view.closed, true);
});

test("reclaim: in a running contest, it names the member list and schedules the sage's work again", () => {
  const sage = withAda();
  sage.open();
  const { roster } = sage.sent("roster");
  transfer(sage, ada);
  assert.deepEqual(reclaim(sage).slice(-2), ["timer sage/keys in 2000 ms", "timer sage/reveal in 542000 ms"]);
  assert.deepEqual(lastSigned(sage), { ...authorityOf(A, 1000, A), roster: hashOf(roster) });
});

test("reclaim: it works sixteen times", () => {
  const sage = withAda();
  for (let count = 0; count < 16; count += 1) {
    transfer(sage, ada);
    reclaim(sage);
  }
  assert.equal(sage.reply.type, "transferred");
  transfer(sage, ada);
  assertRefused(sage, reclaim(sage), "no-authority", "this seat has been taken back too often");
});

test("reclaim: a machine that was locked out cannot take the seat back", () => {
  const sage = withAda({ manifest: { recoveryKey: eve.id } });
  sage.hear(B, "authorities", { messages: [signKeyReplacement(appointmentOf(sage, B), dan.id)] });
  assertRefused(sage, reclaim(sage), "no-authority", "the organizer has locked this machine out");
});

test("standby: it announces itself, asks for the admissions, and has no seat to pass on or reclaim", () => {
  const manifest = { recoveryKey: eve.id };
  const authorities = [signStandby(appointmentOf(new LoneSage({ manifest }), B), true)];
  assert.throws(() => new LoneSage({ self: B, manifest }), /the manifest does not name this sage/);
  const sage = new LoneSage({ self: B, manifest, authorities, seat: A.id });
  assert.deepEqual(sage.atStart, [
    "store sage/authorities",
    "authorities → all",
    "authorities → A",
    "admissions → A",
    "timer sage/sync in 1000 ms",
  ]);
  assert.deepEqual(sage.step({ type: "peer-connected", peer: A.id }), ["authorities → A", "admissions → A"]);
  assertRefused(sage, transfer(sage, A), "no-authority", "a standby has nothing to hand over; add another standby");
  assertRefused(sage, reclaim(sage), "no-authority", "this node is not one of the contest's sages");
});

test("takeover: the recovery key signs one claim, and the seat's own key a reclaim and a transfer", () => {
  const sage = new LoneSage({ manifest: { recoveryKey: eve.id } });
  const list = hashOfText("member list");
  const details = { addresses: ADDRESSES.slice(0, 8), head: HEAD, accepts: FACTS };
  const sign = (key) => signTakeover({ ...appointmentOf(sage, B, key), ...details, addresses: ADDRESSES }, list);
  assert.deepEqual(sign(eve).map(bodyOf), [{ ...authorityOf(A, 1000, B), ...details }]);
  assert.deepEqual(sign(A).map(bodyOf), [
    { ...authorityOf(A, 1000, A), ...details, addresses: [], roster: list },
    { ...authorityOf(A, 1001, B), ...details },
  ]);
  for (const key of [eve, A]) {
    const seats = new Seats(sage.state.manifest);
    for (const message of sign(key)) seats.apply(message, sage.config.verifier, sage.contest);
    assert.deepEqual(seats.holders(), [B.id]);
  }
});
