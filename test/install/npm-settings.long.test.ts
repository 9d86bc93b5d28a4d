/** Every supported kind of npm, with tiny packages from a registry on loopback or a local repository. */
import assert from "node:assert/strict";
import { appendFileSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { ROOT, tool } from "../../scripts/release/tools.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { startWith, succeeds } from "../deployment/machines.ts";
import { NPM_SETTINGS } from "./npm-settings.ts";
import { npmCommand, tinyClone, write } from "./tiny-clone.ts";
import { NPM_MAJORS } from "./versions.ts";

const version = "1.0.0";

for (const npm of NPM_MAJORS) {
  test(`launcher: npm ${npm} with unusual settings: everything is installed once, from the user's registry`, async (t) => {
    const clone = await tinyClone(t, npm);
    appendFileSync(path.join(clone.home, ".npmrc"), NPM_SETTINGS.join("\n"));
    const first = await succeeds(clone.npm(["start"], { NODE_ENV: "production" }));
    assert.match(first.stdout, /library 1.0.0 with nested 1.0.0/);
    assert.deepEqual(clone.installed(), ["@esbuild", "bundler", "library", "orphan"]);
    assert.equal((await succeeds(clone.dikast())).stderr, "");
  });

  test(`installation guide: npm ${npm} accepts the command for a Git URL`, async (t) => {
    const home = await temporaryDirectory(t);
    const cwd = path.join(home, "repository");
    write(cwd, { "package.json": { name: "tiny", version } });
    for (const step of ["init -b package", "add .", "-c user.name=test -c user.email=test@localhost commit -m built"])
      await tool("git", step.split(" "), { cwd });
    const guide = readFileSync(path.join(ROOT, "docs/guides/installation.md"), "utf8");
    const args = /^npm (install .*git\+URL#package)$/m.exec(guide)[1].split(" ");
    const command = [...(await npmCommand(npm)), ...args.map((arg) => arg.replace("URL", `file://${cwd}`))];
    await succeeds(
      startWith(home, [...command, "--prefix", home, "--offline", "--no-update-notifier"], {
        HOME: home,
        PATH: process.env.PATH,
      }),
    );
    assert.match(readFileSync(path.join(home, "lib/node_modules/tiny/package.json"), "utf8"), /"tiny"/);
  });
}
