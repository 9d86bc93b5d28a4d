/**
 * Files whose names a system has changed: `problem.YAML`, `1.IN`, `1.ans.txt`. Every node reads the format's own names,
 * so that such a file would be missing without a word; here it is told, with the name that it needs.
 */
import type { Fail, Warning } from "./errors.ts";
import type { PackageTree } from "./tree.ts";

const TOP = [
  "problem.yaml",
  "domjudge-problem.ini",
  "data",
  "submissions",
  "statement",
  "problem_statement",
  "include",
  "attachments",
  "graders",
  "input_validators",
  "output_validator",
  "output_validators",
];
const TEST = /^(.*)\.(in|ans)(?:\.txt)?$/i;
const GROUP = /^(testdata|test_group)\.ya?ml(?:\.txt)?$/i;
const STATEMENT = /^problem((?:\.[a-z]{2,3}(?:-[a-z]{2})?)?)\.(tex|md|pdf)(?:\.txt)?$/i;

/** Finds a misnamed `problem.yaml` among a folder's names. */
export function misnamedSettings(names: readonly string[]): string | undefined {
  if (names.includes("problem.yaml")) return undefined;
  return names.find((name) => usualForm(name) === "problem.yaml");
}

/** A misnamed file is an error if judging needs it, and otherwise a warning. */
export function checkNames(tree: PackageTree, fail: Fail, warn: (warning: Warning) => void): void {
  const look = (directory: string, rightName: (name: string) => string | undefined, tell: "fail" | "warn"): void => {
    for (const { name, path } of tree.list(directory)) {
      const right = rightName(name);
      const wanted = directory === "" ? right : `${directory}/${right}`;
      if (right === undefined || wanted === undefined || right === name) continue;
      if (tree.has(wanted) || tree.hasDirectory(wanted)) continue;
      const message = `is not read under this name: rename it to "${right}"`;
      if (tell === "fail") fail(message, { file: path });
      warn({ file: path, message });
    }
  };
  look("", (name) => TOP.find((each) => each === usualForm(name)), "warn");
  look("data", (name) => ["sample", "secret"].find((each) => each === name.toLowerCase()), "fail");
  for (const folder of ["data/sample", "data/secret"])
    for (const directory of [folder, ...foldersBelow(tree, folder)]) look(directory, testName, "fail");
  for (const folder of ["statement", "problem_statement"]) look(folder, statementName, "warn");
  look("submissions", (name) => (usualForm(name) === "submissions.yaml" ? "submissions.yaml" : undefined), "warn");
}

/** Excludes the folders that hold a test's own files. */
function foldersBelow(tree: PackageTree, directory: string): readonly string[] {
  return tree
    .list(directory)
    .filter(({ type, name }) => type === "directory" && !name.endsWith(".files"))
    .flatMap(({ path }) => [path, ...foldersBelow(tree, path)]);
}

function testName(name: string): string | undefined {
  const [, stem, ending] = TEST.exec(name) ?? [];
  if (stem !== undefined && ending !== undefined) return `${stem}.${ending.toLowerCase()}`;
  const group = GROUP.exec(name)?.[1];
  return group === undefined ? undefined : `${group.toLowerCase()}.yaml`;
}

function statementName(name: string): string | undefined {
  const [, language = "", type] = STATEMENT.exec(name) ?? [];
  if (type === undefined) return undefined;
  const [, code = "", region = ""] = /^\.?([a-z]*)(-?[a-z]*)$/i.exec(language) ?? [];
  const spelt = `${code.toLowerCase()}${region.toUpperCase()}`;
  return `problem${spelt === "" ? "" : `.${spelt}`}.${type.toLowerCase()}`;
}

/** Windows hides the last extension, and people write `.yml`. */
export function usualForm(name: string): string {
  return name
    .toLowerCase()
    .replace(/\.txt$/, "")
    .replace(/\.yml$/, ".yaml");
}
