/** Tells an import's advice from its warnings, which are about what contestants would notice. */
import type { ImportSummary } from "../../../protocol/model/problem-summary.ts";
import { isHarmless } from "../check/finding.ts";
import { FILES_LEFT_OUT } from "../leftovers.ts";
import { SOURCE } from "./draft.ts";
import { NO_SAMPLE } from "./samples.ts";

const ADVICE: readonly RegExp[] = [
  // Only the jury or the original judge uses these.
  /^the (?:solution|input validator) .* is left out: /,
  /^the (?:grader|time factor) .* is left out: (?:its|the) language is not supported$/,
  /^the input validators are not imported$/,
  /" (?:is|are) not carried over(?:; CMS does not read it either)?$/,
  /^tokens are not supported$/,
  /^"min_submission_interval" is not carried over/,
  // The original judge or its tools do the same.
  /, as (?:it does )?in (?:CMS|DMOJ|Hydro|task-maker)(?:$|, |; CMS alone)/,
  /^n_input is \d+, but .* which are used$/,
  /^"case_points" has \d+ numbers/,
  /^the subtask ".*" is left out: it has no tests$/,
  // These changes leave every verdict as it was.
  /^the statement was put together from /,
  /^contestants get pages? .* of the booklet /,
  /^\S+ has the title ".*", but ".*" from problem\.yaml is shown$/,
  /^Windows line ends in the tests were converted$/,
  /^\d+ test files had Windows line endings/,
  /^".*" was renamed, because short names/,
  / shown but not run: the (?:problem is interactive|judge's grader may expect another format)$/,
];
/** If these are mistakes, the jury's solution fails, and the check reports that. */
const SHOWN_BY_SOLUTION = /^(?:these tests have an empty answer|correct solutions may exceed the short time limit)/;
/** Programs, scripts and documents. Any other file could be a test, or have the points. */
const OF_THE_JURY =
  /(?:^|\/)(?:gen|sol|valid)[^/]*$|\.(?:h|hpp|sh|bat|ipynb|md|docx?|odt|tex|sty|cls|typ|html?|css|pdf|png|jpe?g|gif|svg)$/i;
const MAY_HAVE_POINTS = /(?:^|\/)(?:subtasks?|scores?|scoring|points|groups)\.py$/i;

export function adviceOf(problem: ImportSummary): readonly string[] {
  return problem.warnings.filter((warning) => isAdvice(warning, problem));
}

/** An import's warnings are released as plain sentences, without codes, so their wording has to decide. */
function isAdvice(warning: string, { files, summary, statementSources = [] }: ImportSummary): boolean {
  if (warning.startsWith(FILES_LEFT_OUT)) return files?.leftOut.every(isOfTheJury) === true;
  // A PDF prints its own samples.
  if (warning === NO_SAMPLE) return statementSources.some((path) => /\.pdf$/i.test(path));
  if (SHOWN_BY_SOLUTION.test(warning)) return summary?.solutions.some(({ folder }) => folder === "accepted") === true;

  const [, file, message = warning] = /^([^:]*)(?::\d+)?: (.*)$/s.exec(warning) ?? [];
  return ADVICE.some((pattern) => pattern.test(warning)) || isHarmless(message, file);
}

function isOfTheJury(path: string): boolean {
  return OF_THE_JURY.test(path) || (SOURCE.test(path) && !MAY_HAVE_POINTS.test(path));
}
