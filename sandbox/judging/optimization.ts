/** Optimization problems: the checker gives each test a value. The scoreboard compares them between teams. */
import { averageOf, type JudgeResult } from "../../protocol/model/verdict.ts";
import type { Optimization, TestCase } from "../../protocol/model/problem.ts";
import { JudgeError } from "./engine.ts";
import { firstError } from "./grading.ts";
import type { TestOutcome } from "./report.ts";

/** Every test runs, because a failed one costs only its own share. The score is the average value. */
export async function gradeValues(
  { objective, averageOnly }: Optimization,
  tests: readonly TestCase[],
  run: (test: TestCase) => Promise<TestOutcome>,
): Promise<Pick<JudgeResult, "verdict" | "scoreMicros" | "testValues">> {
  const verdicts: TestOutcome["verdict"][] = [];
  const values: (number | null)[] = [];
  for (const test of tests) {
    const outcome = await run(test);
    verdicts.push(outcome.verdict);
    if (!test.id.startsWith("sample/")) values.push(valueOf(test, outcome));
  }
  const average = averageOf(values, objective);
  const testValues = averageOnly === true || values.length === 0 ? [average] : values;
  return { verdict: firstError(verdicts), scoreMicros: average ?? 0, testValues };
}

function valueOf({ id }: TestCase, { verdict, score }: TestOutcome): number | null {
  if (verdict !== "AC") return null;
  if (score.type !== "score" || score.micros < 0)
    throw new JudgeError(`${id}: the validator must write a value of 0 or more to score.txt`);
  return score.micros;
}
