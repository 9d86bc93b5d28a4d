/** Names the files and keys of a package that look as if they mattered for judging, and do not. */
import { posix } from "node:path";
import { constantsInText } from "../../../../protocol/model/constants.ts";
import { nearestOf } from "../../../../protocol/model/index.ts";
import { languageOfFile } from "../../../../protocol/model/language.ts";
import { judgingFiles, withoutUnused } from "../../audiences/judging.ts";
import { SOURCE_BYTES_MAX, YAML_BYTES_MAX } from "../../bounds.ts";
import { problemYamlOf } from "../../domjudge-ini.ts";
import { isIrrelevant } from "../../leftovers.ts";
import { POINTS_KEYS } from "../../scoring.ts";
import { hasLegacyGrading } from "../../test-data.ts";
import type { PackageTree, TreeEntry } from "../../tree.ts";
import type { Report } from "../finding.ts";
import { keyLines, type PackageSubject } from "../subject.ts";

const CHECKER_NAME = /^(?:check(?:ers?)?|chk|interactor)(?:\.\w+)?$/i;
/** Other judges call their checkers so, but these may also be the jury's tools. */
const OTHER_CHECKER_NAME = /^(?:compare|comparator|scorer|spj|communicator|.+[-_](?:checker|interactor))\.\w+$/i;
/** The exit codes of the package format, and testlib. */
const CHECKER_PROTOCOL =
  /\b(?:exit|return)\b[^\n;]{0,80}\b4[23]\b|\bregister(?:TestlibCmd|Interaction)\b|\bjudgemessage\b/;
