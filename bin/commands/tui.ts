/** `dikast tui`: the whole contest on one screen of a terminal. */
import { readdirSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import type { Command } from "commander";
import { attempt, ifUnreadable } from "../../system/files/index.ts";
import { connectApi } from "../../src/api/client/index.ts";
import { undeliveredWarning } from "../../protocol/model/undelivered.ts";
import { type MacroOptions, withMacroOptions } from "../solution/macros.ts";
import { withApi } from "../support/api.ts";
import { TEMPLATE_OPTION, templateOf } from "../support/download.ts";
import { rootDirectory, runningDirectory, type SharedOptions, withSharedOptions } from "../support/options.ts";
import { printNote, usageError } from "../support/output.ts";
import { assertFolderIsFor, markerIn, withRunningFolderOptions } from "../support/problem-folder.ts";
import { folderOf } from "../support/sample-files.ts";
import { Screen } from "../tui/screen.ts";

interface TuiOptions extends SharedOptions, MacroOptions {
  readonly template?: string;
}

export function registerTui(program: Command): void {
  withMacroOptions(withSharedOptions(program.command("tui")))
    .description(
      `Show the clock, the problems, your submissions, the scoreboard and the announcements on one screen.

Each problem gets a folder at the start. Whenever you save a solution there, its samples and your own tests run. Press ? to see the keys. Your node must be running, and keeps running when you quit.`,
    )
    .argument(
      "[directory]",
      "where the problems' folders are (default: here if they are, or a new folder with the contest's name)",
    )
    .option(...TEMPLATE_OPTION)
    .addHelpText("after", "\nExamples:\n  dikast tui\n  dikast tui round-3 --template ~/template.cpp\n")
    .action(async (given: string | undefined, flags: TuiOptions) => {
      if (flags.json === true || !process.stdin.isTTY || !process.stdout.isTTY || process.env["TERM"] === "dumb")
        throw usageError(
          "this command needs an interactive terminal (over SSH, use ssh -t); scripts can use `dikast status --json`",
        );
      const here = given ?? (markerIn(".") === undefined ? "." : "..");
      const [inside, ...others] = given === undefined && here === ".." ? ["."] : problemFoldersIn(here);
      const isOneContest = others.every((other) => markerIn(other)?.contest === markerIn(inside ?? "")?.contest);
      const usesFolder = inside !== undefined && isOneContest && flags.contest === undefined;
      const options = (usesFolder && withRunningFolderOptions(flags, path.join(inside, "solution"))) || flags;
      const template = await templateOf(options);
      const [info, { status }, { problems }] = await withApi(options, (api) =>
        Promise.all([api.call("node", {}), api.call("status", {}), api.call("outline", {})]),
      );
      const { contest } = info;
      const isHere = inside !== undefined && markerIn(inside)?.contest === contest;
      const directory = given ?? (isHere ? here : folderNameOf(status.name));
      for (const { label } of problems) assertFolderIsFor(folderOf(directory, label), contest, options);
      const target = { directory, dataDir: rootDirectory(options), contest, template };
      const nodeDirectory = runningDirectory(options);
      const screen = new Screen({
        connect: () => connectApi(nodeDirectory),
        first: { info, status },
        target,
        macros: flags,
      });
      await screen.run();
      if (screen.undelivered > 0) printNote(`warning: ${undeliveredWarning(screen.undelivered)}\n`);
    });
}

/** The working directory may be anything, such as a home with folders that the user cannot read. */
function problemFoldersIn(directory: string): readonly string[] {
  return attempt(() => readdirSync(directory), ifUnreadable([] as string[]))
    .map((name) => path.join(directory, name))
    .filter((folder) => attempt(() => markerIn(folder), ifUnreadable(undefined)) !== undefined);
}

/** The name comes from the organizer, so only its letters and digits are used. */
function folderNameOf(contestName: string | null): string {
  const words = contestName?.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.join("-").slice(0, 60) || "contest";
}
