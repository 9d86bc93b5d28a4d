import assert from "node:assert/strict";
import { readdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { nameIn } from "../../../src/guest-client/index.ts";
import { openTeamLogin } from "../../../src/host/team-login.ts";
import { temporaryDirectory } from "../../support/directories.ts";

test("team login: signing out forgets the key, but keeps undelivered submissions", async (t) => {
  const directory = await temporaryDirectory(t);
  const contest = "a".repeat(64);
  const login = await openTeamLogin({ contest }, directory);
  const storage = {
    [nameIn(contest, "key")]: "the secret key",
    [nameIn(contest, "unlogged")]: "1",
    [nameIn(contest, "unlogged/1")]: "the signed program",
  };
  await writeFile(path.join(directory, "login.json"), JSON.stringify({ address: null, name: "Bo", storage }));
  login.signOut();
  const texts = await Promise.all(
    (await readdir(directory)).map((name) => readFile(path.join(directory, name), "utf8")),
  );
  assert.match(texts.join(), /the signed program/);
  assert.doesNotMatch(texts.join(), /the secret key/);
  assert.equal((await openTeamLogin({ contest }, directory)).team, null);
});
