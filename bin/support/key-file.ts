/** The key file that an organizer gives to an auditor. */
import { loadKeys, type ProblemKeys } from "../../src/node/packing/index.ts";
import { CommandError, EXIT_USAGE } from "./output.ts";

/** Undefined if no file was named. @throws CommandError or BundleError if it cannot be read. */
export async function keysIn(file: string | undefined): Promise<ProblemKeys | undefined> {
  if (file === undefined) return undefined;
  const keys = await loadKeys(file);
  if (keys === undefined) throw new CommandError("DIKAST_NO_FILE", `${file} does not exist`, EXIT_USAGE);
  return keys;
}
