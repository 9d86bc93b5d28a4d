/**
 * The median time to a verdict among nine nodes, as their uplinks grow. The real ones are those of `slow-lines.ts`.
 *
 * The simulator knows nothing about this machine's processor and disk. So the contest ends on lines that delay
 * nothing, and what a real verdict still takes there becomes the simulated judging time. Nothing else is fitted.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Notice } from "../../sessions/index.ts";
import { ContestWorld, idealKeys, plainScenario, withShortCuts } from "../../sim/index.ts";
import { SlowContest } from "../../test/support/slow-contest.ts";
import { median } from "../support/statistics.ts";
import { LIKE_REAL_NODES, packedBytes, type Pair } from "./pairs.ts";

const MBITS = [1, 2, 10, 1000] as const;
const CONTESTANTS = 8;
/** For each rate. */
const PROGRAMS = 16;
const EVERY_MS = 1500;
const SOURCE_BYTES = 10_000;
const SETTLE_MS = 5000;
const STAGE_MS = SETTLE_MS + PROGRAMS * EVERY_MS;
/** As `TestHosts.shape` sets it up. */
const LINE = {
  upBitsPerSecond: 1e6 * MBITS[0],
  downBitsPerSecond: 0,
  delayMicros: 0,
  bufferMicros: 200_000,
  burstBytes: 16_384,
};

export interface RealVerdicts {
  /** For each rate. */
  readonly mediansMs: readonly number[];
  /** What all uplinks have carried, with every header and acknowledgement. */
  readonly wireBytes: number;
}

export async function runRealVerdicts(signal: AbortSignal): Promise<RealVerdicts> {
  const contest = new SlowContest({ contestants: CONTESTANTS, sandbox: "fake", mbit: MBITS[0] });
  const submitInTurn = async (turn: number) =>
    await contest.submit(await delay(turn * EVERY_MS, turn, { signal }), SOURCE_BYTES);
  try {
    await contest.begin();
    await delay(SETTLE_MS);
    const before = contest.hosts.sentBytes();
    const mediansMs: number[] = [];
    for (const mbit of MBITS) {
      await contest.hosts.shape({ mbit });
      const stage = delay(STAGE_MS, undefined, { ref: false });
      const sent = await Promise.all(Array.from({ length: PROGRAMS }, (_, turn) => submitInTurn(turn)));
      await Promise.all([stage, contest.countUnjudged(sent)]);
      mediansMs.push(
        median(sent.map(({ id, atMs }) => (contest.verdicts.get(id)?.atMs ?? Number.POSITIVE_INFINITY) - atMs)),
      );
    }
    return { mediansMs, wireBytes: contest.hosts.sentBytes() - before };
  } finally {
    await contest.close();
  }
}

const stageFromMs = (stage: number): number => 3 * SETTLE_MS + stage * STAGE_MS;

function simulate(seed: number, costMs: number): RealVerdicts {
  const program = { problem: 0, verdict: "AC", costMs, extraBytes: packedBytes(SOURCE_BYTES) } as const;
  const stages = MBITS.map((_, stage) =>
    Array.from({ length: PROGRAMS }, (__, turn) => ({
      ...program,
      atMs: stageFromMs(stage) + turn * EVERY_MS,
      node: 1 + (turn % CONTESTANTS),
    })),
  );
  const lines = Array.from({ length: 1 + CONTESTANTS }, () => LINE);
  const scenario = {
    ...LIKE_REAL_NODES,
    seed,
    participants: CONTESTANTS,
    lines,
    peering: { isLocal: true },
    workload: stages.flat(),
  };
  const contest = new ContestWorld(plainScenario(scenario), idealKeys(seed));
  const { world } = contest;
  const judgedMs = new Map<unknown, number>();
  world.observers.push({
    noticed(host, given) {
      const notice = given as Notice;
      if (notice.type === "verdict-settled" && notice.submitter === host.id)
        judgedMs.set(contest.plannedOf.get(notice.submission), world.now / 1000);
    },
  });
  const sentBytes = (): number => world.network.sentBytes.reduce((sum, bytes) => sum + bytes);
  contest.begin();
  world.runUntil(1000 * stageFromMs(0));
  const before = sentBytes();
  for (const [stage, mbit] of MBITS.entries()) {
    for (const node of lines.keys()) world.network.lines?.change(node, { upBitsPerSecond: 1e6 * mbit });
    world.runUntil(1000 * stageFromMs(stage + 1));
  }
  const mediansMs = stages.map((planned) =>
    median(planned.map((each) => (judgedMs.get(each) ?? Number.POSITIVE_INFINITY) - each.atMs)),
  );
  return { mediansMs, wireBytes: sentBytes() - before };
}

const run = (seed: number, costMs: number): RealVerdicts => withShortCuts({}, () => simulate(seed, costMs));

export function compareVerdicts(
  real: RealVerdicts,
  seeds: number,
): { readonly times: readonly Pair[]; readonly wire: Pair; readonly judgingMs: number } {
  const fastestMs = ({ mediansMs }: RealVerdicts): number => mediansMs.at(-1) as number;
  const judgingMs = Math.max(1, Math.round(fastestMs(real) - fastestMs(run(1, 1))));
  const runs = Array.from({ length: seeds }, (_, index) => run(1 + index, judgingMs));
  const pairOf = (situation: string, subject: string, read: (each: RealVerdicts) => number): Pair => ({
    situation,
    subject,
    real: read(real),
    simulated: runs.map(read),
  });
  return {
    times: MBITS.slice(0, -1).map((mbit, stage) =>
      pairOf("9 nodes, verdict", `${mbit} Mbit/s`, ({ mediansMs }) => mediansMs[stage] as number),
    ),
    wire: pairOf(
      "9 nodes, all lines",
      "with headers",
      ({ wireBytes }) => (8000 * wireBytes) / (MBITS.length * STAGE_MS),
    ),
    judgingMs,
  };
}
