/**
 * The files of a package, listed once and bounded: everything else works on this list, so that no name in a YAML file
 * or on disk can lead outside of the package.
 */
import { lstat, open, readdir, realpath, stat } from "node:fs/promises";
import { basename, dirname, join, posix, relative, sep } from "node:path";
import { ifMissing, ifUnreadable } from "../../system/files/index.ts";
import { PACKAGE_DOT_FILES } from "../../protocol/model/clutter.ts";
import { decodeText, plainText } from "../../protocol/model/text.ts";
import { PACKAGE_BYTES_MAX, PACKAGE_DEPTH_MAX, PACKAGE_FILE_BYTES_MAX, PACKAGE_FILES_MAX } from "./bounds.ts";
import { isHandedOut } from "./handed-out.ts";
import { PackageError, type Warning } from "./errors.ts";

export interface TreeEntry {
  readonly name: string;
  /** Relative to the package, `/`-separated. */
  readonly path: string;
  readonly type: "file" | "directory";
  /** 0 for directories. */
  readonly sizeBytes: number;
}

/**
 * Names of the format (format 2025-09, "General requirements"), and what older packages use besides; never a leading
 * `.` or `-`.
 */
const NAME = /^[^\s./\\-][^\p{Cc}/\\]{0,254}$/u;
/** A link's target is a short path. */
const PLACEHOLDER_BYTES_MAX = 200;

export class PackageTree {
  readonly directory: string;
  readonly #directories: ReadonlyMap<string, readonly TreeEntry[]>;
  readonly #files: ReadonlyMap<string, TreeEntry>;
  readonly ignored: Warning[];
  /** Files and folders that were skipped because their names begin with a dot. */
  readonly hidden: readonly string[];
  readonly #placeholders = new Map<string, string>();

  constructor(
    directory: string,
    directories: ReadonlyMap<string, readonly TreeEntry[]>,
    ignored: Warning[],
    hidden: readonly string[] = [],
  ) {
    this.hidden = hidden;
    this.directory = directory;
    this.#directories = directories;
    this.#files = new Map(
      [...directories.values()].flatMap((entries) =>
        entries.filter((entry) => entry.type === "file").map((entry) => [entry.path, entry] as const),
      ),
    );
    this.ignored = ignored;
  }

  /** The entries of a directory, in bytewise order of names; empty if there is none. `""` is the package itself. */
  list(directory: string): readonly TreeEntry[] {
    return this.#directories.get(directory) ?? [];
  }

  has(file: string): boolean {
    return this.#files.has(file);
  }

  /** 0 if there is no such file. */
  sizeOf(file: string): number {
    return this.#files.get(file)?.sizeBytes ?? 0;
  }

  hasDirectory(directory: string): boolean {
    return this.#directories.has(directory);
  }

  /** The file itself, or the one that it stands for: see `findPlaceholders`. */
  target(file: string): string {
    return this.#placeholders.get(file) ?? file;
  }

  /**
   * Finds test files that used to be links. Where Git cannot make links, it writes the target's name into a plain file.
   * Such a file names another file of the package with the same extension, and has no line end.
   */
  async findPlaceholders(directory: string): Promise<void> {
    for (const entry of this.below(directory)) {
      const ending = /\.(?:in|ans)$/.exec(entry.name)?.[0];
      if (ending === undefined || entry.sizeBytes < 4 || entry.sizeBytes > PLACEHOLDER_BYTES_MAX) continue;
      const text = await this.readHead(entry.path, PLACEHOLDER_BYTES_MAX);
      if (!/^[A-Za-z0-9_./-]+$/.test(text) || !text.endsWith(ending)) continue;
      const path = posix.join(posix.dirname(entry.path), text);
      if (path === entry.path || !this.has(path)) continue;
      this.#placeholders.set(entry.path, path);
      this.ignored.push({
        file: entry.path,
        message: `stands for "${path}", as a link that became a plain file; that file is used`,
      });
    }
  }

  /**
   * The real path of a file that an importer copies. Imported files reach contestants, so a link must not bring in the
   * organizer's other files. The exception is testlib.h, which the tasks of a repository often share.
   */
  async fileToImport(file: string): Promise<string> {
    const real = await realpath(join(this.directory, file));
    if (real.startsWith(this.directory + sep) || basename(real) === "testlib.h") return real;
    const message = "is a link to a file outside the problem; replace it with a copy";
    throw new PackageError("DIKAST_PACKAGE_LINK_ESCAPES", message, { file });
  }

  /** Every file below a directory. */
  below(directory: string): readonly TreeEntry[] {
    return this.list(directory).flatMap((entry) => (entry.type === "file" ? [entry] : this.below(entry.path)));
  }

  /** @throws PackageError if there is no such file or it is longer than `bytesMax`. */
  async read(file: string, bytesMax: number): Promise<Uint8Array> {
    const entry = this.#files.get(file);
    if (entry === undefined) throw new PackageError("DIKAST_PACKAGE_FILE_MISSING", "is missing", { file });
    if (entry.sizeBytes > bytesMax) {
      throw new PackageError("DIKAST_PACKAGE_TOO_LARGE", `is larger than ${bytesMax} bytes`, { file });
    }
    return await this.#readStart(file, bytesMax);
  }

  /** Reads a text file, with line endings normalized. @throws PackageError, also if its encoding is ambiguous. */
  async readText(file: string, bytesMax: number): Promise<string> {
    return textIn(file, await this.read(file, bytesMax), false);
  }

  /** Reads the beginning of a text file of any length. */
  async readTextHead(file: string, bytesMax: number): Promise<string> {
    return textIn(file, await this.#readStart(file, bytesMax), (this.#files.get(file)?.sizeBytes ?? 0) > bytesMax);
  }

  /** Reads a file's first bytes, as text if possible, and otherwise as one character per byte. */
  async readHead(file: string, bytesMax: number): Promise<string> {
    const bytes = await this.#readStart(file, bytesMax);
    const decoded = decodeText(bytes, { cut: true });
    return decoded.type === "text" ? decoded.text : new TextDecoder("latin1").decode(bytes);
  }

  async #readStart(file: string, bytesMax: number): Promise<Uint8Array> {
    const handle = await open(join(this.directory, file));
    try {
      const size = Math.min(bytesMax, (await handle.stat()).size);
      const bytes = new Uint8Array(size);
      let filled = 0;
      while (filled < size) {
        const { bytesRead } = await handle.read(bytes, filled, size - filled, filled);
        if (bytesRead === 0) break;
        filled += bytesRead;
      }
      return bytes.subarray(0, filled);
    } finally {
      await handle.close();
    }
  }
}

