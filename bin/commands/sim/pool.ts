/** A pool of worker processes, and a progress line. */
import { type ChildProcess, fork } from "node:child_process";
import { fileURLToPath } from "node:url";
import { monotonicTime, setInterval } from "../../../system/clock/index.ts";
import { formatDuration } from "../../../protocol/model/format.ts";

export interface Work<Task, Answer> {
  /** The name of the worker's module in this folder. It sends "ready", then one answer per task. */
  readonly worker: string;
  readonly environment?: Readonly<Record<string, string>>;
  /** A worker's memory limit, in megabytes. */
  readonly memoryMax: number;
  /** The maximum number of workers. */
  readonly jobs: number;
  /**
   * A task that takes longer counts as hung, and its worker is killed. Only seconds in which this process ran are
   * counted, so suspending the machine fails no task.
   */
  readonly secondsMax: number;
  /** Returns undefined if there is nothing left to do. */
  readonly give: () => Task | undefined;
  readonly report: (answer: Answer) => void;
  /** Called when a task kills its worker. The other workers continue. */
  readonly lost: (task: Task, how: string) => void;
  /** Kills the workers at once and abandons their tasks. */
  readonly stop?: AbortSignal;
}

/** The exit code that shells use for an interrupted process. */
export const INTERRUPTED_EXIT = 130;

export async function workThrough<Task extends object, Answer>(work: Work<Task, Answer>): Promise<void> {
  await Promise.all(Array.from({ length: work.jobs }, async () => await runWorkers(work)));
}

async function runWorkers<Task extends object, Answer>(work: Work<Task, Answer>): Promise<void> {
  for (;;) {
    const lost = await runUntilDone(work);
    if (lost === undefined || work.stop?.aborted === true) return;
    if (lost.task === undefined) throw new Error(`a worker could not start (${lost.how})`);
    work.lost(lost.task, lost.how);
  }
}

/** The published package holds JavaScript, a checkout TypeScript. */
function workerFile(name: string): string {
  const ending = import.meta.url.endsWith(".ts") ? "ts" : "js";
  return fileURLToPath(new URL(`./${name}.${ending}`, import.meta.url));
}

/** Returns undefined when all tasks are done, or else the task that killed the worker. */
async function runUntilDone<Task extends object, Answer>({
  worker,
  environment,
  memoryMax,
  secondsMax,
  give,
  report,
  stop,
}: Work<Task, Answer>): Promise<{ readonly task: Task | undefined; readonly how: string } | undefined> {
  const { V8_FLAGS } = await import("../../../sim/index.ts");
  if (stop?.aborted === true) return undefined;
  const child: ChildProcess = fork(workerFile(worker), {
    env: { ...process.env, ...environment },
    execArgv: [...V8_FLAGS, `--max-old-space-size=${memoryMax}`],
  });
  return await new Promise((resolve, reject) => {
    let running: Task | undefined;
    let isDone = false;
    let hangs: NodeJS.Timeout | undefined;
    const end = (): void => void child.kill("SIGKILL");
    stop?.addEventListener("abort", end);
    child.on("error", reject);
    child.on("exit", (code, signal) => {
      clearInterval(hangs);
      stop?.removeEventListener("abort", end);
      resolve(isDone ? undefined : { task: running, how: `died (${code ?? signal})` });
    });
    child.on("message", (message: "ready" | Answer) => {
      clearInterval(hangs);
      if (message !== "ready") report(message);
      const task = give();
      running = task;
      if (task === undefined) {
        isDone = true;
        child.disconnect();
        return;
      }
      let seconds = 0;
      hangs = setInterval(() => {
        seconds += 1;
        if (seconds >= secondsMax) child.kill("SIGKILL");
      }, 1000);
      child.send(task);
    });
  });
}

const PLAIN_LINE_EVERY_MS = 10_000;

/** A progress line: rewritten in place on a terminal, printed occasionally elsewhere, and omitted with JSON Lines. */
export class CampaignProgress {
  readonly #total: number;
  readonly #isSilent: boolean;
  readonly #startedMs = monotonicTime();
  #printedMs = monotonicTime();

  constructor(total: number, isSilent: boolean) {
    this.#total = total;
    this.#isSilent = isSilent;
  }

  show(done: number, what: string): void {
    if (this.#isSilent) return;
    const nowMs = monotonicTime();
    const leftMs = ((nowMs - this.#startedMs) / Math.max(1, done)) * (this.#total - done);
    const text = `${done}/${this.#total} ${what}, ${formatDuration(leftMs)} left`;
    if (process.stderr.isTTY) process.stderr.write(`\r\u001B[K${text}`);
    else if (nowMs - this.#printedMs >= PLAIN_LINE_EVERY_MS) {
      this.#printedMs = nowMs;
      process.stderr.write(`${text}\n`);
    }
  }

  clear(): void {
    if (!this.#isSilent && process.stderr.isTTY) process.stderr.write("\r\u001B[K");
  }
}
