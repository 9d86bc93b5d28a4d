/** Which browsers get a session, and how long it lasts. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  codec,
  encodeMessage,
  GUEST_ENTRY_KIND,
  guestEntry,
  signMessage,
  toHex,
} from "../../../protocol/model/index.ts";
import { countersign } from "../../../protocol/model/messages/countersignature.ts";
import { GuestSessions } from "../../../src/api/service/guest-sessions.ts";
import { TeamStore } from "../../../src/node/roster/store.ts";
import { contest, forged, signerNamed, verifier } from "../../support/signers.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const [HOST, ANN, BOB, LOGIN] = ["host", "ann", "bob", "login"].map(signerNamed);
const NOW = 1_800_000_000_000;

function entryOf(guest, fields = {}, kind = GUEST_ENTRY_KIND) {
  return signMessage(guest, contest, kind, codec.encode(guestEntry, { host: HOST.id, at: NOW, ...fields }));
}

const countersigned = (fields = {}) => countersign(LOGIN, contest, guestEntry, { host: HOST.id, at: NOW, ...fields });

function newHost(checker = verifier) {
  const sessions = new GuestSessions(contest, HOST.id, checker);
  return { sessions, enter: (entry, device) => sessions.enter(encodeMessage(entry), NOW, device).session };
}

test("guest sessions: an entry is signed by the guest, for this host, within a minute of its clock", () => {
  const { sessions, enter } = newHost();
  for (const at of [NOW - 60_000, NOW + 60_000]) assert.equal(sessions.guestOf(enter(entryOf(ANN, { at }))), ANN.id);
  for (const [entry, refusal] of [
    [entryOf(ANN, { at: NOW - 60_001 }), { code: "DIKAST_GUEST_CLOCK" }],
    [entryOf(ANN, { at: NOW + 60_001 }), { code: "DIKAST_GUEST_CLOCK" }],
    [forged(entryOf(ANN)), { code: "DIKAST_GUEST_FORGED" }],
    [entryOf(ANN, { ...countersigned({ at: NOW - 1 }), at: NOW }), { code: "DIKAST_GUEST_FORGED" }],
    [entryOf(ANN, { host: BOB.id }), /another host/],
    [entryOf(ANN, {}, "start"), /is invalid/],
  ])
    assert.throws(() => enter(entry), refusal);
  for (const session of [null, "", "made up"])
    assert.throws(() => sessions.guestOf(session), { code: "DIKAST_GUEST_UNKNOWN" });
});

test("guest sessions: a device is known only by a hash, which is the same in each of its tabs", () => {
  const { sessions, enter } = newHost();
  const [one, again, other, none] = ["laptop", "laptop", "phone", undefined].map((device) =>
    sessions.deviceOf(enter(entryOf(ANN), device)),
  );
  assert.match(one, /^[0-9a-f]{32}$/);
  assert.deepEqual([again === one, other === one, none, sessions.deviceOf(null)], [true, false, "", ""]);
});

test("guest sessions: a reset ends the old login's at once, and the new login's begin once it is logged", async (t) => {
  const { node, enroll, start, resetLogin, browserOf } = await memoryNode(t, "name: Lesson\nevaluators: organizers\n");
  const isReset = async (guest) => (await browserOf(guest)).entered.isReset;
  const [ann, bob] = [await enroll("Ann"), await enroll("Bob")];
  await start();
  assert.deepEqual([await isReset(ann), await isReset(bob)], [false, false]);
  const second = await resetLogin(ann);
  assert.deepEqual([await isReset(ann), await isReset(second)], [true, false]);
  // From here on, the roster's changes do not reach the log.
  node.organizing.roster.stop();
  const teams = new TeamStore(node.organizing.desk);
  const third = { ...ann, login: guestNamed("third login") };
  const loginKey = toHex(third.login.secret);
  await teams.write(teams.records().map((team) => ({ ...team, login: { ...team.login, loginKey } })));
  assert.equal(node.state.live.ledger.administration.teams.get(ann.id).login, second.login.id);
  for (const guest of [ann, second, third, bob]) assert.equal(await isReset(guest), true);
});

test("guest sessions: a guest is present for two minutes after a request", (t) => {
  let nowMs = 0;
  t.mock.method(performance, "now", () => nowMs);
  const { sessions, enter } = newHost();
  const [session] = [ANN, ANN, BOB].map((guest) => enter(entryOf(guest)));
  nowMs = 120_000;
  assert.deepEqual(sessions.present, [ANN.id, BOB.id]);
  sessions.guestOf(session);
  nowMs += 1;
  assert.deepEqual(sessions.present, [ANN.id]);
  sessions.clear();
  assert.throws(() => sessions.guestOf(session), { code: "DIKAST_GUEST_UNKNOWN" });
});
