/** Notices when all running test files are waiting, such as for a takeover or for the end of a contest. */
import { cpus } from "node:os";
import { setTimeout as delay } from "node:timers/promises";

const WINDOW_MS = 5_000;

const idleMs = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0);

/** Whether half of the machine stays idle for the next few seconds. It keeps no process alive. */
export async function staysIdle(): Promise<boolean> {
  const [before, startedMs] = [idleMs(), performance.now()];
  await delay(WINDOW_MS, undefined, { ref: false });
  return idleMs() - before > (cpus().length * (performance.now() - startedMs)) / 2;
}
