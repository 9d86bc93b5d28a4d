import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { temporaryDirectory } from "../support/directories.ts";
import { dikast } from "../support/in-process.ts";

test("similar: a template that cannot be used: it says so", async (t) => {
  const cwd = await temporaryDirectory(t);
  await writeFile(path.join(cwd, "README"), "Start here.");
  const { exitCode, stderr } = await dikast(["similar", ".", "--template", "README", "startr.py"], { cwd });
  assert.equal(exitCode, 2);
  assert.match(stderr, /README is not used.*startr\.py does not exist/s);
});
