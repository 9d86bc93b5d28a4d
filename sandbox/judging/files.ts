/** Reads the package's files that a task names. They must be inside the package and within the size limit. */
import type { Checksums } from "../sandbox.ts";
import { createSha256, readTaskFile } from "../wasm/host/index.ts";
import { JudgeError } from "./engine.ts";

/** The largest file of a package (`problems/packages/bounds.ts` refuses larger ones when it reads the package). */
const FILE_BYTES_MAX = 512 * 1024 * 1024;

/** @throws JudgeError if the name leads out of the package, or the file is missing, too large or damaged. */
export async function readPackageFile(
  packageDirectory: string,
  name: string,
  checksums?: Checksums,
): Promise<Uint8Array> {
  const parts = name.split("/");
  // Problems arrive over the network: their names are not trusted to be relative.
  if (
    name.includes("\\") ||
    name.includes("\0") ||
    parts.some((part) => part === "" || part === "." || part === "..")
  ) {
    throw new JudgeError(`"${name}" is not a valid file name inside a package`);
  }
  try {
    const bytes = await readTaskFile(packageDirectory, parts, FILE_BYTES_MAX);
    if (bytes === undefined) throw new JudgeError(`"${name}" is not a file of at most ${FILE_BYTES_MAX} bytes`);
    if (checksums !== undefined && createSha256().update(bytes).digest("hex") !== checksums[name])
      throw new JudgeError("a file of the problem is damaged on this machine");
    return bytes;
  } catch (error) {
    if (error instanceof JudgeError) throw error;
    throw new JudgeError(`"${name}" cannot be read: ${error instanceof Error ? error.message : String(error)}`);
  }
}
