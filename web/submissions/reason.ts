/** Why a submission has its result, as far as the contest's feedback tells its author. */
import type { SubmissionView } from "../../sessions/index.ts";
import type { Verdict } from "../../protocol/model/index.ts";

export type Failure = Exclude<Verdict, "AC" | "CE" | "JE">;

export type Reason =
  | { readonly type: "compile-error" | "sample" | "samples-only" | "pretests" | "passed" }
  /** `count` is known if all hidden tests are worth the same. */
  | {
      readonly type: "hidden";
      readonly failure: Failure;
      readonly count?: { readonly passed: number; readonly total: number };
    };

export interface ProblemFacts {
  /** Whether this submission has earned everything that the problem gives. */
  readonly isFull: boolean;
  /** Which tests have run, if more will run after the end. */
  readonly partlyTested: "samples-only" | "pretests" | undefined;
  /** The full score, if every hidden test is worth an equal share of it. */
  readonly sharedScoreMicros: number | undefined;
}

export function isSample(test: string): boolean {
  return test.startsWith("sample/");
}

type Result = Pick<SubmissionView, "verdict" | "tests" | "testsDone" | "scoreMicros">;

/** Null without a verdict. */
export function reasonOf({ verdict, tests, testsDone, scoreMicros }: Result, facts: ProblemFacts): Reason | null {
  if (verdict === null || verdict === "JE") return null;
  if (verdict === "CE") return { type: "compile-error" };
  const failed = tests?.filter((test) => test.verdict !== "AC") ?? [];
  if (failed.some(({ id }) => isSample(id)) && !facts.isFull) return { type: "sample" };
  if (facts.partlyTested === "samples-only") return { type: verdict === "AC" ? "samples-only" : "sample" };
  if (facts.isFull) return { type: facts.partlyTested ?? "passed" };
  // A scored problem says Accepted even if only some tests pass.
  const failure = [failed[0]?.verdict, verdict].find(isFailure) ?? "WA";
  const total = (testsDone ?? 0) - (tests?.filter(({ id }) => isSample(id)).length ?? 0);
  if (tests === null || total <= 0 || facts.sharedScoreMicros === undefined) return { type: "hidden", failure };
  const passed = Math.round((total * (scoreMicros ?? 0)) / facts.sharedScoreMicros);
  return { type: "hidden", failure, count: { passed, total } };
}

function isFailure(verdict: Verdict | undefined): verdict is Failure {
  return verdict !== undefined && verdict !== "AC" && verdict !== "CE" && verdict !== "JE";
}
