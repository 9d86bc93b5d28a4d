/** Finds the problems in a folder, zip or FPS file, in any mixture, and converts those that are in another format. */
import { mkdtemp, readdir, readFile, stat } from "node:fs/promises";
import { basename, dirname, join, parse } from "node:path";
import { isZipFile, unpackPackageZip, ZipError } from "../archive/index.ts";
import { PackageError } from "../errors.ts";
import { importPolygon, type ImportedProblem, PolygonError } from "../polygon/index.ts";
import { scanPackage } from "../tree.ts";
import { readCms } from "./cms.ts";
import { readDmoj } from "./dmoj.ts";
import { type Format, formatOf, isFps, unsupportedFormat } from "./formats.ts";
import { readFps } from "./fps.ts";
import { readHydro } from "./hydro.ts";
import { readPlain } from "./plain.ts";
import { shortName } from "./short-name.ts";
import { readTps } from "./tps.ts";
import { whyUnsupported } from "./unsupported.ts";
import { writeDraft } from "./write.ts";

/** Deep enough for a folder of contests that each have zips of problems. */
const DEPTH_MAX = 4;
/** The largest public problem sets have a few thousand problems. */
const PROBLEMS_MAX = 5_000;
const READERS = { cms: readCms, tps: readTps, dmoj: readDmoj, hydro: readHydro, plain: readPlain };

export interface FoundProblem extends Omit<ImportedProblem, "tests" | "submissions"> {
  readonly format: Exclude<Format["type"], "unsupported"> | "fps";
}

export interface Found {
  /** A package that needs no conversion is still where it was found; the others are in the work folder. */
  readonly problems: readonly FoundProblem[];
  /** A folder with its own contest.yaml. */
  readonly contest: string | undefined;
  /** Why each of the other problems was left out. */
  readonly leftOut: readonly ImportError[];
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
export async function findProblems(source: string, work: string, name = basename(source)): Promise<Found> {
  const info = await stat(source).catch(() => undefined);
  if (info === undefined) throw new ImportError("DIKAST_PACKAGE_MISSING", `${source} does not exist`);
  const search = new Search(work);
  await (info.isDirectory() ? search.folder(source, 0, name) : search.file(source, 0));
  if (search.problems.length > 0) return search;
  const formats = "Kattis, ICPC, DOMjudge, Polygon, CMS, TPS, DMOJ, Hydro or FPS";
  const expected = `expected tests such as 1.in and 1.out, or a package from ${formats}`;
  throw (
    search.leftOut[0] ??
    new ImportError(info.isDirectory() ? "DIKAST_NO_PACKAGE" : "DIKAST_NO_FOLDER", `no problem was found: ${expected}`)
  );
}

class Search implements Found {
  readonly problems: FoundProblem[] = [];
  readonly leftOut: ImportError[] = [];
  contest: string | undefined;
  readonly #work: string;

  constructor(work: string) {
    this.#work = work;
  }

  async folder(folder: string, depth: number, name = basename(folder)): Promise<void> {
    const format = await formatOf(folder);
    if (format !== undefined) return await this.#attempt(name, async () => await this.#problem(folder, name, format));
    const entries = await readdir(folder, { withFileTypes: true });
    if (entries.some((entry) => entry.isFile() && entry.name === "contest.yaml")) await this.#noteContest(folder);
    if (depth >= DEPTH_MAX) return;
    entries.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
    for (const entry of entries) {
      const path = join(folder, entry.name);
      if (entry.name.startsWith(".") || entry.name === "__MACOSX") continue;
      if (entry.isDirectory()) await this.folder(path, depth + 1);
      else if (entry.isFile()) await this.file(path, depth + 1);
    }
  }

  async file(file: string, depth: number): Promise<void> {
    await this.#attempt(undefined, async () => {
      if (await isFps(file)) return await this.#fps(file);
      // Office documents are zip archives too.
      if (!/\.(?:docx|xlsx|pptx|od[tsp]|jar)$/i.test(file) && (await isZipFile(file)))
        return await this.#zip(file, depth);
      const reason = await whyUnsupported(file);
      if (reason !== undefined)
        this.leftOut.push(new ImportError(depth === 0 ? "DIKAST_NO_FOLDER" : "DIKAST_NO_PACKAGE", reason));
    });
  }

  /** CMS has a contest.yaml too, with other keys. */
  async #noteContest(folder: string): Promise<void> {
    const text = await readFile(join(folder, "contest.yaml"), "latin1");
    if (!/^(?:tasks|problemi):/m.test(text)) this.contest ??= folder;
  }

  async #zip(file: string, depth: number): Promise<void> {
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
    await this.folder(folder, depth, isUnnamed ? shortName(stem) : basename(folder));
  }

  async #fps(file: string): Promise<void> {
    for (const read of await readFps(file))
      await this.#attempt(undefined, async () =>
        this.#add({ ...(await writeDraft(read(), await this.#newFolder())), format: "fps" }),
      );
  }

  async #problem(folder: string, name: string, format: Format): Promise<void> {
    if (format.type === "unsupported")
      return void this.leftOut.push(
        new ImportError("DIKAST_IMPORT_UNSUPPORTED", `"${name}" ${unsupportedFormat(format.name)}`),
      );
    const id = shortName(name);
    if (format.type === "package") {
      const warnings =
        id === name ? [] : [`"${name}" was renamed, because short names contain only letters, digits, - _ and .`];
      return this.#add({ directory: folder, id, warnings, format: format.type });
    }
    const parent = await this.#newFolder();
    if (format.type === "polygon") return this.#add({ ...(await importPolygon(folder, parent)), format: format.type });
    const draft = await READERS[format.type](await scanPackage(folder), id, parent);
    if (id !== name) draft.name ??= name.normalize("NFC");
    // Names in other scripts leave nothing for a short name.
    if (draft.id === "problem" && id !== name) draft.id = `problem-${this.problems.length + 1}`;
    this.#add({ ...(await writeDraft(draft, parent)), format: format.type });
  }

  #add(problem: FoundProblem): void {
    if (this.problems.some(({ id }) => id.toLowerCase() === problem.id.toLowerCase()))
      throw new ImportError(
        "DIKAST_PACKAGE_TWICE",
        `there are two packages "${problem.id}" among these files; rename one`,
      );
    if (this.problems.push(problem) > PROBLEMS_MAX)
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
      if (!(error instanceof PackageError || error instanceof PolygonError || error instanceof ZipError)) throw error;
      const message =
        name === undefined || error.message.startsWith(`${name}: `) ? error.message : `${name}: ${error.message}`;
      this.leftOut.push(new ImportError(error.code as `DIKAST_${string}`, message, { cause: error }));
    }
  }

  async #newFolder(): Promise<string> {
    return await mkdtemp(join(this.#work, ".import-"));
  }
}
