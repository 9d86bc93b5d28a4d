/** The desk's records of 0.11.0 become people and participations. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { defaultDetails, issueOf, TeamStore } from "../../../../src/node/roster/index.ts";
import { MemoryStore } from "../../../support/memory-store.ts";

const PASSWORD = "k7mp-x2qa-9dne";
const loginOf = (username, fields) => ({
  username,
  password: PASSWORD,
  isGenerated: true,
  key: `key of ${username}`,
  loginKey: null,
  ...fields,
});
const teamOf = (id, fields) => ({ id, name: id, ...defaultDetails(id, null), login: loginOf(id), ...fields });
const listed = { headings: ["Name", "ID"], rows: [["Sam", "S2"]] };
const sam = { id: "p", revision: 3, name: "Sam", ...defaultDetails("", null), listed, secret: "01" };
const reset = loginOf("cy", { password: "9dne-x2qa-k7mp", loginKey: "new" });

const TEAMS = {
  listed: teamOf("listed", { email: "a@example.org", seat: "4", icpcId: "", listed: { ...listed, position: 2 } }),
  mailed: teamOf("mailed", { login: loginOf("mailed", { isSelfMade: true }), division: "Open" }),
  node: teamOf("node", { login: null, organization: "Elm" }),
  edited: teamOf("edited", { login: null, name: "Renamed" }),
  cy: teamOf("cy", { login: reset }),
  pupil: teamOf("pupil", {
    name: "Sam (2)",
    login: loginOf("sam2", { issue: issueOf(sam) }),
    listed: { ...listed, position: 1 },
    person: "p",
    pseudonym: "Pupil 0123456789AB",
  }),
  "an erased": teamOf("an erased", {
    name: "Erased erased",
    unofficial: true,
    login: { username: "", password: "", isGenerated: false, issue: "retired", key: "k", loginKey: "l" },
    person: "gone",
    isErased: true,
  }),
};
const JOINED = { joined: loginOf("joined", { isSelfMade: true }), edited: loginOf("edited", { isSelfMade: true }) };
const ENTRIES = Object.entries({
  ...Object.fromEntries(Object.values(TEAMS).map((team) => [`team/${team.id}`, team])),
  ...Object.fromEntries(Object.entries(JOINED).map(([id, login]) => [`joined/${id}`, login])),
  "team/cy": teamOf("cy"),
  "reset/cy": { login: reset, replacedKeys: [null] },
  "team/dropped": null,
  "person/p": { ...sam, username: "sam2", password: PASSWORD, isGenerated: true, places: { c: { position: 1 } } },
  "person/gone": { id: "gone", revision: 4, mergedInto: null },
}).map(([key, value]) => ({ key, value: JSON.stringify(value), at: 5, by: "" }));

async function opened(disk) {
  const desk = new LwwMap(disk, () => {});
  await desk.load();
  const store = new TeamStore(desk);
  await store.earlier.follow();
  return { desk, store };
}

async function earlierDisk() {
  const disk = new MemoryStore();
  await new LwwMap(disk, () => {}).merge(ENTRIES);
  return disk;
}

function assertWhole(store) {
  assert.deepEqual(Object.fromEntries(store.records().map((team) => [team.id, team])), TEAMS);
  for (const [id, login] of Object.entries(JOINED)) assert.deepEqual(store.selfMadeLoginOf(id), login);
  assert.deepEqual([store.hasDropped("dropped"), store.personOf("gone").mergedInto], [true, null]);
}

test("earlier records: every team and login stays as it was, even after a crash at any write", async () => {
  for (let writes = 0; ; writes += 1) {
    const disk = await earlierDisk();
    let left = writes;
    const write = async (batch) => await ((left -= 1) < 0 ? assert.fail("crash") : disk.write(batch));
    const isDone = await opened({ read: async (range) => await disk.read(range), write })
      .then(async ({ store }) => await store.earlier.remove())
      .then(
        () => true,
        (error) => assert.match(error.message, /crash/),
      );
    const { store, desk } = await opened(disk);
    assertWhole(store);
    if (!isDone) continue;
    for (const { key } of ENTRIES) assert.equal(desk.get(key).value, "");
    break;
  }
});

test("earlier records: a machine that is upgraded later, or an old escrow, undoes no edit and causes no conflict", async () => {
  const [laptop, standby] = [await opened(await earlierDisk()), await opened(await earlierDisk())];
  assert.equal(laptop.desk.digest(), standby.desk.digest());
  const edited = { ...TEAMS.listed, email: "", seat: "5" };
  await laptop.store.write([edited]);
  assert.doesNotMatch(JSON.stringify(laptop.desk.entries()), /a@example/);
  assert.deepEqual(JSON.parse(laptop.desk.get("team/listed").value), edited, "0.11.0 can still finish the contest");

  for (const [to, entries] of [
    [laptop, ENTRIES],
    [laptop, standby.desk.entries()],
    [standby, laptop.desk.entries()],
  ]) {
    await to.desk.merge(entries);
    await to.store.earlier.follow();
    assert.deepEqual(to.store.recordOf("listed"), edited);
    assert.deepEqual(
      to.desk.sections().flatMap(({ section }) => section.conflicts()),
      [],
    );
  }
});

test("earlier records: an escrow has a newer login than the restored backup: it counts", async () => {
  const { desk, store } = await opened(await earlierDisk());
  await store.earlier.remove();
  const newer = { ...TEAMS.listed, login: { ...reset, username: "listed" } };
  await desk.merge([{ key: "team/listed", value: JSON.stringify(newer), at: 100, by: "" }]);
  await store.earlier.follow();
  assert.deepEqual(store.recordOf("listed"), newer);
});
