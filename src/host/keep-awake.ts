/** Keeps the machine awake during a contest. Otherwise, idle judging machines all suspend at the same time. */
import process from "node:process";
import type { Status } from "../../sessions/index.ts";
import type { Log, RunningNode } from "../node/runtime/index.ts";
import { preventSleep } from "../../system/platform/index.ts";

const POLL_INTERVAL_MS = 30_000;

/** The wait before the start counts too, because a suspended machine does not wake up for the start. */
export function mustStayAwake({ phase, pending, final }: Pick<Status, "phase" | "pending" | "final">): boolean {
  return phase !== "ended" || (pending > 0 && !final);
}

/** Returns a function that stops it. The contest can be extended after its end, so the lock can be taken again. */
export function keepAwake(node: Pick<RunningNode, "status">, logger: Log["logger"]): () => void {
  let release: (() => void) | undefined;
  const onError = (reason: string): void => {
    const message = `cannot keep this machine awake (${reason}); turn off automatic sleep in its power settings`;
    logger.warn(message);
    if (process.stderr.isTTY) process.stderr.write(`warning: ${message}\n`);
  };
  const update = (): void => {
    if (mustStayAwake(node.status())) release ??= preventSleep(onError);
    else {
      release?.();
      release = undefined;
    }
  };
  update();
  const timer = setInterval(update, POLL_INTERVAL_MS).unref();
  return () => {
    clearInterval(timer);
    release?.();
  };
}
