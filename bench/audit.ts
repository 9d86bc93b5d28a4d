/**
 * How long `dikast audit` takes on a large contest, and how long a node's own check keeps it from other work.
 *
 *   node bench/audit.ts [--submissions 100000] [--teams 2000] [--runs 3] [--baseline OTHER_CHECKOUT]
 */
import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import { boardOf } from "../protocol/contest/index.ts";
import { plainProblem } from "../sim/contest/plain-manifest.ts";
import { comparisonOf } from "../src/api/handlers/result-check.ts";
import { auditDirectory, recordsOf, writeArchive } from "../src/archive/index.ts";
import { BundleFiles } from "../src/node/bundles/index.ts";
import { ContestLogBuilder } from "../test/support/contest-maker.ts";
import { MemoryStore } from "../test/support/memory-store.ts";

const { values } = parseArgs({
  options: {
    submissions: { type: "string", default: "100000" },
    teams: { type: "string", default: "2000" },
    runs: { type: "string", default: "3" },
    baseline: { type: "string" },
  },
});

const made = new ContestLogBuilder({
  participants: Number(values.teams),
  submissions: Number(values.submissions),
  perBlock: 100,
  manifest: { problems: "ABCDEFGHIJK".split("").map((label) => plainProblem(label.toLowerCase(), { label })) },
  verdict: (index) => (index % 3 === 0 ? "AC" : "WA"),
  finalize: true,
});

async function measureNode(): Promise<void> {
  // A node has its scoreboard already.
  boardOf(made.audit.ledger.standings, null);
  const beganMs = performance.now();
  let lastMs = beganMs;
  let longestMs = 0;
  const tick = (): void => {
    longestMs = Math.max(longestMs, performance.now() - lastMs);
    lastMs = performance.now();
  };
  const timer = setInterval(tick, 1);
  await comparisonOf(made.audit.ledger);
  clearInterval(timer);
  tick();
  console.log(`a node's check: ${Math.round(lastMs - beganMs)} ms, at most ${Math.round(longestMs)} ms at a time`);
}

function auditSeconds(checkout: string, file: string): number {
  const beganMs = performance.now();
  execFileSync(process.execPath, [path.join(checkout, "bin/main.ts"), "audit", file], { stdio: "ignore" });
  return (performance.now() - beganMs) / 1000;
}

async function measureAudits(directory: string): Promise<void> {
  const store = new MemoryStore();
  await store.write(made.writes);
  const file = path.join(directory, "large.dikast-archive");
  await writeFile(
    file,
    writeArchive(recordsOf({ store, files: new BundleFiles(directory) }, { sources: false, bundles: false })),
  );
  const checkouts = [path.dirname(import.meta.dirname), values.baseline ?? []].flat();
  const runs = Array.from({ length: Number(values.runs) }, () => checkouts.map((each) => auditSeconds(each, file)));
  const [own = 0, baseline] = checkouts.map(
    (_, place) => runs.map((run) => run[place] ?? 0).sort((a, b) => a - b)[runs.length >> 1],
  );
  console.log(`the audit: ${own.toFixed(1)} s${baseline ? `, ${(own / baseline).toFixed(2)}× the baseline's` : ""}`);
}

await measureNode();
const { directory, cleanUp } = await auditDirectory();
try {
  await measureAudits(directory);
} finally {
  await cleanUp();
}
