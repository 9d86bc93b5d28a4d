/** A guest who joined by name gets back in with a password. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createClass } from "../../../src/classroom/store/editing/index.ts";
import { editRegistry, put } from "../../../src/classroom/store/index.ts";
import { toBase64 } from "../../../protocol/model/base64.ts";
import { sealPayload } from "../../../protocol/model/index.ts";
import { passwordOfKey } from "../../../protocol/model/login.ts";
import { newKey, secretBytes } from "../../../src/guest-client/key.ts";
import { depositKey, unlockKey } from "../../../src/guest-client/login.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const WRONG = { code: "DIKAST_WRONG_LOGIN" };

async function hostOf({ node, browserOf }) {
  const { call } = await browserOf(guestNamed("visitor"));
  const sealed = (bytes) => toBase64(sealPayload(node.id, bytes, secretBytes));
  return { contest: { id: node.contest }, readers: () => [node.id], sealed, ask: call };
}

async function joined(t) {
  const room = await memoryNode(t, "name: Club\nproblems: [sum]\nevaluators: organizers\n");
  const [key, host] = [newKey(), await hostOf(room)];
  const signer = { ...key.signer, secret: key.secret };
  await (await room.browserOf(signer)).register("Team Red");
  await depositKey(host, key);
  const signIn = async (name, password, at = host) => (await unlockKey(at, newKey(), name, password)).key;
  return { room, host, signer, signIn, password: passwordOfKey(room.node.contest, key.secret) };
}

test("guest's password: it works with the name, also after a renaming and a restart, and the organizer sees it", async (t) => {
  const { room, signer, signIn, password } = await joined(t);
  assert.equal((await signIn(" team red", password.toUpperCase().replaceAll("-", ""))).signer.id, signer.id);
  await room.start();
  await room.call("roster-edit", { teams: [signer.id], name: "Crimson" });
  assert.equal((await room.call("roster")).teams[0].guestPassword, password);
  const host = await hostOf(await room.restart());
  for (const name of ["Team Red", "Crimson"]) assert.equal((await signIn(name, password, host)).signer.id, signer.id);
});

test("guest's password: a name alone, and a key that has not registered, get nothing", async (t) => {
  const { host, signIn, password } = await joined(t);
  for (const guess of ["", "Team Red", "aaaa-bbbb-cccc"]) await assert.rejects(signIn("Team Red", guess), WRONG);
  await assert.rejects(signIn("Team Blue", password), WRONG);
  for (const secret of [secretBytes(32), new Uint8Array(32), new Uint8Array(32).fill(255)])
    await assert.rejects(depositKey(host, { ...newKey(), secret }), WRONG);
});

for (const hasStarted of [true, false])
  test(`guest's password: reset ${hasStarted ? "after" : "before"} the start: only the new one works`, async (t) => {
    const { room, host, signer, signIn, password } = await joined(t);
    if (hasStarted) await room.start();
    const { team } = await room.call("roster-reset", { team: signer.id });
    await assert.rejects(depositKey(host, { ...newKey(), secret: signer.secret }), WRONG);
    await assert.rejects(signIn("Team Red", password), WRONG);
    assert.equal((await signIn("Team Red", team.password)).signer.id, hasStarted ? signer.id : team.id);
    if (!hasStarted) await room.start();
    await room.until("the log has the login", () => room.node.state.live.ledger.administration.teams.has(team.id), 100);
    assert.equal((await room.browserOf(signer)).entered.name, null);
    assert.deepEqual(
      (await room.call("roster")).teams.map(({ name }) => name),
      ["Team Red"],
    );
    assert.equal((await host.ask("invitation", {})).hasLogins, false, "newcomers still get the form for a name");
    assert.equal((await room.call("roster-file")).text, null, "going back to the draft brings no roster");
  });

test("guest's password: the guest is erased: the key and the password go too", async (t) => {
  const { room, signIn, signer, password } = await joined(t);
  const { desk } = room.node.organizing;
  await room.start();
  await room.settle(
    editRegistry(room.dataDirectory, (registry) => {
      registry.contests.set(room.node.contest, createClass(registry, "9A", "class").id);
      registry.teams.set(signer.id, "erased");
      put(registry.people, { id: "erased", revision: 0, mergedInto: null });
    }),
  );
  await assert.rejects(signIn("Team Red", password), WRONG);
  assert.doesNotMatch(JSON.stringify(desk.entries()), new RegExp(`${password}|Team Red`));
});

test("guest's password: all logins are reset after a lock-out: the copy that a standby held no longer works", async (t) => {
  const { room, signIn, signer, password } = await joined(t);
  await room.start();
  assert.equal((await room.call("roster-reset-all")).count, 1);
  await assert.rejects(signIn("Team Red", password), WRONG);
  const [team] = (await room.call("roster")).teams;
  assert.equal((await signIn("Team Red", team.password)).signer.id, signer.id);
});

test("guest's password: all logins of a large roster are reset: that takes a few blocks, and not one for each", async (t) => {
  const { room } = await joined(t);
  for (let index = 0; index < 20; index += 1) await room.enroll(`Team${index}`);
  await room.start();
  const passwords = async () => (await room.call("roster")).teams.map(({ password }) => password);
  const [before, { blocks }] = [await passwords(), room.node.status()];
  assert.equal((await room.call("roster-reset-all")).count, 21);
  assert.ok((await passwords()).every((password) => password && !before.includes(password)));
  assert.ok(room.node.status().blocks - blocks <= 5, `it took ${room.node.status().blocks - blocks} blocks`);
});
