/** `dikast demo`: runs a contest network and prints what happens in it. */
import { existsSync, mkdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { monotonicTime, setTimeout } from "../../system/clock/index.ts";
import { FILE_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { Status } from "../../sessions/index.ts";
import { LANGUAGES } from "../../protocol/model/index.ts";
import type { ReplyOf } from "../../src/api/operations/index.ts";
import type { Board } from "../../protocol/contest/index.ts";
import { type Contest, formatWarning, readContest, withPublicIds } from "../../problems/packages/index.ts";
import { commandLine } from "../../system/platform/index.ts";
import { boardText } from "../support/board.ts";
import { CommandError, counted, EXIT_NOT_ACCEPTED, styled } from "../support/output.ts";
import { checkClusterSize } from "./cluster-size.ts";
import { watchNpm } from "./ancestors.ts";
import { bundled } from "./bundle.ts";
import { commandName, entry } from "./child.ts";
import { removeDirectory } from "./directory.ts";
import { Narrator, namesOf } from "./narrator.ts";
import { DemoNetwork } from "./network.ts";
import type { NodeProcess } from "./node-process.ts";
import type { DemoPage } from "./page.ts";
import { attemptsOf } from "./campaign.ts";
import { Examples, shortStory } from "./examples.ts";
import { CORES_FOR_ALL_AT_ONCE, LiveDemo } from "./live.ts";
import { isShort, type OnceOptions, pressStart, runOnce } from "./once.ts";

export interface DemoOptions extends OnceOptions {
  readonly nodes: number;
  readonly once?: true;
  readonly sessionLength: number;
  readonly clusterSize?: number;
  readonly port: number;
  readonly web: number | "off";
  readonly open: boolean;
  readonly sandbox: "wasm" | "fake";
}

/** What exists before the network starts. */
export interface DemoStage {
  readonly directory: string;
  readonly page: DemoPage | undefined;
  readonly interrupted: PromiseWithResolvers<NodeJS.Signals>;
}

const CLUSTER_SIZE_DEFAULT = 3;
/** While the participants submit, a scoreboard after every verdict would bury the events. */
const BOARD_DELAY_MS = { quiet: 2_000, busy: 30_000 };
const READY_MS_MAX = 120_000;

/** Exits the process when the demo ends. @throws if the contest is invalid or the network does not start */
export async function runDemo(stage: DemoStage, options: DemoOptions): Promise<void> {
  const contest = await loadContest(options.contest);
  const clusterSize = options.clusterSize ?? contest.stated.clusterSize ?? CLUSTER_SIZE_DEFAULT;
  checkClusterSize(clusterSize, options.nodes);
  watchNpm(() => stage.interrupted.resolve("SIGTERM"));
  let round = 1;
  while ((await runRound(stage, contest, { ...options, clusterSize }, round)) === "restart") round += 1;
  // An interrupted campaign still waits for nodes that are gone.
  process.exit();
}

/** Runs one network until the demo ends, or the visitor asks for a new one. */
async function runRound(
  { directory: home, page, interrupted }: DemoStage,
  contest: Contest,
  options: DemoOptions,
  round: number,
): Promise<"restart" | "end"> {
  const directory = round === 1 ? home : path.join(home, `${round}`);
  mkdirSync(directory, { recursive: true });
  const labels = new Map(contest.problems.map(({ id, label }) => [id, label]));
  const narrator: Narrator = new Narrator(
    options.json === true,
    namesOf(() => network.nodes, labels),
    options,
  );
  printContest(narrator, contest, options);
  const boardPrinter = new BoardPrinter(narrator);
  // If both need building, the page goes first, because the user is already waiting for it.
  await page?.built;
  const root = fileURLToPath(new URL("../..", import.meta.url));
  const programs = [entry("main"), entry("demo/evaluator"), entry("demo/crowd")] as const;
  const [program = programs[0], evaluator = programs[1], crowd = programs[2]] = await bundled(
    root,
    programs,
    (error) =>
      narrator.say(
        styled("yellow", `starting from the sources, which takes longer (no bundle: ${(error as Error).message})`),
      ),
    ["sage", "join", "audit"],
  );
  const network: DemoNetwork = new DemoNetwork({
    directory,
    program,
    evaluator,
    crowd,
    contest,
    participants: options.nodes,
    clusterSize: options.clusterSize,
    sessionMs: options.sessionLength * 1_000,
    port: options.port,
    sandbox: options.sandbox,
    once: options.once === true,
    onWarmed: (language, tookMs) => {
      narrator.detail(styled("dim", `ready for ${language} after ${(tookMs / 1000).toFixed(1)} s`));
      narrator.event("warmed", { language, tookMs });
    },
    onNotice: (node, notice) => {
      narrator.onNotice(node, notice);
      page?.onNotice(notice);
      if (notice.type === "board-changed" && options.once !== true)
        boardPrinter.changed(() => network.sage.request({ type: "board" }), page?.isOpen === true);
    },
    onDied: (node, reason, startsAgain) => {
      const after = startsAgain ? "; restarting it" : "";
      narrator.say(styled(["yellow", "bold"], `the process of ${node.name} crashed (${reason})${after}`));
      narrator.event("node-died", { name: node.name, reason });
    },
  });
  // Clean up on every exit that still runs handlers.
  const cleanUp = (): void => {
    network.kill();
    removeDirectory(home);
  };
  process.on("exit", cleanUp);
  let isRestart = false;
  try {
    const shown = { ...options, open: options.open && round === 1 };
    const done = await Promise.race([present(network, narrator, contest, shown, page), interrupted.promise]);
    isRestart = done === "restart";
    if (isRestart) narrator.say("starting again");
    else if (done !== undefined) {
      narrator.say(`${done}: stopping`);
      if (options.once === true) process.exitCode = done === "SIGINT" ? 130 : 143;
    }
  } finally {
    narrator.silence();
    if (isRestart) page?.reset();
    else await page?.stop();
    await network.stop();
    for (const folder of isRestart ? network.nodes.map((node) => node.dataDirectory) : [home]) removeDirectory(folder);
  }
  if (isRestart) process.off("exit", cleanUp);
  return isRestart ? "restart" : "end";
}

async function loadContest(given: string | undefined): Promise<Contest> {
  const directory = given === undefined ? demoContest() : path.resolve(given);
  if (!existsSync(directory)) throw new CommandError("DIKAST_NO_CONTEST", `the folder ${directory} does not exist`);
  const contest = await readContest(directory);
  if (contest.problems.length === 0) {
    throw new CommandError(
      "DIKAST_CONTEST_EMPTY",
      `there is no problem package (a folder with problem.yaml) in ${directory}`,
    );
  }
  return withPublicIds(contest);
}

/** Beside `bin/` in a checkout and in the built package alike. */
function demoContest(): string {
  return fileURLToPath(new URL("../../examples/demo", import.meta.url));
}

function printContest(narrator: Narrator, contest: Contest, { nodes, once, verbose }: DemoOptions): void {
  narrator.plain(styled("bold", contest.name));
  if (once !== true || verbose === true)
    for (const { label, name, id } of contest.problems) narrator.plain(`  ${label}  ${name} (${id})`);
  for (const warning of contest.warnings) narrator.plain(styled("yellow", `  note: ${formatWarning(warning)}`));
  narrator.plain("");
  narrator.say(`starting a peer-to-peer network of 1 organizer and ${nodes} participants`);
  narrator.waitFor("building the program");
  narrator.event("contest", {
    name: contest.name,
    problems: contest.problems.map(({ id, label, name }) => ({ id, label, name })),
  });
}

async function present(
  network: DemoNetwork,
  narrator: Narrator,
  contest: Contest,
  options: DemoOptions,
  page: DemoPage | undefined,
): Promise<"restart" | undefined> {
  const startedMs = monotonicTime();
  const { attempts } = attemptsOf(contest, LANGUAGES);
  const examples = new Examples(attempts);
  const submitted = isShort(options) ? shortStory(attempts) : attempts;
  const needed = [
    ...new Set(options.once === true ? submitted.map(({ language }) => language) : [examples.language ?? []].flat()),
  ];
  const isCrowded = availableParallelism() < CORES_FOR_ALL_AT_ONCE;
  const later: readonly string[] = isCrowded ? needed.filter((each) => each === "c" || each === "cpp") : [];
  network.warm(needed.filter((each) => !later.includes(each)));
  const up = (): number => network.nodes.filter(({ id }) => id !== undefined).length;
  narrator.waitFor(() => `starting the nodes: ${up()} of ${network.nodes.length} are up`);
  await network.ready();
  narrator.waitFor("electing leaders");
  const { central, clusters } = await leadersElected(network);
  network.warm(later);
  narrator.waitFor(undefined);
  const readyMs = Math.round(monotonicTime() - startedMs);
  const leader = central === null ? "a" : `${narrator.names.node(central.leader)} as`;
  const formed = clusters === 0 ? "" : `formed ${counted(clusters, "cluster")} and `;
  narrator.say(`${styled(["bold", "green"], "ready")}: they ${formed}elected ${leader} central leader`);
  narrator.event("ready", { readyMs });
  if (options.once === true) {
    if (!(await runOnce(network, narrator, contest, options))) process.exitCode = EXIT_NOT_ACCEPTED;
    return undefined;
  }
  const live = new LiveDemo(network, narrator, examples);
  live.followExclusions(contest.settings.late);
  await Promise.all(network.participants.slice(1).map(pressStart));
  // A script gets only the submissions that it makes itself, until it opens the page.
  if (options.json !== true && examples.language !== undefined) {
    narrator.waitFor(() => network.loading());
    await network.warmed(examples.language);
    narrator.waitFor("judging the first submissions");
    await live.open();
    narrator.waitFor(undefined);
  }
  if (options.json === true || page === undefined) network.warm(LANGUAGES);
  const restart = Promise.withResolvers<void>();
  page?.show(new (await import("./backend.ts")).DemoBackend(network, live.controls, page.home, restart.resolve));
  printSubmitCommand(network, narrator, contest, examples);
  if (page === undefined) return await new Promise<never>(() => {});
  narrator.plain(`The others submit while this page is open: ${styled("bold", page.server.addressWithToken)}\n`);
  if (options.open && options.json !== true)
    await (await import("../../src/host/page.ts")).showPage(page.server, network.directory);
  await Promise.race([live.keepSubmitting(page), restart.promise]);
  live.stop();
  return "restart";
}

/** Waits until every node knows its leaders, and so can take submissions. Returns what the last one saw. */
async function leadersElected(network: DemoNetwork): Promise<Pick<Status, "central" | "clusters">> {
  let seen: Pick<Status, "central" | "clusters"> = { central: null, clusters: 0 };
  const endMs = monotonicTime() + READY_MS_MAX;
  const waitFor = async (node: NodeProcess): Promise<void> => {
    for (;;) {
      const reply = await node.request({ type: "status" }).catch(logRoutine(FILE_ERRORS, "read a node's status"));
      const { status } = reply ?? {};
      seen = status ?? seen;
      const hasLeaders =
        (status?.central ?? null) !== null && (status?.cluster === null || (status?.cluster?.leader ?? null) !== null);
      if (status?.phase === "running" && hasLeaders) break;
      if (monotonicTime() > endMs) {
        throw new CommandError(
          "DIKAST_DEMO_NO_LEADER",
          `no leader was elected within ${READY_MS_MAX / 1000} s (${node.name} is ${status?.phase ?? "down"})`,
        );
      }
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  };
  // Polling all of them from the start would slow the elections down.
  for (const nodes of [network.participants.slice(0, 1), network.participants.slice(1)])
    await Promise.all(nodes.map(waitFor));
  return seen;
}

function printSubmitCommand(network: DemoNetwork, narrator: Narrator, contest: Contest, examples: Examples): void {
  const [node] = network.participants;
  const [problem] = contest.problems;
  if (node === undefined || problem === undefined) return;
  const accepted = problem.package.submissions.filter(({ expectation }) => expectation?.verdicts.includes("AC"));
  const example = (accepted.find(({ language }) => language === examples.language) ?? accepted[0])?.files[0];
  const file =
    example === undefined ? "FILE" : path.relative(process.cwd(), path.join(problem.package.directory, example));
  const words = ["submit", file, "--problem", problem.label, "--watch", "--data-dir", node.dataDirectory];
  const command = commandLine([commandName(), ...words]);
  narrator.plain(`\nSubmit as ${node.name} from a second terminal:\n\n  ${styled("bold", command)}\n`);
  narrator.paragraph(
    `The participants' data directories are in the same folder: ${network.participants.map(({ name }) => name.toLowerCase()).join(", ")}. Ctrl-C ends the demo.`,
  );
  narrator.plain("With --once, it kills a leader and makes a judge lie without the page.\n");
  narrator.event("submit-command", { command });
}

/** Prints the scoreboard when it has changed, at a limited rate. */
class BoardPrinter {
  readonly #narrator: Narrator;
  #timer: NodeJS.Timeout | undefined;
  #last = "";

  constructor(narrator: Narrator) {
    this.#narrator = narrator;
  }

  changed(fetch: () => Promise<ReplyOf<"board">>, isBusy: boolean): void {
    if (this.#timer !== undefined) return;
    this.#timer = setTimeout(
      () => {
        this.#timer = undefined;
        void fetch().then((reply) => this.#show(reply.board), logRoutine(FILE_ERRORS, "read the scoreboard"));
      },
      isBusy ? BOARD_DELAY_MS.busy : BOARD_DELAY_MS.quiet,
    );
    this.#timer.unref();
  }

  #show(board: Board | null): void {
    if (board === null) return;
    const text = boardText({ ...board, rows: board.rows.slice(0, 20) });
    if (
      text === this.#last ||
      board.rows.every(({ cells }) => cells.every(({ attempts, pending }) => attempts + pending === 0))
    )
      return;
    this.#last = text;
    this.#narrator.plain(`\n${text}\n`);
  }
}
