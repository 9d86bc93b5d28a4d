/** Reads a contest folder: see `readContest`. */
import { readdir, realpath, stat } from "node:fs/promises";
import { basename, join, relative, sep } from "node:path";
import { exists, ifMissing, isFile } from "../../system/files/index.ts";
import { contestWithReleasedFields } from "../../compat/contest-fields.ts";
import { withDefaults } from "../../protocol/contest/settings/index.ts";
import { HIDDEN_FREEZE_MS } from "../../protocol/model/hidden-scoreboard.ts";
import { CONTEST_PROBLEMS_MAX } from "./bounds.ts";
import { readContestFile } from "./contest-files.ts";
import type { Contest, ContestProblem } from "./contest-model.ts";
import { type ContestYaml, type ProblemEntry, readContestYaml, readProblemset } from "./contest-yaml/index.ts";
import { ContestError, type Fail, PackageError, type Warn, type Warning } from "./errors.ts";
import { importAdvice } from "./import/formats.ts";
import { defaultTimeFactors, mergeJudgingSettings } from "./judging-settings.ts";
import { freeLabel, labelAt, type Lettering, letteringOf, type ProblemFolder } from "./labels.ts";
import { limitConflicts } from "./limit-conflicts.ts";
import { readLibraries } from "./libraries.ts";
import { isPackageWithoutYaml } from "./without-yaml.ts";
import { misnamedSettings } from "./misnamed.ts";
import type { ProblemPackage } from "./model.ts";
import { readPackage } from "./package.ts";
import { withPointsPerTest } from "./points-per-test.ts";
import { compareNames } from "./tree.ts";
import { withFinalTests, withFeedback } from "./final-tests.ts";

export { labelAt };

const badValue: Fail = (message, position) => {
  throw new ContestError("DIKAST_CONTEST_BAD_VALUE", message, position);
};

const ignore = (): void => {};

const NO_SETTINGS: ContestYaml = readContestYaml("{}", "contest.yaml", badValue, ignore);

interface FactorOptions {
  /** False for Docker, which runs Node itself, and for a contest that started without default factors. */
  readonly defaultFactors?: boolean;
  /** For a contest that started with another default than today's. */
  readonly javascriptFactor?: number;
}

/**
 * Reads a folder that holds `contest.yaml` beside problem packages (or below `problems/`), or only packages: then
 * labels are those of `packagesIn`, and everything else has its default. A folder that is itself a package is a contest
 * of that one problem.
 * @throws ContestError or PackageError with a stable code; the message begins with file and line.
 */
export async function readContest(directory: string, factors: FactorOptions = {}): Promise<Contest> {
  const root = await realpath(directory).catch((error: unknown) => {
    throw new ContestError("DIKAST_CONTEST_MISSING", "there is no such folder", { file: directory }, { cause: error });
  });
  if (!(await stat(root)).isDirectory())
    throw new ContestError("DIKAST_CONTEST_MISSING", "is not a folder", { file: directory });
  const warnings: Warning[] = [];
  const warn = (warning: Warning): void => void warnings.push(warning);
  const settings = await readContestFile(root, "contest", warn);
  const yaml = settings === undefined ? NO_SETTINGS : readContestYaml(settings.text, settings.file, badValue, warn);
  const entries = await readEntries(root, yaml.problems, warn);
  const read = entries === undefined ? await allPackages(root, warnings) : await namedPackages(root, entries, warn);
  const problems = yaml.settings.pointsPerTest
    ? read.map((problem) => ({ ...problem, package: withPointsPerTest(problem.package) }))
    : read;
  if (problems.length === 0) {
    const [unconverted] = await unconvertedProblems(root);
    const reason = unconverted?.message ?? "contains no problem package (a folder with problem.yaml)";
    throw new ContestError("DIKAST_CONTEST_NO_PROBLEMS", reason, { file: join(directory, unconverted?.file ?? "") });
  }
  const withJudgingSettings = await judgingSettingsOf(root, yaml, factors);
  const scoring = problems.filter((problem) => problem.package.problem.type === "scoring");
  const isImplied = yaml.stated.rules === undefined && scoring.length > 0 && scoring.length < problems.length;
  const id =
    yaml.id ??
    (basename(root)
      .toLowerCase()
      .replaceAll(/[^a-z0-9_.-]/g, "-")
      .replace(/^[^a-z0-9]+/, "")
      .slice(0, 64) ||
      "contest");
  const stated = { ...yaml.stated, rules: yaml.stated.rules ?? (scoring.length > 0 ? "score" : "pass-fail") };
  const ownSettings = problems.flatMap((problem, index) =>
    Object.entries(entries?.[index]?.texts ?? {}).map(([key, text]) => [`${problem.id}: ${key}`, text] as const),
  );
  return contestWithReleasedFields({
    directory: root,
    id,
    name: yaml.name ?? id,
    start: yaml.start,
    freezeDurationMs: yaml.settings.hideScoreboard ? HIDDEN_FREEZE_MS : yaml.freezeDurationMs,
    languages: yaml.languages,
    network: yaml.network,
    medals: yaml.medals,
    organizations: yaml.organizations,
    groups: yaml.groups,
    settings: withDefaults(stated),
    stated,
    ...(isImplied && { pointsImpliedBy: scoring.map((problem) => problem.id) }),
    problemSettings: { ...yaml.problemSettings, ...Object.fromEntries(ownSettings) },
    problems: withFinalTests(problems, yaml.finalTests, (index) => entries?.[index]?.finalTests).map((problem) => ({
      ...withFeedback(problem, yaml.settings.feedback),
      submissionsMax: problem.submissionsMax ?? yaml.settings.submissionsMax,
      ...(yaml.settings.interactiveSamples === "unless-secret"
        ? {}
        : { interactiveSamples: yaml.settings.interactiveSamples === "always" }),
      package: withJudgingSettings(problem.package),
    })),
    warnings: [
      ...warnings,
      ...problems.flatMap(({ id, package: { warnings } }) =>
        warnings.map((warning) => ({ ...warning, file: `${id}/${warning.file}` })),
      ),
    ],
  });
}

