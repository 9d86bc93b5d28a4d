/** Finds the problems in a folder, zip or FPS file, in any mixture, and converts those that are in another format. */
import { cp, mkdtemp, readdir, readFile, realpath, writeFile } from "node:fs/promises";
import { basename, dirname, join, parse, resolve, sep } from "node:path";
import { exists, ifMissing, statOf } from "../../../system/files/index.ts";
import type { FileAccount, ImportSummary } from "../../../protocol/model/problem-summary.ts";
import { statementFiles } from "../../../protocol/model/statement-files.ts";
import { ifError } from "../../../system/errors/index.ts";
import { isZipFile, unpackPackageZip, ZipError } from "../archive/index.ts";
import { formatWarning, PackageError } from "../errors.ts";
import { INI, problemYamlOf, readIni, SPECIAL_KEYS, unusedKeysIn } from "../domjudge-ini.ts";
import { compileJudgingPrograms, generateTests, Generation, type GenerationOptions } from "../generate/index.ts";
import { MAY_BE_CHECKER } from "../import-notes.ts";
import type { AddedProblem } from "../listing.ts";
import type { ProblemPackage } from "../model.ts";
import { readPackage } from "../package.ts";
import { importPolygon, PolygonError } from "../polygon/index.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import { accountForFiles, HOUSEKEEPING, isIrrelevant, listed } from "../leftovers.ts";
import { isSourceFile } from "../imported-statements.ts";
import { usedBy } from "./accounting.ts";
import { attachExecutable } from "./attach-executable.ts";
import { addBookletStatement, isPlaceholder, notTaken } from "./booklet.ts";
import { CMS_FILES, readCms } from "./cms.ts";
import { DMOJ_FILES, readDmoj } from "./dmoj.ts";
import { Draft, pathOf, testsBelow } from "./draft.ts";
import { type Assigned, Executables } from "./executables.ts";
import { type Format, formatOf, isFolderOfSamples, isFps, unsupportedFormat } from "./formats.ts";
import { readFps } from "./fps.ts";
import { PlannedTests } from "./generated.ts";
import { HYDRO_FILES, readHydro } from "./hydro.ts";
import { keepWarnings, lastingWarnings, unusedPrograms } from "./left-out.ts";
import { LIBRARY_CHECKER_FILES, readLibraryChecker } from "./library-checker.ts";
import { asContest } from "./order.ts";
import { Booklets } from "./pdf/booklets.ts";
import { ATTACHMENTS, PLAIN_FILES, readPlain } from "./plain.ts";
import { checkPlausibility } from "./plausibility.ts";
import { readRime, RIME_FILES } from "./rime.ts";
import { promoteExamples } from "./samples.ts";
import { selfContained } from "./self-contained.ts";
import { shortName } from "./short-name.ts";
import { addStatements, doubtsAbout } from "./statements.ts";
import { summaryOf } from "./summary.ts";
import { readTcframe, TCFRAME_FILES } from "./tcframe.ts";
import { readTps, TPS_FILES } from "./tps.ts";
import { whyUnsupported } from "./unsupported.ts";
import { writeDraft } from "./write.ts";
import { withTestsUnpacked } from "./zipped-tests.ts";

/** Deep enough for an archive of years, rounds and days that each have zips of problems. */
const DEPTH_MAX = 6;
/** The largest public problem sets have a few thousand problems. */
const PROBLEMS_MAX = 5_000;
const REASONS_MAX = 100;
const NO_HIDDEN_TESTS = "there are no hidden tests; add some to data/secret";
const READERS = {
  cms: { read: readCms, files: CMS_FILES },
  tps: { read: readTps, files: TPS_FILES },
  dmoj: { read: readDmoj, files: DMOJ_FILES },
  hydro: { read: readHydro, files: HYDRO_FILES },
  tcframe: { read: readTcframe, files: TCFRAME_FILES },
  rime: { read: readRime, files: RIME_FILES },
  "library-checker": { read: readLibraryChecker, files: LIBRARY_CHECKER_FILES },
  plain: { read: readPlain, files: PLAIN_FILES },
};

export interface FoundProblem extends ImportSummary, Pick<AddedProblem, "fields"> {
  readonly directory: string;
  /** The warnings that must be fixed before the problem can be judged. */
  readonly errors: readonly string[];
}

