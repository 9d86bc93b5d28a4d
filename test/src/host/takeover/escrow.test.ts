/** Who gets the escrow and its key, and who may replace a node's copy. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { hashOf } from "../../../../protocol/model/index.ts";
import { standbyProofIn } from "../../../../protocol/model/recovery-key.ts";
import { sealEscrow } from "../../../../src/node/escrow/contents.ts";
import { requestDigest } from "../../../../src/node/escrow/exchange.ts";
import { fetchEscrow, openEscrow, requestRecoverySecret } from "../../../../src/node/escrow/index.ts";
import { signKeyReplacement, signStandby, signTakeover } from "../../../../sage/index.ts";
import { MemoryStore } from "../../../support/memory-store.ts";
import { hall, idOf, SECRET } from "./hall.ts";

const contentsAt = async ({ escrow }) => openEscrow(SECRET, (await escrow.copy()).box);
const notesAt = async (machine) => (await contentsAt(machine)).notes.map(({ key }) => key);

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
  assert.equal(await fetchEscrow(connection), undefined);
});

test("escrow: it has the logins but not the jury's links, and its size hides their length", async (t) => {
  const { start, organized } = await hall(t);
  const { formerRecoveryKeys: _keys, ...own } = organized;
  const laptop = await start("laptop", { own });
  const { box: empty } = await laptop.escrow.copy();
  for (const key of ["team/print", "balloon/1", "print/1", "jury-link/1", "jury-host/1", "mark/1", "z"])
    await laptop.desk.write(key, "value", "");
  assert.deepEqual(await notesAt(laptop), ["mark/1", "team/print", "z"]);
  assert.equal((await laptop.escrow.copy()).box.length, empty.length);
  assert.equal(openEscrow(new Uint8Array(16), empty), undefined);
  assert.equal((await contentsAt(laptop)).hasGuests, false);
  laptop.participant.guests.pages.push("page");
  assert.equal((await contentsAt(laptop)).hasGuests, true);
  own.formerRecoveryKeys = organized.formerRecoveryKeys;
  const contents = await contentsAt(laptop);
  assert.equal(contents.formerRecoveryKeys.length, 1);
  const large = { ...contents, looks: "x".repeat(100_000) };
  assert.deepEqual(openEscrow(SECRET, sealEscrow(SECRET, large)), large);
});

test("escrow: a member takes it only from the organizer's machines, and a standby merges it", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const { start, organized, apply, appointmentOf } = await hall(t);
  apply(signStandby(appointmentOf("standby"), true));
  const laptop = await start("laptop", { own: organized });
  const member = await start("member");
  const partner = await start("partner", { store: await storeWith(new Uint8Array(99)) });
  assert.deepEqual([await requestDigest(await partner.dial(member), "pull"), member.escrow.digest()], [null, null]);
  assert.equal(await requestDigest(await laptop.dial(member), "pull"), laptop.escrow.digest());
  assert.deepEqual(
    [hashOf(member.store.records.get("box")), member.onStored.mock.callCount()],
    [laptop.escrow.digest(), 1],
  );

  const own = { ...organized };
  const standby = await start("standby", { own });
  await laptop.desk.write("a", "value", "");
  await standby.desk.write("b", "value", "");
  const connection = await laptop.dial(standby);
  assert.equal(await requestDigest(connection, "pull"), laptop.escrow.digest());
  assert.deepEqual([await notesAt(standby), standby.store.records.size], [["a", "b"], 0]);
  own.recoverySecret = new Uint8Array(16);
  assert.equal(await requestDigest(connection, "pull"), null);
});

test("escrow: a peer's newer copy is merged before it is replaced, and every change is delivered", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const { start, organized } = await hall(t);
  const laptop = await start("laptop", { own: organized });
  const newer = sealEscrow(SECRET, {
    ...(await contentsAt(laptop)),
    notes: [{ key: "a", value: "new", at: 1, by: "" }],
  });
  const member = await start("member", { store: await storeWith(newer) });
  const ruined = await start("ruined", { store: await storeWith(new Uint8Array(99)) });
  const empty = await start("empty");
  const downloads = [member, ruined, empty].map(({ escrow }) => t.mock.method(escrow, "copy").mock);
  for (const [index, peer] of [member, ruined, empty].entries()) {
    await laptop.dial(peer);
    await deliverUntil(t, async () => (await laptop.escrow.copies()) === index + 1);
  }
  for (const key of ["b", "c", "d"]) {
    await laptop.desk.write(key, "value", "");
    assert.equal(await laptop.escrow.copies(), 0);
    await deliverUntil(t, async () => (await laptop.escrow.copies()) === 3);
  }
  assert.deepEqual(
    downloads.map((each) => each.callCount()),
    [1, 1, 0],
  );
  for (const peer of [member, ruined, empty]) assert.deepEqual(await notesAt(peer), ["a", "b", "c", "d"]);

  const connection = await laptop.dial(member);
  const questions = t.mock.method(member.escrow, "digest").mock;
  await empty.host.stop();
  await deliverUntil(t, async () => (await laptop.escrow.copies()) === 2);
  await requestDigest(connection, "digest");
  assert.equal(questions.callCount(), 1, "a peer with the current copy is left in peace");
});

test("escrow: a machine in charge has only the replaced key: it encrypts nothing more with that key", async (t) => {
  const { start, organized, apply, appointmentOf } = await hall(t);
  const laptop = await start("laptop", { own: { ...organized, formerRecoveryKeys: [] } });
  apply(signKeyReplacement(appointmentOf("laptop"), idOf("new key")));
  await laptop.desk.write("team/new-login", "value", "");
  assert.deepEqual(await notesAt(laptop), []);
});
