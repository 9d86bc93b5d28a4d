/** The copies of files that dikast overwrites. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { Command } from "commander";
import { keepReplacedFiles } from "../../../bin/support/replacing.ts";
import { writeSamples } from "../../../bin/support/sample-files.ts";
import { clearReplaced, keepCopy, keepingReplaced } from "../../../system/files/replaced/index.ts";
import { setupRig } from "../../src/setup/rig.ts";
import { temporaryDirectory } from "../../support/directories.ts";

const copiesOf = (cwd, name) =>
  globSync(`replaced-files/**/${name}`, { cwd })
    .sort()
    .map((file) => readFileSync(path.join(cwd, file), "utf8"));

test("a repeated export keeps the first file and the latest ones, until they are cleared", async (t) => {
  const root = await temporaryDirectory(t);
  const file = path.join(root, "list.csv");
  await writeFile(file, "mine");
  const command = new Command("grades").option("--out <file>").option("--data-dir <folder>").option("--json");
  await keepReplacedFiles(command, command.parse(["--out", file, "--data-dir", root, "--json"], { from: "user" }));
  t.mock.timers.enable({ apis: ["Date"], now: Date.now() });
  const texts = Array.from({ length: 22 }, (_, index) => String(index));
  for (const text of texts) {
    t.mock.timers.tick(1000);
    await writeFile(file, text);
    await keepCopy(root, file);
  }
  assert.deepEqual(copiesOf(root, "list.csv"), ["mine", ...texts.slice(2)]);
  await clearReplaced(root);
  assert.deepEqual(copiesOf(root, "list.csv"), []);
});

test("a download keeps only the samples that differ", async (t) => {
  const root = await temporaryDirectory(t);
  const folder = path.join(root, "work");
  const files = ["in", "ans"].map((extension) => ({ path: `data/sample/1.${extension}`, bytes: btoa("1") }));
  await writeSamples(folder, "A", files);
  await writeFile(path.join(folder, "A", "test", "sample-1.in"), "mine");
  await keepingReplaced(root, folder, async () => await writeSamples(folder, "A", files));
  assert.deepEqual(copiesOf(root, "sample-*"), ["mine"]);
});

test("editing a draft keeps its settings", async (t) => {
  const rig = await setupRig(t);
  const before = readFileSync(path.join((await rig.making()).folder, "contest.yaml"), "utf8");
  await rig.ask("set-setting", { key: "name", value: "Autumn" });
  assert.deepEqual(copiesOf(rig.home, "contest.yaml"), [before]);
});
