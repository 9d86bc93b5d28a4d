/** The README's two commands in a clone of HEAD, as an ordinary user of a Debian with only Git, Node and npm. */
import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { test } from "node:test";
import { NPM_SETTINGS } from "../install/npm-settings.ts";
import { lacking, succeeds, workFolder } from "./machines.ts";
import { cleanDebian, userWithClone } from "./user-with-clone.ts";

const VERSIONS = [
  // An early Node 18, with the npm that Node 18 first came with.
  { node: "18.3", npm: 8 },
  { node: 26, npm: 12 },
];

for (const versions of VERSIONS) {
  test(`a fresh clone: Node ${versions.node}, npm ${versions.npm}`, {
    skip: lacking("mmdebstrap", "micromamba", "git"),
  }, async (t) => {
    const work = workFolder();
    // Deleting both clones can take longer than the test runner gives a process to exit.
    t.after(async () => await rm(work, { recursive: true, force: true }));
    const { online, offline } = await userWithClone(versions, work, await cleanDebian());
    const machine = await succeeds(offline("id -u && node -v && npm -v && ! command -v cc && ! test -e ../shared"));
    assert.match(machine.stdout, new RegExp(`^1000\nv${versions.node}\\..*\n${versions.npm}\\.`));
    await succeeds(offline('bin/dikast --version && ln -s "$PWD/bin/dikast" ~/link && ~/link --version'));
    // This installation also fills npm's cache, so that the two commands can repeat it without a network.
    await succeeds(
      online(`echo '${NPM_SETTINGS.join("\n")}' >~/unusual && npm test --globalconfig ~/unusual -- --list`),
    );
    await succeeds(offline("git clean -xdfq && rm -rf ~/.cache"));

    await t.test("npm start -- --once", async () => {
      const { stdout, stderr } = await succeeds(offline("npm start -- --once"));
      assert.match(stdout, /all \d+ scoreboards match/);
      assert.doesNotMatch(stderr, /Warning:|npm (warn|err)/i);
    });
    await t.test("npm test", async () => {
      const summary = (await succeeds(offline("npm test"))).stdout.trim().split("\n").at(-1);
      assert.match(summary, /^\d{4,} passed, 0 failed/);
      t.diagnostic(summary);
    });
    assert.equal((await succeeds(offline("git status --porcelain"))).stdout, "");
  });
}
