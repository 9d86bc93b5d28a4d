/**
 * Turns one problem of an import's source into a package that can be judged.
 *
 * The *source* is what the user imports, and is never changed: whatever is written goes into the *work* folder. A
 * *draft* is a problem in memory, as the reader of another format has understood it. A *booklet* is a PDF
 * with a whole contest's statements. `assigned` is the DOMjudge checker or interactor that belongs to the problem, and
 * `generation` runs programs in the sandbox. It is undefined if none may run.
 */
import { cp, mkdtemp, readdir, writeFile } from "node:fs/promises";
import { basename, join, resolve, sep } from "node:path";
import { exists, ifMissing } from "../../../system/files/index.ts";
import type { FileAccount, ImportSummary } from "../../../protocol/model/problem-summary.ts";
import { statementFiles } from "../../../protocol/model/statement-files.ts";
import { ifError } from "../../../system/errors/index.ts";
import { formatWarning, PackageError } from "../errors.ts";
import { INI, problemYamlOf, readIni, SPECIAL_KEYS, unusedKeysIn } from "../domjudge-ini.ts";
import { compileJudgingPrograms, generateTests, Generation, type GenerationOptions } from "../generate/index.ts";
import type { AddedProblem } from "../listing.ts";
import type { ProblemPackage } from "../model.ts";
import { readPackage } from "../package.ts";
import { importPolygon } from "../polygon/index.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import { accountForFiles } from "../leftovers.ts";
import { isSourceFile } from "../imported-statements.ts";
import { usedBy } from "./accounting.ts";
import { attachExecutable } from "./attach-executable.ts";
import { addBookletStatement, isPlaceholder } from "./booklet.ts";
import { CMS_FILES, readCms } from "./cms.ts";
import { DMOJ_FILES, readDmoj } from "./dmoj.ts";
import { Draft, pathOf, testsBelow } from "./draft.ts";
import { type Assigned, Executables } from "./executables.ts";
import type { Format } from "./formats.ts";
import { PlannedTests } from "./generated.ts";
import { HYDRO_FILES, readHydro } from "./hydro.ts";
import { keepWarnings, lastingWarnings, unusedPrograms } from "./left-out.ts";
import { LIBRARY_CHECKER_FILES, readLibraryChecker } from "./library-checker.ts";
import { Booklets } from "./pdf/booklets.ts";
import { PLAIN_FILES, readPlain } from "./plain.ts";
import { checkPlausibility } from "./plausibility.ts";
import { readRime, RIME_FILES } from "./rime.ts";
import { promoteExamples } from "./samples.ts";
import { selfContained } from "./self-contained.ts";
import { shortName } from "./short-name.ts";
import { addStatements, doubtsAbout } from "./statements.ts";
import { summaryOf } from "./summary.ts";
import { readTcframe, TCFRAME_FILES } from "./tcframe.ts";
import { readTps, TPS_FILES } from "./tps.ts";
import { writeDraft } from "./write.ts";

const NO_HIDDEN_TESTS = "there are no hidden tests; add some to data/secret";
/** For each format: the function that fills a draft, and the rules for the files that it leaves out. */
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

/** What a package gets from the files in and around its folder. */
interface Additions {
  readonly title: string | undefined;
  /** The DOMjudge checker or interactor that belongs to it. */
  readonly assigned: Assigned | undefined;
}

/** One problem of the source, in a format that can be imported. */
export interface SourceProblem {
  readonly name: string;
  readonly format: Exclude<Format, { readonly type: "unsupported" }>["type"];
  /** Its path as people know it: relative to the source, and through the names of zips. */
  readonly source: string;
  /** Its folder in the source. */
  readonly home: string;
  /** The folder to read: `home`, or a copy of it in which a zip of tests is unpacked. */
  readonly path: string;
  /** Whether it is the whole source. The folders around it must then not be read. */
  readonly isWholeSource: boolean;
  /** Its place among the imported problems, from 1. */
  readonly number: number;
}