/** A package as the contest in `root` would judge it, although it is not one of its problems. @throws ContestError */
export async function asJudgedIn(root: string, read: ProblemPackage, factors: FactorOptions): Promise<ProblemPackage> {
  return (await judgingSettingsOf(root, await readContestSettings(root), factors))(read);
}

/** Returns a function that gives a package the contest's time factors, libraries and treatment of prompts. */
async function judgingSettingsOf(
  root: string,
  yaml: ContestYaml,
  { defaultFactors = true, javascriptFactor }: FactorOptions,
): Promise<(read: ProblemPackage) => ProblemPackage> {
  const libraries = yaml.libraries === undefined ? {} : { libraries: await readLibraries(root, yaml.libraries) };
  const defaults = defaultFactors ? defaultTimeFactors(yaml.timeFactors, yaml.languages, javascriptFactor) : {};
  return (read) => ({
    ...read,
    problem: {
      ...read.problem,
      ...mergeJudgingSettings(defaults, { timeFactors: yaml.timeFactors ?? {} }, read.problem),
      ...libraries,
      ...(yaml.settings.ignorePrompts && { ignoresPrompts: true as const, endsWithInput: true as const }),
    },
  });
}

/** Reads contest.yaml alone, so the folder needs no problems yet. @throws ContestError */
export async function readContestSettings(root: string): Promise<ReturnType<typeof readContestYaml>> {
  const settings = await readContestFile(root, "contest", ignore);
  return settings === undefined ? NO_SETTINGS : readContestYaml(settings.text, settings.file, badValue, ignore);
}

/** Problems of contest.yaml, else of the first file beside it that names any. */
export async function readEntries(
  root: string,
  named: readonly ProblemEntry[] | undefined,
  warn: (warning: Warning) => void,
): Promise<readonly ProblemEntry[] | undefined> {
  let found = named;
  for (const name of ["problems", "problemset"] as const) {
    const list = await readContestFile(root, name, warn);
    if (list === undefined) continue;
    const entries = readProblemset(list.text, list.file, badValue, warn);
    if (entries === undefined) continue;
    if (found !== undefined && idsOf(found) !== idsOf(entries))
      warn({ file: list.file, message: "is not read: another file already lists the problems, and the lists differ" });
    found ??= entries;
  }
  return found && (await withoutDeletedImports(root, found));
}

/** Deleting its folder is enough to take an imported problem out again. */
async function withoutDeletedImports(root: string, entries: readonly ProblemEntry[]): Promise<ProblemEntry[]> {
  const kept: ProblemEntry[] = [];
  for (const entry of entries) {
    const places = [join(root, entry.id), join(root, "problems", entry.id)];
    if (entry.isImported !== true || (await Promise.all(places.map(exists))).includes(true)) kept.push(entry);
  }
  return kept;
}

