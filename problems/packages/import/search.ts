/**
 * Finds the problems in the *source* of an import: a folder, a zip or a file of FPS (Free Problem Set, an XML format),
 * in any mixture. It walks the source, hands each problem to a `Converter`, and keeps account of the files that belong
 * to no problem.
 */
import { readdir, readFile, realpath } from "node:fs/promises";
import { basename, dirname, join, parse } from "node:path";
import { statOf } from "../../../system/files/index.ts";
import { isZipFile, unpackPackageZip, ZipError } from "../archive/index.ts";
import { PackageError } from "../errors.ts";
import type { GenerationOptions } from "../generate/index.ts";
import { MAY_BE_CHECKER } from "../import-notes.ts";
import { PolygonError } from "../polygon/index.ts";
import { HOUSEKEEPING, isIrrelevant, listed } from "../leftovers.ts";
import { notTaken } from "./booklet.ts";
import { Converter, type FoundProblem } from "./conversion.ts";
import { type Format, formatOf, isFolderOfSamples, isFps, unsupportedFormat } from "./formats.ts";
import { readFps } from "./fps.ts";
import { asContest } from "./order.ts";
import { ATTACHMENTS } from "./plain.ts";
import { shortName } from "./short-name.ts";
import { whyUnsupported } from "./unsupported.ts";
import { withTestsUnpacked } from "./zipped-tests.ts";

export type { FoundProblem };

/** Deep enough for an archive of years, rounds and days that each have zips of problems. */
const DEPTH_MAX = 6;
/** The largest public problem sets have a few thousand problems. */
const PROBLEMS_MAX = 5_000;
const REASONS_MAX = 100;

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
  /** Keeps problems with the same short name, as an archive of many contests has them. */
  readonly keepsNamesakes?: boolean;
}