export class Converter {
  /** PDF files with the statements of a whole contest. */
  readonly booklets = new Booklets();
  /** DOMjudge's checkers and interactors, which are zips beside the problems. */
  readonly executables = new Executables();
  /** The files outside the problems' folders that statements were made from. */
  readonly sharedStatementFiles = new Set<string>();
  readonly #work: string;
  /** The names of unknown keys and files that the user has declared irrelevant. */
  readonly #ignored: readonly string[];
  readonly #generation: GenerationOptions | undefined;

  constructor(work: string, ignored: readonly string[], generation: GenerationOptions | undefined) {
    this.#generation = generation;
    this.#work = work;
    this.#ignored = ignored;
  }

  /** A package is copied, Polygon has its own converter, and any other format becomes a draft. */
  async convert(problem: SourceProblem): Promise<FoundProblem> {
    const { name, format, source, path } = problem;
    const id = shortName(name);
    const origin = { format, source };

    const mayBeDomjudge = format === "package" || format === "plain";
    const claim = mayBeDomjudge ? await this.executables.claim(path, name) : undefined;
    const assigned = claim?.assigned;
    const draft = new Draft(id, [...this.#ignored, ...(assigned === undefined ? [] : SPECIAL_KEYS)]);
    for (const warning of claim?.warnings ?? []) draft.warn(warning);
    draft.home = resolve(problem.home);

    if (format === "package") {
      const directory = await this.#completePackage(draft, problem);
      const { warnings, statementSources } = draft;
      return await this.#adoptPackage(
        { ...origin, directory, id, warnings, ...(statementSources.length > 0 && { statementSources }) },
        name,
        { title: draft.name, assigned },
      );
    }

    const parent = await this.newFolder();
    const generatorWarnings: string[] = [];
    const generation =
      this.#generation && new Generation(this.#generation, (warning) => generatorWarnings.push(formatWarning(warning)));
    if (format === "polygon") {
      const { checker, ...converted } = await importPolygon(path, parent, generation);
      const warnings = [...converted.warnings, ...generatorWarnings];
      return await this.#finish(
        { ...converted, ...origin, warnings, errors: [] },
        await readPackage(converted.directory),
        checker,
      );
    }

    // Every other format has a reader that fills the draft.
    const { read, files: rules } = READERS[format];
    const tree = await scanPackage(path);
    for (const file of claim?.files ?? []) draft.read.push({ tree, path: file });
    const plannedTests = new PlannedTests(tree, parent, generation);
    await read(draft, tree, parent, plannedTests);
    await this.#completeStatement(draft, problem, [...draft.files.keys()]);

    if (id !== name) draft.name ??= name.normalize("NFC");
    // Names in other scripts leave nothing for a short name.
    if (draft.id === "problem" && id !== name) draft.id = `problem-${problem.number}`;

    // Each file that the draft has not used is listed. `danger` says why leaving one out may change the judging.
    const danger = (file: string): string | undefined =>
      this.#ignored.includes(basename(file)) ? undefined : rules.danger?.(file);
    const files = accountForFiles(tree, usedBy(draft, tree), { ...rules, danger }, (message) => draft.warn(message));
    await plannedTests.generate(draft);
    for (const message of generatorWarnings) draft.warn(message);
    return await this.write(draft, parent, { ...origin, files }, name, assigned);
  }

  /** Gives a package the samples and the statement that it lacks. Returns its folder, which may be a new one. */
  async #completePackage(draft: Draft, problem: SourceProblem): Promise<string> {
    // The error is reported later, when the package is read.
    const tree = await scanPackage(problem.path).catch(ifError(["PackageError"]));
    if (tree === undefined) return problem.path;

