/** The organizer's machines send each other only what differs. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText } from "../../../../protocol/model/index.ts";
import { serveChanges } from "../../../../src/node/desk/exchange.ts";
import { Follower, LwwMap } from "../../../../src/node/desk/index.ts";
import { Presence } from "../../../../src/node/desk/presence.ts";
import { linkedHosts } from "../../../support/linked-hosts.ts";
import { guestNamed } from "../../../support/memory-node.ts";

const contest = hashOfText("changes");
const [LAPTOP, STANDBY, STRANGER] = ["laptop", "standby", "stranger"].map((name) => guestNamed(name).id);

/** Set `desk` or `presence` of the result to restart the laptop. */
async function newLaptop() {
  const { hostOf } = linkedHosts();
  const laptop = {
    desk: LwwMap.unstored(),
    presence: new Presence(() => []),
    follower: (desk, id = STANDBY) => new Follower({ host: hostOf(id), contest, peer: LAPTOP }, desk),
  };
  await serveChanges(hostOf(LAPTOP), contest, (client, name) => {
    if (client === STANDBY) return name === "desk" ? laptop.desk : laptop.presence.here;
  });
  return laptop;
}

test("desk: a first copy comes in pages, then only changes, and after a restart only their buckets", async (t) => {
  const laptop = await newLaptop();
  await laptop.desk.writeAll(new Map(Array.from({ length: 1000 }, (_, key) => [`team/${key}`, "x".repeat(600)])), "");
  const copy = LwwMap.unstored();
  const merges = t.mock.method(copy, "merge").mock;
  const follower = laptop.follower(copy);
  async function pagesFetched() {
    merges.resetCalls();
    assert.equal(await follower.catchUp(), true);
    assert.equal(copy.digest(), laptop.desk.digest());
    return merges.calls.map(({ arguments: [entries] }) => entries.length);
  }
  assert.equal((await pagesFetched()).length, 3);

  for (const value of ["first", "second"]) await laptop.desk.write("team/7", value, "");
  assert.deepEqual([await pagesFetched(), await pagesFetched()], [[1], [0]]);
  await copy.write("mark/1", "from the standby", "");
  await laptop.desk.merge([copy.get("mark/1")], STANDBY);
  assert.deepEqual(await pagesFetched(), [0], "a change does not go back to where it came from");

  const stored = laptop.desk.entries();
  laptop.desk = LwwMap.unstored();
  await laptop.desk.write("new", "with a low revision", "");
  await laptop.desk.merge(stored);
  const [none, bucket] = await pagesFetched();
  assert.ok(none === 0 && bucket < 20, `${bucket} entries`);
});

test("desk: a machine that does not speak for the contest gets neither the notes nor who is online", async () => {
  const laptop = await newLaptop();
  const followers = [LwwMap.unstored(), undefined].map((desk) => laptop.follower(desk, STRANGER));
  for (const follower of followers) assert.equal(await follower.catchUp(), false);
});

test("presence: guests of another machine are online until they leave, or that machine restarts", async (t) => {
  let nowMs = 0;
  t.mock.method(performance, "now", () => nowMs);
  const laptop = await newLaptop();
  const follower = laptop.follower();
  const presence = new Presence(() => [follower.map]);
  async function onlineAfter(ms) {
    nowMs += ms;
    await follower.catchUp();
    return presence.online().toSorted();
  }
  for (const guest of ["ann", "bob", "cat"]) laptop.presence.note(guest);
  const closePage = laptop.presence.keep("cat");
  assert.deepEqual(await onlineAfter(100_000), ["ann", "bob", "cat"]);

  const { revision } = laptop.presence.here;
  laptop.presence.note("bob");
  assert.equal(laptop.presence.here.revision, revision, "another request is no change");
  assert.deepEqual(await onlineAfter(100_000), ["bob", "cat"]);
  closePage();
  assert.deepEqual([await onlineAfter(200_000), presence.seen().length], [[], 3]);

  laptop.presence.note("ann");
  assert.deepEqual(await onlineAfter(0), ["ann"]);
  laptop.presence = new Presence(() => []);
  laptop.presence.note("bob");
  assert.deepEqual(await onlineAfter(0), ["bob"]);
});
