/** Asks before an export replaces a file, which may be the class list. Scripts expect it to be replaced. */
import { statSync } from "node:fs";
import type { Command } from "commander";
import { confirm } from "./confirm.ts";
import { CommandError, printable } from "./output.ts";

/** The other commands with these options refuse an existing file, or add to it. */
const EXPORTERS: ReadonlySet<string> = new Set([
  "cards",
  "combine",
  "export",
  "gradebook",
  "grades",
  "keys",
  "similar",
]);
const FILE_OPTIONS = ["out", "archive", "submissions", "feed"];

export async function askBeforeReplacing(_program: Command, command: Command): Promise<void> {
  const options: Readonly<Record<string, unknown>> = command.opts();
  if (!EXPORTERS.has(command.name()) || options["json"] === true) return;
  for (const file of FILE_OPTIONS.map((name) => options[name])) {
    if (typeof file !== "string" || statSync(file, { throwIfNoEntry: false })?.isFile() !== true) continue;
    if ((await confirm(`${printable(file)} already exists. Replace it?`)) === false)
      throw new CommandError("DIKAST_EXISTS", `${file} was not replaced; choose another name`);
  }
}
