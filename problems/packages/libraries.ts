/** The folder of headers and modules that a contest offers to every submission. */
import { realpath } from "node:fs/promises";
import { join, sep } from "node:path";
import { ifMissing } from "../../system/files/index.ts";
import { LIBRARY_BYTES_MAX, LIBRARY_FILES_MAX, type LibraryFile } from "../../protocol/model/problem.ts";
import { PackageError } from "./errors.ts";
import { scanPackage } from "./tree.ts";
import type { YamlValue } from "./yaml.ts";

const SOURCE = /\.(?:h|hh|hpp|hxx|inc|ipp|tcc|py)$/i;
/** Headers such as `atcoder/all` have no extension, but neither have `LICENSE` and `Makefile`. */
const BARE_HEADER = /^[a-z0-9_+-]+$/;
/** A library's repository can be used as it is; these folders of it are not for submissions. */
const NOT_LIBRARY = /^(?:tests?|docs?|document_\w+|examples?|tools)\/|(?:^|\/)__pycache__\//;

/** `setting` is the value of `libraries` in contest.yaml; errors point to it. */
export async function readLibraries(root: string, setting: YamlValue): Promise<readonly LibraryFile[]> {
  const name = setting.string().replaceAll("\\", "/");
  const folder =
    (await realpath(join(root, name)).catch(ifMissing(undefined))) ??
    setting.fail(`the folder "${name}" does not exist`);
  if (!folder.startsWith(root + sep)) setting.expected("a folder inside the contest's folder");
  return await readLibraryFolder({ folder, name, root }, (reason) => setting.fail(reason));
}

interface LibraryLocation {
  readonly folder: string;
  /** The folder as the user wrote it. */
  readonly name: string;
  /** Links must not lead out of this folder; they may lead anywhere if it is absent. */
  readonly root?: string;
}

export async function readLibraryFolder(
  { folder, name, root }: LibraryLocation,
  fail: (reason: string) => never,
): Promise<readonly LibraryFile[]> {
  try {
    const tree = await scanPackage(folder);
    const entries = tree
      .below("")
      .filter((entry) => (SOURCE.test(entry.name) || BARE_HEADER.test(entry.name)) && !NOT_LIBRARY.test(entry.path));
    if (entries.length === 0) fail(`"${name}" contains no C or C++ headers and no Python modules`);
    if (
      entries.length > LIBRARY_FILES_MAX ||
      entries.reduce((sum, each) => sum + each.sizeBytes, 0) > LIBRARY_BYTES_MAX
    )
      fail(`"${name}" is too large: the limit is ${LIBRARY_FILES_MAX} files and ${LIBRARY_BYTES_MAX >> 20} MiB`);
    const files: LibraryFile[] = [];
    for (const { path } of entries) {
      if (root !== undefined && !(await realpath(join(folder, path))).startsWith(root + sep))
        fail(`"${name}/${path}" is a link that leads out of the contest's folder`);
      const text = await tree.readHead(path, LIBRARY_BYTES_MAX);
      if (!text.includes("\0")) files.push({ path, text });
    }
    return files;
  } catch (error) {
    throw error instanceof PackageError ? error.within(name) : error;
  }
}
