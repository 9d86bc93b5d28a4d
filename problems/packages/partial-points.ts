/**
 * Points for submissions that fail a test. The legacy format gives none unless their groups have
 * `accept_if_any_accepted`, but DOMjudge always gives the points of the groups that pass. A package's own submissions
 * show which behaviour it was written for.
 */
import type { GroupScoring, TestGroup } from "../../protocol/model/problem.ts";
import type { Warning } from "./errors.ts";
import type { PackageSubmission } from "./model.ts";

/**
 * The groups as DOMjudge counts them, if the package's submissions carry its tag `@EXPECTED_SCORE@` for such points.
 */
export function rootWithPoints(
  root: TestGroup,
  submissions: readonly PackageSubmission[],
  warn: (warning: Warning) => void,
): TestGroup {
  const says = submissions.find(({ expectation }) => expectation?.failsWithPoints === true);
  if (says === undefined || groupsIn(root).some(({ scoring }) => !isPlain(scoring))) return root;
  warn({
    file: `submissions/${says.path}`,
    message:
      "expects points although it fails tests, as in DOMjudge, so submissions keep the points of the groups that they pass (accept_if_any_accepted)",
  });
  return counting(root);
}

function counting(group: TestGroup): TestGroup {
  const { scoring, id } = group;
  const hasGroups = group.children.some(({ type }) => type === "group");
  const accepts = hasGroups && id !== "" && scoring.type === "grader";
  return {
    ...group,
    scoring: accepts ? { ...scoring, acceptIfAnyAccepted: true } : scoring,
    children: group.children.map((child) =>
      child.type === "group" ? { type: "group", group: counting(child.group) } : child,
    ),
  };
}

/** True for the default grader without flags about acceptance. */
function isPlain(scoring: GroupScoring): boolean {
  return (
    scoring.type === "grader" &&
    scoring.customFlags === undefined &&
    !scoring.acceptIfAnyAccepted &&
    scoring.verdict !== "always-accept"
  );
}

function groupsIn(group: TestGroup): readonly TestGroup[] {
  return [group, ...group.children.flatMap((child) => (child.type === "group" ? groupsIn(child.group) : []))];
}
