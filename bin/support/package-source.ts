/** A package or contest on the command line can be a folder or a zip archive. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isFile } from "../../system/files/index.ts";
import { isZipFile, unpackPackageZip } from "../../problems/packages/archive/index.ts";
import { CommandError } from "./output.ts";

/** Calls `use` with the folder, unpacking an archive to a temporary one. @throws CommandError for any other file. */
export async function withPackageFolder<T>(path: string, use: (folder: string) => Promise<T>): Promise<T> {
  if (!(await isFile(path))) return await use(path);
  if (!(await isZipFile(path)))
    throw new CommandError(
      "DIKAST_NO_FOLDER",
      `${path} is neither a folder nor a zip archive; if you downloaded it, download it again`,
    );
  const temporary = await mkdtemp(join(tmpdir(), "dikast-package-"));
  try {
    return await use(await unpackPackageZip(path, temporary));
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
}
