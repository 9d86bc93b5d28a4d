/** Before an export replaces a file, which may be the class list, this asks at a terminal and keeps a copy. */
import { statSync } from "node:fs";
import type { Command } from "commander";
import { confirm } from "./confirm.ts";
import { rootDirectory } from "./options.ts";
import { CommandError, printable, printNote } from "./output.ts";

/** The other commands with these options refuse an existing file, or add to it. */
export const EXPORTERS: ReadonlySet<string> = new Set([
  "cards",
  "combine",
  "export",
  "gradebook",
  "grades",
  "keys",
  "similar",
]);
const FILE_OPTIONS = ["out", "archive", "submissions", "feed"];

/** Every exporter has this option. */
export const REPLACE_OPTION = ["-y, --yes", "replace an existing file without asking"] as const;

export async function askBeforeReplacing(_program: Command, command: Command): Promise<void> {
  const options: Readonly<Record<string, unknown>> = command.opts();
  if (!EXPORTERS.has(command.name())) return;
  const isJson = options["json"] === true;
  for (const file of FILE_OPTIONS.map((name) => options[name])) {
    if (typeof file !== "string" || statSync(file, { throwIfNoEntry: false })?.isFile() !== true) continue;
    const mayAsk = !isJson && options["yes"] !== true;
    if (mayAsk && (await confirm(`${printable(file)} already exists. Replace it?`)) === false)
      throw new CommandError("DIKAST_EXISTS", `${file} was not replaced; choose another name`);
    try {
      const { keepCopy } = await import("../../system/files/replaced/index.ts");
      const copy = await keepCopy(rootDirectory(command.optsWithGlobals()), file);
      if (!isJson) printNote(`note: a copy of the existing ${printable(file)} is kept as ${printable(copy)}\n`);
    } catch (error) {
      // An export must also work from a data directory that is full or read-only.
      printNote(`note: ${printable(file)} will be replaced without a copy: ${printable((error as Error).message)}\n`);
    }
  }
}
