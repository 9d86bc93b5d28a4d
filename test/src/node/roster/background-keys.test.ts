/** Keys are derived from passwords on other threads, and a roster's vaults hold up no edit. */
import assert from "node:assert/strict";
import crypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { test } from "node:test";
import { codec } from "../../../../protocol/model/index.ts";
import { loginRequest } from "../../../../protocol/model/login.ts";
import { callClassOperation } from "../../../../src/classroom/operations/operations.ts";
import { readRegistry } from "../../../../src/classroom/store/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { memoryNode } from "../../../support/memory-node.ts";

const YAML = "name: Round\nevaluators: organizers\n";

function countKeysOnMainThread(t) {
  const { mock } = t.mock.method(crypto, "pbkdf2Sync");
  syncBuiltinESMExports();
  t.after(() => {
    mock.restore();
    syncBuiltinESMExports();
  });
  return () => mock.callCount();
}

const upload = (text) => ({ files: [{ name: "teams.csv", bytes: btoa(text) }] });

test("background keys: a roster of several commands: an edit at the start overtakes its vaults", async (t) => {
  const count = countKeysOnMainThread(t);
  const { node, call, start, until } = await memoryNode(t, YAML);
  const names = Array.from({ length: 700 }, (_, index) => `Team ${index + 1000}`);
  await call("import-roster", upload(`Name\n${names.join("\n")}\n`));
  const [{ id }] = (await call("roster", { search: names.at(-1) })).teams;
  await start();

  const { teams, orders } = node.state.live.ledger.administration;
  await call("roster-edit", { teams: [id], name: "Larks" });
  assert.equal(teams.get(id)?.displayName, "Larks");
  assert.ok(teams.size < names.length, "the edit has waited for all vaults");

  await until("all vaults are logged", () => !node.organizing.roster.isPublishing);
  assert.equal([...teams.values()].filter(({ vault }) => vault !== undefined).length, names.length);
  assert.equal(orders.flatMap(({ action }) => action.teams ?? []).length, names.length);
  assert.equal(teams.get(id).displayName, "Larks");
  assert.equal(count(), 0);
});

test("background keys: chosen passwords: imports and sign-ins derive none here, and parallel guesses count", async (t) => {
  const count = countKeysOnMainThread(t);
  const { node, call, settle } = await memoryNode(t, YAML);
  await call("import-roster", upload("Name,Password\nAda Byron,plum-harbour\nBo Lind,pear-lantern\n"));
  await call("import-roster", upload("Name,Password\nAda Byron,fig-meadow-9\nBo Lind,pear-lantern\n"));
  const [{ username }] = (await call("roster", { search: "Ada" })).teams;
  const signIn = async (password) => {
    const request = codec.encode(loginRequest, { username, password, replyKey: new Uint8Array(32) });
    return (await node.organizing.logins.signIn(node.state.config.letterBox.seal([node.id], request))).type;
  };
  const together = async (...passwords) => await settle(Promise.all(passwords.map(signIn)));
  assert.deepEqual(await together(...Array(7).fill("fig-meadow-9")), Array(7).fill("accepted"));
  assert.deepEqual(await together("plum-harbour", "b", "c", "d", "e", "fig-meadow-9"), [
    ...Array(5).fill("wrong"),
    "locked",
  ]);
  assert.equal(count(), 0);
});

test("background keys: a class list with chosen passwords, and no usernames: none is derived here", async (t) => {
  const count = countKeysOnMainThread(t);
  const host = { options: { root: await temporaryDirectory(t) } };
  const list = upload("Name,Password\nCy Young,elm-harbour\nDi Moss,oak-lantern\n");
  await callClassOperation(host, "import-class", { ...list, newName: "9A" });
  assert.deepEqual([readRegistry(host.options.root).people.size, count()], [2, 0]);
});
