/** A host passes a browser's login to an organizer's machine, and tells the browser what came of it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codec, hashOfText } from "../../../../protocol/model/index.ts";
import { loginRequest } from "../../../../protocol/model/login.ts";
import { assertNotErased, hasLoginsAt, isReplacedLogin, unlock } from "../../../../src/api/handlers/logins.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { Logins } from "../../../../src/node/roster/logins.ts";
import { defaultDetails, idOfKey, vaultOf } from "../../../../src/node/roster/records.ts";
import { TeamStore } from "../../../../src/node/roster/store.ts";
import { instantWaits } from "../../../support/instant-waits.ts";
import { linkedHosts } from "../../../support/linked-hosts.ts";
import { MemoryStore } from "../../../support/memory-store.ts";
import { contest, idsOf, signersNamed } from "../../../support/signers.ts";

const [HOST, LAPTOP, STANDBY] = idsOf(signersNamed("machine", 3));
const LOGIN = { username: "ada", password: "k7mp-x2qa-9dne", isGenerated: true, key: "01".repeat(32), loginKey: null };
const adaWith = (login) => ({ id: "Ada", name: "Ada", ...defaultDetails("Ada", null), login });
const requestWith = (password) =>
  codec.encode(loginRequest, { username: "ada", password, replyKey: new Uint8Array(32) });

function hall() {
  const links = linkedHosts();
  async function start(self, logins = [], options = {}) {
    const store = new TeamStore(new LwwMap(new MemoryStore(), () => {}));
    await store.write(logins.map(adaWith));
    const given = { contest, self, host: links.hostOf(self), store, open: (box) => box };
    const started = new Logins({ ...given, organizers: () => [LAPTOP, STANDBY], ...options });
    await started.serve();
    return Object.assign(started, { store });
  }
  return { ...links, start, asked: () => links.opened.splice(0).map(([, to]) => to) };
}

const nodeWith = (logins, ...teams) => ({
  state: { live: teams.length === 0 ? null : { ledger: { administration: { teams: new Map(teams.entries()) } } } },
  organizing: { logins, roster: logins.store },
});

test("login relay: connected organizers are asked first, and the next one if the first does not answer", async () => {
  const { start, asked, disconnected, opened } = hall();
  const host = await start(HOST);
  const signIn = async () => [(await host.signIn(requestWith(LOGIN.password)))?.type, asked()];
  assert.deepEqual(await signIn(), [undefined, [LAPTOP, STANDBY]]);
  await start(STANDBY, [LOGIN]);
  assert.deepEqual(await signIn(), ["accepted", [LAPTOP, STANDBY]]);
  disconnected.add(LAPTOP);
  assert.deepEqual(await signIn(), ["accepted", [STANDBY]]);
  disconnected.add(STANDBY);
  assert.deepEqual(await signIn(), ["accepted", [LAPTOP, STANDBY]]);
  await host.signIn(requestWith(""));
  assert.equal(opened[0][2], "/dikast/login/1", "released nodes ask under this name");
});

test("login relay: a machine of another contest, or one that is no longer an organizer's, checks no password", async () => {
  for (const options of [{ contest: hashOfText("another") }, { organizers: () => [STANDBY] }]) {
    const { start } = hall();
    await start(LAPTOP, [LOGIN], options);
    assert.equal(await (await start(HOST)).signIn(requestWith(LOGIN.password)), undefined);
  }
});

test("login relay: a host remembers for 2 s that there are no logins, and for good that there are some", async (t) => {
  const clock = instantWaits(t);
  const { start, asked, disconnected } = hall();
  const [host, laptop] = [await start(HOST), await start(LAPTOP, [null])];
  const offerAt = async (ms) => {
    clock.ms = ms;
    return [await host.areOffered(), asked()];
  };
  assert.deepEqual(await offerAt(0), [false, [LAPTOP]]);
  await laptop.store.write([{ ...adaWith(LOGIN), id: "Ben" }]);
  assert.deepEqual(await offerAt(2000), [false, []]);
  disconnected.add(LAPTOP).add(STANDBY);
  assert.deepEqual(await offerAt(2001), [false, []], "opening the page does not wait for a machine to be dialled");
  disconnected.clear();
  assert.deepEqual(await offerAt(4002), [true, [LAPTOP]]);
  assert.deepEqual(await offerAt(60_000), [true, []]);
});

test("logins are offered if the log has an enrolled team, or if the organizer's machine has logins", async () => {
  for (const [teams, areOffered, expected] of [
    [[{}, { enrolled: true }], false, true],
    [[{}], false, false],
    [[], false, false],
    [[], true, true],
  ])
    assert.equal(await hasLoginsAt(nodeWith({ areOffered: async () => areOffered }, ...teams)), expected);
});

test("unlocking: the organizer's answer reaches the browser as its keys, or as an error that says what to do", async (t) => {
  instantWaits(t);
  const { start } = hall();
  const node = nodeWith(await start(HOST));
  const signIn = (password) => unlock(node, null, requestWith(password));
  await assert.rejects(signIn("guess"), { code: "DIKAST_NO_SAGE", message: /organizer's machine is not responding/ });
  const laptop = await start(LAPTOP, [LOGIN]);
  const { box } = await laptop.signIn(requestWith(LOGIN.password));
  const unlocked = await signIn(LOGIN.password);
  assert.deepEqual([unlocked.from, [...unlocked.box]], ["organizer", [...box]]);
  for (let guess = 0; guess < 5; guess += 1)
    await assert.rejects(signIn("guess"), { code: "DIKAST_WRONG_LOGIN", message: /username or the password is wrong/ });
  await assert.rejects(signIn("guess"), {
    code: "DIKAST_LOGIN_LOCKED",
    message: "too many wrong passwords; try again in 30 seconds",
    details: { waitSeconds: 30 },
  });
});

test("unlocking: the log's vault is handed out, unless this machine knows that its password was reset", async () => {
  const laptop = await hall().start(LAPTOP, [LOGIN]);
  const { vault } = vaultOf(contest, LOGIN);
  const logged = { id: "Ada", revision: laptop.store.revisionOf("Ada"), vault };
  const open = (team, locator = vault.locator) =>
    unlock(nodeWith(laptop, { id: "Ben" }, team), locator, requestWith("guess")).catch(({ code }) => code);
  const unlocked = { from: "vault", box: vault.box };
  assert.deepEqual([await open(logged), await open(logged, hashOfText("other"))], [unlocked, "DIKAST_WRONG_LOGIN"]);
  await laptop.store.write([{ ...adaWith(LOGIN), name: "Ada L." }]);
  assert.deepEqual(await open(logged), unlocked, "a new name leaves the password as it is");
  await laptop.store.write([adaWith({ ...LOGIN, password: "2222-3333-4444" })]);
  assert.equal(await open(logged), "DIKAST_WRONG_LOGIN");
  assert.deepEqual(await open({ ...logged, revision: laptop.store.revisionOf("Ada") }), unlocked);
  assert.deepEqual(await open({ ...logged, id: "a team that this machine has not heard of" }), unlocked);
});

test("a reset that the log lacks replaces the old login only at a machine that can still log it", async () => {
  const loginKey = "02".repeat(32);
  for (const [self, login, replaced] of [
    [LAPTOP, { ...LOGIN, loginKey }, [true, false]],
    [HOST, { ...LOGIN, loginKey }, [false, false]],
    [LAPTOP, LOGIN, [false, false]],
    [LAPTOP, null, [false, false]],
  ]) {
    const node = nodeWith(await hall().start(self, [login]));
    assert.deepEqual(
      [undefined, idOfKey(loginKey)].map((key) => isReplacedLogin(node, "Ada", key)),
      replaced,
    );
  }
});

test("an erased contestant's key is refused, even if it never had a login", async () => {
  const laptop = await hall().start(LAPTOP, [null]);
  const node = nodeWith(laptop);
  for (const team of ["Ada", "unknown"]) assertNotErased(node, team);
  await laptop.store.write([{ ...adaWith(null), isErased: true }]);
  assert.equal(isReplacedLogin(node, "Ada", undefined), true);
  assert.throws(() => assertNotErased(node, "Ada"), { code: "DIKAST_NOT_A_GUEST", message: /have erased/ });
});