export interface Found {
  /** In their contest's order. A package that needs no change is still where it was found; the others are in `work`. */
  readonly problems: readonly FoundProblem[];
  /** A folder with its own contest.yaml. */
  readonly contest: string | undefined;
  /** Why each of the other problems was left out. */
  readonly leftOut: readonly ImportError[];
  /** Files and folders of the source that belong to no problem. */
  readonly unused: readonly string[];
}

export interface SearchOptions {
  /** Names of unknown keys and files that are only reported, although they could change verdicts. */
  readonly ignore?: readonly string[];
  /** Without it, a source that has generators instead of tests is left out, and no checker is compiled. */
  readonly generation?: GenerationOptions;
}

/** A folder or file of the source. */
interface Place {
  readonly path: string;
  /** The path that people know: relative to the source, and through the names of zips. */
  readonly shown: string;
  readonly depth: number;
}

/** What a package gets from the files in and around its folder. */
interface Additions {
  readonly title: string | undefined;
  readonly assigned: Assigned | undefined;
}

export class ImportError extends Error {
  override readonly name = "ImportError";
  readonly code: `DIKAST_${string}`;
  constructor(code: `DIKAST_${string}`, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/**
 * `work` is an existing folder that the caller removes afterwards. `name` is the short name to use if `source` is
 * itself a problem.
 * @throws ImportError if nothing can be imported.
 */
export async function findProblems(
  source: string,
  work: string,
  name = basename(source),
  { ignore = [], generation }: SearchOptions = {},
): Promise<Found> {
  const info = await statOf(source);
  if (info === undefined) throw new ImportError("DIKAST_PACKAGE_MISSING", `${source} does not exist`);
  const search = new Search(await realpath(work), ignore, generation);
  const place = { path: source, shown: info.isDirectory() ? "" : basename(source), depth: 0 };
  try {
    await search.executables.lookBeside(source);
    await (info.isDirectory() ? search.folder(place, name) : search.file(place));
  } finally {
    await search.booklets.close();
  }
  if (search.problems.length > 0) return search;
  const formats = "Kattis, ICPC, DOMjudge, Polygon, CMS, TPS, DMOJ, Hydro or FPS";
  const seen = search.unused.length === 0 ? "" : `. It has ${listed(search.unused)}`;
  const layout =
    "A folder that works has, for each problem, NAME/statement.md, NAME/sample.in, NAME/sample.out, NAME/1.in, NAME/1.out and so on";
  const expected = `expected tests such as 1.in and 1.out, or a package from ${formats}${seen}. ${layout}`;
  throw (
    nothingImported(search.leftOut) ??
    new ImportError(info.isDirectory() ? "DIKAST_NO_PACKAGE" : "DIKAST_NO_FOLDER", `no problem was found: ${expected}`)
  );
}

/** One error that gives the reason for each problem. Returns undefined if there is none. */
export function nothingImported(leftOut: readonly ImportError[]): ImportError | undefined {
  const [first, second] = leftOut;
  if (first === undefined || second === undefined) return first;
  const more = leftOut.length > REASONS_MAX ? [`and ${leftOut.length - REASONS_MAX} more`] : [];
  const reasons = [...leftOut.slice(0, REASONS_MAX).map(({ message }) => message), ...more];
  return new ImportError(first.code, reasons.join("\n"), { cause: first });
}

/** A folder that has only a package's tests and solutions keeps its statement where a plain folder does. */
async function completeFromOwnFiles(draft: Draft, tree: PackageTree, paths: readonly string[]): Promise<void> {
  draft.samples.push(...testsBelow(tree, "data/sample"));
  if (statementFiles(paths).length === 0) await addStatements(draft, tree);
}

class Search implements Found {
  readonly problems: FoundProblem[] = [];
  readonly leftOut: ImportError[] = [];
  readonly unused: string[] = [];
  readonly booklets = new Booklets();
  readonly executables = new Executables();
  contest: string | undefined;
  /** The original folder of each problem, by its `source`. */
  readonly #homes = new Map<string, string>();
  /** The files outside the problems' folders that statements were made from. */
  readonly #taken = new Set<string>();
  readonly #work: string;
  readonly #ignored: readonly string[];
  readonly #generation: GenerationOptions | undefined;

  constructor(work: string, ignored: readonly string[], generation: GenerationOptions | undefined) {
    this.#generation = generation;
    this.#work = work;
    this.#ignored = ignored;
  }

  async folder(place: Place, name = basename(place.path)): Promise<void> {
    await this.#attempt(place.depth === 0 ? name : place.shown, async () => {
      const own = await formatOf(place.path);
      // A zip that is uploaded alone has no folder to belong to.
      const isAlone =
        place.depth === 0 && (await readdir(place.path)).filter((each) => !each.startsWith(".")).length === 1;
      const unpacked = isAlone
        ? undefined
        : await withTestsUnpacked(place.path, own, async () => await this.#newFolder());
      const format = unpacked === undefined ? own : await formatOf(unpacked);
      await (format === undefined ? this.#children(place) : this.#problem(place, name, format, unpacked));
    });
  }

  async #children({ path, shown, depth }: Place): Promise<void> {
    const entries = await readdir(path, { withFileTypes: true });
    const isContest =
      entries.some((entry) => entry.isFile() && entry.name === "contest.yaml") && (await this.#noteContest(path));
    const [found, unused] = [this.problems.length + this.leftOut.length, this.unused.length];
    const first = this.problems.length;
    const prefix = shown === "" ? "" : `${shown}/`;
    await this.executables.enter(path, prefix);
    entries.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
    for (const entry of entries) {
      const { name } = entry;
      if (HOUSEKEEPING.test(name) || (isContest && name === "contest.yaml")) continue;
      const place = { path: join(path, name), shown: shown === "" ? name : `${shown}/${name}`, depth: depth + 1 };
      if (this.executables.has(place.path)) continue;
      if (name.startsWith(".")) {
        this.unused.push(place.shown);
        continue;
      }
      if (entry.isDirectory() && (await isFolderOfSamples(place.path))) {
        this.unused.push(`${place.shown}/`);
        continue;
      }
      // A folder of attachments has samples, but is not a problem.
      if (depth < DEPTH_MAX && entry.isDirectory() && !ATTACHMENTS.includes(name)) await this.folder(place);
      else if (depth < DEPTH_MAX && entry.isFile()) await this.file(place);
      else this.unused.push(place.shown);
    }
    await this.#reportUnclaimed(this.executables.leave(), first);
    await this.#arrange({ path, shown, depth }, first);
    for (const each of this.#taken.size === 0 ? [] : this.unused.splice(unused))
      for (const rest of await notTaken(path, each.slice(prefix.length), this.#taken)) this.unused.push(prefix + rest);
    // A folder without any problem is named instead of its files.
    if (shown !== "" && found === this.problems.length + this.leftOut.length && this.unused.splice(unused).length > 0)
      this.unused.push(`${shown}/`);
  }

  /** Any problem of the folder that has no checker could be the one that such a program is for. */
  async #reportUnclaimed(executables: readonly string[], first: number): Promise<void> {
    if (executables.length === 0) return;
    this.unused.push(...executables);
    const warning = `${listed(executables)} ${MAY_BE_CHECKER}, because no problem has that name; call it PROBLEM_compare.zip or PROBLEM_run.zip, and import again`;
    for (const [at, problem] of this.problems.entries()) {
      if (at < first || problem.summary?.checker.type !== "words") continue;
      const directory = await this.#withLastingWarnings(problem, [warning]);
      this.problems[at] = { ...problem, directory, warnings: [...problem.warnings, warning] };
    }
  }

  /** Gives the problems of this folder, which begin at index `first`, the order and the letters of their contest. */
  async #arrange({ path, shown }: Place, first: number): Promise<void> {
    const prefix = shown === "" ? "" : `${shown}/`;
    const members = this.problems.slice(first).flatMap((problem) => {
      const name = /^(?:problems\/)?([^/]+?)(?:\.zip)?$/i.exec(problem.source.slice(prefix.length))?.[1];
      const directory = this.#homes.get(problem.source);
      return name === undefined || directory === undefined ? [] : [{ name, directory, problem }];
    });
    if (members.length === 0) return;
    const { problems, file } = await asContest(path, members);
    const arranged = new Set(members.map(({ problem }) => problem));
    const deeper = this.problems.splice(first).filter((problem) => !arranged.has(problem));
    this.problems.push(...problems, ...deeper);
    // contest.yaml also has settings, which are not used.
    const at = file === "contest.yaml" ? -1 : this.unused.indexOf(`${prefix}${file}`);
    if (at >= 0) this.unused.splice(at, 1);
  }

  async file(place: Place): Promise<void> {
    const { path, shown, depth } = place;
    await this.#attempt(undefined, async () => {
      if (await isFps(path)) return await this.#fps(place);
      // Office documents are zip archives too.
      if (!/\.(?:docx|xlsx|pptx|od[tsp]|jar)$/i.test(path) && (await isZipFile(path))) return await this.#zip(place);
      const reason = await whyUnsupported(path);
      if (reason !== undefined)
        this.leftOut.push(new ImportError(depth === 0 ? "DIKAST_NO_FOLDER" : "DIKAST_NO_PACKAGE", reason));
      else if (!isIrrelevant(shown)) this.unused.push(shown);
    });
  }

  /** Returns whether it is the contest that the import uses. CMS has a contest.yaml too, with other keys. */
  async #noteContest(folder: string): Promise<boolean> {
    const text = await readFile(join(folder, "contest.yaml"), "latin1");
    if (!/^(?:tasks|problemi):/m.test(text)) this.contest ??= folder;
    return this.contest === folder;
  }

