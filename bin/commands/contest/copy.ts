/** `dikast contest copy FROM TO` */
import { readdir } from "node:fs/promises";
import path from "node:path";
import type { Command } from "commander";
import { ifMissing } from "../../../system/files/index.ts";
import { rootDirectory, type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { CommandError, print, printJson } from "../../support/output.ts";
import { FOLDER_ID_FILE } from "../../../problems/packages/index.ts";
import { commandLine } from "../../../system/platform/index.ts";

interface CopyOptions extends SharedOptions {
  readonly name?: string;
  readonly problems: boolean;
}

export function registerCopy(contest: Command): void {
  withSharedOptions(contest.command("copy"))
    .description("copy a contest with its settings and roster, as the basis of the next one")
    .argument("<from>", "the contest's folder")
    .argument("<to>", "a new or empty folder")
    .option("--name <name>", "the new contest's name (default: the new folder's name)")
    .option("--no-problems", "leave the problems out")
    .addHelpText(
      "after",
      `
Dates and other sages are not copied. If this data directory has hosted the contest, the copy gets its latest roster with
the passwords, so printed login cards keep working.

Example:
  dikast contest copy week1 week2 --name "Week 2" --no-problems
`,
    )
    .action(async (from: string, to: string, options: CopyOptions) => {
      const [{ copyContest }, { rosterOfFolder }] = await Promise.all([
        import("../../../src/setup/index.ts"),
        import("../../../src/host/hosted-roster.ts"),
      ]);
      if ((await readdir(to).catch(ifMissing<string[]>([]))).some((name) => name !== FOLDER_ID_FILE))
        throw new CommandError("DIKAST_CONTEST_NOT_EMPTY", `${to} is not empty; choose a new folder`);
      const roster = await rosterOfFolder(rootDirectory(options), path.resolve(from));
      const { classOfFolder } = await import("../../../src/classroom/store/index.ts");
      const classId = classOfFolder(rootDirectory(options), path.resolve(from));
      const name = options.name ?? path.basename(path.resolve(to));
      await copyContest(from, to, { name, keepsProblems: options.problems, roster, classId });
      if (options.json === true) printJson({ type: "contest-copied", directory: to, name });
      else print(`copied to ${to}; host it with: ${commandLine(["dikast", "sage", to])}`);
    });
}
