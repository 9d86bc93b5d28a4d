/** `dikast demo`: runs a contest network and prints what happens in it. */
import { existsSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { formatMs } from "../../src/model/format.ts";
import { LANGUAGES } from "../../src/model/index.ts";
import type { ReplyOf } from "../../src/api/operations/index.ts";
import type { Board } from "../../src/contest/index.ts";
import { type Contest, formatWarning, readContest } from "../../src/packages/index.ts";
import { commandLine } from "../../src/platform/index.ts";
import { checked } from "../support/api.ts";
import { boardText } from "../support/board.ts";
import { CommandError, EXIT_NOT_ACCEPTED, print, printJson, styled } from "../support/output.ts";
import { checkClusterSize } from "./cluster-size.ts";
import { watchNpm } from "./ancestors.ts";
import { bundled } from "./bundle.ts";
import { attemptsOf, runCampaign } from "./campaign.ts";
import { commandName, entry } from "./child.ts";
import { removeDirectory } from "./directory.ts";
import { Narrator, namesOf } from "./narrator.ts";
import { DemoNetwork } from "./network.ts";
import type { DemoPage } from "./page.ts";
import { compareBoards, describeUnexpected, resultTable, summaryOf } from "./report.ts";

export interface DemoOptions {
  readonly nodes: number;
  readonly contest?: string;
  readonly once?: true;
  readonly archive?: string;
  readonly json?: true;
  readonly concurrency: number;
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
  );
  printContest(narrator, contest, options);
  const boardPrinter = new BoardPrinter(narrator);
  // If both need building, the page goes first, because the user is already waiting for it.
  await page?.built;
  const root = fileURLToPath(new URL("../..", import.meta.url));
  const programs = [entry("main"), entry("demo/evaluator"), entry("demo/crowd")] as const;
  const [program = programs[0], evaluator = programs[1], crowd = programs[2]] = await bundled(root, programs, (error) =>
    narrator.say(
      styled("yellow", `starting from the sources, which takes longer (no bundle: ${(error as Error).message})`),
    ),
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
    onWarmed: (language, tookMs) => {
      narrator.say(styled("dim", `ready for ${language} after ${(tookMs / 1000).toFixed(1)} s`));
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

function printContest(narrator: Narrator, contest: Contest, { nodes }: DemoOptions): void {
  narrator.plain(styled("bold", contest.name));
  for (const { label, name, id } of contest.problems) narrator.plain(`  ${label}  ${name} (${id})`);
  for (const warning of contest.warnings) narrator.plain(styled("yellow", `  note: ${formatWarning(warning)}`));
  narrator.plain("");
  narrator.say(`starting 1 sage and ${nodes} participants`);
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
    if (options.sandbox !== "fake") narrator.say("loading compilers (up to a minute the first time) …");
  };
  // A campaign waits longest for the compilers, whereas someone who watches the page waits for the network.
  if (options.once === true) warm(languagesOf(contest));
  await network.ready();
  await leadersElected(network);
  const readyMs = Math.round(performance.now() - startedMs);
  narrator.say(
    styled(["bold", "green"], `ready: leaders are elected, ${(readyMs / 1000).toFixed(1)} s after the start`),
  );
  narrator.event("ready", { readyMs });
  const [first] = network.participants;
  if (first !== undefined) await page?.show(first.dataDirectory);
  if (options.once === true) {
    await once(network, narrator, contest, options);
    return undefined;
  }
  warm(LANGUAGES);
  printSubmitCommand(network, narrator, contest);
  return await new Promise<never>(() => {});
}

function languagesOf({ problems }: Contest): readonly string[] {
  return [...new Set(problems.flatMap((each) => each.package.submissions.flatMap(({ language }) => language ?? [])))];
}

/** Waits until every node is in a session with a central leader, and so can take submissions. */
async function leadersElected(network: DemoNetwork): Promise<void> {
  const endMs = performance.now() + READY_MS_MAX;
  for (const node of network.participants) {
    for (;;) {
      const reply = await node.request({ type: "status" }).catch(() => undefined);
      const { status } = reply ?? {};
      const hasLeaders =
        (status?.central ?? null) !== null && (status?.cluster === null || (status?.cluster?.leader ?? null) !== null);
      if (status?.phase === "running" && hasLeaders) break;
      if (performance.now() > endMs) {
        throw new CommandError(
          "DIKAST_DEMO_NO_LEADER",
          `no leader was elected within ${READY_MS_MAX / 1000} s (${node.name} is ${status?.phase ?? "down"})`,
        );
      }
      await new Promise((resolve) => setTimeout(resolve, 25));
    }
  }
}

async function once(network: DemoNetwork, narrator: Narrator, contest: Contest, options: DemoOptions): Promise<void> {
  const { attempts, leftOut } = attemptsOf(contest, await network.languages());
  for (const { submission, reason } of leftOut) {
    narrator.say(styled("yellow", `skipped ${submission}: ${reason}`));
    narrator.event("left-out", { submission, reason });
  }
  const results = await runCampaign(attempts, network, options.concurrency, (result) => {
    if (!result.asExpected) narrator.say(describeUnexpected(result));
    const { attempt, verdict, asExpected, tookMs, by, voters, remark } = result;
    const took = tookMs === undefined ? null : Math.round(tookMs);
    narrator.event("result", {
      problem: attempt.problem,
      submission: attempt.path,
      expected: attempt.expectation.verdicts,
      verdict: verdict ?? null,
      asExpected,
      tookMs: took,
      by,
      voters,
      remark,
    });
  });
  const { equal, board, different } = await compareBoards(network.nodes.filter(({ isUp }) => isUp));
  narrator.event("boards", { equal, different });
  if (options.archive !== undefined) await saveArchive(network, contest, path.resolve(options.archive));
  const summary = summaryOf(results, equal, narrator.counts());
  narrator.plain(`\n${resultTable(results)}\n`);
  for (const result of results) if (!result.asExpected) narrator.say(describeUnexpected(result));
  if (board !== null) narrator.plain(`${boardText(board)}\n`);
  if (options.json === true) printJson(summary);
  else {
    print(
      equal
        ? `all ${network.nodes.length} scoreboards match`
        : styled("red", `scoreboards differ: ${different.join(", ")}`),
    );
    const skipped = leftOut.length === 0 ? "" : ` (${leftOut.length} skipped)`;
    print(`sessions: ${summary.sessions} · clusters: ${summary.clusters} · elections: ${summary.elections}`);
    print(`verdict after ${seconds(summary.verdictMsP50)} (median), ${seconds(summary.verdictMsP95)} (p95)`);
    print(`${summary.asExpected} of ${summary.submissions} verdicts as expected${skipped}`);
  }
  if (summary.unexpected > 0 || !equal || summary.submissions === 0) process.exitCode = EXIT_NOT_ACCEPTED;
}

/** The sage collects the sources in the background, so the last ones may be missing for a moment. */
async function saveArchive({ sage }: DemoNetwork, contest: Contest, file: string): Promise<void> {
  const endMs = performance.now() + READY_MS_MAX;
  const request = { type: "export", file, archive: { sources: true, bundles: true } } as const;
  while (checked(await sage.request(request)).missing.length > 0 && performance.now() < endMs)
    await new Promise((resolve) => setTimeout(resolve, 500));
  await (await import("../support/published-solutions.ts")).publishSolutions(file, contest.directory);
}

function seconds(ms: number | null): string {
  return ms === null ? "-" : formatMs(ms);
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
  narrator.plain(
    `The participants' data directories are in the same folder: ${network.participants.map(({ name }) => name.toLowerCase()).join(", ")}. Ctrl-C ends the demo.\n`,
  );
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