/** The folder itself or those of its subfolders that are problems in another format, each with what to do about it. */
export async function unconvertedProblems(root: string): Promise<Warning[]> {
  const own = await importAdvice(root);
  if (own !== undefined) return [{ file: "", message: own }];
  const found: Warning[] = [];
  for (const entry of (await readdir(root, { withFileTypes: true })).slice(0, 10 * CONTEST_PROBLEMS_MAX)) {
    const isCandidate =
      entry.isDirectory() && !entry.name.startsWith(".") && !(await isPackage(join(root, entry.name)));
    const message = isCandidate ? await importAdvice(join(root, entry.name)) : undefined;
    if (message !== undefined) found.push({ file: entry.name, message });
  }
  return found;
}

function idsOf(entries: readonly ProblemEntry[]): string {
  return entries.map(({ id }) => id.toLowerCase()).join();
}

function withPaddedNumbers(name: string): string {
  return name.replaceAll(/\d+/g, (digits) => digits.padStart(20, "0"));
}

async function allPackages(root: string, warnings: Warning[]): Promise<ContestProblem[]> {
  if (await isPackage(root)) return [labelled(await readPackage(root), "A", undefined)];
  const problems: ContestProblem[] = [];
  for (const { directory, label } of await packagesIn(root, (warning) => warnings.push(warning)))
    problems.push(labelled(await packageIn(root, directory), label, undefined));
  if (problems.length === 0) warnings.push({ file: ".", message: "no problem packages found" });
  return problems;
}

interface LabelledFolder extends ProblemFolder {
  readonly label: string;
  /** False if the label only follows from the folder's name. */
  readonly isStated: boolean;
}

/**
 * The problems of a folder that lists none. They keep the letters that their jury gave them. Otherwise they are in
 * bytewise order of names, except that `task2` comes before `task10`.
 */
export async function packagesIn(root: string, warn: Warn, skipped: readonly string[] = []): Promise<LabelledFolder[]> {
  for (const parent of ["", "problems"]) {
    const folder = join(root, parent);
    const names = (await readdir(folder).catch(ifMissing([])))
      .filter((name) => !name.startsWith(".") && !skipped.includes(name))
      .sort((a, b) => compareNames(withPaddedNumbers(a), withPaddedNumbers(b)) || compareNames(a, b));
    const packages: string[] = [];
    for (const name of names) if (await isPackage(join(folder, name))) packages.push(name);
    if (packages.length === 0) continue;
    if (packages.length > CONTEST_PROBLEMS_MAX) {
      throw new ContestError("DIKAST_CONTEST_TOO_LARGE", `more than ${CONTEST_PROBLEMS_MAX} problems`, {
        file: parent,
      });
    }
    const byName = packages.map((name) => ({ name, directory: join(folder, name) }));
    const own = await letteringOf(folder, byName, warn);
    return withLabels(byName, own ?? (parent === "" ? undefined : await letteringOf(root, byName, warn)), warn);
  }
  return [];
}

function withLabels(byName: readonly ProblemFolder[], stated: Lettering | undefined, warn: Warn): LabelledFolder[] {
  const labels = new Map(stated?.labels);
  for (const { name } of byName) if (!labels.has(name)) labels.set(name, freeLabel([...labels.values()]));
  const changes = byName.flatMap(({ name }, index) =>
    labels.get(name) === labelAt(index) ? [] : `${name} is ${labels.get(name)}, not ${labelAt(index)}`,
  );
  if (changes.length > 0)
    warn({
      file: ".",
      message: `the letters follow ${stated?.file}, not the folders' names (${changes.join("; ")}); a contest that is already hosted keeps its letters, and "problems" in contest.yaml sets others`,
    });
  return [...labels].flatMap(([name, label]) =>
    byName.filter((each) => each.name === name).map((each) => ({ ...each, label, isStated: stated !== undefined })),
  );
}

/**
 * Also true if its `problem.yaml` is misnamed, so that reading it reports the mistake instead of skipping it silently.
 */
async function isPackage(folder: string): Promise<boolean> {
  if ((await isFile(join(folder, "problem.yaml"))) || (await isPackageWithoutYaml(folder))) return true;
  return misnamedSettings(await readdir(folder).catch(ifMissing([]))) !== undefined;
}

