/** `dikast sim test` and `dikast sim replay`: simulation testing of the protocol. */
import { availableParallelism } from "node:os";
import { type Command, InvalidArgumentError, Option } from "commander";
import { buildCommit } from "../../../src/host/version.ts";
import type { RunResult, WorldKind } from "../../../sim/index.ts";
import { counted, print } from "../../support/output.ts";
import { CampaignProgress, INTERRUPTED_EXIT, workThrough } from "./pool.ts";
import { applyMutant, type WorkerAnswer, type WorkerTask } from "./worker.ts";

interface TestOptions {
  readonly seeds: number;
  readonly from: number;
  readonly worlds: WorldKind;
  readonly jobs?: number;
  readonly twice?: true;
  readonly json?: true;
  readonly mutant?: string;
  readonly failures: number;
  readonly shrink: boolean;
}

interface ReplayOptions {
  readonly worlds: WorldKind;
  readonly shrink?: true;
  readonly transcript?: true;
  readonly json?: true;
  readonly mutant?: string;
}

const DEFAULT_WORLDS: WorldKind = "mixed";

function worldsOption(): Option {
  return new Option(
    "--worlds <kind>",
    "ordinary: slow home lines and no liars; closed-laptop: the same with guests and an outage; faults: faults and liars; organized: admin commands and outages; one-machine: any one machine fails; overload: a rush; basic: these four; long-outage: up to an hour; two-mishaps; stops; upgrade; removal; lone-laptop; cartel: cheaters hold the council; solvers: secret tests and reruns; schemes: one rare trick each; hardest; adverse: all but ordinary; mixed: all",
  )
    .choices([
      "mixed",
      "ordinary",
      "closed-laptop",
      "faults",
      "organized",
      "one-machine",
      "overload",
      "basic",
      "long-outage",
      "two-mishaps",
      "stops",
      "upgrade",
      "removal",
      "lone-laptop",
      "cartel",
      "solvers",
      "schemes",
      "hardest",
      "adverse",
    ] satisfies WorldKind[])
    .default(DEFAULT_WORLDS);
}

export function registerSimulationTests(sim: Command): void {
  sim
    .command("test")
    .description("run one simulated contest per seed with injected faults, checking every invariant after every step")
    .requiredOption("--seeds <n>", "how many seeds to run", parseCount)
    .option("--from <seed>", "the first seed", parseSeed, 1)
    .addOption(worldsOption())
    .option("--jobs <n>", "worker processes (default: one per core)", parseCount)
    .option("--twice", "run each seed twice and compare the trace hashes")
    .option("--failures <n>", "stop after this many failures", parseCount, 10)
    .option("--no-shrink", "do not shrink the first failure of each invariant")
    .option("--mutant <name>", "inject a known bug into the protocol (only in a checkout)")
    .option("--json", "print JSON Lines; the last line is the summary")
    .action(async (options: TestOptions) => {
      process.exitCode = await runTest(options);
    });
  sim
    .command("replay")
    .description("run one seed again")
    .argument("<seed>", "the seed that failed", parseSeed)
    .addOption(worldsOption())
    .option("--shrink", "find a smaller scenario that fails in the same way")
    .option("--transcript", "print what every node did")
    .option("--mutant <name>", "inject a known bug into the protocol (only in a checkout)")
    .option("--json", "print JSON Lines")
    .action(async (seed: number, options: ReplayOptions) => {
      process.exitCode = (await replay(seed, options)) ? 0 : 1;
    });
}

export function parseCount(text: string): number {
  const count = Number(text);
  if (!Number.isSafeInteger(count) || count < 1) throw new InvalidArgumentError("Expected a positive integer.");
  return count;
}

function parseSeed(text: string): number {
  const seed = Number(text);
  if (!Number.isSafeInteger(seed) || seed < 0) throw new InvalidArgumentError("Expected a non-negative integer.");
  return seed;
}

/** A seed that takes longer counts as hung. It fails, and the campaign continues with a new worker. */
const SEED_SECONDS_MAX = 180;
/** A seed that needs more memory than this has a leak, and should fail. */
const SEED_MEGABYTES_MAX = 2048;
/** These failures do not show in a single run. */
const CANNOT_SHRINK = ["worker", "repeatable"];

