/** A run process's side of `shared-tests.ts`. */
import { JudgeError, type TestOutcome, type TestSchedule } from "../../judging/index.ts";
import type { FinishedTest, TestReply, TestRequest } from "./messages.ts";

/** @param aloneMs for this long, tests run without asking, which would take as long as a small test. */
export function askingSchedule(aloneMs: number, ask: (request: TestRequest) => Promise<TestReply>): TestSchedule {
  const known = new Map<number, TestOutcome>();
  const unreported: FinishedTest[] = [];
  let beganMs: number | undefined;
  const choose = async (needed: number): Promise<number | undefined> => {
    beganMs ??= performance.now();
    const ranMs = performance.now() - beganMs;
    if (ranMs < aloneMs) return needed;
    const reply = await ask({ needed, ranMs, finished: unreported.splice(0) });
    if (reply.type === "stop") throw new JudgeError("the evaluation has paused");
    if (reply.type === "run") return reply.test;
    for (const [test, outcome] of reply.finished) known.set(test, outcome);
    return undefined;
  };
  return async (needed, run) => {
    for (;;) {
      const found = known.get(needed);
      if (found !== undefined) return found;
      const test = await choose(needed);
      if (test === undefined) continue;
      try {
        // Only reports show the message for judges, and a job with reports is not shared.
        const outcome = { ...(await run(test)), message: "" };
        known.set(test, outcome);
        unreported.push([test, outcome]);
      } catch (error) {
        // The rules may never reach a later test. If they do, it runs again.
        if (test === needed) throw error;
      }
    }
  };
}
