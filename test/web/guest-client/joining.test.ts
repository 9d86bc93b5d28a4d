/** Teammates and organizers get the key of a guest who joins by name, so it must open no other contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openGuest } from "../../../src/guest-client/guest.ts";
import { HostConnection } from "../../../src/guest-client/host.ts";
import { GuestStore } from "../../../src/guest-client/store.ts";
import { contest } from "../../support/signers.ts";
import { hallOf, KEY } from "./hall.ts";

const EXAM = "e".repeat(64);

async function joinWithKeyOf(t, earlier, invitation = {}) {
  const items = new Map();
  const storage = {
    names: () => [...items.keys()],
    getItem: (name) => items.get(name) ?? null,
    setItem: (name, text) => items.set(name, text),
    removeItem: (name) => items.delete(name),
  };
  new GuestStore(storage, earlier).saveKey(KEY);
  const { home } = hallOf(t, "home");
  Object.assign(home.invitation, invitation);
  const enter = HostConnection.enter.bind(HostConnection);
  HostConnection.enter = async (...args) => Object.assign({}, await enter(...args), { name: null });
  home.answer = () => ({ name: "Red" });
  const guest = await openGuest({ address: "home", contest, storage, checks: false });
  await guest.register("Red", null);
  assert.equal(home.key.signer.id, guest.id, "the session has the key that registers");
  return (each) => new GuestStore(storage, each).key().text;
}

test("joining by name: the browser's key belongs to another contest: this one gets its own", async (t) => {
  const keyIn = await joinWithKeyOf(t, EXAM);
  assert.notEqual(keyIn(contest), KEY.text);
  assert.equal(keyIn(EXAM), KEY.text);
  assert.equal(keyIn("f".repeat(64)), KEY.text, "a contest that was joined with 0.3.0 still finds its key");
});

test("joining by name: again, at another host: the key stays", async (t) => {
  assert.equal((await joinWithKeyOf(t, contest))(contest), KEY.text);
});

test("joining by name: in a class: the key stays, so that the grade book has one row", async (t) => {
  assert.equal((await joinWithKeyOf(t, EXAM, { hasClass: true }))(contest), KEY.text);
});
