/**
 * Points of submissions that fail a test. By the legacy format they have none, unless their groups say
 * `accept_if_any_accepted`; DOMjudge gives them those of the groups that they pass, without being told. A package was
 * written for that where its own submissions say so.
 */
import type { GroupScoring, TestGroup } from "../model/problem.ts";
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

/** The default grader, told nothing about who is accepted. */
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
