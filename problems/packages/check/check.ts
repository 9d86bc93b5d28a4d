/** Runs the rules over a contest folder or one package. */
import { readdir, readFile, realpath } from "node:fs/promises";
import { basename, join } from "node:path";
import { isError } from "../../../system/errors/index.ts";
import { ifMissing, isFolder, statOf } from "../../../system/files/index.ts";
import { YAML_BYTES_MAX } from "../bounds.ts";
import { readContest, unconvertedProblems } from "../contest.ts";
import type { Contest } from "../contest-model.ts";
import { ContestError, PackageError, type Position, type Warning } from "../errors.ts";
import type { ProblemPackage } from "../model.ts";
import { generateTests, type GenerationOptions } from "../generate/index.ts";
import { readPackage } from "../package.ts";
import { isUntouchedSample } from "../template/untouched.ts";
import { compareNames, scanPackage } from "../tree.ts";
import { type Finding, Findings, isHarmless, type Report, sortedFindings } from "./finding.ts";
import { openImportNotes } from "../import-notes.ts";
import { isPackageWithoutYaml } from "../without-yaml.ts";
import { checkCompiling } from "./rules/compiling.ts";
import { checkContestRules } from "./rules/contest.ts";
import { checkDecimals } from "./rules/decimals.ts";
import { checkForDocker } from "./rules/docker.ts";
import { checkLimits, checkSubmissions, checkValidators } from "./rules/judging.ts";
import { checkLayout } from "./rules/layout.ts";
import { checkMetadata } from "./rules/metadata.ts";
import { checkPrintedPromises } from "./rules/promises.ts";
import { checkPrompts } from "./rules/prompts.ts";
import { checkStatements } from "./rules/statements.ts";
import { checkTests } from "./rules/test-files.ts";
import { type CheckOptions, keyLines, subjectOf } from "./subject.ts";
import { checkSolution, distinctFailures, type SolutionResult } from "./solution.ts";
import { checkWeakTests } from "./rules/weak-tests.ts";
import { checkFunctionTests } from "./rules/functions.ts";
import { checkContestFolder } from "./rules/contest-folder.ts";
import { checkUnused, explainMissingTests } from "./rules/unused.ts";

export interface CheckedContest {
  readonly findings: readonly Finding[];
  /** Undefined where it cannot be read. */
  readonly contest: Contest | undefined;
  /** Every package that can be read, also where the contest cannot. */
  readonly packages: readonly ProblemPackage[];
  /** What the jury's solutions got, by their package's folder. It lacks those that were not run. */
  readonly solutions?: ReadonlyMap<string, SolutionResult>;
}

export interface ContestCheckOptions extends CheckOptions {
  /** Replaces {@link checkPackage}, so that a caller that checks repeatedly can cache unchanged packages. */
  readonly checkPackage?: typeof checkPackage;
  /** With it, the packages' generated tests are brought up to date first, and their checkers are compiled. */
  readonly generation?: GenerationOptions;
  /** Uses `generation` only to compile the checkers. */
  readonly keepsTests?: boolean;
  /** With `generation`, accepted solutions are run on these tests, or only remembered results are reported. */
  readonly solutions?: "samples" | "all" | "recall" | undefined;
}

export interface CheckedPackage {
  readonly findings: readonly Finding[];
  /** Undefined where it cannot be read. */
  readonly package: ProblemPackage | undefined;
}

/** Reader warnings that our own rules report in more detail. */
const DUPLICATE_WARNINGS = /^(?:the package has no problem statement$|has Windows line ends)/;

/**
 * Checks a contest folder or a single package. Problems are returned as findings, and an unreadable package does not
 * hide the others. @throws only disk errors.
 */
