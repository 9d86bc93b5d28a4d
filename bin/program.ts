/** Parses the command line and runs the command. Both `main.ts` and the commands' bundles start here. */
import process from "node:process";
import { type Command, CommanderError } from "commander";
import { unblockTerminal } from "../system/platform/index.ts";
import { createProgram, loadCommands, wholeProgram } from "./commands/index.ts";
import { keepBackupAfter } from "./support/keep-backup.ts";
import { withCommandFirst } from "./support/leading-options.ts";
import { EXIT_FAILURE, EXIT_USAGE, noteContest, printJson, reportError } from "./support/output.ts";
import { keepReplacedFiles } from "./support/replacing.ts";
import { commandScope, enterCommand } from "./support/command-scope.ts";
import { suggestedCommands } from "./support/suggestions.ts";
import { actAsOwnContestant } from "./support/own-contestant.ts";

/** The commands that other machines or a browser wait for. */
const SERVERS: ReadonlySet<string | undefined> = new Set(["sage", "host", "join", "web", "demo", "directory"]);

export async function main(): Promise<void> {
  // `dikast board | head -1` is not a failure.
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code === "EPIPE") process.exit(0);
    throw error;
  });

  // The launcher's channel closes when it is killed, and a command must not outlive it.
  if (process.connected) {
    process.on("disconnect", () => {
      // Emitted rather than sent, because on Windows a signal kills a process without running its handlers.
      if (!process.emit("SIGTERM", "SIGTERM")) process.exit(143);
    });
    process.channel?.unref();
  } else if (process.send !== undefined) process.exit(143);

  const args = process.argv.slice(2);
  if (SERVERS.has(withCommandFirst(args)[0])) unblockTerminal();
  await runCommand(args);
}

function usageMessage({ code, message }: CommanderError): string {
  return code === "commander.help" ? "a command is missing" : message.replace(/^error: /, "");
}

async function suggest(loaded: Command, args: readonly string[]): Promise<void> {
  // The system's older Node can run a bundle, but cannot load the other commands.
  const tree = process.execPath === process.argv[0] ? await wholeProgram() : loaded;
  const commands = suggestedCommands(tree, args).map((words) => `\`dikast ${words}\``);
  if (commands.length > 0) process.stderr.write(`Did you mean ${commands.join(" or ")}?\n`);
}

/** Prints the command's error, if there is one, and sets the exit code. */
export async function runCommand(typed: readonly string[]): Promise<void> {
  await commandScope.run({}, parseAndRun, typed);
}

async function parseAndRun(typed: readonly string[]): Promise<void> {
  const args = withCommandFirst(typed);
  const program = createProgram()
    .hook("preAction", enterCommand)
    .hook("preAction", actAsOwnContestant)
    .hook("preAction", keepReplacedFiles)
    .hook("postAction", keepBackupAfter);
  await loadCommands(program, args);
  try {
    await program.parseAsync(args, { from: "user" });
    noteContest();
  } catch (error) {
    if (error instanceof CommanderError) {
      // Commander has already printed its message. Help and version are not failures.
      process.exitCode = error.exitCode === 0 ? 0 : EXIT_USAGE;
      if (error.code === "commander.unknownCommand") await suggest(program, args);
      if (error.exitCode !== 0 && typed.includes("--json"))
        printJson({ type: "error", code: "DIKAST_USAGE", message: usageMessage(error) });
    } else {
      reportError(error, args.includes("--json"));
      process.exitCode ||= EXIT_FAILURE;
    }
  }
}
