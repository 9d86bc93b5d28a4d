/** What the check tells an author: how each problem is judged, and which findings matter most. */
import { judgingText } from "../../../protocol/model/problem-summary.ts";
import { ContestError } from "../errors.ts";
import { summaryOf } from "../import/summary.ts";
import type { ProblemPackage } from "../model.ts";
import type { Finding } from "./finding.ts";
import { listed } from "../leftovers.ts";

/** Warnings that matter to people who publish packages. A contest is judged correctly without them. */
const ADVICE: ReadonlySet<string> = new Set([
  "input-validator-missing",
  "license-missing",
  "rights-owner-missing",
  "test-twice",
  "time-limit-missing",
  "too-slow-missing",
  "uuid-missing",
  "wrong-answer-missing",
]);
const OF_CHECKER: ReadonlySet<string> = new Set([
  "checker-unused",
  "checker-compile",
  "validator-missing",
  "validator-args",
]);
const WITHOUT_EFFECT: ReadonlySet<string> = new Set([
  "no-effect",
  "package",
  "package-unconverted",
  "package-unused",
  "stray-file",
  "unknown-entry",
  "unknown-key",
]);

export function isAdvice({ rule, severity }: Pick<Finding, "rule" | "severity">): boolean {
  return severity === "warning" && ADVICE.has(rule);
}

/** Errors come first, then whatever has no effect, then other warnings, and advice last. */
export function byImportance(findings: readonly Finding[]): readonly Finding[] {
  return findings.toSorted((a, b) => rankOf(a) - rankOf(b));
}

function rankOf(finding: Finding): number {
  if (finding.severity === "error") return 0;
  if (WITHOUT_EFFECT.has(finding.rule)) return 1;
  return isAdvice(finding) ? 3 : 2;
}

/** Advice about the same file of several problems is given once, and names the others. */
export function withoutRepeats(findings: readonly Finding[]): readonly Finding[] {
  const groups = Map.groupBy(findings, (each) =>
    rankOf(each) < 2 ? each : `${each.file.replace(/^[^/]+\//, "")} ${each.rule} ${each.message}`,
  );
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first === undefined || others.length === 0) return first ?? [];
    return {
      ...first,
      message: `${first.message} (also in ${others.map(({ file }) => file.split("/")[0]).join(", ")})`,
    };
  });
}

/** Other errors are the organizer's to weigh, but these would give wrong verdicts. @throws ContestError */
export function requireUsableCheckers(findings: readonly Finding[]): void {
  const errors = findings.filter(({ severity, rule }) => severity === "error" && OF_CHECKER.has(rule));
  // A grader that does not compile fails only its own language.
  const found = errors.find(({ file }) => !/(?:^|\/)include\//.test(file));
  if (found !== undefined) throw new ContestError("DIKAST_CONTEST_INVALID", found.message, found);
}

/** One line: `4 tests, 1 s, 256 MiB, pass or fail; checker output_validator/check.py`. */
export function judgingOf(read: ProblemPackage): string {
  const { validator, function: task, includes = [] } = read.problem;
  const program = "program" in validator ? validator.program.files[0] : undefined;
  const added = includes.flatMap(({ files }) => files).map((file) => file.slice("include/".length));
  const text = judgingText(summaryOf(read, validator.type === "missing" ? "missing" : program), task !== undefined);
  return added.length === 0 ? text : `${text}; adds ${listed(added)}`;
}
