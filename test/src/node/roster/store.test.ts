/** Two organizers' machines edit one team while they cannot reach each other. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { defaultDetails } from "../../../../src/node/roster/records.ts";
import { TeamStore } from "../../../../src/node/roster/store.ts";
import { isSamePassword } from "../../../../src/node/roster/verifiers.ts";
import { MemoryStore } from "../../../support/memory-store.ts";

const login = { username: "ada", password: "leaked", isGenerated: false, key: "01", loginKey: null };
const TEAM = { id: "ada", name: "Ada", ...defaultDetails("Ada", null), login };

const PASSWORDS = ["leaked", "new 1", "new 2", "first", "second", "third"];
const passwordOf = (team) => PASSWORDS.find((each) => isSamePassword(each, team.login.password));

async function twoMachines() {
  let now = 1000;
  const maps = [0, 1].map(
    () =>
      new LwwMap(
        new MemoryStore(),
        () => undefined,
        () => (now += 1),
      ),
  );
  const stores = maps.map((map) => new TeamStore(map));
  const meet = async () => {
    await Promise.all([maps[0].merge(maps[1].entries()), maps[1].merge(maps[0].entries())]);
    for (const store of stores) await store.follow();
    return stores.map((store) => store.records().map((team) => `${team.name}: ${passwordOf(team)}`)[0]);
  };
  await stores[0].write([TEAM]);
  await meet();
  return { maps, stores, meet };
}

const withPassword = (password) => ({ ...TEAM, login: { ...login, password, loginKey: `key of ${password}` } });
const isLogged = (id) => id === "ada";
const rename = async (store, name) => await store.write([{ ...store.records()[0], name }]);

test("a later edit on the other machine does not bring an old password back", async () => {
  const { stores, meet } = await twoMachines();
  for (const round of [1, 2]) {
    await stores[0].write([withPassword(`mistyped ${round}`)]);
    await stores[0].write([withPassword(`new ${round}`)]);
    await rename(stores[1], `Ada ${round}`);
    assert.deepEqual(await meet(), Array(2).fill(`Ada ${round}: new ${round}`));
  }
});

test("two resets: the later one counts on both machines, with its own login key", async () => {
  const { stores, meet } = await twoMachines();
  await stores[0].write([withPassword("first")]);
  await stores[1].write([withPassword("second")]);
  assert.deepEqual(await meet(), ["Ada: second", "Ada: second"]);
  assert.equal(stores[0].recordOf("ada").login.loginKey, "key of second");
});

test("an address is removed while the other machine gives a seat: both count, and the log gets a newer revision", async () => {
  const { maps, stores, meet } = await twoMachines();
  const edit = async (index, change) => await stores[index].write([{ ...stores[index].recordOf("ada"), ...change }]);
  await edit(0, { email: "ada@example.org" });
  await meet();
  await edit(0, { email: "" });
  await edit(1, { seat: "4" });
  const logged = Math.max(...stores.map((store) => store.revisionOf("ada")));
  await meet();
  for (const [index, store] of stores.entries()) {
    assert.partialDeepStrictEqual(store.recordOf("ada"), { email: "", seat: "4" });
    assert.ok(store.revisionOf("ada") > logged);
    assert.doesNotMatch(JSON.stringify(maps[index].entries()), /example\.org/);
  }
});

test("a reset before the start gives the same person a new team, so an edit elsewhere still counts", async () => {
  const { maps, stores, meet } = await twoMachines();
  const seated = { ...TEAM, room: "1", seat: "4", externalId: "S1" };
  await stores[0].write([seated]);
  await meet();
  await stores[0].write([{ ...seated, id: "new", login: { ...login, password: "first", key: "02" } }], ["ada"]);
  await stores[0].write(
    [{ ...stores[0].recordOf("new"), id: "newer", login: { ...login, password: "second", key: "03" } }],
    ["new"],
  );
  await stores[1].write([{ ...seated, name: "Ada L.", room: "2" }]);
  assert.deepEqual(await meet(), Array(2).fill("Ada L.: second"));
  for (const [index, store] of stores.entries()) {
    assert.deepEqual(
      store.records().map(({ id, room, seat }) => [id, room, seat, store.hasDropped("ada")]),
      [["newer", "2", "4", true]],
    );
    assert.deepEqual(maps[index].section("participation").conflicts(), []);
  }
  await stores[0].write([], ["newer"]);
  assert.doesNotMatch(JSON.stringify(maps[0].entries()), /S1|Ada/);
});

test("the log's team beats a reset's new one, in whichever order the other machine's records arrive", async () => {
  for (const order of [
    ["participation/ada", "participation/new", "people/ada"],
    ["participation/new", "people/ada", "participation/ada"],
    ["people/ada", "participation/new", "participation/ada"],
  ]) {
    const { maps, stores, meet } = await twoMachines();
    await stores[1].write([{ ...TEAM, id: "new", login: { ...login, password: "first", key: "02" } }], ["ada"]);
    for (const key of order) {
      await maps[0].merge([maps[1].get(key)]);
      assert.equal(stores[0].isDouble("new", isLogged), key === "participation/new");
      await stores[0].returnToLog(stores[0].all().keys(), isLogged);
    }
    assert.deepEqual(await meet(), ["Ada: first", "Ada: first"]);
    for (const store of stores) {
      const teams = store.records().map(({ id, login }) => [id, login.key, login.loginKey !== null]);
      assert.deepEqual(teams, [["ada", "01", true]]);
    }
  }
});

test("a removed team leaves no password behind", async () => {
  const { maps, stores } = await twoMachines();
  await stores[0].write([withPassword("k7mp-x2qa-9dne")]);
  await stores[0].write([], ["ada"]);
  assert.doesNotMatch(JSON.stringify(maps[0].entries()), /k7mp|Ada/);
});