async function runTest(options: TestOptions): Promise<number> {
  const { addResult, newTally, summaryOf } = await import("../../../sim/index.ts");
  const tally = newTally();
  const commit = buildCommit() ?? "unknown";
  const { worlds } = options;
  const end = options.from + options.seeds;
  let next = options.from;
  let isInterrupted = false;
  const progress = new CampaignProgress(options.seeds, options.json === true);
  // Shrinking takes about a hundred runs, and later failures of an invariant usually have the same cause.
  const brokenInvariants = new Set(CANNOT_SHRINK);
  const toShrink: number[] = [];
  /** The failures that are being shrunk, by seed. They are printed afterwards. */
  const unreported = new Map<number, WorkerAnswer>();
  const show = (answer: WorkerAnswer): void => {
    progress.clear();
    reportFailure(answer, commit, options);
  };
  const report = (answer: WorkerAnswer): void => {
    const { seed, result, shrunk } = answer;
    const original = unreported.get(seed);
    if (original !== undefined) return show({ ...original, ...(shrunk && { shrunk }) });
    addResult(tally, result, answer.cpuMs);
    if (result.failure !== undefined) {
      if (options.shrink && !isInterrupted && !brokenInvariants.has(result.failure.invariant)) {
        unreported.set(seed, answer);
        toShrink.push(seed);
      } else show(answer);
      brokenInvariants.add(result.failure.invariant);
    }
    progress.show(tally.seeds, `seeds, ${tally.failed} failed`);
  };
  const give = (): WorkerTask | undefined => {
    const failed = toShrink.shift();
    if (failed !== undefined) return { seed: failed, worlds, twice: false, shrink: true };
    if (isInterrupted || next >= end || tally.failed >= options.failures) return undefined;
    next += 1;
    return { seed: next - 1, worlds, twice: options.twice === true, shrink: false };
  };
  // The first Ctrl-C lets the running seeds finish. The second one kills the process as usual.
  const onInterrupt = (): void => {
    isInterrupted = true;
  };
  process.once("SIGINT", onInterrupt);
  if (options.json === true) {
    print(JSON.stringify({ type: "campaign", commit, from: options.from, seeds: options.seeds }));
  }
  await workThrough<WorkerTask, WorkerAnswer>({
    worker: "worker",
    environment: { DIKAST_SIM_MUTANT: options.mutant ?? "" },
    jobs: Math.min(options.jobs ?? availableParallelism(), options.seeds),
    secondsMax: SEED_SECONDS_MAX,
    memoryMax: SEED_MEGABYTES_MAX,
    give,
    report,
    lost: ({ seed }, how) => report({ seed, cpuMs: 0, result: lostResult(seed, how) }),
  });
  process.removeListener("SIGINT", onInterrupt);
  const summary = summaryOf(tally);
  progress.clear();
  if (options.json === true) print(JSON.stringify(isInterrupted ? { ...summary, interrupted: true } : summary));
  else {
    if (isInterrupted) print(`interrupted after ${tally.seeds} of ${options.seeds} seeds`);
    print(
      `${counted(summary.seeds, "seed")}, ${summary.failed} failed; ${summary.virtualHours} virtual hours at ${summary.compression}× real time on one core`,
    );
    print(`the log forked in ${summary.forked} of ${counted(summary.seeds, "seed")}`);
    print(`faults injected: ${JSON.stringify(summary.faults)}`);
    print(`states reached: ${JSON.stringify(summary.sometimes)}`);
  }
  if (summary.failed > 0) return 1;
  return isInterrupted ? INTERRUPTED_EXIT : 0;
}

function reportFailure(answer: WorkerAnswer, commit: string, options: TestOptions): void {
  const { result, shrunk } = answer;
  const { failure, seed } = result;
  const mutant = options.mutant === undefined ? "" : ` --mutant ${options.mutant}`;
  const worlds = options.worlds === DEFAULT_WORLDS ? "" : ` --worlds ${options.worlds}`;
  const replayLine = `dikast sim replay ${seed}${worlds}${mutant} --shrink`;
  if (options.json === true) {
    print(JSON.stringify({ type: "failure", commit, seed, ...failure, replay: replayLine, shrunk }));
    return;
  }
  print(
    `seed ${seed} failed at commit ${commit} after ${failure?.atMs} virtual ms: ${failure?.what}\n  replay: ${replayLine}`,
  );
  if (shrunk === undefined) return;
  print(
    `  shrunk in ${counted(shrunk.runs, "run")} to ${counted(shrunk.faults.length, "fault")} and ${counted(shrunk.submissions, "submission")}`,
  );
  for (const fault of shrunk.faults) print(`    ${JSON.stringify(fault)}`);
}

function lostResult(seed: number, how: string): RunResult {
  const what = `the worker ${how}`;
  const failure = { invariant: "worker", what, atMs: 0 };
  return { seed, failure, traceHash: "", virtualMs: 0, events: 0, steps: 0, faults: {}, sometimes: {} };
}

async function replay(seed: number, options: ReplayOptions): Promise<boolean> {
  const applied = options.mutant === undefined ? undefined : await applyMutant(options.mutant);
  // Imported late, because a mutant is applied while its file is loaded.
  const { campaignScenario, narrate, runScenario, shrink } = await import("../../../sim/index.ts");
  if (applied?.() === false) throw new Error("the mutant's file was loaded before it could be changed");
  let scenario = campaignScenario(seed, options.worlds);
  let result = runScenario(scenario);
  if (options.shrink === true && result.failure !== undefined) {
    const shrunk = shrink(scenario, (each) => runScenario(each));
    ({ scenario, result } = shrunk);
    if (options.json !== true)
      print(`shrunk in ${counted(shrunk.runs, "run")} to ${counted(scenario.faults.length, "fault")}:`);
  }
  if (options.transcript === true) {
    const emit = options.json === true ? (line: string) => print(JSON.stringify(transcriptLine(line))) : print;
    result = runScenario(scenario, { narrator: narrate(emit) });
  }
  if (options.json === true) print(JSON.stringify({ type: "replay", ...result, scenario }));
  else {
    print(JSON.stringify(scenario));
    print(
      result.failure === undefined
        ? `seed ${seed} ${outcomeOf(result)} (${result.traceHash})`
        : `seed ${seed} fails after ${result.failure.atMs} virtual ms: ${result.failure.what}`,
    );
  }
  return result.failure === undefined;
}

/** Parses a transcript line into its time, node and text. */
function transcriptLine(line: string): object {
  const [, atMs = "0", node = "0", text = line] = /^\s*([\d.]+)\s+n(\d+)\s+(.*)$/su.exec(line) ?? [];
  return { type: "transcript", atMs: Number(atMs), node: Number(node), text };
}

/** A run with a fork never simply passes, even if the nodes ended on one log. */
function outcomeOf({ forkedAt }: WorkerAnswer["result"]): string {
  if (forkedAt === undefined) return "passes";
  return `forks at block ${forkedAt}, and ends on one log`;
}
