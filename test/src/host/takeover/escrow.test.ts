/** Who gets the escrow and its key, and who may replace a node's copy. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { contestIdOf } from "../../../../protocol/model/index.ts";
import { recoveryKeyFor, standbyProofIn } from "../../../../protocol/model/recovery-key.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { RecordKey, sealEscrow } from "../../../../src/node/escrow/contents.ts";
import { publicIdOf } from "../../../../protocol/model/secrecy.ts";
import { fetchEscrow, openEscrow, requestRecoverySecret } from "../../../../src/node/escrow/index.ts";
import { limitsGuests, passesOnGuests } from "../../../../src/node/escrow/guests.ts";
import { pushRecords, requestPull } from "../../../../src/node/escrow/record-exchange.ts";
import { bytesOf } from "../../../../src/node/escrow/records.ts";
import { signKeyReplacement, signStandby, signTakeover } from "../../../../sage/index.ts";
import { MemoryStore } from "../../../support/memory-store.ts";
import { hall, idOf, SECRET } from "./hall.ts";

async function contentsAt(machine) {
  const [, records] = await everyRecordAt(machine);
  const { head, notes } = new RecordKey(SECRET, contestIdOf(machine.participant.manifestMessage)).open(records);
  return { ...head, notes };
}

const notesAt = async (machine) => (await contentsAt(machine)).notes.map(({ key }) => key).sort();

async function storeWith(box) {
  const store = new MemoryStore();
  await store.write([{ key: "box", value: box }]);
  return store;
}

/** The tests fire the interval themselves. */
async function deliverUntil(t, isDone) {
  for (let tries = 0; !(await isDone()); tries += 1) {
    assert.ok(tries < 1000, "the delivery did not happen");
    t.mock.timers.tick(500);
    await delay(10);
  }
}

test("escrow: only a current sage gives the key out, and only for an invite that has not expired", async (t) => {
  const { start, organized, apply, appointmentOf } = await hall(t);
  const laptop = await start("laptop", { own: organized });
  const partner = await start("partner");
  const connection = await partner.dial(laptop);
  assert.ok(laptop.host.getProtocols().includes("/dikast/escrow/1"), "released nodes ask under this name");
  const proofFor = (ms) => standbyProofIn(laptop.escrow.inviteToken(Date.now() + ms));
  assert.deepEqual([...(await requestRecoverySecret(connection, proofFor(60_000)))], [...SECRET]);
  for (const proof of [proofFor(-2000), `1${proofFor(60_000)}`, ""])
    assert.equal(await requestRecoverySecret(connection, proof), null);
  assert.deepEqual([partner.escrow.inviteToken(1), partner.escrow.secretFor(proofFor(60_000))], [undefined, null]);
  signTakeover(appointmentOf("successor"), null).forEach(apply);
  assert.equal(await requestRecoverySecret(connection, proofFor(60_000)), null);
  laptop.participant.manifestMessage = null;
  assert.equal(await fetchEscrow(connection, organized.contest), undefined);
});

test("escrow: it has the logins but not the jury's links or the mail password, and its size hides their length", async (t) => {
  const { start, organized } = await hall(t);
  const { formerRecoveryKeys: _keys, ...own } = organized;
  const laptop = await start("laptop", { own });
  for (const key of ["team/print", "balloon/1", "pages/1", "jury-link/1", "jury-host/1", "mark/1", "z"])
    await laptop.desk.write(key, "value", "");
  await laptop.desk.write("mail/password", "value", "");
  assert.deepEqual(await notesAt(laptop), ["balloon/1", "mark/1", "team/print", "z"]);
  const [, [, ...notes]] = await everyRecordAt(laptop);
  assert.equal(new Set(notes.map(({ box }) => box.length)).size, 1);
  assert.equal((await contentsAt(laptop)).hasGuests, false);
  laptop.participant.guests.pages.push("https://laptop.example.org:8080");
  assert.equal((await contentsAt(laptop)).hasGuests, false);
  laptop.participant.guests.pages.push("http://192.168.1.7:8080");
  assert.equal((await contentsAt(laptop)).hasGuests, true);
  own.formerRecoveryKeys = organized.formerRecoveryKeys;
  const contents = await contentsAt(laptop);
  assert.equal(contents.formerRecoveryKeys.length, 1);
  assert.equal(openEscrow(new Uint8Array(16), sealEscrow(SECRET, contents)), undefined);
  const large = { ...contents, looks: "x".repeat(100_000) };
  assert.deepEqual(openEscrow(SECRET, sealEscrow(SECRET, large)), large);
});

const PULL = { isShared: false, mergedBox: null };

async function everyRecordAt({ escrow }) {
  const records = await escrow.records();
  return [records.keyId, Array.from(records.slots(), (slot) => records.get(slot))];
}

