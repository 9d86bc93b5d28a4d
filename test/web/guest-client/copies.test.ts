/** The bounds of the copies that a browser keeps of its logged submissions. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { newKey } from "../../../src/guest-client/key.ts";
import { GuestStore } from "../../../src/guest-client/store.ts";

function browser(quota = Number.POSITIVE_INFINITY) {
  const items = new Map();
  const used = () => [...items.values()].reduce((sum, text) => sum + text.length, 0);
  const setItem = (name, text) => {
    if (used() - (items.get(name)?.length ?? 0) + text.length > quota) throw new Error("the storage is full");
    items.set(name, text);
  };
  const store = new GuestStore(
    { getItem: (name) => items.get(name) ?? null, setItem, removeItem: (name) => items.delete(name) },
    "contest",
  );
  const keep = (id, characters) => store.keep({ id, message: "x".repeat(characters), view: { refusal: null } });
  const submit = (id, characters) => {
    keep(id, characters);
    store.received(id);
  };
  return { store, items, used, keep, submit };
}

test("copies: their number and size are bounded, and the oldest go first", () => {
  const { store, items, used, submit } = browser();
  for (let serial = 0; serial < 230; serial += 1) submit(`small-${serial}`, 100);
  submit("huge", 400_000);
  assert.deepEqual([store.copies.own().length, store.copies.own()[0].submission], [200, "small-30"]);
  for (let serial = 0; serial < 20; serial += 1) submit(`large-${serial}`, 100_000);
  assert.ok(used() < 1_000_000 && items.size < 20);
  assert.deepEqual([store.lost("large-0"), store.lost("large-19")], [false, true]);
  assert.equal(store.unlogged()[0].message.length, 100_000);
});

test("copies: in a full storage they make room for a submission that still waits", () => {
  const { store, keep, submit } = browser(100_000);
  for (let serial = 0; serial < 9; serial += 1) submit(`old-${serial}`, 10_000);
  keep("new", 20_000);
  assert.ok(store.isSaved("new"));
});

test("copies: the next pupil at a shared computer has none of them", () => {
  const { store, submit } = browser();
  submit("one", 100);
  store.saveKey(newKey());
  assert.deepEqual(store.copies.own(), []);
});
