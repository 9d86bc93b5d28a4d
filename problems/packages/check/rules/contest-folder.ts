/** Names what is beside the problems, looks like a part of the contest, and is not read. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { isClutter } from "../../../../protocol/model/clutter.ts";
import { editDistance, nearestOf } from "../../../../protocol/model/nearest.ts";
import { ifUnreadable } from "../../../../system/files/index.ts";
import { CONTEST_PROBLEMS_MAX } from "../../bounds.ts";
import type { Report } from "../finding.ts";
import { isLanguage } from "../../../../protocol/model/language.ts";
import { unconvertedProblems } from "../../contest.ts";

const READ_FILE = /^(?:(?:contest|problems|problemset)\.ya?ml|problems\.json|roster\.csv)$/i;
const USUAL_FILES = ["contest.yaml", "problems.yaml", "roster.csv"];
/** Printed problems and the like have similar names. */
const DOCUMENT = /\.(?:pdf|tex|md|html|zip|json|xml|cls|log|aux)$/i;
const PART_OF_PACKAGE =
  /^(?:sample|secret|(?:problem_)?statement|(?:in|out)put_validators?|generators|check(?:er)?\.(?:py|cpp|cc|c|js)|(?:problem|generators|testdata|test_group)\.yaml|.*\.(?:in|ans))$/;
const ENTRIES_MAX = 10 * CONTEST_PROBLEMS_MAX;

/** `packages` are the folders of all packages, whether or not the contest lists them. */
export async function checkContestFolder(root: string, packages: readonly string[], report: Report): Promise<void> {
  // These have a finding of their own.
  const unconverted = (await unconvertedProblems(root)).map(({ file }) => file);
  const paths = [
    ...(await namesIn(root)),
    ...(await namesIn(join(root, "problems"))).map((name) => `problems/${name}`),
  ];
  for (const file of paths.filter((path) => !packages.includes(join(root, path)))) {
    const inside = await namesIn(join(root, file));
    const misspelled = inside.find((name) => !DOCUMENT.test(name) && editDistance(name, "problem.yaml") <= 2);
    if (misspelled !== undefined && misspelled !== "problem.yaml")
      report("warning", "no-effect", { file: `${file}/${misspelled}` }, 'has no effect: did you mean "problem.yaml"?');
    const reason = unconverted.includes(file) ? undefined : whyUnused(file, inside);
    if (reason !== undefined) report("warning", "no-effect", { file }, `has no effect: ${reason}`);
  }
}

function whyUnused(file: string, inside: readonly string[]): string | undefined {
  if (READ_FILE.test(file) || DOCUMENT.test(file) || file === "problems") return undefined;
  const hasGraders = file === "include" && inside.some(isLanguage);
  if (PART_OF_PACKAGE.test(file) || hasGraders) return "it belongs in a problem's folder";
  const meant = nearestOf(file, USUAL_FILES);
  if (meant !== undefined) return `did you mean "${meant}"?`;
  if (inside.includes("problem.yaml")) return undefined;
  const isProblem = inside.some((name) => name === "data" || PART_OF_PACKAGE.test(name));
  return isProblem ? "it is not a problem, because it has no problem.yaml" : undefined;
}

/** Empty for a file. */
async function namesIn(folder: string): Promise<readonly string[]> {
  const names = await readdir(folder).catch(ifUnreadable<string[]>([]));
  return names.filter((name) => !isClutter(name)).slice(0, ENTRIES_MAX);
}
