/** Writes the files of a converted package, and remembers which of the original's files went into it. */
import { copyFile, mkdir, open, readFile, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { stringify } from "yaml";
import { ifMissing } from "../../../system/files/index.ts";
import { SOURCE_BYTES_MAX } from "../bounds.ts";
import { validatePath } from "../paths.ts";
import type { PackageTree } from "../tree.ts";
import { PolygonError } from "./errors.ts";
import { withExplicitReturn } from "./implicit-return.ts";

/** Enough to see how lines end. */
const HEAD_BYTES = 64 * 1024;

export class PackageWriter {
  readonly tree: PackageTree;
  readonly directory: string;
  readonly used = new Set(["problem.xml"]);

  constructor(tree: PackageTree, directory: string) {
    this.tree = tree;
    this.directory = directory;
  }

  require(path: string): void {
    if (!this.tree.has(path))
      throw new PolygonError("DIKAST_POLYGON_FILE_MISSING", "is named in problem.xml but is not in the package", {
        file: path,
      });
  }

  /** Copies a program's source as a header, because the adapter includes it. */
  async source(path: string, to: string): Promise<string> {
    this.require(path);
    await this.copy(path, to);
    const copy = await this.target(to);
    if (!to.startsWith("include/")) await writeFile(copy, withExplicitReturn(await readFile(copy, "latin1")), "latin1");
    return basename(to);
  }

  async text(path: string): Promise<string> {
    return await this.tree.readHead(path, SOURCE_BYTES_MAX);
  }

  async write(
    path: string,
    text: string | Uint8Array | undefined,
    yaml?: Readonly<Record<string, unknown>>,
  ): Promise<void> {
    const file = await this.target(path);
    if (yaml === undefined) return await writeFile(file, text ?? "");
    // Merges these settings with the existing ones.
    const present = await readFile(file, "utf8").catch(ifMissing(""));
    await writeFile(file, present + stringify(yaml));
  }

  async copy(from: string, to: string): Promise<void> {
    this.used.add(from);
    await copyFile(await this.tree.fileToImport(from), await this.target(to));
  }

  /** Copies a test file, and returns whether it converted Windows line endings. */
  async copyTest(from: string, to: string): Promise<boolean> {
    this.used.add(from);
    const source = await this.tree.fileToImport(from);
    if (!(await headOf(source)).includes("\r\n")) {
      await this.copy(from, to);
      return false;
    }
    const text = await readFile(source, "latin1");
    await writeFile(await this.target(to), text.replaceAll("\r\n", "\n"), "latin1");
    return true;
  }

  async target(path: string): Promise<string> {
    const fault = validatePath(path);
    if (fault !== undefined)
      throw new PolygonError("DIKAST_POLYGON_BAD_VALUE", `the file name ${fault}`, { file: path });
    const file = join(this.directory, ...path.split("/"));
    await mkdir(dirname(file), { recursive: true });
    return file;
  }
}

async function headOf(file: string): Promise<Buffer> {
  const handle = await open(file);
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(HEAD_BYTES), 0, HEAD_BYTES, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await handle.close();
  }
}
