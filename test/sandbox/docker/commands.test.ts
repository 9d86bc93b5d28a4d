/**
 * The shell commands that containers run for libraries and named files, run by this machine's shell on our own scripts.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { closeSync, mkdirSync, openSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import {
  compilingWithLibrary,
  LIBRARY_TAR,
  runningWithFileIo,
  shell,
  tarOf,
} from "../../../sandbox/docker/commands.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { NEEDS_LINKS } from "../../support/links.ts";

const options = { skip: process.platform !== "linux" && "containers run Linux" };
const withLinks = { skip: options.skip || NEEDS_LINKS.skip };

for (const [script, status, stdout] of [
  ["echo debug; cat sum.in own >sum.out", 0, "1 2\nfile\n"],
  ["cat; exit 3", 3, "1 2\n"],
] as const) {
  test(`docker: named files, a program that does "${script}": its output and exit code`, withLinks, async (t) => {
    const root = await temporaryDirectory(t);
    const [work, scratch] = [path.join(root, "work"), path.join(root, "scratch")];
    for (const folder of [work, scratch]) mkdirSync(folder);
    writeFileSync(path.join(work, "own"), "file\n");
    writeFileSync(path.join(root, "input"), "1 2\n");
    const input = openSync(path.join(root, "input"), "r");
    const [program = "", ...args] = runningWithFileIo(shell(script), { input: "sum.in", output: "sum.out" }, scratch);
    const ran = spawnSync(program, args, { cwd: work, stdio: [input, "pipe", "pipe"], encoding: "utf8" });
    closeSync(input);
    assert.deepEqual([ran.status, ran.stdout, ran.stderr], [status, stdout, ""]);
  });
}

test("docker: a library with a long path: unpacked where the compiler searches", options, async (t) => {
  const cwd = await temporaryDirectory(t);
  const name = `${"deep/".repeat(30)}a.h`;
  writeFileSync(path.join(cwd, LIBRARY_TAR), tarOf([{ name: `library/${name}`, bytes: Buffer.from("int a;") }]));
  const [program = "", ...args] = compilingWithLibrary(shell(`cat "$CPLUS_INCLUDE_PATH/${name}"`), false);
  const ran = spawnSync(program, args, { cwd, encoding: "utf8" });
  assert.deepEqual([ran.stdout, ran.stderr], ["int a;", ""]);
});