  async #zip(place: Place): Promise<void> {
    const file = place.path;
    const parent = await this.#newFolder();
    const folder = await unpackPackageZip(file, parent).catch((error: unknown) => {
      // People know their file by its name, not by the folder that it was uploaded to.
      throw error instanceof ZipError
        ? new ZipError(error.code, error.message.replaceAll(file, basename(file)))
        : error;
    });
    // Browsers add a number to a file that is downloaded twice.
    const stem = parse(file).name.replace(/ ?\(\d+\)$/, "");
    const isUnnamed = dirname(folder) === parent || /^(?:tests?|data|testdata)$/i.test(basename(folder));
    await this.folder({ ...place, path: folder }, isUnnamed ? shortName(stem) : basename(folder));
  }

  async #fps({ path, shown }: Place): Promise<void> {
    for (const item of await readFps(path))
      await this.#attempt(undefined, async () => {
        const source = shown.slice(0, -basename(path).length) + item.position;
        await this.#write(item.read(), await this.#newFolder(), { format: "fps", source }, item.position);
      });
  }

  /** `path` is a copy of the problem's folder if that has a zip of tests. */
  async #problem({ path: home, shown, depth }: Place, name: string, format: Format, path = home): Promise<void> {
    if (format.type === "unsupported")
      return void this.leftOut.push(
        new ImportError("DIKAST_IMPORT_UNSUPPORTED", `"${name}" ${unsupportedFormat(format.name)}`),
      );
    const id = shortName(name);
    const origin = { format: format.type, source: shown || name };
    this.#homes.set(origin.source, home);
    const mayBeDomjudge = format.type === "package" || format.type === "plain";
    const claim = mayBeDomjudge ? await this.executables.claim(path, name) : undefined;
    const assigned = claim?.assigned;
    const draft = new Draft(id, [...this.#ignored, ...(assigned === undefined ? [] : SPECIAL_KEYS)]);
    for (const warning of claim?.warnings ?? []) draft.warn(warning);
    draft.home = resolve(home);
    const completeStatement = async (paths: readonly string[], unconverted?: PackageTree): Promise<void> => {
      // The folder around the source is no part of it.
      if (depth === 0) return;
      const own = statementFiles(paths).map((each) => each.path);
      const before = draft.read.length;
      if (own.length === 0) await addBookletStatement(draft, home);
      for (const file of draft.read.slice(before).filter(isSourceFile))
        this.#taken.add(join(file.tree.directory, file.path));
      if (draft.read.length > before) return;
      if (unconverted !== undefined) await this.booklets.completePackage(draft, home, unconverted, own.length > 0);
      else if (own.every((each) => isPlaceholder(draft.files.get(each))))
        await this.booklets.completeDraft(draft, home, own);
      for (const file of this.booklets.used) this.#taken.add(file);
    };
    if (format.type === "package") {
      // Reading the package reports this error.
      const own = await scanPackage(path).catch(ifError(["PackageError"]));
      if (own !== undefined) {
        const paths = own.below("").map((entry) => entry.path);
        if (!own.has("problem.yaml") && !own.has(INI)) await completeFromOwnFiles(draft, own, paths);
        if (draft.statementSources.length === 0) await completeStatement(paths, own);
      }
      const directory = own === undefined ? path : await selfContained(own, draft, async () => await this.#newFolder());
      const { warnings, statementSources } = draft;
      return await this.#package(
        { ...origin, directory, id, warnings, ...(statementSources.length > 0 && { statementSources }) },
        name,
        { title: draft.name, assigned },
      );
    }
    const parent = await this.#newFolder();
    const differences: string[] = [];
    const generation =
      this.#generation && new Generation(this.#generation, (warning) => differences.push(formatWarning(warning)));
    if (format.type === "polygon") {
      const { checker, ...converted } = await importPolygon(path, parent, generation);
      const warnings = [...converted.warnings, ...differences];
      return await this.#finish(
        { ...converted, ...origin, warnings, errors: [] },
        await readPackage(converted.directory),
        checker,
      );
    }
    const { read, files: rules } = READERS[format.type];
    const tree = await scanPackage(path);
    for (const file of claim?.files ?? []) draft.read.push({ tree, path: file });
    const planned = new PlannedTests(tree, parent, generation);
    await read(draft, tree, parent, planned);
    await completeStatement([...draft.files.keys()]);
    if (id !== name) draft.name ??= name.normalize("NFC");
    // Names in other scripts leave nothing for a short name.
    if (draft.id === "problem" && id !== name) draft.id = `problem-${this.problems.length + 1}`;
    const danger = (file: string): string | undefined =>
      this.#ignored.includes(basename(file)) ? undefined : rules.danger?.(file);
    const files = accountForFiles(tree, usedBy(draft, tree), { ...rules, danger }, (message) => draft.warn(message));
    await planned.generate(draft);
    for (const message of differences) draft.warn(message);
    await this.#write(draft, parent, { ...origin, files }, name, assigned);
  }

  /** A package is copied whole, even if it cannot be read, because it can be repaired where it is. */
  async #package(
    found: Omit<FoundProblem, "errors" | "summary">,
    name: string,
    { title, assigned }: Additions,
  ): Promise<void> {
    let problem = found;
    const errors: string[] = [];
    const warnings =
      problem.id === name ? [] : [`"${name}" was renamed, because short names contain only letters, digits, - _ and .`];
    warnings.push(...found.warnings);
    const generates = await exists(join(found.directory, "generators", "generators.yaml"));
    const generation = generates ? this.#generation : undefined;
    const lacksYaml = !(await exists(join(found.directory, "problem.yaml")));
    if (generation !== undefined || lacksYaml || assigned !== undefined)
      problem = { ...found, directory: await this.#copyOf(found) };
    if (lacksYaml || (await exists(join(found.directory, INI)))) {
      const tree = await scanPackage(found.directory);
      warnings.push(...unusedKeysIn(await readIni(tree)).map((key) => `${INI}: "${key}" is not carried over`));
      // The problem editor keeps its settings there.
      const yaml = (await problemYamlOf(tree)) + (title === undefined ? "" : `name: ${JSON.stringify(title)}\n`);
      if (lacksYaml) await writeFile(join(problem.directory, "problem.yaml"), yaml, { flag: "wx" });
    }
    if (assigned !== undefined) await attachExecutable(problem.directory, assigned, await this.#newFolder());
    if (generation !== undefined) {
      await generateTests(problem.directory, generation, (warning) => warnings.push(formatWarning(warning))).catch(
        (error: unknown) => {
          if (!(error instanceof PackageError)) throw error;
          errors.push(`the tests could not be generated: ${error.message}`);
        },
      );
    }
    const read = await readPackage(problem.directory).catch((error: unknown) => {
      if (!(error instanceof PackageError)) throw error;
      warnings.push(`the package cannot be used yet: ${error.message}`);
    });
    warnings.push(...(read?.warnings.map(formatWarning) ?? []));
    const hidden = read ? [] : await readdir(join(problem.directory, "data", "secret")).catch(ifMissing([]));
    if ((lacksYaml || assigned !== undefined) && read?.problem.validator.type === "missing")
      errors.push("its checker is missing");
    if (!read && hidden.length === 0) errors.push(NO_HIDDEN_TESTS);
    await this.#finish({ ...problem, warnings, errors }, read ?? undefined, assigned?.executable.shown);
  }

  async #write(
    draft: Draft,
    parent: string,
    origin: Pick<FoundProblem, "format" | "source"> & { readonly files?: FileAccount },
    position: string,
    assigned?: Assigned,
  ): Promise<void> {
    await checkPlausibility(draft, position);
    await promoteExamples(draft);
    const written = await writeDraft(draft, parent);
    const attached = draft.checker === undefined ? assigned : undefined;
    if (attached !== undefined) await attachExecutable(written.directory, attached, await this.#newFolder());
    const checker =
      attached?.executable.shown ??
      draft.communication?.source ??
      (draft.checker && (draft.checker.description ?? pathOf(draft.checker.source)));
    const hasOnlySamples = draft.allTests.every((test) => draft.samples.includes(test));
    const errors = hasOnlySamples ? ["there are no hidden tests, so only the samples would be judged"] : [];
    await this.#finish({ ...written, ...origin, errors }, await readPackage(written.directory), checker);
  }

  /** Adds the problem, with whatever keeps it from being judged. */
  async #finish(
    problem: Omit<FoundProblem, "summary">,
    read: ProblemPackage | undefined,
    checker: string | undefined,
  ): Promise<void> {
    const summary = read === undefined ? null : summaryOf(read, checker);
    const [warnings, errors] = [[...problem.warnings], [...problem.errors]];
    if (read !== undefined) warnings.push(...(await doubtsAbout(read, this.#generation)));
    if (read !== undefined) warnings.push(...(await unusedPrograms(read, problem.files?.leftOut ?? [])));
    const statementSources = problem.statementSources ?? read?.statements.map(({ file }) => file) ?? [];
    if (summary?.tests === 0) errors.push(NO_HIDDEN_TESTS);
    for (const finding of read && this.#generation ? await compileJudgingPrograms(read, this.#generation) : [])
      (finding.severity === "error" ? errors : warnings).push(formatWarning(finding));

    const found = { ...problem, warnings: [...warnings, ...errors], errors, summary, statementSources };
    const lasting = read === undefined ? [] : lastingWarnings(found);
    this.#add({ ...found, directory: await this.#withLastingWarnings(found, lasting) });
  }

  /** Keeps the warnings in the package, for the check. Returns the package's folder, which may be a new one. */
  async #withLastingWarnings(problem: FoundProblem, warnings: readonly string[]): Promise<string> {
    if (warnings.length === 0) return problem.directory;
    const isInSource = !problem.directory.startsWith(this.#work + sep);
    const directory = isInSource ? await this.#copyOf(problem) : problem.directory;
    await keepWarnings(directory, warnings);
    return directory;
  }

  /** The source is not changed, so files are added to a copy. */
  async #copyOf({ directory, id }: Pick<FoundProblem, "directory" | "id">): Promise<string> {
    const copy = join(await this.#newFolder(), id);
    await cp(directory, copy, { recursive: true, verbatimSymlinks: true });
    return copy;
  }

  #add(problem: FoundProblem): void {
    const at = this.problems.findIndex(({ id }) => id.toLowerCase() === problem.id.toLowerCase());
    const earlier = this.problems[at];
    if (earlier !== undefined) {
      // A plain folder with a task's name is usually the contestants' attachment.
      const isBetter = earlier.format === "plain" && problem.format !== "plain";
      const [kept, dropped] = isBetter ? [problem, earlier] : [earlier, problem];
      this.problems[at] = kept;
      const message = `${dropped.source}: there are two packages "${problem.id}", this one and ${kept.source}; rename one`;
      this.leftOut.push(new ImportError("DIKAST_PACKAGE_TWICE", message));
    } else if (this.problems.push(problem) > PROBLEMS_MAX)
      throw new ImportError(
        "DIKAST_PACKAGE_TOO_LARGE",
        `there are more than ${PROBLEMS_MAX} problems; import fewer at once`,
      );
  }

  /** A problem that cannot be read does not stop the others. */
  async #attempt(name: string | undefined, read: () => Promise<void>): Promise<void> {
    try {
      await read();
    } catch (error) {
      const isKnown = error instanceof PackageError || error instanceof PolygonError || error instanceof ZipError;
      if (!isKnown && !(error instanceof Error && "syscall" in error)) throw error;
      // An error about the problem as a whole begins with the name of its folder.
      const own = error.message.replace(`${basename(name ?? "")}: `, (start, offset) => (offset === 0 ? "" : start));
      const code = isKnown ? (error.code as `DIKAST_${string}`) : "DIKAST_IMPORT_UNREADABLE";
      this.leftOut.push(
        new ImportError(code, name === undefined ? error.message : `${name}: ${own}`, { cause: error }),
      );
    }
  }

  async #newFolder(): Promise<string> {
    return await mkdtemp(join(this.#work, ".import-"));
  }
}
