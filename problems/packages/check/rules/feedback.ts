/** Warns where the feedback level cannot hide what it promises to. */
import { testsOf } from "../../../../protocol/model/problem.ts";
import { isSecretLevel } from "../../../../protocol/model/secrecy.ts";
import type { Contest } from "../../contest-model.ts";
import type { Position } from "../../errors.ts";
import type { Report } from "../finding.ts";

export function checkFeedback({ settings, problems }: Contest, position: Position, report: Report): void {
  const { feedback, evaluators, rules, scoreMode } = settings;
  if (feedback === "test") return;
  const cannotHide = (what: string): void =>
    report("warning", "feedback-not-hidden", position, `"feedback: ${feedback}" cannot hide ${what}`);
  if (feedback === "verdict" && !isSecretLevel(settings))
    cannotHide(
      `the failing test with "evaluators: ${evaluators}", where contestants' machines have the tests; choose solvers or organizers`,
    );
  if (feedback === "verdict" && rules === "score" && scoreMode === "max_subtask")
    cannotHide(`each subtask's points, because "score_mode: max_subtask" adds them up`);
  for (const { id, package: read } of problems) {
    const { outputOnly, root } = read.problem;
    if (outputOnly !== undefined) cannotHide(`the results of "${id}", because it is output-only`);
    else if (feedback === "samples" && !testsOf(root).some((test) => test.id.startsWith("sample/")))
      report(
        "warning",
        "feedback-no-samples",
        position,
        `"${id}" has no samples, so every program that compiles passes until the end`,
      );
  }
}
