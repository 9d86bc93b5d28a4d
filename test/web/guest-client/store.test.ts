/** What a guest's browser keeps for each contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { newKey } from "../../../src/guest-client/key.ts";
import { GuestStore } from "../../../src/guest-client/store.ts";
import { newStorage } from "../../src/host/machine.ts";

const [HOMEWORK, LESSON, ID] = ["a", "b", "c"].map((digit) => digit.repeat(64));
const waitingIn = (storage, contest) => new GuestStore(storage, contest).unlogged().map(({ message }) => message);

function storageOfRelease(key) {
  const storage = newStorage();
  storage.setItem("dikast/guest-key", key.text);
  storage.setItem("dikast/guest-contest", HOMEWORK);
  storage.setItem("dikast/guest-unlogged", ID);
  storage.setItem(`dikast/guest-unlogged/${ID}`, JSON.stringify({ id: ID, message: "signed", view: null }));
  return storage;
}

test("guest storage: from 0.3.0, first opened at another contest: the key and the waiting message stay with theirs", () => {
  const key = newKey();
  const storage = storageOfRelease(key);
  new GuestStore(storage, LESSON).saveKey(newKey());
  assert.deepEqual(waitingIn(storage, LESSON), []);
  assert.deepEqual(waitingIn(storage, HOMEWORK), ["signed"]);
  assert.equal(new GuestStore(storage, HOMEWORK).key().text, key.text);
});

test("guest storage: from 0.3.0, the storage is full: nothing is removed, and a later visit migrates it", () => {
  const storage = storageOfRelease(newKey());
  const full = { ...storage, setItem: () => assert.fail("the storage is full") };
  assert.deepEqual(waitingIn(full, HOMEWORK), ["signed"]);
  assert.deepEqual(waitingIn(storage, HOMEWORK), ["signed"]);
});

const signIn = (store, username, key) => {
  store.memory.saveLogin({ username, password: "secret" });
  store.saveKey(key, username);
};

test("guest storage: another pupil signs in: the first one's key is not used, and their message waits for them", () => {
  const storage = newStorage();
  const [homework, lesson] = [new GuestStore(storage, HOMEWORK), new GuestStore(storage, LESSON)];
  const ada = newKey();
  signIn(homework, "ada", ada);
  homework.keep({ id: ID, message: "signed", view: null });
  signIn(lesson, "bo", newKey());
  assert.notEqual(homework.key().text, ada.text);
  assert.deepEqual(waitingIn(storage, HOMEWORK), []);
  signIn(homework, "Ada", ada);
  assert.deepEqual(waitingIn(storage, HOMEWORK), ["signed"]);
});
