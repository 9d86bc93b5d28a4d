/**
 * The demo contest real and simulated, side by side: `node bench/reality/demo.ts [count]`. Nine contestants and a
 * sage: once with libp2p on loopback, Level, real signatures and the sandbox, in one process; once in the laboratory,
 * whose evaluations take as long as the real ones did. What differs is the protocol's part. One submission at a time.
 */
import { globSync, readFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { availableParallelism, tmpdir } from "node:os";
import path from "node:path";
import { median } from "../support/statistics.ts";
import { createWasmSandbox } from "../../sandbox/index.ts";
import type { Notice } from "../../sessions/index.ts";
import { type OwnMeasure, perform, pointOf, readStudy } from "../../sim/laboratory/index.ts";
import { LiveNetwork } from "../../test/support/live-network.ts";

const COUNT = Number(process.argv[2] ?? 20);
const PARTICIPANTS = 9;
const CLUSTER_SIZE = 3;
const SEEDS = 5;
const DEMO = path.resolve(import.meta.dirname, "../../examples/demo");

interface Measured {
  /** From submitting to the verdict at the submitter, in milliseconds. */
  readonly times: readonly number[];
  /** From the start of an evaluation to its end. */
  readonly evaluations: readonly number[];
}

async function real(): Promise<Measured> {
  const directory = await mkdtemp(path.join(tmpdir(), "dikast-reality-"));
  const sandbox = await createWasmSandbox({ workers: Math.max(1, availableParallelism() - 1) });
  await sandbox.warm(["python3"]);
  const solutions = globSync("*/submissions/accepted/*.py", { cwd: DEMO }).sort();
  const started = new Map<string, number>();
  const evaluations: number[] = [];
  const network = await LiveNetwork.start({
    directory,
    contest: DEMO,
    participants: PARTICIPANTS,
    clusterSize: CLUSTER_SIZE,
    sandbox,
    sessionMs: 600_000,
    onNotice(node, given) {
      const notice = given as Notice;
      if (notice.type === "evaluation-started") started.set(`${node}/${notice.submission}`, performance.now());
      if (notice.type !== "evaluation-finished") return;
      const from = started.get(`${node}/${notice.submission}`);
      if (from !== undefined) evaluations.push(performance.now() - from);
    },
  });
  try {
    const times: number[] = [];
    // The first round over all problems fetches them and warms the path up.
    for (let index = 0; index < solutions.length + COUNT; index += 1) {
      const solution = solutions[index % solutions.length] ?? "";
      const [problem = ""] = solution.split(path.sep);
      const name = network.names[index % network.names.length] as string;
      if (index === solutions.length) evaluations.length = 0;
      const startMs = performance.now();
      const source = `${readFileSync(path.join(DEMO, solution), "utf8")}\n# ${index}\n`;
      const { verdict } = await network.verdict(name, await network.submit(name, problem, "python3", source));
      if (verdict !== "AC") throw new Error(`${solution}: the real network says ${verdict}`);
      if (index >= solutions.length) times.push(performance.now() - startMs);
    }
    return { times, evaluations };
  } finally {
    await network.stopAll();
    await sandbox.close();
    await rm(directory, { recursive: true, force: true });
  }
}

/** @param evaluationMs what an ordinary evaluation takes */
function simulated(evaluationMs: number): readonly number[] {
  const everyMs = Math.ceil(3 * evaluationMs + 1000);
  const reading = readStudy(`
contest: { nodes: ${PARTICIPANTS}, clusterSize: ${CLUSTER_SIZE}, sessionLength: 10 min }
time: { warmUp: 5 s, duration: ${COUNT * everyMs} ms, patience: 60 s }
work: { submissions: ${1000 / everyMs}/s, arrivals: even, evaluation: ${evaluationMs} ms, accepted: 100 % }
network: { latency: 0.2 ms }
machines: { messageCost: measured }
`);
  if ("problems" in reading) throw new Error(JSON.stringify(reading.problems));
  const times: number[] = [];
  const all: OwnMeasure = {
    unit: "count",
    about: "all times, for the median here",
    watch:
      ({ submissions }) =>
      () =>
        times.push(...submissions.map((each) => (each.verdictMs ?? Number.POSITIVE_INFINITY) - each.madeMs)),
  };
  const around = { extension: { roles: {}, measures: { all } }, matrix: undefined, availability: undefined };
  for (let seed = 1; seed <= SEEDS; seed += 1) perform(pointOf(reading.study, 0), seed, around);
  return times;
}

const { times, evaluations } = await real();
const evaluationMs = median(evaluations);
const [realMs, simulatedMs] = [median(times), median(simulated(evaluationMs))];
process.stdout.write(`from submitting to the verdict, median: real ${realMs.toFixed(0)} ms, simulated ${simulatedMs.toFixed(0)} ms
simulated / real: ${(simulatedMs / realMs).toFixed(2)}, target 0.8 to 1.2
${times.length} submissions, ${evaluations.length} evaluations of ${evaluationMs.toFixed(0)} ms
`);
