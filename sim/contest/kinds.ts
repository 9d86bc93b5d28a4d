/** Output-only and optimization problems in a simulated contest. A result's digest gives its values. */
import { hashBytesOf, type JudgeResult, type Language, type ProblemEntry } from "../../protocol/model/index.ts";
import { averageOf } from "../../protocol/model/verdict.ts";
import type { ProblemKind, Scenario } from "./scenario.ts";
import { problemId } from "./secrets.ts";
import { SUBMITTED_BYTES_MAX } from "../../protocol/model/messages/manifest.ts";

/** The first test is worth 40 % and the worse of the other two 60 %. */
export const ANSWER_GROUPS = [1, 2] as const;
const ANSWER_POINTS = [400_000, 600_000, 600_000] as const;

export function kindOf({ scoring }: Pick<Scenario, "scoring">, problem: string): ProblemKind {
  return scoring?.kinds.find((_, index) => problemId(index) === problem) ?? "program";
}

export function objectiveOf(kind: ProblemKind): "max" | "min" | undefined {
  return kind === "min" ? "min" : kind.endsWith("max") ? "max" : undefined;
}

export function languageOf(scenario: Scenario, problem: string): Language {
  return kindOf(scenario, problem).startsWith("answers") ? "text" : "cpp";
}

/** What the manifest says about such a problem. */
export function entryOfKind(kind: ProblemKind): Partial<ProblemEntry> {
  const optimization = objectiveOf(kind);
  return {
    ...(optimization && { optimization, fullScoreMicros: null }),
    ...(kind.startsWith("answers") && {
      languages: ["text"],
      sourceBytesMax: SUBMITTED_BYTES_MAX,
      outputOnly: { groups: optimization ? [] : ANSWER_GROUPS },
    }),
  };
}

/** Adds the values of three tests. They depend on the digest, so a false result has false values too. */
export function withValues(kind: ProblemKind, result: JudgeResult): JudgeResult {
  if (kind === "program" || result.verdict === "CE") return result;
  const drawn = hashBytesOf(new TextEncoder().encode(result.digest));
  const failed = result.verdict === "AC" ? -1 : (drawn[3] ?? 0) % 3;
  const objective = objectiveOf(kind);
  const testValues = ANSWER_POINTS.map((points, test) =>
    test === failed ? null : objective === undefined ? points : 1_000_000 * ((drawn[test] ?? 0) % 50),
  );
  const points = (testValues[0] ?? 0) + Math.min(testValues[1] ?? 0, testValues[2] ?? 0);
  return {
    ...result,
    testValues,
    scoreMicros: objective === undefined ? points : (averageOf(testValues, objective) ?? 0),
  };
}