test("escrow: a member takes it only from the organizer's machines, and a standby merges it", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const { start, organized, apply, appointmentOf, recoverFrom } = await hall(t);
  apply(signStandby(appointmentOf("standby"), true));
  const laptop = await start("laptop", { own: organized });
  const member = await start("member");
  const partner = await start("partner", { own: organized });
  const [fromPartner, fromLaptop] = [await partner.dial(member), await laptop.dial(member)];
  assert.equal(await requestPull(fromPartner, PULL), false);
  assert.equal(await pushRecords(fromLaptop, ...(await everyRecordAt(laptop))), false, "changes alone are no copy");
  assert.equal(member.store.records.size, 0);
  assert.deepEqual([await requestPull(fromLaptop, PULL), member.onStored.mock.callCount()], [true, 1]);
  await partner.desk.write("a", "forged", "");
  assert.equal(await pushRecords(fromPartner, ...(await everyRecordAt(partner))), false);
  assert.partialDeepStrictEqual(await recoverFrom(member), { token: "token" });
  assert.deepEqual((await recoverFrom(member)).notes, {});

  const own = { ...organized };
  const standby = await start("standby", { own });
  await laptop.desk.write("a", "value", "");
  await standby.desk.write("b", "value", "");
  const connection = await laptop.dial(standby);
  assert.equal(await requestPull(connection, PULL), true);
  assert.deepEqual([await notesAt(standby), standby.store.records.size], [["a", "b"], 0]);
  own.recoverySecret = new Uint8Array(16);
  assert.equal(await requestPull(connection, PULL), false);
});

test("escrow: two machines that reach only a member edit one entry: the member's copy has both values", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const { start, organized, apply, appointmentOf } = await hall(t);
  apply(signStandby(appointmentOf("standby"), true));
  const machines = [await start("laptop", { own: organized }), await start("standby", { own: { ...organized } })];
  const member = await start("member");
  const areDelivered = async () => (await Promise.all(machines.map(({ escrow }) => escrow.copies()))).every(Boolean);
  for (const machine of machines) await machine.dial(member);
  await deliverUntil(t, areDelivered);

  for (const [row, { desk }] of machines.entries()) {
    await desk.section("place").set("ada", `Row ${row}`);
    await deliverUntil(t, areDelivered);
  }
  const recovered = LwwMap.unstored();
  await recovered.merge((await contentsAt(member)).notes);
  const [{ kept, others }] = recovered.section("place").conflicts();
  assert.deepEqual(new Set([kept, ...others]), new Set(["Row 0", "Row 1"]));
});

test("escrow: a peer's newer copy is merged before it is replaced, and every change is delivered", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const { start, organized, recoverFrom } = await hall(t);
  const laptop = await start("laptop", { own: organized });
  const newer = sealEscrow(SECRET, {
    ...(await contentsAt(laptop)),
    notes: [{ key: "a", value: "new", at: 1, by: "" }],
  });
  const member = await start("member", { store: await storeWith(newer) });
  assert.deepEqual((await recoverFrom(member)).notes, { a: "new" }, "what 0.10.0 has stored opens");
  const ruined = await start("ruined", { store: await storeWith(new Uint8Array(99)) });
  const peers = [member, ruined];
  const downloads = peers.map(({ escrow }) => t.mock.method(escrow, "copyFor").mock);
  for (const [index, peer] of peers.entries()) {
    await laptop.dial(peer);
    await deliverUntil(t, async () => (await laptop.escrow.copies()) === index + 1);
  }
  for (const key of ["b", "c", "d"]) {
    await laptop.desk.write(key, "value", "");
    assert.equal(await laptop.escrow.copies(), 0);
    await deliverUntil(t, async () => (await laptop.escrow.copies()) === 2);
  }
  assert.deepEqual(
    downloads.map((each) => each.callCount()),
    [1, 1],
  );
  const all = { a: "new", b: "value", c: "value", d: "value" };
  for (const peer of peers) assert.deepEqual((await recoverFrom(peer)).notes, all);
  assert.deepEqual(
    peers.map(({ store }) => store.records.has("box")),
    [false, false],
  );

  const questions = ["records", "takePush"].map((name) => t.mock.method(member.escrow, name).mock);
  await ruined.host.stop();
  await deliverUntil(t, async () => (await laptop.escrow.copies()) === 1);
  await requestRecoverySecret(await laptop.dial(member), "");
  assert.equal(questions[0].callCount() + questions[1].callCount(), 0, "a peer with the current copy is left in peace");
});

