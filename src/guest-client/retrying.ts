/** Repeats a request that is harmless to repeat, while its host is unreachable or busy. */
import { currentTime, setTimeout } from "../../system/clock/index.ts";
import { RETRY_SCHEDULE, type RetrySchedule, scheduledWaitMs } from "../../protocol/model/retry-schedule.ts";
import { isUnreachable, NodeError, UNREACHABLE } from "./transport.ts";

const FORM_RETRIES = { firstMs: 750 };
/** Long enough for a dropped request, and short enough to tell someone at a form that the host is off. */
const FORM_MS_MAX = 2_000;

/** The wait after that many retries, on the schedule that nodes use. A caller may change its bounds. */
export function retryWaitMs(retries: number, bounds: Partial<RetrySchedule> = {}): number {
  return scheduledWaitMs({ ...RETRY_SCHEDULE, ...bounds }, retries, Math.random());
}

/** Outside a browser, this timer does not keep the process alive. */
export function inBackground(afterMs: number, work: () => void): ReturnType<typeof setTimeout> {
  const timer = setTimeout(work, afterMs);
  (timer as { unref?(): void }).unref?.();
  return timer;
}

/** The time limit counts from the first failure. @throws NodeError */
export async function retrying<T>(work: () => Promise<T>, limitMs = FORM_MS_MAX): Promise<T> {
  let until: number | undefined;
  for (let retries = 0; ; retries += 1) {
    try {
      return await work();
    } catch (error) {
      const code = error instanceof NodeError ? error.code : undefined;
      // The guest is registered, and its host only waits for the log to say so.
      if (code === "DIKAST_GUEST_PENDING") continue;
      // A loaded sage answers late.
      if (!isUnreachable(error) && code !== "DIKAST_NO_SAGE") throw error;
      until ??= currentTime() + limitMs;
      if (currentTime() > until) throw new NodeError(UNREACHABLE, "the contest does not answer");
      await new Promise((resolve) => setTimeout(resolve, retryWaitMs(retries, FORM_RETRIES)));
    }
  }
}