async function namedPackages(root: string, entries: readonly ProblemEntry[], warn: Warn): Promise<ContestProblem[]> {
  if (entries.length > CONTEST_PROBLEMS_MAX) {
    throw new ContestError("DIKAST_CONTEST_TOO_LARGE", `more than ${CONTEST_PROBLEMS_MAX} problems`, {
      file: "contest.yaml",
    });
  }
  const problems: ContestProblem[] = [];
  for (const entry of entries) {
    const folder = await findPackage(root, entry);
    const label = entry.label ?? labelAt(problems.length);
    if (problems.some((problem) => problem.label === label))
      badValue(`two problems have the label "${label}"`, entry.position);
    const read = await packageIn(root, folder);
    if (problems.some((problem) => problem.id === read.problem.id))
      badValue(`"${read.problem.id}" is named twice`, entry.position);
    // contest.yaml is where an organizer overrides a limit. Other tools only copy the limits into their list.
    if (!/^contest\./i.test(entry.position.file)) {
      const { timeMs, memoryMiB } = read.problem.limits;
      limitConflicts(entry, { timeMs: read.timeLimitSource === "package" ? timeMs : null, memoryMiB }).forEach(warn);
    }
    problems.push(labelled(read, label, entry));
  }
  return problems;
}

/** Its errors name the package too. */
async function packageIn(root: string, folder: string): Promise<ProblemPackage> {
  try {
    return await readPackage(folder);
  } catch (error) {
    throw error instanceof PackageError ? error.within(relative(root, folder)) : error;
  }
}

async function findPackage(root: string, entry: ProblemEntry): Promise<string> {
  const ids = [entry.id, ...entry.otherIds];
  // Ignores letter case, as the file systems of Windows and macOS do.
  for (const parent of [root, join(root, "problems")]) {
    const names = await readdir(parent).catch(ifMissing([]));
    ids.push(...names.filter((name) => name !== entry.id && name.toLowerCase() === entry.id.toLowerCase()));
  }
  for (const folder of ids.flatMap((id) => [join(root, id), join(root, "problems", id)])) {
    if (!(await isPackage(folder))) continue;
    if (!(await realpath(folder)).startsWith(root + sep))
      badValue(`"${entry.id}" leads out of the contest's folder`, entry.position);
    return folder;
  }
  const advice = await importAdvice(join(root, entry.id));
  throw new ContestError(
    "DIKAST_CONTEST_PROBLEM_MISSING",
    advice === undefined
      ? `there is no problem package "${entry.id}" in the contest's folder`
      : `"${entry.id}" ${advice}`,
    entry.position,
  );
}

function labelled(read: ProblemPackage, label: string, entry: ProblemEntry | undefined): ContestProblem {
  const { problem } = read;
  const limited = withLimits(read, entry);
  // DOMjudge files often repeat the short name as "name".
  const name = entry?.name === undefined || entry.name === entry.id ? problem.name : entry.name;
  const scorePrecision = entry?.scorePrecision ?? read.scorePrecision;
  const isUnbounded = problem.type === "scoring" && read.scoreRangeMicros.max === undefined;
  if (entry?.pointsMicros !== undefined && isUnbounded && problem.optimization === undefined)
    badValue(`"points" cannot scale "${problem.id}": its package gives points without a maximum`, entry.position);
  return {
    label,
    id: problem.id,
    name,
    color: entry?.color,
    rgb: entry?.rgb,
    pointsMicros: entry?.pointsMicros,
    submissionsMax: entry?.submissionsMax,
    ...(scorePrecision !== undefined && { scorePrecision }),
    package: limited,
  };
}

/** The contest's limits override the package's. */
function withLimits(read: ProblemPackage, entry: ProblemEntry | undefined): ProblemPackage {
  if (entry === undefined) return read;
  const { timeLimitMs: timeMs, memoryMiB, outputMiB, codeKiB } = entry;
  const given = Object.entries({ timeMs, memoryMiB, outputMiB, codeKiB }).filter(([, value]) => value !== undefined);
  const limits = { ...read.problem.limits, ...Object.fromEntries(given) };
  return {
    ...read,
    timeLimitSource: timeMs === undefined ? read.timeLimitSource : "package",
    problem: { ...read.problem, limits, ...mergeJudgingSettings(read.problem, entry.judging) },
  };
}