/** A setter's test runner starts the solution, which a checker never does. */
const STARTS_PROGRAMS = /\b(?:subprocess|child_process|unittest|pytest|ProcessBuilder)\b|\b(?:system|popen) ?\(/;
const VALIDATOR_FOLDERS = ["input_validators", "answer_validators", "static_validator", "output_validator"];
const TEST_FILE = /\.(?:in|ans)$/;
const GROUP_FILE = /^(?:testdata|test_group)\.yaml$/;
/** These may hold tests and programs for purposes of their own. */
const OWN_PURPOSE =
  /^(?:attachments|generators|solution)\/|^submissions\/[^/]+\/[^/]+\/|^data\/(?:in)?valid_|\.files\//;
const PLAN = "generators/generators.yaml";

type Subject = Pick<PackageSubject, "package" | "tree">;

export async function checkUnused(subject: PackageSubject, report: Report): Promise<void> {
  const files = await unusedFiles(subject);
  await checkUnusedCheckers(subject, report);
  const groupFile = groupFileOf(subject);
  for (const file of files) {
    const reason = whyUnused(file, subject, groupFile);
    const severity = isScratchInput(file.path, subject.tree) ? "advice" : "warning";
    if (reason !== undefined) report(severity, "no-effect", { file: file.path }, `has no effect: ${reason}`);
    else if (file.name === "test_group.yaml") await checkPoints(file.path, subject, report);
  }
  await checkGenerators(subject, report);
}

async function unusedFiles({ tree, package: read }: Subject): Promise<TreeEntry[]> {
  const used = new Set(judgingFiles(await withoutUnused(tree, read.problem)));
  return tree.below("").filter(({ path }) => !used.has(path) && !isIrrelevant(path));
}

export async function checkUnusedCheckers(subject: Subject, report: Report): Promise<void> {
  const hasChecker = subject.package.problem.validator.type !== "default";
  const wantsNone = /^validation: *["']?default\b/im.test(await problemYamlOf(subject.tree));
  if (hasChecker || wantsNone) return;

  for (const file of await unusedFiles(subject)) {
    const { path } = file;
    const hasUsualName = isNamedLikeChecker(file);
    if (!hasUsualName && !mayBeChecker(file)) continue;

    const text = await subject.tree.readHead(path, SOURCE_BYTES_MAX);
    const isCertain = hasUsualName && (!CHECKER_NAME.test(path.split("/")[0] ?? "") || CHECKER_PROTOCOL.test(text));
    if (!isCertain && STARTS_PROGRAMS.test(text)) continue;
    const effect = isCertain ? "so right answers could be rejected" : "which matters only if it is a checker";
    report(
      isCertain ? "error" : "warning",
      "checker-unused",
      { file: path },
      `is not used, ${effect}; ${remedyFor(path)}`,
    );
  }
}

function mayBeChecker({ path, name }: TreeEntry): boolean {
  const isElsewhere = OWN_PURPOSE.test(path) || /^(?:submissions|include|(?:input|answer)_\w*validators)\//.test(path);
  return !isElsewhere && OTHER_CHECKER_NAME.test(name) && languageOfFile(name) !== undefined;
}

/** For a package that has no test, so that the other rules cannot run. */
export function explainMissingTests(tree: PackageTree, report: Report): void {
  if (tree.list("").some(({ path }) => tree.has(`${path}/problem.yaml`)))
    return report(
      "warning",
      "no-effect",
      { file: "problem.yaml" },
      "makes this folder one problem, and hides those inside it",
    );
  for (const { path } of tree.below("").filter(({ name }) => TEST_FILE.test(name)))
    report(
      "warning",
      "no-effect",
      { file: path },
      "has no effect: a test is NAME.in with NAME.ans, in data/sample or data/secret",
    );
}

/** An input without an answer is not a test that was put into the wrong folder. */
function isScratchInput(path: string, tree: PackageTree): boolean {
  return path.endsWith(".in") && !["ans", "out"].some((extension) => tree.has(path.replace(/in$/, extension)));
}

function isNamedLikeChecker({ path, name }: TreeEntry): boolean {
  if (OWN_PURPOSE.test(path) || /\.(?:md|h|hpp)$/.test(name)) return false;
  const [top = ""] = path.split("/");
  if (CHECKER_NAME.test(top)) return languageOfFile(name) !== undefined;
  return path.split("/").some((part) => nearestOf(part, VALIDATOR_FOLDERS) === "output_validator");
}

function remedyFor(path: string): string {
  return path.startsWith("output_validators/")
    ? 'add "validation: custom" to problem.yaml, or "validation: default" to judge without it'
    : "a checker is a source file in output_validator/, so move or rename it";
}

function groupFileOf({ package: { format }, tree }: PackageSubject): string {
  const isLegacy = format === "legacy" || (format === "2023-07-draft" && hasLegacyGrading(tree));
  return isLegacy ? "testdata.yaml" : "test_group.yaml";
}

/** For a file that no test or judging program consists of. */
function whyUnused({ path, name }: TreeEntry, subject: PackageSubject, groupFile: string): string | undefined {
  const { validator } = subject.package.problem;
  if (name === "problem.yaml" && path !== name) return "a problem cannot be inside another one";
  if (name === "contest.yaml" && path !== name) return "it belongs in the contest's folder";
  if (OWN_PURPOSE.test(path)) return undefined;
  if (TEST_FILE.test(name))
    return /^data\/[^/]+\//.test(path) ? undefined : "tests belong in data/sample or data/secret";
  if (GROUP_FILE.test(name)) {
    if (!path.startsWith("data/")) return "it belongs in the folder of its tests";
    return name === groupFile ? undefined : `with this problem_format_version, its name is ${groupFile}`;
  }
  if (path.startsWith("data/") && /\.ya?ml$/.test(name)) {
    const isOfTest = groupFile === "test_group.yaml" && subject.tree.has(path.replace(/\.yaml$/, ".in"));
    return isOfTest ? undefined : `the settings of these tests are read from ${groupFile}`;
  }
  if (languageOfFile(name) === undefined) return undefined;
  if (/(?:^|\/)include\//.test(path) && !path.includes("_validator"))
    return "files for submissions belong in include/LANGUAGE/";
  if ("program" in validator) {
    const [main = ""] = validator.program.files;
    return posix.dirname(main) === posix.dirname(path) ? `${main} is run, and does not use it` : undefined;
  }
  // One beside problem.yaml is judged by its contents.
  const isElsewhere = path !== name && CHECKER_NAME.test(name) && !/^(?:input|answer)_\w*validators\//.test(path);
  return isElsewhere ? "a checker belongs in output_validator/" : undefined;
}

async function checkPoints(
  file: string,
  { tree, package: { problem } }: PackageSubject,
  report: Report,
): Promise<void> {
  if (problem.type === "scoring") return;
  const lines = keyLines(constantsInText(await tree.readHead(file, YAML_BYTES_MAX), problem.constants));
  for (const key of POINTS_KEYS.filter((each) => lines.has(each)))
    report(
      "warning",
      "no-effect",
      { file, line: lines.get(key) },
      `"${key}" has no effect without "type: scoring" in problem.yaml`,
    );
}

/** Without a plan, the folder only keeps the programs with which the author has made the tests. */
async function checkGenerators({ tree }: PackageSubject, report: Report): Promise<void> {
  if (!tree.has(PLAN)) {
    for (const { path } of tree
      .below("")
      .filter(({ name }) => /\.y/.test(name) && nearestOf(name, ["generators.yaml"])))
      report("warning", "no-effect", { file: path }, `has no effect: tests are generated only from ${PLAN}`);
    return;
  }
  const programs = tree.list("generators").filter(({ name, type }) => type === "file" && languageOfFile(name));
  // One generator may import another.
  const mentioned = new Set<string>();
  for (const path of [PLAN, ...programs.map((each) => each.path)])
    for (const word of (await tree.readHead(path, YAML_BYTES_MAX)).split(/[^\w-]+/))
      if (word !== posix.parse(path).name) mentioned.add(word);
  for (const { path } of programs.filter(({ name }) => !mentioned.has(name.split(".")[0] ?? "")))
    report("advice", "no-effect", { file: path }, "has no effect: generators.yaml makes no test with it");
}
