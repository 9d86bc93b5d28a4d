import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, it } from "node:test";
import { pathToFileURL } from "node:url";
import { parquetReadObjects } from "hyparquet";
import { NO_BROWSER, startBrowser } from "../web/browser.ts";
import { MAIN } from "../support/main.ts";

const FOLDER = mkdtempSync(path.join(tmpdir(), "dikast-study-"));
const STUDY = path.join(FOLDER, "study.yaml");

const SCENARIO = `
title: Small
seeds: 2
contest: { nodes: 6, clusterSize: [3, 5] }
time: { warmUp: 4 s, duration: 2 s }
measures: [verdictLatency.p50, wrongVerdicts, traffic]
`;

function sim(...args: readonly string[]): { readonly status: number | null; readonly lines: readonly string[] } {
  const { status, stdout } = spawnSync(process.execPath, [MAIN, "sim", ...args], { encoding: "utf8" });
  return { status, lines: stdout.trim().split("\n") };
}

const read = (...names: readonly string[]): string => readFileSync(path.join(FOLDER, ...names), "utf8");

describe("bin: sim run", () => {
  it("interrupted and resumed with two workers, or at once with one: equal bytes; more seeds add runs", async () => {
    writeFileSync(STUDY, SCENARIO);
    const child = spawn(process.execPath, [MAIN, "sim", "run", STUDY, "--jobs", "2", "--json"], { stdio: "pipe" });
    child.stdout.once("data", () => child.kill("SIGINT"));
    assert.equal(await new Promise((resolve) => child.once("close", resolve)), 130);
    const resumed = sim("run", STUDY, "--jobs", "2", "--json");
    const summary = JSON.parse(resumed.lines.at(-1) ?? "");
    assert.deepEqual([resumed.status, summary.runs, summary.missing, summary.failed], [0, 4, 0, 0]);
    assert.ok(resumed.lines.length < 5, "what had ended is not run again");
    assert.equal(sim("run", STUDY, "--jobs", "1", "--out", path.join(FOLDER, "other")).status, 0);
    const runs = read("study-results", "runs.csv");
    assert.equal(runs, read("other", "runs.csv"));
    assert.match(
      runs,
      /^run,seed,clusterSize,verdictLatency\.p50,wrongVerdicts,traffic,trace,lowerBounds,incomplete\n1,1,3,\d/,
    );
    writeFileSync(STUDY, SCENARIO.replace("seeds: 2", "seeds: 3"));
    assert.equal(sim("run", STUDY, "--json").lines.length, 3);
    assert.ok(read("study-results", "runs.csv").startsWith(runs));
  });

  it("report: it writes the summary again from the stored runs", () => {
    const before = read("study-results", "summary.csv");
    writeFileSync(path.join(FOLDER, "study-results", "summary.csv"), "");
    assert.equal(sim("report", STUDY).status, 0);
    assert.equal(read("study-results", "summary.csv"), before);
  });

  it("beside them: the same table as Parquet, estimates, plots and a page", async () => {
    const bytes = readFileSync(path.join(FOLDER, "study-results", "runs.parquet"));
    const rows = await parquetReadObjects({ file: Uint8Array.from(bytes).buffer });
    const cells = rows.map((row) => Object.values(row).join(","));
    assert.deepEqual(
      [Object.keys(rows[0] ?? {}).join(","), ...cells, ""].join("\n"),
      read("study-results", "runs.csv"),
    );
    assert.match(read("study-results", "summary.csv"), /^3,verdictLatency\.p50,ms,\d+\.\d+,.*,3,0,0,0,true$/m);
    assert.match(read("study-results", "comparisons.csv"), /^traffic,clusterSize,3,5,/m);
    assert.ok(read("study-results", "report.html").includes(read("study-results", "figure-1.svg").trim()));
  });

  it("report and replay of a run: open in a browser without a request, the slider and the transcript go together", {
    skip: NO_BROWSER,
  }, async () => {
    const replay = path.join(FOLDER, "replay.html");
    const manifest = path.join(FOLDER, "study-results", "manifest.json");
    assert.equal(sim("rerun", manifest, "--run", "1", "--replay", replay).status, 0);
    const browser = await startBrowser();
    try {
      const page = await browser.newPage();
      const [requests, errors]: [string[], string[]] = [[], []];
      page.on("request", (request) => requests.push(request.url()));
      page.on("pageerror", (error) => errors.push(error.message));
      const report = pathToFileURL(path.join(FOLDER, "study-results", "report.html")).href;
      await page.goto(report);
      assert.equal(await page.locator("svg").count(), 3);
      await page.goto(`${pathToFileURL(replay).href}#t=4500`);
      assert.equal(await page.locator("#clock").textContent(), "4.500 s");
      await page.locator("#log a[aria-current]").waitFor();
      const first = page.locator("#log li:first-child a");
      const at = Number(/t=([\d.]+)/.exec(await first.getAttribute("href"))?.[1]);
      assert.ok(at < 4500);
      await first.click();
      await page
        .locator("#clock")
        .getByText(`${(at / 1000).toFixed(3)} s`, { exact: true })
        .waitFor();
      assert.deepEqual([requests.filter((url) => !url.startsWith("file:")), errors], [[], []]);
    } finally {
      await browser.close();
    }
  });

  it("rerun: the same trace, exit 0; a manifest that says another one: exit 1", () => {
    const file = path.join(FOLDER, "study-results", "manifest.json");
    const manifest = JSON.parse(readFileSync(file, "utf8"));
    const { status, lines } = sim("rerun", file, "--run", "2", "--json");
    assert.deepEqual([status, JSON.parse(lines[0] ?? "").trace], [0, manifest.traces[1]]);
    manifest.traces[1] = manifest.traces[0];
    writeFileSync(file, JSON.stringify(manifest));
    const other = sim("rerun", file, "--run", "2");
    assert.equal(other.status, 1);
    assert.match(other.lines.join("\n"), /^verdictLatency\.p50: [\d.]{1,7} m?s\nwrongVerdicts: 0 %$/m);
  });

  it("results of other code or of another scenario: refused", () => {
    writeFileSync(STUDY, SCENARIO.replace("nodes: 6", "nodes: 7"));
    const { status, lines } = sim("run", STUDY, "--json");
    assert.deepEqual([status, JSON.parse(lines[0] ?? "").code], [1, "DIKAST_MIXED"]);
    writeFileSync(STUDY, SCENARIO);
    const file = path.join(FOLDER, "study-results", "manifest.json");
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), code: "0123456789abcdef" }));
    assert.match(sim("run", STUDY, "--json").lines[0] ?? "", /made by other code/);
  });
});
