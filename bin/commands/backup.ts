/** `dikast backup` and `dikast restore`: a whole data directory in one file. */
import path from "node:path";
import type { Command } from "commander";
import { restoreBackup } from "../../src/host/backup/restore.ts";
import { type BackupResult, writeBackup } from "../../src/host/backup/write.ts";
import { askProcess } from "../../src/host/control-client.ts";
import { isRestored } from "../../src/host/restored.ts";
import { contestsIn, type KnownContest } from "../../src/node/config/index.ts";
import { rootDirectory, type SharedOptions, withDirectoryOptions } from "../support/options.ts";
import { CommandError, counted, EXIT_USAGE, print, printable, printJson, printNote } from "../support/output.ts";
import { readSecret } from "../support/secret.ts";
import { keepBackup, showKeptBackup } from "./backup-folder.ts";

interface BackupOptions extends SharedOptions {
  readonly passphrase?: true;
  readonly move?: true;
  /** True without a folder, and false for `--no-keep`. */
  readonly keep?: string | boolean;
}

export function registerBackup(program: Command): void {
  withDirectoryOptions(program.command("backup"))
    .description("save your key, contests, rosters and grades to one file")
    .argument("[file]", "where to write it (default: dikast-DATE.dikast-backup)")
    .option("--passphrase", "encrypt it with a passphrase from the terminal or standard input")
    .option("--move", "for a change of machine: the contests become read-only here, and continue there")
    .option("--keep [folder]", "keep a backup current in this folder, such as a USB stick; alone, show its state")
    .option("--no-keep", "stop keeping it current")
    .addHelpText(
      "after",
      `
A backup can be made while contests run. It opens every hidden test and grade, so keep it safe or give it a passphrase.
It includes the folders that your contests and drafts were made from, wherever they are.

Examples:
  dikast backup
  dikast backup --keep /media/me/STICK
  dikast backup term.dikast-backup --passphrase
`,
    )
    .action(async (given: string | undefined, options: BackupOptions) => {
      const root = rootDirectory(options);
      if (options.keep !== undefined) return await keep(root, given, options);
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

async function keep(root: string, file: string | undefined, options: BackupOptions): Promise<void> {
  const folder = typeof options.keep === "string" ? options.keep : null;
  if (file !== undefined || options.move === true || folder === "" || (folder === null && options.passphrase === true))
    throw new CommandError("DIKAST_USAGE", "use --keep FOLDER [--passphrase], --keep or --no-keep", EXIT_USAGE);
  if (options.keep !== true) await keepBackup(root, folder, options.passphrase === true ? await newPassphrase() : null);
  showKeptBackup(root, options.json === true);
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
    .argument("[file]", "a file written by `dikast backup`")
    .option(
      "--continue",
      "run the contests on this machine from now on; without a file, those that were restored earlier",
    )
    .addHelpText(
      "after",
      `
Restored contests are read-only: you can read, export and copy them while the original keeps running.

With --continue, this machine replaces the original. A backup of any age will do: the contests catch up from their nodes and
from the guests' browsers. If the original returns, it contributes what it has and steps down.

Examples:
  dikast restore term.dikast-backup
  dikast restore term.dikast-backup --continue
`,
    )
    .action(async (file: string | undefined, options: SharedOptions & { readonly continue?: true }) => {
      const root = rootDirectory(options);
      const restored =
        file === undefined
          ? contestsIn(root).filter(({ directory }) => isRestored(directory))
          : await restoreBackup(path.resolve(file), root, async () => await readSecret("Passphrase"));
      if (file === undefined && (options.continue !== true || restored.length === 0))
        throw new CommandError("DIKAST_USAGE", "name the backup file to restore", EXIT_USAGE);
      if (options.continue === true) await continueHere(root, restored);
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
        print("a read-only contest can be read, exported and copied; to run it here, use `dikast restore --continue`");
      if (options.continue === true && restored.some(({ role }) => role === "sage"))
        print(
          "if the contestants' nodes do not find this machine, one of them runs `dikast peers --connect` with the address that `dikast status` shows here",
        );
    });
}

/** A process that is running may have the contests open for reading, so it does the work itself. */
async function continueHere(root: string, contests: readonly KnownContest[]): Promise<void> {
  const reply = await askProcess(root, { type: "continue-restored", contest: null });
  if (reply?.type === "failed") throw new CommandError(reply.code as `DIKAST_${string}`, reply.message);
  const { continueRestored } = await import("../../src/host/takeover/from-backup.ts");
  for (const known of contests) await continueRestored(known);
}