/** A folder or file of the source. */
interface Place {
  readonly path: string;
  /** The path that people know: relative to the source, and through the names of zips. */
  readonly shown: string;
  readonly depth: number;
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
  { ignore = [], generation, keepsNamesakes = false }: SearchOptions = {},
): Promise<Found> {
  const info = await statOf(source);
  if (info === undefined) throw new ImportError("DIKAST_PACKAGE_MISSING", `${source} does not exist`);

  const search = new Search(new Converter(await realpath(work), ignore, generation), keepsNamesakes);
  const place = { path: source, shown: info.isDirectory() ? "" : basename(source), depth: 0 };
  try {
    await search.converter.executables.lookBeside(source);
    await (info.isDirectory() ? search.visitFolder(place, name) : search.visitFile(place));
  } finally {
    await search.converter.booklets.close();
  }
  if (search.problems.length > 0) return search;

  const formats = "Kattis, ICPC, DOMjudge, Polygon, CMS, TPS, DMOJ, Hydro or FPS";
  const contents = search.unused.length === 0 ? "" : `. It has ${listed(search.unused)}`;
  const layout =
    "A folder that works has, for each problem, NAME/statement.md, NAME/sample.in, NAME/sample.out, NAME/1.in, NAME/1.out and so on";
  const expected = `expected tests such as 1.in and 1.out, or a package from ${formats}${contents}. ${layout}`;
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

class Search implements Found {
  readonly problems: FoundProblem[] = [];
  readonly leftOut: ImportError[] = [];
  readonly unused: string[] = [];
  readonly converter: Converter;
  contest: string | undefined;
  /** The original folder of each problem, by its `source`. */
  readonly #homes = new Map<string, string>();
  readonly #keepsNamesakes: boolean;

  constructor(converter: Converter, keepsNamesakes: boolean) {
    this.#keepsNamesakes = keepsNamesakes;
    this.converter = converter;
  }

  async visitFolder(place: Place, name = basename(place.path)): Promise<void> {
    await this.#attempt(place.depth === 0 ? name : place.shown, async () => {
      const formatAsFound = await formatOf(place.path);
      // A zip that is uploaded alone has no folder to belong to.
      const isAlone =
        place.depth === 0 && (await readdir(place.path)).filter((entry) => !entry.startsWith(".")).length === 1;
      const unpacked = isAlone
        ? undefined
        : await withTestsUnpacked(place.path, formatAsFound, async () => await this.converter.newFolder());
      const format = unpacked === undefined ? formatAsFound : await formatOf(unpacked);
      await (format === undefined ? this.#visitChildren(place) : this.#visitProblem(place, name, format, unpacked));
    });
  }

  /** Searches a folder that is not a problem itself. */
  async #visitChildren({ path, shown, depth }: Place): Promise<void> {
    const entries = await readdir(path, { withFileTypes: true });
    const isContest =
      entries.some((entry) => entry.isFile() && entry.name === "contest.yaml") && (await this.#noteContest(path));
    const problemsBefore = this.problems.length + this.leftOut.length;
    const unusedBefore = this.unused.length;
    const first = this.problems.length;
    const prefix = shown === "" ? "" : `${shown}/`;
    await this.converter.executables.enter(path, prefix);

    entries.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
    for (const entry of entries) {
      const { name } = entry;
      if (HOUSEKEEPING.test(name) || (isContest && name === "contest.yaml")) continue;
      const place = { path: join(path, name), shown: shown === "" ? name : `${shown}/${name}`, depth: depth + 1 };
      if (this.converter.executables.has(place.path)) continue;
      if (name.startsWith(".")) {
        this.unused.push(place.shown);
        continue;
      }
      if (entry.isDirectory() && (await isFolderOfSamples(place.path))) {
        this.unused.push(`${place.shown}/`);
        continue;
      }
      // A folder of attachments has samples, but is not a problem.
      if (depth < DEPTH_MAX && entry.isDirectory() && !ATTACHMENTS.includes(name)) await this.visitFolder(place);
      else if (depth < DEPTH_MAX && entry.isFile()) await this.visitFile(place);
      else this.unused.push(place.shown);
    }

    await this.#reportUnclaimed(this.converter.executables.leave(), first);
    await this.#arrange({ path, shown, depth }, first);

    // A file that a problem's statement was made from has been used after all.
    const { sharedStatementFiles } = this.converter;
    for (const entry of sharedStatementFiles.size === 0 ? [] : this.unused.splice(unusedBefore))
      for (const rest of await notTaken(path, entry.slice(prefix.length), sharedStatementFiles))
        this.unused.push(prefix + rest);

    // A folder without any problem is named instead of its files.
    const isWithoutProblems = shown !== "" && problemsBefore === this.problems.length + this.leftOut.length;
    if (isWithoutProblems && this.unused.splice(unusedBefore).length > 0) this.unused.push(`${shown}/`);
  }

  /**
   * Warns of DOMjudge checkers and interactors whose names match no problem. Any of the folder's problems, which begin
   * at index `first`, could need one, unless it has a checker already.
   */
  async #reportUnclaimed(executables: readonly string[], first: number): Promise<void> {
    if (executables.length === 0) return;
    this.unused.push(...executables);
    const warning = `${listed(executables)} ${MAY_BE_CHECKER}, because no problem has that name; call it PROBLEM_compare.zip or PROBLEM_run.zip, and import again`;
    for (const [at, problem] of this.problems.entries()) {
      if (at < first || problem.summary?.checker.type !== "words") continue;
      const directory = await this.converter.withLastingWarnings(problem, [warning]);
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

  async visitFile(place: Place): Promise<void> {
    const { path, shown, depth } = place;
    await this.#attempt(undefined, async () => {
      if (await isFps(path)) return await this.#visitFps(place);
      // Office documents are zip archives too.
      if (!/\.(?:docx|xlsx|pptx|od[tsp]|jar)$/i.test(path) && (await isZipFile(path)))
        return await this.#visitZip(place);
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

  async #visitZip(place: Place): Promise<void> {
    const file = place.path;
    const parent = await this.converter.newFolder();
    const folder = await unpackPackageZip(file, parent).catch((error: unknown) => {
      // People know their file by its name, not by the folder that it was uploaded to.
      throw error instanceof ZipError
        ? new ZipError(error.code, error.message.replaceAll(file, basename(file)))
        : error;
    });

    // Browsers add a number to a file that is downloaded twice.
    const stem = parse(file).name.replace(/ ?\(\d+\)$/, "");
    const isUnnamed = dirname(folder) === parent || /^(?:tests?|data|testdata)$/i.test(basename(folder));
    await this.visitFolder({ ...place, path: folder }, isUnnamed ? shortName(stem) : basename(folder));
  }

  async #visitFps({ path, shown }: Place): Promise<void> {
    for (const item of await readFps(path))
      await this.#attempt(undefined, async () => {
        const source = shown.slice(0, -basename(path).length) + item.position;
        const origin = { format: "fps", source } as const;
        this.#add(await this.converter.write(item.read(), await this.converter.newFolder(), origin, item.position));
      });
  }

  /** `path` is a copy of the problem's folder if that has a zip of tests. */
  async #visitProblem({ path: home, shown, depth }: Place, name: string, format: Format, path = home): Promise<void> {
    if (format.type === "unsupported")
      return void this.leftOut.push(
        new ImportError("DIKAST_IMPORT_UNSUPPORTED", `"${name}" ${unsupportedFormat(format.name)}`),
      );

    const source = shown || name;
    this.#homes.set(source, home);
    const problem = { name, format: format.type, source, home, path, isWholeSource: depth === 0 };
    this.#add(await this.converter.convert({ ...problem, number: this.problems.length + 1 }));
  }

  /** Adds a problem. If two have the same short name, only one is kept. */
  #add(problem: FoundProblem): void {
    const at = this.problems.findIndex(({ id }) => id.toLowerCase() === problem.id.toLowerCase());
    const earlier = this.problems[at];
    // A plain folder with a task's name is usually the contestants' attachment.
    const isAttachment = (earlier?.format === "plain") !== (problem.format === "plain");
    if (earlier !== undefined && (isAttachment || !this.#keepsNamesakes)) {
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
      const isImportFault = error instanceof PackageError || error instanceof PolygonError || error instanceof ZipError;
      if (!isImportFault && !(error instanceof Error && "syscall" in error)) throw error;
      // An error about the problem as a whole begins with the name of its folder.
      const reason = error.message.replace(`${basename(name ?? "")}: `, (start, offset) => (offset === 0 ? "" : start));
      const code = isImportFault ? (error.code as `DIKAST_${string}`) : "DIKAST_IMPORT_UNREADABLE";
      this.leftOut.push(
        new ImportError(code, name === undefined ? error.message : `${name}: ${reason}`, { cause: error }),
      );
    }
  }
}