function textIn(file: string, bytes: Uint8Array, cut: boolean): string {
  const decoded = decodeText(bytes, { cut });
  if (decoded.type === "text") return plainText(decoded.text);
  throw new PackageError("DIKAST_PACKAGE_BAD_ENCODING", decoded.reason, { file, line: decoded.line });
}

/**
 * Lists the package's files. A link in a distributed folder is followed only within the contest's folder or its
 * repository, where packages may share headers. Other links may point anywhere, because their targets stay on this
 * machine. Devices and sockets are refused.
 * @throws PackageError if it is not a directory, or is too large or too deep.
 */
export async function scanPackage(directory: string): Promise<PackageTree> {
  const root = await realpath(directory).catch((error: unknown) => {
    throw new PackageError("DIKAST_PACKAGE_MISSING", "there is no such folder", { file: directory }, { cause: error });
  });
  const directories = new Map<string, readonly TreeEntry[]>();
  const ignored: Warning[] = [];
  const hidden: string[] = [];
  let files = 0;
  let bytes = 0;

  const walk = async (path: string, depth: number): Promise<void> => {
    if (depth > PACKAGE_DEPTH_MAX) {
      throw new PackageError("DIKAST_PACKAGE_TOO_LARGE", `more than ${PACKAGE_DEPTH_MAX} folders deep`, { file: path });
    }
    const entries: TreeEntry[] = [];
    directories.set(path, entries);
    for (const name of (await readdir(join(root, path))).sort(compareNames)) {
      const child = path === "" ? name : `${path}/${name}`;
      if (!NAME.test(name) && !(path === "" && PACKAGE_DOT_FILES.has(name))) {
        // Format 2025-09 says to ignore such files. Only names that look intentional get a warning.
        if (name.startsWith(".")) hidden.push(child);
        else ignored.push({ file: child, message: "ignored: the format does not allow this name" });
        continue;
      }
      const info = await inside(root, child, ignored);
      if (info === undefined) continue;
      files += 1;
      bytes += info.sizeBytes;
      if (files > PACKAGE_FILES_MAX || bytes > PACKAGE_BYTES_MAX || info.sizeBytes > PACKAGE_FILE_BYTES_MAX) {
        throw new PackageError(
          "DIKAST_PACKAGE_TOO_LARGE",
          `the package is larger than ${PACKAGE_FILES_MAX} files, ${PACKAGE_FILE_BYTES_MAX} bytes per file or ${PACKAGE_BYTES_MAX} bytes in all`,
          { file: child },
        );
      }
      entries.push({ name, path: child, type: info.type, sizeBytes: info.sizeBytes });
      if (info.type === "directory") await walk(child, depth + 1);
    }
  };
  if (!(await stat(root)).isDirectory()) {
    throw new PackageError("DIKAST_PACKAGE_MISSING", "is not a folder", { file: directory });
  }
  await walk("", 0);
  return new PackageTree(root, directories, ignored, hidden);
}