export async function checkContest(
  directory: string,
  {
    checkPackage: check = checkPackage,
    generation,
    keepsTests = false,
    solutions: trial,
    ...options
  }: ContestCheckOptions = {},
): Promise<CheckedContest> {
  const whole = new Findings();
  const root = await realpath(directory).catch(ifMissing(directory));
  const findings: Finding[] = [];
  for (const folder of generation === undefined || keepsTests ? [] : await packageFolders(directory)) {
    const found = new Findings(folder === root ? "" : basename(folder));
    await attempt(
      async () =>
        generation && (await generateTests(folder, generation, (warning) => reportWarnings([warning], found.report))),
      found.report,
    );
    findings.push(...found.list());
  }
  const defaultFactors = options.sandbox !== "docker";
  const read = await attempt(async () => await readContest(directory, { defaultFactors }), whole.report);
  const folders =
    read === undefined ? await packageFolders(directory) : read.problems.map((problem) => problem.package.directory);
  const packages: ProblemPackage[] = [];
  const solutions = new Map<string, SolutionResult>();
  for (const folder of folders) {
    const checked = await check(folder, options, folder === root ? "" : basename(folder));
    // A limit in contest.yaml wins over the package's.
    const named = read?.problems.find((problem) => problem.package.directory === folder)?.package ?? checked.package;
    const isLimited = named?.timeLimitSource === "package";
    findings.push(...checked.findings.filter(({ rule }) => !(isLimited && rule === "time-limit-missing")));
    if (named !== undefined) packages.push(named);
    if (named === undefined || generation === undefined) continue;
    const compiled = await checkCompiling(named, generation, options, folder === root ? "" : basename(folder));
    const printed = new Findings(folder === root ? "" : basename(folder));
    await checkPrintedPromises(named, generation.memory, printed.report);
    findings.push(...compiled, ...printed.list());
    // Generation has only the embedded sandbox, whose verdicts say little about another one's.
    if (trial === undefined || (options.sandbox ?? "wasm") !== "wasm") continue;
    if (compiled.some(({ severity }) => severity === "error")) continue;
    const languages = options.embeddedLanguages ?? [];
    const result = await checkSolution(named, {
      ...generation,
      languages,
      tests: trial === "all" ? "all" : "samples",
      onlyRecalls: trial === "recall",
    });
    if (result !== undefined) solutions.set(folder, result);
    if (result?.type !== "failed") continue;
    const label = read?.problems.find((problem) => problem.package === named)?.label ?? named.problem.id;
    for (const { path, text } of distinctFailures(result.failures)) {
      // A list of its own keeps each failure from being counted among "more of the same".
      const found = new Findings(folder === root ? "" : basename(folder));
      found.report(
        "warning",
        "solution-fails",
        { file: `submissions/${path}` },
        `${label}: the jury's solution ${text}`,
      );
      findings.push(...found.list());
    }
  }
  if (read !== undefined) {
    const lines = keyLines(await readFile(join(read.directory, "contest.yaml"), "utf8").catch(ifMissing("")));
    const lineOf = (...keys: readonly string[]): number | undefined => keys.map((key) => lines.get(key)).find(Boolean);
    checkContestRules(read, lineOf, options, whole.report);
    checkForDocker(read, lineOf, options, whole.report);
    const ofPackages = new Set(read.problems.map((problem) => problem.id));
    const own = read.warnings.filter((warning) => !ofPackages.has(warning.file.split("/")[0] ?? ""));
    if (folders[0] !== root) reportWarnings(own, whole.report);
    await checkPrompts(read, whole.report);
    await checkForgotten(read, whole.report);
  }
  if (folders[0] !== root && (await isFolder(root)))
    await checkContestFolder(root, await packageFolders(root), whole.report);
  findings.push(...((await options.checkRoster?.(directory, read)) ?? []));
  return {
    findings: sortedFindings([...withoutEchoes(whole.list(), findings), ...findings]),
    contest: read,
    packages,
    solutions,
  };
}

/** Generates the tests and compiles the checkers too. A read-only folder is checked as it is, with a warning. */
export async function checkGenerated(
  directory: string,
  options: Omit<ContestCheckOptions, "generation">,
  generation: GenerationOptions,
): Promise<CheckedContest> {
  try {
    return await checkContest(directory, { ...options, generation });
  } catch (error) {
    if (!isError(error, "EROFS", "EACCES")) throw error;
    const checked = await checkContest(directory, options);
    const found = new Findings();
    const message = "the generated tests are out of date, and the folder cannot be written to";
    found.report("warning", "package", { file: "." }, message);
    return { ...checked, findings: [...found.list(), ...checked.findings] };
  }
}

