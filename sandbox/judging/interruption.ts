/** Lets the quick lane give up on a long test without any effect on the result. */
import type { Program, RunLimits, Runner, RunOutcome } from "../engine.ts";
import { type JudgeEngine, JudgeError } from "./engine.ts";

/** Engines round the cost of a stopped run differently, so one that comes this close counts as interrupted too. */
const TRUSTED_SHARE = 0.9;

/**
 * Gives the submission's runs less fuel. A program cannot see its limit, so a run that stays below it is the same as
 * with the full one. Any other run throws a `JudgeError` before anything has looked at its outcome.
 */
export function interrupting(engine: JudgeEngine, submission: Program, costMax: number): JudgeEngine {
  const { runner } = engine;
  const lowered = (limits: RunLimits): RunLimits => ({ ...limits, costMax, isLowered: true });
  const verify = (outcomes: readonly RunOutcome[]): void => {
    const cost = outcomes.reduce((sum, outcome) => sum + outcome.cost, 0);
    if (cost >= TRUSTED_SHARE * costMax || outcomes.some(({ status }) => status.type === "cost-exceeded"))
      throw new JudgeError("the test is too long for the quick lane");
  };
  const communicate = runner.communicate?.bind(runner);
  const limited: Runner = {
    async run(program, input, limits) {
      if (program !== submission) return await runner.run(program, input, limits);
      const outcome = await runner.run(program, input, lowered(limits));
      verify([outcome]);
      return outcome;
    },
    async interact(program, limits, ...rest) {
      const outcome = await runner.interact(program, lowered(limits), ...rest);
      verify([outcome.submission]);
      return outcome;
    },
    ...(communicate && {
      async communicate(run) {
        const limits = lowered(run.submission.limits);
        const outcome = await communicate({ ...run, submission: { ...run.submission, limits } });
        verify(outcome.instances);
        return outcome;
      },
    }),
  };
  return { ...engine, runner: limited };
}
