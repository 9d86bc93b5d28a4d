/** Worker processes that are given one task after another, and a line that tells how far they are. */
import { type ChildProcess, fork } from "node:child_process";
import { fileURLToPath } from "node:url";

export interface Work<Task, Answer> {
  /** The worker's module beside this one, without ending. It sends "ready", then an answer for each task. */
  readonly worker: string;
  readonly environment?: Readonly<Record<string, string>>;
  /** A worker that needs more memory dies; in megabytes. */
  readonly memoryMax: number;
  /** At most so many workers. */
  readonly jobs: number;
  /**
   * A task that takes longer hangs, and its worker is ended. Counted in seconds in which this process ran too: a machine that
   * stood still for minutes hangs no task.
   */
  readonly secondsMax: number;
  /** Undefined: there is nothing left to do. */
  readonly give: () => Task | undefined;
  readonly report: (answer: Answer) => void;
  /** A task took its worker with it; the others go on. */
  readonly lost: (task: Task, how: string) => void;
  /** Ends the workers at once; what they were doing is left. */
  readonly stop?: AbortSignal;
}

/** As shells report a process that was interrupted. */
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

/** Undefined when all is done; else the task that took a worker with it. */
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

/** One line that is written over on a terminal; elsewhere a line now and then. Nothing among JSON Lines. */
export class CampaignProgress {
  readonly #total: number;
  readonly #isSilent: boolean;
  readonly #startedMs = performance.now();
  #printedMs = performance.now();

  constructor(total: number, isSilent: boolean) {
    this.#total = total;
    this.#isSilent = isSilent;
  }

  show(done: number, what: string): void {
    if (this.#isSilent) return;
    const nowMs = performance.now();
    const leftMs = ((nowMs - this.#startedMs) / Math.max(1, done)) * (this.#total - done);
    const text = `${done}/${this.#total} ${what}, ${spell(leftMs)} left`;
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

function spell(ms: number): string {
  const seconds = Math.round(ms / 1000);
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  return minutes < 60 ? `${minutes} min ${seconds % 60} s` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}