/** `prefix` is prepended to the findings' file names. */
export async function checkPackage(
  directory: string,
  options: CheckOptions = {},
  prefix = "",
): Promise<CheckedPackage> {
  const found = new Findings(prefix);
  const { report } = found;
  const read = await attempt(async () => await readPackage(directory), report);
  if (read !== undefined) {
    reportWarnings(
      read.warnings.filter(({ message }) => !DUPLICATE_WARNINGS.test(message) && message !== reasonOf(read)),
      report,
    );
    const subject = await subjectOf(await scanPackage(directory), read, options);
    checkLayout(subject, report);
    await checkUnused(subject, report);
    for (const { message, ...position } of await openImportNotes(subject.tree, read))
      report("warning", "import-warning", position, `${message}; then delete this line`);
    checkMetadata(subject, report);
    await checkStatements(subject, report);
    checkLimits(subject, report);
    checkValidators(subject, report);
    await checkTests(subject, report);
    if (read.problem.function === undefined) {
      await checkDecimals(subject, report);
      await checkWeakTests(subject, report);
    } else await checkFunctionTests(subject, report);
    checkSubmissions(subject, report);
  } else if (found.list().some(({ rule }) => rule === "no-tests"))
    explainMissingTests(await scanPackage(directory), report);
  return { findings: sortedFindings(found.list()), package: read };
}

function reasonOf({ problem: { validator } }: ProblemPackage): string | undefined {
  return validator.type === "missing" ? validator.reason : undefined;
}

async function attempt<T>(read: () => Promise<T>, report: Report): Promise<T | undefined> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof PackageError || error instanceof ContestError)) throw error;
    report("error", ruleOf(error.code), error.position, withoutPosition(error.message, error.position));
    return undefined;
  }
}

/** `DIKAST_PACKAGE_BAD_VALUE` → `bad-value`. */
function ruleOf(code: string): string {
  return code
    .replace(/^DIKAST_(?:PACKAGE|CONTEST)_/, "")
    .toLowerCase()
    .replaceAll("_", "-");
}

function withoutPosition(message: string, position: Position): string {
  const prefix = position.line === undefined ? `${position.file}: ` : `${position.file}:${position.line}: `;
  return message.startsWith(prefix) ? message.slice(prefix.length) : message;
}

function reportWarnings(warnings: readonly Warning[], report: Report): void {
  for (const { message, ...position } of warnings) {
    const unknown = message.startsWith("unknown key");
    const severity = isHarmless(message, position.file) ? "advice" : "warning";
    report(severity, unknown ? "unknown-key" : "package", position, message);
  }
}

/** Drops errors that the contest reader met inside a package, because the package's own check reports them. */
function withoutEchoes(whole: readonly Finding[], ofPackages: readonly Finding[]): readonly Finding[] {
  return whole.filter(
    (finding) =>
      !ofPackages.some(
        (other) =>
          other.message === finding.message && other.line === finding.line && other.file.endsWith(finding.file),
      ),
  );
}

/** Reports packages in the folder that contest.yaml does not list. */
async function checkForgotten(contest: Contest, report: Report): Promise<void> {
  if (!(await isPackage(contest.directory)))
    for (const { file, message } of await unconvertedProblems(contest.directory))
      report("warning", "package-unconverted", { file }, message);
  const used = new Set(contest.problems.map((problem) => problem.package.directory));
  for (const folder of await packageFolders(contest.directory)) {
    if (used.has(folder) || (await isUntouchedSample(folder))) continue;
    report(
      "warning",
      "package-unused",
      { file: basename(folder) },
      "is a problem package, but contest.yaml does not name it",
    );
  }
}

/** Folders with a problem.yaml, where `readContest` looks for them. */
export async function packageFolders(directory: string): Promise<string[]> {
  const root = await realpath(directory).catch(ifMissing(undefined));
  if (root === undefined) return [];
  if (await isPackage(root)) return [root];
  const found: string[] = [];
  for (const parent of ["", "problems"]) {
    const folder = join(root, parent);
    const names = (await readdir(folder).catch(ifMissing([])))
      .filter((name) => !name.startsWith("."))
      .sort(compareNames);
    for (const name of names) if (await isPackage(join(folder, name))) found.push(await realpath(join(folder, name)));
  }
  return found;
}

async function isPackage(folder: string): Promise<boolean> {
  const info = await statOf(join(folder, "problem.yaml"));
  return info === undefined ? await isPackageWithoutYaml(folder) : info.isFile() && info.size <= YAML_BYTES_MAX;
}
