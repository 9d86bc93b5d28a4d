/**
 * The time from submitting to the verdict at each level of `evaluators:`, side by side. Three contests of real nodes
 * run in one process (libp2p on loopback, Level, the embedded sandbox) and take submissions in turn.
 * Limit: 1.2 times the median of `all`.
 *
 *     node bench/secrecy-latency.ts [submissions]
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { createWasmSandbox } from "../sandbox/index.ts";
import { PANEL } from "../src/model/index.ts";
import { LiveNetwork } from "../test/support/live-network.ts";
import { writeTree } from "../test/support/trees.ts";
import { median } from "./support/statistics.ts";

const COUNT = Number(process.argv[2] ?? 20);
const PARTICIPANTS = 4;
const TESTS = 5;
/** Solvers sit on panels from a later session on. */
const SESSION_MS = 15_000;

const directory = await mkdtemp(path.join(tmpdir(), "dikast-bench-"));
const sandbox = await createWasmSandbox({ workers: 2 });
const networks: LiveNetwork[] = [];

async function start(level: string): Promise<LiveNetwork> {
  const files: Record<string, string> = { "contest.yaml": `evaluators: ${level}\nchecks_percent: 0\n` };
  for (const problem of ["easy", "hard"]) {
    files[`${problem}/problem.yaml`] = "name: Sum\nlimits:\n  time_limit: 1\n";
    files[`${problem}/problem_statement/problem.en.tex`] = "\\problemname{Sum}\nAdd.\n";
    for (let index = 0; index < TESTS; index += 1) {
      files[`${problem}/data/secret/${index}.in`] = `${index} 1\n`;
      files[`${problem}/data/secret/${index}.ans`] = `${index + 1}\n`;
    }
  }
  const network = await LiveNetwork.start({
    directory: path.join(directory, level),
    contest: await writeTree(path.join(directory, level, "contest"), files),
    participants: PARTICIPANTS,
    // A panel has at least three members. With this size, three solvers are enough to draw one.
    clusterSize: level === "solvers" ? 1 : 3,
    sandbox,
    sessionMs: SESSION_MS,
  });
  networks.push(network);
  return network;
}

let salt = 0;

async function judged(network: LiveNetwork, name: string, problem: string): Promise<{ ms: number; isPanel: boolean }> {
  const source = `a, b = map(int, input().split())\nassert a >= -${(salt += 1)}\nprint(a + b)\n`;
  const startMs = performance.now();
  const { verdict, submission } = await network.verdict(name, await network.submit(name, problem, "python3", source));
  const ms = performance.now() - startMs;
  if (verdict !== "AC") throw new Error(`the verdict is ${verdict}`);
  const logged = network.node(name).state.live?.ledger.submissions.get(submission);
  return { ms, isPanel: logged?.verdict?.statement.cluster === PANEL };
}

try {
  await sandbox.warm(["python3"]);
  const [all, organizers, solvers] = [await start("all"), await start("organizers"), await start("solvers")];
  for (const network of networks) for (const name of network.names) await judged(network, name, "easy");
  while (!(await judged(solvers, "p1", "easy")).isPanel) await new Promise((resolve) => setTimeout(resolve, 3000));
  const rows = [
    { name: "all", network: all, problem: "easy" },
    { name: "organizers", network: organizers, problem: "easy" },
    { name: "solvers, by a trusted judge", network: solvers, problem: "hard" },
    { name: "solvers, by a panel", network: solvers, problem: "easy" },
  ].map((row) => ({ ...row, times: [] as number[], panels: 0 }));
  for (let round = 0; round < COUNT; round += 1)
    for (const row of rows) {
      const { ms, isPanel } = await judged(row.network, "p1", row.problem);
      row.times.push(ms);
      if (isPanel) row.panels += 1;
    }
  const base = median(rows[0]?.times ?? []);
  for (const { name, times, panels } of rows)
    console.log(
      `${name.padEnd(28)} median ${median(times).toFixed(0)} ms, ${(median(times) / base).toFixed(2)} × all; ` +
        `${panels} of ${COUNT} by a panel`,
    );
} finally {
  await Promise.all(networks.map(async (network) => await network.stopAll()));
  await sandbox.close();
  await rm(directory, { recursive: true, force: true });
}
