/**
 * Applies the fixes that the setup page offers. A finding is an error or a warning about a contest's folder, and its
 * `rule` names the check that made it. A fix changes either contest.yaml or one problem's package.
 */
import type { ProblemChange } from "../api/operations/types.ts";
import type { ProblemPackage } from "../../problems/packages/index.ts";
import { FIXES } from "./advice.ts";
import { cannotFix } from "./errors.ts";
import { type FixInput, PACKAGE_FIXES } from "./fixes.ts";
import { type Reading } from "./reading.ts";
import { CONTEST_FIXES, editSettings } from "./settings.ts";
import type { SolutionVerifier } from "./solution-checks.ts";
import { viewOf } from "./view.ts";
import { editProblemList } from "./folder-edits.ts";

interface FixTarget {
  readonly folder: string;
  /** What was last read from the folder. */
  readonly reading: Reading;
  /** Has judged the reference solutions, and proposes time limits from them. */
  readonly verifier: SolutionVerifier;
  readonly packageOf: (id: string) => ProblemPackage;
}

/**
 * Applies every fix that needs only a click, first for the contest and then for each problem. `skipsStyle` leaves out
 * the findings that matter only for publishing a package.
 */
export async function fixAll(target: FixTarget, input: FixInput, skipsStyle: boolean): Promise<void> {
  const { folder, reading, verifier } = target;
  const view = viewOf({ folder, reading, verifier, rehearsal: null, served: null });
  for (const { id, findings } of [{ id: null, findings: view.findings }, ...view.problems]) {
    const chosen = findings.filter(({ isStyle }) => !(skipsStyle && isStyle));
    // tidy-allow: a released name.
    const rules = new Set(chosen.flatMap((finding) => (finding.mend?.type === "button" ? [finding.rule] : [])));
    // The limit is to be measured on the solution that is about to be moved into place.
    if (skipsStyle && rules.has("solution-misplaced")) rules.delete("time-limit-missing");
    for (const rule of rules) await fixOne(target, id, rule, input);
  }
}

/** `problem` is null for a finding about the whole contest. @throws SetupError */
export async function fixOne(target: FixTarget, problem: string | null, rule: string, input: FixInput): Promise<void> {
  const { folder, reading } = target;
  if (!Object.hasOwn(FIXES, rule)) throw cannotFix("this cannot be fixed from the page");

  if (rule === "package-unused") {
    const unlisted = reading.findings.filter((finding) => finding.rule === rule).map(({ file }) => file);
    return await editProblemList(folder, reading, (list) => unlisted.forEach((id) => list.add(id)));
  }
  if (rule === "color-twice") return await editProblemList(folder, reading, (list) => list.makeColoursDistinct());
  const fixSettings = CONTEST_FIXES[rule];
  if (fixSettings !== undefined) return await editSettings(folder, (text) => fixSettings(text, reading.findings));

  if (problem === null) throw cannotFix("choose a problem to fix");
  const fixPackage = PACKAGE_FIXES[rule];
  if (fixPackage !== undefined) await fixPackage(target.packageOf(problem), input);
  else await editProblemList(folder, reading, (list) => list.change(problem, changeFor(target, rule, problem, input)));
}

/** The remaining fixes give a problem a time limit or a name in contest.yaml. */
function changeFor(
  { reading, verifier, packageOf }: FixTarget,
  rule: string,
  id: string,
  { value = "" }: FixInput,
): ProblemChange {
  if (rule === "time-limit-missing") {
    const problemPackage = packageOf(id);
    const { proposal } = verifier.of({
      read: problemPackage,
      fingerprint: reading.fingerprints.get(problemPackage.directory) ?? "",
    });
    return { type: "time", timeMs: proposal?.timeMs ?? problemPackage.problem.limits.timeMs };
  }
  if (value.trim() === "") throw cannotFix("a name is needed");
  return { type: "name", name: value.trim() };
}