test("escrow: one more login is one small record for a member and a standby, however many there are", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const { start, organized, apply, appointmentOf, recoverFrom } = await hall(t);
  apply(signStandby(appointmentOf("standby"), true));
  const laptop = await start("laptop", { own: organized });
  const peers = [await start("member"), await start("standby", { own: organized })];
  for (const peer of peers) await laptop.dial(peer);
  const mocksOf = (name) => peers.map(({ escrow }) => t.mock.method(escrow, name).mock);
  const [pushes, pulls] = [mocksOf("takePush"), mocksOf("pullRecords")];
  async function write(keys) {
    for (const mock of [...pushes, ...pulls]) mock.resetCalls();
    await laptop.desk.writeAll(new Map(keys.map((key) => [`joined/${key}`, "x".repeat(250)])), "");
    await deliverUntil(t, async () => (await laptop.escrow.copies()) === 2);
  }

  for (const size of [10, 600]) {
    await write(Array.from({ length: size }, (_, index) => index));
    await write([`after ${size}`]);
    for (const { calls } of pushes) assert.ok(calls.length === 1 && bytesOf(calls[0].arguments[2]) < 1000);
    for (const { calls } of pulls) assert.equal(calls.length, 0);
  }
  for (const peer of peers) assert.equal(Object.keys((await recoverFrom(peer)).notes).length, 602);
});

test("escrow: a restored laptop: it gets newer notes back from a member that has restarted", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const { start, organized, recoverFrom } = await hall(t);
  const [laptop, before] = [await start("laptop", { own: organized }), await start("member")];
  await laptop.desk.write("team/1", "old password", "");
  const [backup, delayed] = [laptop.desk.entries(), await everyRecordAt(laptop)];
  const connection = await laptop.dial(before);
  for (const value of ["old password", "new password"]) {
    await laptop.desk.write("team/1", value, "");
    await deliverUntil(t, async () => (await laptop.escrow.copies()) === 1);
  }
  assert.equal(await pushRecords(connection, ...delayed), true);
  await Promise.all([laptop.host.stop(), before.host.stop()]);

  const member = await start("member", { store: before.store });
  assert.deepEqual((await recoverFrom(member)).notes, { "team/1": "new password" });
  const restored = await start("laptop", { own: organized });
  await restored.desk.merge(backup);
  await restored.dial(member);
  await deliverUntil(t, async () => (await restored.escrow.copies()) === 1);
  assert.equal(restored.desk.get("team/1").value, "new password");
});

test("escrow: the recovery key is replaced: a member keeps nothing that the old one opens", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const { start, organized, recoverFrom, apply, appointmentOf } = await hall(t);
  const own = { ...organized };
  const [laptop, member] = [await start("laptop", { own }), await start("member")];
  await laptop.desk.write("team/1", "password", "");
  await laptop.dial(member);
  await deliverUntil(t, async () => (await laptop.escrow.copies()) === 1);
  const stored = member.store.records.size;

  own.recoverySecret = new Uint8Array(16).fill(8);
  own.formerRecoveryKeys = [recoveryKeyFor(SECRET, "sign")];
  apply(signKeyReplacement(appointmentOf("laptop"), publicIdOf(recoveryKeyFor(own.recoverySecret, "sign"))));
  await deliverUntil(t, async () => (await laptop.escrow.copies()) === 1);
  assert.deepEqual([await recoverFrom(member), member.store.records.size], [undefined, stored]);
  assert.deepEqual((await recoverFrom(member, own.recoverySecret)).notes, { "team/1": "password" });
});

test("escrow: a machine in charge has only the replaced key: it encrypts nothing more with that key", async (t) => {
  const { start, organized, apply, appointmentOf, recoverFrom } = await hall(t);
  const laptop = await start("laptop", { own: { ...organized, formerRecoveryKeys: [] } });
  assert.deepEqual((await recoverFrom(laptop)).notes, {});
  apply(signKeyReplacement(appointmentOf("laptop"), idOf("new key")));
  await laptop.desk.write("team/new-login", "value", "");
  assert.equal(await recoverFrom(laptop), undefined);
});

test("escrow: a standby serves guests unasked only if the main machine serves plain HTTP on all its addresses", () => {
  const everywhere = { guests: { address: null, port: 8080 }, guestsUrl: "", trustedProxies: "" };
  const own = "http://192.168.1.7:8080";
  const passes = (pages, settings = {}) => passesOnGuests(pages, limitsGuests({ ...everywhere, ...settings }));
  assert.ok(passes([own]));
  assert.ok(passes(["https://tunnel.example.org", own], { guests: "off", trustedProxies: "none" }));
  assert.ok(!passes([]));
  assert.ok(!passes(["https://laptop.example.org:8080"]));
  assert.ok(!passes([own], { guests: { address: "192.168.1.7", port: 8080 } }));
  assert.ok(!passes(["http://proxy.lan"], { guestsUrl: "http://proxy.lan" }));
  assert.ok(!passes([own], { trustedProxies: "10.0.0.1" }));
});
