/** Drafts in browsers and at the organizer's host, and what the next person at a browser finds. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { draftsOf, draftsVersionOf, eraseDrafts, saveDrafts } from "../../../src/api/handlers/guest-drafts.ts";
import { Drafts, migrateDrafts, recordIn } from "../../../src/guest-client/drafts.ts";
import { openGuest } from "../../../src/guest-client/guest.ts";
import { newKey } from "../../../src/guest-client/key.ts";
import { GuestMemory } from "../../../src/guest-client/memory.ts";
import { signOut, switchTo } from "../../../src/guest-client/sign-out.ts";
import { GuestStore } from "../../../src/guest-client/store.ts";
import { newStorage } from "../../src/host/machine.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";
import { contest } from "../../support/signers.ts";
import { hallOf } from "./hall.ts";

const [HOMEWORK, LESSON] = ["a", "b"].map((digit) => digit.repeat(64));
const NAME = `dikast/draft/${HOMEWORK}/sum/python3`;
const ADA = newKey();

function device(directory) {
  const memory = new GuestMemory(newStorage());
  const drafts = new Drafts(memory, HOMEWORK, ADA);
  const record = () => recordIn(memory, drafts.prefix + NAME);
  return {
    record,
    type: (text, at) => drafts.write(NAME, text, at),
    text: () => drafts.read(NAME),
    send: async (signed = record().signed) => await saveDrafts(directory, ADA.signer.id, [signed]),
    fetch: (isInUse) => drafts.merge(draftsOf(directory, ADA.signer.id), () => isInUse === true),
  };
}

async function twoDevices(t) {
  const directory = await temporaryDirectory(t);
  const [school, home] = [device(directory), device(directory)];
  school.type("begun", 100);
  await school.send();
  home.fetch();
  return { directory, school, home };
}

test("drafts: continued on a device whose clock is behind, and an old version arrives again: the continuation wins", async (t) => {
  const { school, home } = await twoDevices(t);
  assert.equal(home.text(), "begun");
  home.type("finished", 1);
  await home.send();
  await school.send();
  assert.deepEqual(school.fetch(), [{ name: NAME, others: ["begun"], isConflict: false }]);
  assert.equal(school.text(), "finished");
});

test("drafts: changed on two devices: a third gets both versions, and settles the conflict for all", async (t) => {
  const { directory, school, home } = await twoDevices(t);
  home.type("at home", 300);
  school.type("at school", 200);
  await home.send();
  await school.send();
  assert.deepEqual(school.fetch(true), [{ name: NAME, others: ["at home"], isConflict: true }]);
  assert.equal(school.text(), "at school", "a draft that is being edited stays");
  assert.deepEqual(home.fetch(), [{ name: NAME, others: ["at school"], isConflict: true }]);
  const phone = device(directory);
  assert.deepEqual(phone.fetch(), [{ name: NAME, others: ["at school"], isConflict: true }]);
  await phone.send();
  assert.equal(draftsOf(directory, ADA.signer.id).length, 1);
  assert.equal(school.fetch()[0].isConflict, false);
  assert.equal(school.text(), "at home");
});

test("drafts: twenty versions arrive while the host is writing: they share the next write", async (t) => {
  const { directory, school, home } = await twoDevices(t);
  const before = draftsVersionOf(directory, ADA.signer.id);
  const sent = [school.send()];
  await new Promise(setImmediate);
  for (let version = 1; version <= 20; version += 1) {
    school.type(`version ${version}`, 100 + version);
    sent.push(school.send());
  }
  await Promise.all(sent);
  home.fetch();
  assert.deepEqual([home.text(), draftsVersionOf(directory, ADA.signer.id) - before], ["version 20", 2]);
});

test("drafts: the host no longer has one: it waits to be sent again, but an erased person's is refused", async (t) => {
  const { directory, home } = await twoDevices(t);
  assert.equal(home.record().state, "saved");
  await eraseDrafts(directory, ADA.signer.id);
  home.fetch();
  assert.equal(home.record().state, "waiting");
  await assert.rejects(home.send(), { code: "DIKAST_NOT_A_GUEST" });
  assert.deepEqual(draftsOf(directory, ADA.signer.id), []);
});

test("drafts: a save times out on a live connection: the host is told of missing work until it arrives", async (t) => {
  const { home } = hallOf(t, "home");
  home.invitation.keepsDrafts = true;
  let isBusy = false;
  home.answer = (name) => {
    if (isBusy && name.endsWith("-drafts")) throw new DOMException("too slow", "TimeoutError");
    return {};
  };
  const guest = await openGuest({ address: "home", contest, storage: newStorage(), checks: false });
  const drafts = guest.drafts();
  const save = async (text) => {
    drafts.write(`dikast/draft/${contest}/sum/python3`, text);
    await guest.sendDrafts(drafts);
  };
  const report = () => {
    guest.report();
    return home.asked.at(-1)[1];
  };
  await save("begun");
  isBusy = true;
  await assert.rejects(save("finished"), /too slow/);
  assert.deepEqual([drafts.isWaiting(), report().hasUndelivered], [true, true]);
  isBusy = false;
  await guest.sendDrafts(drafts);
  assert.deepEqual([drafts.isWaiting(), report().hasUndelivered], [false, false]);

  // After a failed fetch, a page attempts no save until it has fetched.
  isBusy = true;
  await assert.rejects(guest.fetchDrafts(), /too slow/);
  assert.equal(report().hasUndelivered, false);
  drafts.write(`dikast/draft/${contest}/sum/python3`, "improved");
  assert.equal(report().hasUndelivered, true);
});

test("drafts: something else is sent as one: it is refused", async (t) => {
  const { browserOf } = await memoryNode(t, "name: Homework\nproblems: [sum]\n");
  const { call } = await browserOf(guestNamed("Ada"));
  for (const text of ["", "not base64!", btoa("text")])
    await assert.rejects(call("save-drafts", { drafts: [text] }), /not a signed draft/);
});

function signIn(storage, contest, password, key) {
  const store = new GuestStore(storage, contest);
  switchTo(store.memory, { username: "ada", password }, contest, key);
  store.saveKey(key, "ada");
  return store.memory;
}

const WORK = Object.fromEntries(
  ["draft", "versions", "tests", "input", "language", "stress"].map((kind) => [
    `dikast/${kind}/${HOMEWORK}/sum`,
    `her own ${kind}`,
  ]),
);
const RELEASES = {
  "0.2.0": { "dikast/guest-contest": HOMEWORK },
  "0.3.0, since used in another contest": { "dikast/guest-contest": LESSON, "dikast/guest-username": '"ada"' },
  "0.4.0": {
    "dikast/guest-login": '{"username":"ada","password":"first"}',
    "dikast/guest-contests": HOMEWORK,
    [`dikast/guest-in/${HOMEWORK}/key`]: ADA.text,
    [`dikast/guest-in/${HOMEWORK}/user`]: "ada",
  },
};

for (const [release, items] of Object.entries(RELEASES))
  test(`drafts: stored by ${release}, and someone else signs in first: only their author gets them`, () => {
    const storage = newStorage();
    for (const item of Object.entries({ ...WORK, ...items, "dikast/guest-key": ADA.text })) storage.setItem(...item);
    migrateDrafts(new GuestMemory(storage));
    const memory = signIn(storage, HOMEWORK, "second", newKey());
    assert.doesNotMatch([...storage.items.values()].join(), new RegExp(`her own|${ADA.text}`));
    const drafts = new Drafts(memory, HOMEWORK, ADA);
    assert.deepEqual(Object.fromEntries(drafts.names().map((name) => [name, drafts.read(name)])), WORK);
  });

test("drafts: stored by a release, and the storage has no room to encrypt them: they stay", () => {
  const storage = newStorage();
  for (const item of Object.entries({ ...WORK, ...RELEASES["0.4.0"] })) storage.setItem(...item);
  const setItem = (name, text) =>
    text.length > 100 ? assert.fail("the storage is full") : storage.setItem(name, text);
  migrateDrafts(new GuestMemory({ ...storage, setItem }));
  for (const [name, text] of Object.entries(WORK)) assert.equal(storage.getItem(name), text);
});

test("signing in: the same username with another password: a namesake gets no keys, but after a reset they stay", () => {
  const storage = newStorage();
  signIn(storage, HOMEWORK, "first", ADA);
  signIn(storage, LESSON, "first", newKey());
  assert.deepEqual(signIn(storage, HOMEWORK, "reset", ADA).contests(), [HOMEWORK, LESSON]);
  assert.deepEqual(signIn(storage, LESSON, "namesake", newKey()).contests(), [LESSON]);
});

test("signing out: a contest was joined by name: its key returns with the same login only", () => {
  const [storage, key] = [newStorage(), newKey()];
  new GuestStore(storage, LESSON).saveKey(key);
  signOut(signIn(storage, HOMEWORK, "first", ADA));
  assert.equal(signIn(storage, HOMEWORK, "namesake", newKey()).keyIn(LESSON), null);
  assert.equal(signIn(storage, HOMEWORK, "first", ADA).keyIn(LESSON), key.text);
});
