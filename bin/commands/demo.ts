/**
 * `dikast demo` (`npm start`): runs a whole contest on this machine, with a node for the organizer and one for each
 * participant. The participants judge each other's submissions in small groups, the *clusters*.
 */
import { existsSync } from "node:fs";
import process from "node:process";
import { type Command, InvalidArgumentError, Option } from "commander";
import { currentTime } from "../../system/clock/index.ts";
import { checkClusterSize } from "../demo/cluster-size.ts";
import { makeDirectory, removeDirectory } from "../demo/directory.ts";
import type { DemoPage } from "../demo/page.ts";
import type { DemoOptions } from "../demo/run.ts";
import { CommandError, EXIT_USAGE, print, printJson, styled, usageError } from "../support/output.ts";
import { readWebPort } from "../support/options.ts";

/** A verdict needs a majority of a cluster of 3, and the submitter's own result does not count. */
const PARTICIPANTS_MIN = 3;
const PARTICIPANTS_MAX = 200;

export function registerDemo(program: Command): void {
  program
    .command("demo")
    .description("run a demo contest on this machine, with one organizer and several participants")
    .option(
      "--nodes <n>",
      `number of participants, not counting the organizer (${PARTICIPANTS_MIN} to ${PARTICIPANTS_MAX})`,
      integerBetween(1, 10_000),
      9,
    )
    .option("--contest <directory>", "a contest folder, or a folder of problem packages (default: the demo contest)")
    .option("--once", "judge a dozen solutions, kill the leader, make a judge lie, check the results, and exit")
    .option("--all", "with --once: submit every jury solution, as --contest and --archive also do")
    .option("--no-kill", "with --once: do not kill the leader")
    .option("--archive <file>", "with --once: save the contest's archive, with its reference solutions")
    .option("--concurrency <k>", "with --once: how many submissions to judge at a time", integerBetween(1, 1_000), 1)
    .option("--session-length <seconds>", "time between leader elections", integerBetween(10, 86_400), 60)
    .option("--cluster-size <n>", "judges per cluster (default: the contest's setting, or 3)", integerBetween(1, 99))
    .option("--port <port>", "the organizer's port on 127.0.0.1; 0 picks a free port", integerBetween(0, 65_535), 0)
    .option("--web <port>", "the page's port on 127.0.0.1; 0 picks a free port, off disables the page", readWebPort, 0)
    .option("--no-open", "do not open the page in the browser")
    .option("--verbose", "also print every registration, election, assignment and evaluation")
    .option("--json", "print JSON Lines; with --once the last line is the summary")
    .addOption(
      new Option("--sandbox <kind>", "fake: take verdicts from markers in the source code")
        .choices(["wasm", "fake"])
        .default("wasm")
        .hideHelp(),
    )
    .addHelpText(
      "after",
      `
The demo opens a page that shows the network. While it is open, the participants submit, and you can kill the leader, make
judges lie and split the network. The terminal prints the same events, and a command that submits from a second terminal.
Ctrl-C stops the demo and removes its data. A participant that crashes is restarted and catches up.

With --once it submits a few quick solutions, and then makes one judge lie, who must be outvoted. With --all it submits
everything in each problem's submissions/ folder instead. Either way, it kills the central leader during the judging.
Participants share processes, so that node is halted inside its process: its unfinished work is dropped and its connections
are reset. The election is timed until the new leader commits its first block, and the old one then restarts from its disk.
The new log must have every receipt and verdict that the old leader had, and the pending submissions must get verdicts.

Finally, the demo compares the scoreboards of all nodes and runs \`dikast audit\` on the contest's archive. The exit code is 0
if every verdict is the expected one and all of these checks pass, and 3 if not.

Examples:
  dikast demo
  dikast demo --nodes 15
  dikast demo --once
  dikast demo --once --all
  dikast demo --once --contest packages/ --json
`,
    )
    .action(startDemo);
}

/** Starts the page first, so that it can show how the network starts. The browser opens on the first verdicts. */
async function startDemo(options: DemoOptions): Promise<void> {
  checkOptions(options);

  const interrupted = Promise.withResolvers<NodeJS.Signals>();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, interrupted.resolve);
  const directory = makeDirectory();
  const page = await startDemoPage(directory, options, () => interrupted.resolve("SIGTERM"));
  try {
    const { runDemo } = await import("../demo/run.ts");
    // If the database's native code cannot be loaded, that is reported once here, instead of crashing every node.
    await (await import("../../src/node/store/index.ts")).loadDatabase();
    await runDemo({ directory, page, interrupted }, options);
  } catch (error) {
    // Open pages show the reason too.
    await page?.stop(error);
    removeDirectory(directory);
    throw error;
  }
}

function checkOptions(options: DemoOptions): void {
  if (options.nodes < PARTICIPANTS_MIN || options.nodes > PARTICIPANTS_MAX) {
    const range = `${PARTICIPANTS_MIN} to ${PARTICIPANTS_MAX}`;
    const message = `--nodes is ${options.nodes}; a contest needs ${range} participants to judge each other's submissions`;
    throw new CommandError("DIKAST_TOO_FEW_NODES", message, EXIT_USAGE);
  }
  if (options.archive !== undefined && options.once !== true) throw usageError("--archive needs --once");
  if (options.all === true && options.once !== true) throw usageError("--all needs --once");
  if (options.kill === false && options.once !== true) throw usageError("--no-kill needs --once");
  if (options.clusterSize !== undefined) checkClusterSize(options.clusterSize, options.nodes);
}

/** `--once` runs without a page. */
async function startDemoPage(
  directory: string,
  options: DemoOptions,
  onQuit: () => void,
): Promise<DemoPage | undefined> {
  const { web, once, json, nodes } = options;
  // If the contest is missing, the demo is about to fail with a message.
  const isMissing = options.contest !== undefined && !existsSync(options.contest);
  if (web === "off" || once === true || isMissing) return undefined;

  const { DemoPage } = await import("../demo/page.ts");
  const page = await DemoPage.start({ directory, port: web, participants: nodes, onQuit });
  const address = page.server.addressWithToken;
  if (json === true) printJson({ type: "page", at: currentTime(), address });
  else print(`Open the contest in your browser: ${styled("bold", address)}\n`);
  return page;
}

function integerBetween(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (!Number.isSafeInteger(value) || value < min || value > max) {
      throw new InvalidArgumentError(`Expected an integer from ${min} to ${max}.`);
    }
    return value;
  };
}
