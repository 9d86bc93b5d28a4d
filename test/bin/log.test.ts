import assert from "node:assert/strict";
import { appendFile, mkdir, rename, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { pino } from "pino";
import { loadSettings } from "../../src/node/config/index.ts";
import { settingsOf } from "../../bin/support/options.ts";
import { start } from "../support/command.ts";
import { dikast } from "../support/in-process.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { eventually } from "../support/eventually.ts";
import { openWorld } from "../support/world/index.ts";

const SETTLED = {
  type: "verdict-settled",
  submission: "ab".repeat(32),
  submitter: "16Uiu2HAmAda",
  problem: "sum",
  attempt: 1,
  cluster: 0,
  verdict: "AC",
  scoreMicros: 1_000_000,
  voters: ["16Uiu2HAmBob"],
  tookMs: 1500,
};

/** As a node writes it. */
function logged(): string {
  const lines: string[] = [];
  const options = { level: "debug", base: { pid: 1, node: "abc" }, timestamp: pino.stdTimeFunctions.isoTime };
  const logger = pino(options, { write: (line) => void lines.push(line) });
  logger.debug({ peer: "x" }, "peer connected");
  logger.info(SETTLED, SETTLED.type);
  logger.warn({ from: "\u001b[31mme", code: "too-large" }, "message rejected");
  logger.error({ err: new Error("the disk has gone") }, "the store did not end in order");
  return lines.join("");
}

test("dikast log: notices in words, others with their fields, nothing that a terminal obeys", async (t) => {
  const directory = await temporaryDirectory(t);
  await mkdir(path.join(directory, "log"));
  await writeFile(path.join(directory, "log", "dikast.log"), `${logged()}{"level":30,"cut`);
  const { stdout, exitCode } = await dikast(["log", "--data-dir", directory]);
  const [settled = "", rejected = "", failed = "", ...more] = stdout.trimEnd().split("\n");
  assert.deepEqual([exitCode, more], [0, []]);
  assert.match(settled, /^\d\d:\d\d:\d\d AC for .* on sum \(abababab\): cluster 0, signed by .*, 1\.5 s$/);
  assert.match(rejected, /warn message rejected {2}from=\ufffd\[31mme code=too-large$/);
  assert.match(failed, /error the store did not end in order: the disk has gone$/);
  const urgent = await dikast(["log", "--data-dir", directory, "--level", "warn", "--lines", "1", "--json"]);
  assert.deepEqual(
    urgent.json.map(({ type, entry }) => [type, (entry as { readonly msg: string }).msg]),
    [["log", "the store did not end in order"]],
  );
});

test("dikast log --watch: it prints new lines, or one sentence if there is no log", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  const without = await dikast(["log", "--data-dir", directory]);
  assert.deepEqual([without.exitCode, without.stderr.includes("there is no log at")], [1, true]);
  await mkdir(path.join(directory, "log"));
  const file = path.join(directory, "log", "dikast.log");
  await writeFile(file, logged());
  const following = start(["log", "--watch", "--lines", "1", "--data-dir", directory]);
  await eventually("the last line", () => following.stdout().includes("the disk has gone"));
  await appendFile(file, '{"level":30,"time":"2026-01-01T00:00:00Z","msg":"the node é');
  await appendFile(file, 'nds"}\n');
  await eventually("the next one", () => following.stdout().includes("the node énds\n"));
  await appendFile(file, '{"level":30,"time":"2026-01-01T00:00:00Z","msg":"before the rotation"}\n');
  await rename(file, `${file}.1`);
  await writeFile(file, '{"level":30,"time":"2026-01-01T00:00:00Z","msg":"after the rotation"}\n');
  await eventually("the new file", () => following.stdout().includes("after the rotation"));
  assert.match(following.stdout(), /before the rotation/);
  following.process.kill("SIGKILL");
  await following.ended;
});

test("--port: a port of all addresses; a port in dikast.yaml too", async (t) => {
  const dataDir = await temporaryDirectory(t);
  assert.deepEqual((await settingsOf({ dataDir, port: "9000" })).listen, ["/ip4/0.0.0.0/tcp/9000"]);
  await assert.rejects(settingsOf({ dataDir, port: "9000", listen: "none" }), { exitCode: 2 });
  await assert.rejects(settingsOf({ dataDir, port: "70000" }), /--port must be .* not "70000"/);
  await writeFile(path.join(dataDir, "dikast.yaml"), "listen: 9001\n");
  const sources = { flags: { dataDirectory: dataDir }, environment: {}, workingDirectory: dataDir };
  assert.deepEqual((await loadSettings(sources)).listen, ["/ip4/0.0.0.0/tcp/9001"]);
});
