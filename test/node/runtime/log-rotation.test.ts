import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { LogFile } from "../../../src/node/runtime/log-file.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";

test("log: it outgrows its limit while the node runs: it rotates, and one older file is kept", async (t) => {
  const directory = await temporaryDirectory(t);
  const read = (name) => readFileSync(path.join(directory, name), "utf8");
  const log = new LogFile(path.join(directory, "log"), 3);
  for (const line of ["1\n", "2\n", "3\n", "4\n", "5\n"]) {
    log.write(line);
    await eventually("the line is written", () => read("log").endsWith(line));
  }
  assert.deepEqual(readdirSync(directory).sort().map(read), ["5\n", "3\n4\n"]);
});