    const paths = tree.below("").map((entry) => entry.path);
    if (!tree.has("problem.yaml") && !tree.has(INI)) await completeFromOwnFiles(draft, tree, paths);
    if (draft.statementSources.length === 0) await this.#completeStatement(draft, problem, paths, tree);
    return await selfContained(tree, draft, async () => await this.newFolder());
  }

  /**
   * Looks for the statement in the folders around the problem. `paths` are the files that the problem has so far, and
   * `packageTree` is given if it is a package already.
   */
  async #completeStatement(
    draft: Draft,
    { home, isWholeSource }: SourceProblem,
    paths: readonly string[],
    packageTree?: PackageTree,
  ): Promise<void> {
    if (isWholeSource) return;

    const statements = statementFiles(paths).map((file) => file.path);
    const filesReadBefore = draft.read.length;
    if (statements.length === 0) await addBookletStatement(draft, home);
    for (const file of draft.read.slice(filesReadBefore).filter(isSourceFile))
      this.sharedStatementFiles.add(join(file.tree.directory, file.path));
    if (draft.read.length > filesReadBefore) return;

    if (packageTree !== undefined) await this.booklets.completePackage(draft, home, packageTree, statements.length > 0);
    else if (statements.every((path) => isPlaceholder(draft.files.get(path))))
      await this.booklets.completeDraft(draft, home, statements);
    for (const file of this.booklets.used) this.sharedStatementFiles.add(file);
  }

  /** A package is copied whole, even if it cannot be read, because it can be repaired where it is. */
  async #adoptPackage(
    original: Omit<FoundProblem, "errors" | "summary">,
    name: string,
    { title, assigned }: Additions,
  ): Promise<FoundProblem> {
    let problem = original;
    const errors: string[] = [];
    const warnings =
      problem.id === name ? [] : [`"${name}" was renamed, because short names contain only letters, digits, - _ and .`];
    warnings.push(...original.warnings);

    // A package that gets new files is copied first.
    const hasGenerators = await exists(join(original.directory, "generators", "generators.yaml"));
    const generation = hasGenerators ? this.#generation : undefined;
    const lacksYaml = !(await exists(join(original.directory, "problem.yaml")));
    if (generation !== undefined || lacksYaml || assigned !== undefined)
      problem = { ...original, directory: await this.#copyOf(original) };

    // DOMjudge's settings (`INI`) become problem.yaml where there is none.
    if (lacksYaml || (await exists(join(original.directory, INI)))) {
      const tree = await scanPackage(original.directory);
      warnings.push(...unusedKeysIn(await readIni(tree)).map((key) => `${INI}: "${key}" is not carried over`));
      // The package needs a problem.yaml, because the problem editor keeps its settings there.
      const yaml = (await problemYamlOf(tree)) + (title === undefined ? "" : `name: ${JSON.stringify(title)}\n`);
      if (lacksYaml) await writeFile(join(problem.directory, "problem.yaml"), yaml, { flag: "wx" });
    }
    if (assigned !== undefined) await attachExecutable(problem.directory, assigned, await this.newFolder());

    if (generation !== undefined) {
      await generateTests(problem.directory, generation, (warning) => warnings.push(formatWarning(warning))).catch(
        (error: unknown) => {
          if (!(error instanceof PackageError)) throw error;
          errors.push(`the tests could not be generated: ${error.message}`);
        },
      );
    }

    const adopted = await readPackage(problem.directory).catch((error: unknown) => {
      if (!(error instanceof PackageError)) throw error;
      warnings.push(`the package cannot be used yet: ${error.message}`);
    });
    warnings.push(...(adopted?.warnings.map(formatWarning) ?? []));

    // A package that could not be read is searched for tests directly.
    const hiddenTests = adopted ? [] : await readdir(join(problem.directory, "data", "secret")).catch(ifMissing([]));
    if ((lacksYaml || assigned !== undefined) && adopted?.problem.validator.type === "missing")
      errors.push("its checker is missing");
    if (!adopted && hiddenTests.length === 0) errors.push(NO_HIDDEN_TESTS);
    return await this.#finish({ ...problem, warnings, errors }, adopted ?? undefined, assigned?.executable.shown);
  }

  /** Writes the draft as a package below `parent`. Messages call the problem `position`. */
  async write(
    draft: Draft,
    parent: string,
    origin: Pick<FoundProblem, "format" | "source"> & { readonly files?: FileAccount },
    position: string,
    assigned?: Assigned,
  ): Promise<FoundProblem> {
    await checkPlausibility(draft, position);
    await promoteExamples(draft);
    const written = await writeDraft(draft, parent);

    // The source's own checker wins over a DOMjudge executable. `checker` names the one in use, for the summary.
    const attached = draft.checker === undefined ? assigned : undefined;
    if (attached !== undefined) await attachExecutable(written.directory, attached, await this.newFolder());
    const checker =
      attached?.executable.shown ??
      draft.communication?.source ??
      (draft.checker && (draft.checker.description ?? pathOf(draft.checker.source)));

    const hasOnlySamples = draft.allTests.every((test) => draft.samples.includes(test));
    const errors = hasOnlySamples ? ["there are no hidden tests, so only the samples would be judged"] : [];
    return await this.#finish({ ...written, ...origin, errors }, await readPackage(written.directory), checker);
  }

  /** Adds the summary, the remaining warnings, and whatever keeps the problem from being judged. */
  async #finish(
    problem: Omit<FoundProblem, "summary">,
    problemPackage: ProblemPackage | undefined,
    checker: string | undefined,
  ): Promise<FoundProblem> {
    const summary = problemPackage === undefined ? null : summaryOf(problemPackage, checker);
    const [warnings, errors] = [[...problem.warnings], [...problem.errors]];
    if (problemPackage !== undefined) warnings.push(...(await doubtsAbout(problemPackage, this.#generation)));
    if (problemPackage !== undefined)
      warnings.push(...(await unusedPrograms(problemPackage, problem.files?.leftOut ?? [])));

    const statementSources = problem.statementSources ?? problemPackage?.statements.map(({ file }) => file) ?? [];
    if (summary?.tests === 0) errors.push(NO_HIDDEN_TESTS);

    const compilerFindings =
      problemPackage && this.#generation ? await compileJudgingPrograms(problemPackage, this.#generation) : [];
    for (const finding of compilerFindings)
      (finding.severity === "error" ? errors : warnings).push(formatWarning(finding));

    const summarized = { ...problem, warnings: [...warnings, ...errors], errors, summary, statementSources };
    // Warnings whose causes leave no trace in the package are saved in it, so that later checks repeat them.
    const lasting = problemPackage === undefined ? [] : lastingWarnings(summarized);
    return { ...summarized, directory: await this.withLastingWarnings(summarized, lasting) };
  }

  /** Keeps the warnings in the package, for the check. Returns the package's folder, which may be a new one. */
  async withLastingWarnings(problem: FoundProblem, warnings: readonly string[]): Promise<string> {
    if (warnings.length === 0) return problem.directory;
    const isInSource = !problem.directory.startsWith(this.#work + sep);
    const directory = isInSource ? await this.#copyOf(problem) : problem.directory;
    await keepWarnings(directory, warnings);
    return directory;
  }

  /** The source is not changed, so files are added to a copy. */
  async #copyOf({ directory, id }: Pick<FoundProblem, "directory" | "id">): Promise<string> {
    const copy = join(await this.newFolder(), id);
    await cp(directory, copy, { recursive: true, verbatimSymlinks: true });
    return copy;
  }

  /** Creates an empty folder inside the work folder. */
  async newFolder(): Promise<string> {
    return await mkdtemp(join(this.#work, ".import-"));
  }
}

/** A folder that has only a package's tests and solutions keeps its statement where a plain folder does. */
async function completeFromOwnFiles(draft: Draft, tree: PackageTree, paths: readonly string[]): Promise<void> {
  draft.samples.push(...testsBelow(tree, "data/sample"));
  if (statementFiles(paths).length === 0) await addStatements(draft, tree);
}
