/** `dikast backup` and `dikast restore`: a whole data directory in one file. */
import path from "node:path";
import type { Command } from "commander";
import { restoreBackup } from "../../src/host/backup/restore.ts";
import { type BackupResult, writeBackup } from "../../src/host/backup/write.ts";
import { askProcess } from "../../src/host/control-client.ts";
import { isRestored } from "../../src/host/restored.ts";
import { contestsIn } from "../../src/node/config/index.ts";
import { rootDirectory, type SharedOptions, withDirectoryOptions } from "../support/options.ts";
import { CommandError, counted, EXIT_USAGE, print, printable, printJson, printNote } from "../support/output.ts";
import { readSecret } from "../support/secret.ts";

interface BackupOptions extends SharedOptions {
  readonly passphrase?: true;
  readonly move?: true;
}

export function registerBackup(program: Command): void {
  withDirectoryOptions(program.command("backup"))
    .description("save your key, contests, rosters and grades to one file")
    .argument("[file]", "where to write it (default: dikast-DATE.dikast-backup)")
    .option("--passphrase", "encrypt it with a passphrase from the terminal or standard input")
    .option("--move", "for a change of machine: the contests become read-only here, and continue there")
    .addHelpText(
      "after",
      `
A backup can be made while contests run. It opens every hidden test and grade, so keep it safe or give it a passphrase.
It includes the folders that your contests and drafts were made from, wherever they are.

Examples:
  dikast backup
  dikast backup term.dikast-backup --passphrase
`,
    )
    .action(async (given: string | undefined, options: BackupOptions) => {
      const root = rootDirectory(options);
      const file = path.resolve(given ?? `dikast-${new Date().toLocaleDateString("sv")}.dikast-backup`);
      const isMove = options.move === true;
      if (isMove && contestsIn(root).some(({ isRunning }) => isRunning))
        throw new CommandError(
          "DIKAST_LOCKED",
          "contests cannot be moved while they run; run `dikast stop --all` first",
        );
      const passphrase = options.passphrase === true ? await newPassphrase() : null;
      const reply = isMove ? undefined : await askProcess(root, { type: "backup", file, passphrase });
      if (reply?.type === "failed") throw new CommandError(reply.code as `DIKAST_${string}`, reply.message);
      const result =
        (reply?.result as BackupResult | undefined) ?? (await writeBackup(root, { file, passphrase, isMove }));
      if (options.json === true) return printJson({ type: "backup", ...result, isMove });
      print(`saved ${counted(result.contests, "contest")} to ${file}`);
      for (const folder of result.missing)
        printNote(`note: ${printable(folder)} no longer exists, so it is not included\n`);
      if (isMove) print("they are read-only here from now on; restore this file once, on one machine");
    });
}

async function newPassphrase(): Promise<string> {
  const passphrase = await readSecret("Passphrase");
  if (passphrase === "") throw new CommandError("DIKAST_PASSPHRASE", "the passphrase is empty", EXIT_USAGE);
  if (process.stdin.isTTY && (await readSecret("Passphrase again")) !== passphrase)
    throw new CommandError("DIKAST_PASSPHRASE", "the two passphrases differ", EXIT_USAGE);
  return passphrase;
}

export function registerRestore(program: Command): void {
  withDirectoryOptions(program.command("restore"))
    .description("bring a backup into an empty data directory")
    .argument("<file>", "a file written by `dikast backup`")
    .addHelpText(
      "after",
      `
Restored contests are read-only: you can read, export and copy them. The original may have signed more after the backup,
and a second signature would count as cheating. To continue a contest on another machine, use \`dikast backup --move\`.

Example:
  dikast restore term.dikast-backup
`,
    )
    .action(async (file: string, options: SharedOptions) => {
      const root = rootDirectory(options);
      const restored = await restoreBackup(path.resolve(file), root, async () => await readSecret("Passphrase"));
      const contests = restored.map(({ contest, name, directory }) => ({
        contest,
        name,
        isReadOnly: isRestored(directory),
      }));
      if (options.json === true) return printJson({ type: "restored", dataDirectory: root, contests });
      print(`restored ${counted(contests.length, "contest")} to ${root}; open them with \`dikast web\``);
      for (const { name, isReadOnly } of contests)
        print(`  ${printable(name ?? "unnamed")}${isReadOnly ? " (read-only)" : ""}`);
      if (contests.some(({ isReadOnly }) => isReadOnly))
        print("a read-only contest can be read, exported and copied; a copy has the same logins");
    });
}
