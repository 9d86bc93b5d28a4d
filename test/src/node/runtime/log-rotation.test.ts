import assert from "node:assert/strict";
import fs, { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import path from "node:path";
import { test } from "node:test";
import { LogFile } from "../../../../src/node/runtime/log-file.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { eventually } from "../../../support/eventually.ts";
import { dikast } from "../../../support/in-process.ts";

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

test("log: a viewer holds the full file on Windows: the node does not wait for it, and keeps writing", async (t) => {
  const file = path.join(await temporaryDirectory(t), "log");
  writeFileSync(file, "full\n");
  const { platform } = process;
  const wait = t.mock.method(Atomics, "wait", () => "timed-out");
  const rename = t.mock.method(fs, "renameSync", () => {
    throw Object.assign(new Error("the file is in use"), { code: "EBUSY" });
  });
  syncBuiltinESMExports();
  Object.defineProperty(process, "platform", { value: "win32" });
  try {
    new LogFile(file, 3).write("more\n");
  } finally {
    Object.defineProperty(process, "platform", { value: platform });
    rename.mock.restore();
    syncBuiltinESMExports();
  }
  assert.equal(wait.mock.callCount(), 0);
  await eventually("the line is written", () => readFileSync(file, "utf8") === "full\nmore\n");
});

test("log: it is closed during a write: no line is lost, and its descriptor is released", async (t) => {
  const file = path.join(await temporaryDirectory(t), "log");
  const close = t.mock.method(fs, "closeSync");
  syncBuiltinESMExports();
  t.after(() => {
    close.mock.restore();
    syncBuiltinESMExports();
  });
  const log = new LogFile(file);
  log.write("a");
  log.write("b");
  log.close();
  log.write("c");
  assert.equal(close.mock.callCount(), 0);
  await eventually("it is released", () => close.mock.callCount() === 1);
  log.flushSync();
  assert.match(readFileSync(file, "utf8"), /^(?:ab|ba)$/);
});

const linesOf = (...messages) =>
  messages.map((msg) => `${JSON.stringify({ level: 30, time: "2026-01-01T00:00:00Z", msg })}\n`).join("");

test("dikast log: just after a rotation: it also shows the end of the older file", async (t) => {
  const directory = await temporaryDirectory(t);
  fs.mkdirSync(path.join(directory, "log"));
  writeFileSync(path.join(directory, "log", "dikast.log.1"), linesOf("a", "b", "c"));
  writeFileSync(path.join(directory, "log", "dikast.log"), linesOf("d"));
  const { json } = await dikast(["log", "--data-dir", directory, "--lines", "3", "--json"]);
  assert.equal(json.map(({ entry }) => entry.msg).join(""), "bcd");
});