/** Undefined, with a warning, for a link that is not followed. */
async function inside(
  root: string,
  child: string,
  ignored: Warning[],
): Promise<{ type: "file" | "directory"; sizeBytes: number } | undefined> {
  const path = join(root, child);
  let info = await lstat(path);
  if (info.isSymbolicLink()) {
    const target = await realpath(path).catch((error: NodeJS.ErrnoException) =>
      error.code === "ELOOP" ? undefined : ifMissing(undefined)(error),
    );
    if (target === undefined) {
      ignored.push({ file: child, message: "ignored: a broken link" });
      return undefined;
    }
    info = await stat(path);
    if (!target.startsWith(root + sep) && !(await mayLeadOut(root, child, target, info.isFile(), ignored)))
      return undefined;
  }
  if (info.isDirectory()) return { type: "directory", sizeBytes: 0 };
  if (info.isFile()) return { type: "file", sizeBytes: info.size };
  throw new PackageError("DIKAST_PACKAGE_BAD_FILE", "neither a file nor a folder", { file: child });
}

async function mayLeadOut(
  root: string,
  child: string,
  target: string,
  isFile: boolean,
  ignored: Warning[],
): Promise<boolean> {
  if (!isHandedOut(child)) {
    if (!isFile) ignored.push({ file: child, message: "ignored: a link to a folder outside of the package" });
    return isFile;
  }
  for (const around of [await contestFolderOf(root), await repositoryOf(root)]) {
    if (around === undefined || !target.startsWith(around + sep)) continue;
    const file = relative(around, target).split(sep).join("/");
    // Hidden files such as `.git/config` stay private.
    if (/(?:^|\/)\./.test(file)) continue;
    ignored.push({
      file: child,
      message: `is a link to "${file}" outside of the package, which is distributed with it`,
    });
    return true;
  }
  throw new PackageError(
    "DIKAST_PACKAGE_LINK_ESCAPES",
    "a link that leads out of the contest's folder, where packages may share files; put the file itself in its place",
    { file: child },
  );
}

const CONTEST_FILE = /^(?:contest|problems|problemset)\.(?:ya?ml|json)$/i;

/** The package's parent folder, if it has a contest file or another package. */
async function contestFolderOf(root: string): Promise<string | undefined> {
  const above = dirname(root);
  for (const folder of basename(above) === "problems" ? [above, dirname(above)] : [above]) {
    const names = await readdir(folder).catch(ifUnreadable([]));
    if (names.some((name) => CONTEST_FILE.test(name))) return folder;
  }
  for (const name of await readdir(above).catch(ifUnreadable([]))) {
    const other = join(above, name, "problem.yaml");
    if (join(above, name) !== root && (await stat(other).catch(ifUnreadable(undefined)))?.isFile() === true)
      return above;
  }
  return undefined;
}

/** The Git working tree that contains the package. A link's author also controls any target inside it. */
async function repositoryOf(root: string): Promise<string | undefined> {
  for (let folder = root; dirname(folder) !== folder; folder = dirname(folder))
    if ((await stat(join(folder, ".git")).catch(ifUnreadable(undefined))) !== undefined) return folder;
  return undefined;
}

/** By UTF-16 code units, which for the names that the format allows (ASCII) is bytewise. */
export function compareNames(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
