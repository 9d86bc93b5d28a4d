/** Verifies several packages on all cores, and shows how far that has come. */
import { availableParallelism, totalmem } from "node:os";
import { Option } from "commander";
import { monotonicTime, setInterval } from "../../../system/clock/index.ts";
import type { JudgeOptions, Sandbox } from "../../../sandbox/index.ts";
import { formatDuration } from "../../../protocol/model/format.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import type { ProblemPackage } from "../../../problems/packages/index.ts";
import { type Judge, mapInParallel } from "../../../src/verification/index.ts";
import { Progress } from "../../support/output.ts";
import { positiveNumber, type SandboxKind } from "./sandbox-choice.ts";

const JOBS_MAX = 64;
/** Room for a submission at a usual memory limit, and for its share of a compiler. */
const BYTES_PER_JOB = 2 ** 30;
const REDRAW_MS = 250;
/** A log gets a line this often, instead of a line that is redrawn. */
const LOG_LINE_MS = 30_000;
/** Before this, the time goes mostly into starting compilers. */
const ESTIMATE_AFTER = { ms: 3_000, share: 0.03 };

export function jobsOption(): Option {
  return new Option("--jobs <n>", "programs that run at the same time (default: one for each core)").argParser(
    positiveNumber,
  );
}

/** Docker measures real time, which other jobs would disturb. */
export function jobsFor({ jobs, sandbox }: { readonly jobs?: number; readonly sandbox: SandboxKind }): number {
  const usual = sandbox === "docker" ? 1 : Math.min(availableParallelism(), totalmem() / BYTES_PER_JOB);
  return Math.max(1, Math.floor(Math.min(JOBS_MAX, jobs ?? usual)));
}

/** What the verification of one package gets. */
export interface Turn {
  readonly judge: Judge;
  /** Runs `print` once all earlier packages have ended, so that the output keeps their order. */
  readonly output: (print: () => void) => void;
}

interface Share {
  /** Test runs. */
  readonly planned: number;
  done: number;
  hasEnded: boolean;
  readonly held: (() => void)[];
}

export class Workers {
  readonly #sandbox: Sandbox;
  readonly #jobs: number;
  readonly #status = new Progress();
  readonly #waiting: { readonly rank: number; readonly start: () => void }[] = [];
  #running = 0;

  constructor(sandbox: Sandbox, jobs: number) {
    this.#sandbox = sandbox;
    this.#jobs = jobs;
  }

  /** Later packages use the cores that earlier ones leave free. `validates` says whether input validators run too. */
  async verifyAll(
    packages: readonly ProblemPackage[],
    validates: boolean,
    verify: (found: ProblemPackage, turn: Turn) => Promise<void>,
  ): Promise<void> {
    const turns = packages.map((found) => {
      const share: Share = { planned: plannedRuns(found, validates), done: 0, hasEnded: false, held: [] };
      return { found, share };
    });
    const flush = (): void => {
      for (const { share } of turns) {
        if (share.held.length > 0) this.#status.clear();
        for (const print of share.held.splice(0)) print();
        if (!share.hasEnded) return;
      }
    };
    const startMs = monotonicTime();
    const { isTTY } = process.stderr;
    const show = (): void => {
      const current = turns.find(({ share }) => !share.hasEnded)?.found.problem.id ?? "";
      const line = `${current}: ${progressLine(
        turns.map(({ share }) => share),
        monotonicTime() - startMs,
      )}`;
      if (isTTY) this.#status.show(line);
      else process.stderr.write(`${line}\n`);
    };
    const timer = setInterval(show, isTTY ? REDRAW_MS : LOG_LINE_MS);
    try {
      await mapInParallel(turns, this.#jobs, async ({ found, share }, rank) => {
        const output = (print: () => void): void => {
          share.held.push(print);
          flush();
        };
        await verify(found, { judge: this.#judgeFor(share, rank), output });
        share.hasEnded = true;
        flush();
      });
    } finally {
      clearInterval(timer);
      this.#status.clear();
    }
  }

  #judgeFor(share: Share, rank: number): Judge {
    const sandbox = this.#sandbox;
    return {
      profile: sandbox.profile,
      jobs: this.#jobs,
      judge: async (task, options) => {
        let counted = 0;
        const count = (done: number): void => {
          share.done += done - counted;
          counted = done;
        };
        const onProgress: JudgeOptions["onProgress"] = ({ done }) => count(done);
        const result = await this.#inTurn(rank, async () => await sandbox.judge(task, { ...options, onProgress }));
        count(testsOf(task.problem.root).length);
        return result;
      },
      run: async (task, options) => {
        const result = await this.#inTurn(rank, async () => await sandbox.run(task, options));
        share.done += 1;
        return result;
      },
    };
  }

  async #inTurn<T>(rank: number, work: () => Promise<T>): Promise<T> {
    if (this.#running < this.#jobs) this.#running += 1;
    else await new Promise<void>((start) => this.#waiting.push({ rank, start }));
    try {
      return await work();
    } finally {
      const next = this.#waiting.sort((a, b) => a.rank - b.rank).shift();
      if (next === undefined) this.#running -= 1;
      else next.start();
    }
  }
}

function plannedRuns(found: ProblemPackage, validates: boolean): number {
  const judged = found.submissions.filter(
    ({ language, expectation }) => language !== undefined && expectation !== undefined,
  );
  const measured = found.timeLimitSource === "package" ? [] : judged.filter(({ boundsTimeLimit }) => boundsTimeLimit);
  const programs = judged.length + measured.length + (validates ? found.inputValidators.length : 0);
  return programs * testsOf(found.problem.root).length;
}

/** Tests that are skipped count as done. */
export function progressLine(
  shares: readonly Pick<Share, "planned" | "done" | "hasEnded">[],
  elapsedMs: number,
): string {
  const planned = shares.reduce((sum, share) => sum + share.planned, 0);
  const done = shares.reduce(
    (sum, share) => sum + (share.hasEnded ? share.planned : Math.min(share.done, share.planned)),
    0,
  );
  const counts = `${done} of ${planned} test runs`;
  if (done === planned) return `${counts}, checking the time limit`;
  if (elapsedMs < ESTIMATE_AFTER.ms || done < planned * ESTIMATE_AFTER.share) return counts;
  return `${counts}, about ${formatDuration(Math.ceil((elapsedMs * (planned - done)) / done / 1_000) * 1_000)} left`;
}
