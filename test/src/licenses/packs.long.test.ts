import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { sourceFolder } from "../../../sandbox/packs/recipes/jvm/jdk.ts";
import { writeLicenses } from "../../../src/licenses/index.ts";
import { testPack } from "../../sandbox/packs/test-pack.ts";
import { temporaryDirectory } from "../../support/directories.ts";

test("licences: the Java pack names and carries the source code of every change to OpenJDK", async (t) => {
  const folder = await temporaryDirectory(t);
  writeLicenses(folder, [(await testPack("java")).path]);
  const read = (name) => readFileSync(path.join(folder, "java", name), "utf8");
  assert.match(read("SOURCES.txt"), /openjdk\/jdk21u[^]*PATCHES\.txt/);
  assert.match(read("PATCHES.txt"), /modified OpenJDK/);
  const patches = globSync("**/*.java", { cwd: sourceFolder("") }).filter((name) => !name.includes("kotlinc"));
  assert.notEqual(patches.length, 0);
  for (const name of patches) assert.equal(read(`patches/${name}`), readFileSync(sourceFolder(name), "utf8"));
});
