import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, it } from "node:test";
import { MAIN } from "../support/main.ts";

function sim(...args: readonly string[]): { readonly status: number | null; readonly lines: readonly string[] } {
  const { status, stdout } = spawnSync(process.execPath, [MAIN, "sim", ...args], { encoding: "utf8" });
  return { status, lines: stdout.trim().split("\n") };
}

const CAMPAIGN = ["test", "--from", "3", "--json"];

describe("bin: sim", () => {
  it("test, seeds that hold: exit 0, the last line is the summary", () => {
    const { status, lines } = sim(...CAMPAIGN, "--seeds", "2", "--twice");
    const summary = JSON.parse(lines.at(-1) ?? "");
    assert.equal(status, 0);
    assert.deepEqual([summary.type, summary.seeds, summary.failed], ["summary", 2, 0]);
    assert.ok(summary.virtualHours > 0 && summary.compression > 0);
    assert.ok(Object.keys(summary.faults).length > 0 && Object.keys(summary.sometimes).length > 0);
  });

  it("test, a broken protocol: exit 1, the seed with its replay, shrunk to at most ten faults", () => {
    const args = ["--seeds", "50", "--failures", "1", "--mutant", "commit-without-majority"];
    const { status, lines } = sim(...CAMPAIGN, ...args);
    // Seeds run side by side, so a second one may fail too. Only the first failure is shrunk.
    const failure = lines.map((line) => JSON.parse(line)).find(({ shrunk }) => shrunk !== undefined);
    assert.equal(status, 1);
    assert.equal(failure.type, "failure");
    assert.equal(failure.replay, `dikast sim replay ${failure.seed} --mutant commit-without-majority --shrink`);
    assert.ok(failure.shrunk.faults.length <= 10);
  });

  it("test, interrupted: the running seeds finish, and the summary counts the rest", {
    skip: process.platform === "win32" && "a signal would kill it",
  }, async () => {
    const child = spawn(process.execPath, [MAIN, "sim", ...CAMPAIGN, "--seeds", "5000"], { stdio: "pipe" });
    let output = "";
    child.stdout.on("data", (data: Buffer) => {
      // The first line shows that it is listening.
      if (output === "") child.kill("SIGINT");
      output += data.toString();
    });
    const status = await new Promise((resolve) => child.once("close", resolve));
    const summary = JSON.parse(output.trim().split("\n").at(-1) ?? "");
    assert.equal(status, 130);
    assert.equal(summary.interrupted, true);
    assert.ok(summary.seeds < 5000);
  });

  it("replay: it prints the transcript, has the campaign's hash, and prints only JSON on request", () => {
    const { status, lines } = sim("replay", "3", "--json", "--transcript");
    assert.equal(status, 0);
    const told = lines.map((line) => JSON.parse(line));
    const replayed = told.at(-1);
    assert.deepEqual([replayed.type, replayed.seed], ["replay", 3]);
    assert.match(replayed.traceHash, /^[0-9a-f]{16}$/);
    assert.ok(told.length > 100);
    for (const { type, node, text } of told.slice(0, -1))
      assert.ok(type === "transcript" && node >= 0 && text.length > 0);
  });

  it("new, check: a scenario that holds; a mistyped key: exit 2, where and what was meant", () => {
    const file = path.join(mkdtempSync(path.join(tmpdir(), "dikast-")), "study.yaml");
    assert.equal(sim("new", file).status, 0);
    const text = readFileSync(file, "utf8");
    assert.equal(JSON.parse(sim("check", file, "--json").lines[0] ?? "").runs, 64);
    writeFileSync(file, text.replace("clusterSize:", "clusterSise:"));
    const { status, lines } = sim("check", file, "--json");
    const { line, column, message } = JSON.parse(lines[0] ?? "");
    const wanted = text.split("\n").findIndex((each) => each.includes("clusterSize:")) + 1;
    assert.deepEqual([status, line, column], [2, wanted, 3]);
    assert.match(message, /"clusterSize"/);
  });
});
