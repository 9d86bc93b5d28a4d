/** `dikast demo`: runs a contest network and prints what happens in it. */
import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import type { Status } from "../../sessions/index.ts";
import { LANGUAGES } from "../../src/model/index.ts";
import type { ReplyOf } from "../../src/api/operations/index.ts";
import type { Board } from "../../src/contest/index.ts";
import { type Contest, formatWarning, readContest } from "../../src/packages/index.ts";
import { commandLine } from "../../src/platform/index.ts";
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
import { type OnceOptions, runOnce } from "./once.ts";

export interface DemoOptions extends OnceOptions {
  readonly nodes: number;
  readonly contest?: string;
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
/** With fewer cores, preparing clang would hold up the start of the network. */
const CORES_FOR_ALL_AT_ONCE = 4;
const READY_MS_MAX = 120_000;

/** Exits the process when the demo ends. @throws if the contest is invalid or the network does not start */
export async function runDemo({ directory, page, interrupted }: DemoStage, options: DemoOptions): Promise<void> {
  const contest = await loadContest(options.contest);
  const clusterSize = options.clusterSize ?? contest.stated.clusterSize ?? CLUSTER_SIZE_DEFAULT;
  checkClusterSize(clusterSize, options.nodes);
  watchNpm(() => interrupted.resolve("SIGTERM"));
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
    clusterSize,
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
        boardPrinter.changed(() => node.request({ type: "board" }));
    },
    onDied: (node, reason, startsAgain) => {
      const after = startsAgain ? "; restarting it" : "";
      narrator.say(styled(["yellow", "bold"], `the process of ${node.name} crashed (${reason})${after}`));
      narrator.event("node-died", { name: node.name, reason });
    },
  });
  // Clean up on every exit that still runs handlers.
  process.on("exit", () => {
    network.kill();
    removeDirectory(directory);
  });
  try {
    const done = await Promise.race([present(network, narrator, contest, options, page), interrupted.promise]);
    if (typeof done === "string") {
      narrator.say(`${done}: stopping`);
      if (options.once === true) process.exitCode = done === "SIGINT" ? 130 : 143;
    }
  } finally {
    narrator.silence();
    await page?.stop();
    await network.stop();
    removeDirectory(directory);
  }
  // An interrupted campaign still waits for nodes that are gone.
  process.exit();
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
  return contest;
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
  narrator.waitFor("starting the nodes");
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
): Promise<undefined> {
  const startedMs = performance.now();
  const warm = (languages: readonly string[]): void => {
    network.warm(languages);
    if (options.sandbox !== "fake") narrator.detail("loading compilers (up to a minute the first time) …");
  };
  // A campaign waits longest for the compilers, whereas someone who watches the page waits for the network.
  const needed = options.once === true ? languagesOf(contest) : [];
  const isCrowded = availableParallelism() < CORES_FOR_ALL_AT_ONCE;
  const later: readonly string[] = isCrowded ? needed.filter((each) => each === "c" || each === "cpp") : [];
  if (options.once === true) warm(needed.filter((each) => !later.includes(each)));
  await network.ready();
  narrator.waitFor("electing leaders");
  const { central, clusters } = await leadersElected(network);
  network.warm(later);
  narrator.waitFor(undefined);
  const readyMs = Math.round(performance.now() - startedMs);
  const leader = central === null ? "a" : `${narrator.names.node(central.leader)} as`;
  const formed = clusters === 0 ? "" : `formed ${counted(clusters, "cluster")} and `;
  narrator.say(`${styled(["bold", "green"], "ready")}: they ${formed}elected ${leader} central leader`);
  narrator.event("ready", { readyMs });
  const [first] = network.participants;
  if (first !== undefined) await page?.show(first.dataDirectory);
  if (options.once === true) {
    if (!(await runOnce(network, narrator, contest, options))) process.exitCode = EXIT_NOT_ACCEPTED;
    return undefined;
  }
  warm(LANGUAGES);
  printSubmitCommand(network, narrator, contest);
  return await new Promise<never>(() => {});
}

function languagesOf({ problems }: Contest): readonly string[] {
  return [...new Set(problems.flatMap((each) => each.package.submissions.flatMap(({ language }) => language ?? [])))];
}

/** Waits until every node knows its leaders, and so can take submissions. Returns what the last one saw. */
async function leadersElected(network: DemoNetwork): Promise<Pick<Status, "central" | "clusters">> {
  let seen: Pick<Status, "central" | "clusters"> = { central: null, clusters: 0 };
  const endMs = performance.now() + READY_MS_MAX;
  const waitFor = async (node: NodeProcess): Promise<void> => {
    for (;;) {
      const reply = await node.request({ type: "status" }).catch(() => undefined);
      const { status } = reply ?? {};
      seen = status ?? seen;
      const hasLeaders =
        (status?.central ?? null) !== null && (status?.cluster === null || (status?.cluster?.leader ?? null) !== null);
      if (status?.phase === "running" && hasLeaders) break;
      if (performance.now() > endMs) {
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

function printSubmitCommand(network: DemoNetwork, narrator: Narrator, contest: Contest): void {
  const [node] = network.participants;
  const [problem] = contest.problems;
  if (node === undefined || problem === undefined) return;
  const example = problem.package.submissions.find(({ expectation }) => expectation?.verdicts.includes("AC") === true)
    ?.files[0];
  const file =
    example === undefined ? "FILE" : path.relative(process.cwd(), path.join(problem.package.directory, example));
  const words = ["submit", file, "--problem", problem.label, "--watch", "--data-dir", node.dataDirectory];
  const command = commandLine([commandName(), ...words]);
  narrator.plain(`\nSubmit as ${node.name} from a second terminal:\n\n  ${styled("bold", command)}\n`);
  narrator.paragraph(
    `The participants' data directories are in the same folder: ${network.participants.map(({ name }) => name.toLowerCase()).join(", ")}. Ctrl-C ends the demo.`,
  );
  narrator.plain("With --once, it submits every solution and kills the leader meanwhile.\n");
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

  changed(fetch: () => Promise<ReplyOf<"board">>): void {
    if (this.#timer !== undefined) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      void fetch().then(
        (reply) => this.#show(reply.board),
        () => undefined,
      );
    }, 1_000);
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
