/** `demo --once`: judges every solution, kills the leader meanwhile, and audits the archive. */
import path from "node:path";
import { formatMs } from "../../src/model/format.ts";
import type { Contest } from "../../src/packages/index.ts";
import { checked } from "../support/api.ts";
import { boardText } from "../support/board.ts";
import { printJson, styled } from "../support/output.ts";
import { audit, auditOutcome, saveArchive } from "./audit.ts";
import { type Attempt, type AttemptResult, attemptsOf, runCampaign } from "./campaign.ts";
import { FailOver } from "./fail-over.ts";
import type { Narrator } from "./narrator.ts";
import type { DemoNetwork } from "./network.ts";
import type { NodeProcess } from "./node-process.ts";
import { compareBoards, describeUnexpected, resultLines, resultTable, summaryOf } from "./report.ts";

export interface OnceOptions {
  readonly archive?: string;
  readonly json?: true;
  readonly verbose?: true;
  readonly kill?: boolean;
  readonly concurrency: number;
}

/** There should be verdicts to lose. Beyond that, an early election costs no time, because compilers still load. */
const VERDICTS_BEFORE_KILL = 2;

/** Returns whether every check passed. */
export async function runOnce(
  network: DemoNetwork,
  narrator: Narrator,
  contest: Contest,
  options: OnceOptions,
): Promise<boolean> {
  narrator.waitFor("loading the compilers");
  const { attempts, leftOut } = attemptsOf(contest, await network.languages());
  for (const { submission, reason } of leftOut) {
    narrator.say(styled("yellow", `skipped ${submission}: ${reason}`));
    narrator.event("left-out", { submission, reason });
  }
  await Promise.all(network.participants.map(pressStart));
  const failOver = options.kill === false ? undefined : new FailOver(network, narrator);
  const results = await judgeAll(attempts, network, narrator, failOver, options);
  narrator.waitFor("comparing the scoreboards");
  const survived = (await failOver?.finish()) ?? true;
  const nodes = network.nodes.filter(({ isUp }) => isUp);
  const { equal, board, different } = await compareBoards(nodes);
  narrator.event("boards", { equal, different });
  const summary = summaryOf(results, equal, narrator.counts());
  if (options.verbose === true) narrator.plain(`\n${resultTable(results)}`);
  narrator.plain(board === null ? "" : `\n${boardText(board)}\n`);
  for (const result of results) if (!result.asExpected) narrator.paragraph(describeUnexpected(result));
  if (options.verbose === true) {
    narrator.plain(`sessions: ${summary.sessions} · clusters: ${summary.clusters} · elections: ${summary.elections}`);
    narrator.plain(`verdict after ${seconds(summary.verdictMsP50)} (median), ${seconds(summary.verdictMsP95)} (p95)`);
  }
  const isRight = summary.unexpected === 0 && summary.submissions > 0;
  const conclude = (isGood: boolean, text: string): void =>
    narrator.paragraph(styled([isGood ? "green" : "red", "bold"], text));
  const skipped = leftOut.length === 0 ? "" : ` (${leftOut.length} skipped)`;
  conclude(isRight, `${summary.asExpected} of ${summary.submissions} verdicts as expected${skipped}`);
  conclude(equal, equal ? `all ${nodes.length} scoreboards match` : `scoreboards differ: ${different.join(", ")}`);
  if (!survived) conclude(false, "the contest did not recover fully from the loss of its leader");

  narrator.waitFor("auditing the contest's archive");
  const file = path.resolve(options.archive ?? path.join(network.directory, "demo.dikast-archive"));
  await saveArchive(network, file);
  if (options.archive !== undefined)
    await (await import("../support/published-solutions.ts")).publishSolutions(file, contest.directory);
  const report = await audit(network, file);
  const { passed, text } = auditOutcome(report, results.filter(({ verdict }) => verdict !== undefined).length, board);
  narrator.waitFor(undefined);
  narrator.paragraph(text);
  narrator.event("audit", { ...report, passed });
  if (options.json === true) printJson(summary);
  return isRight && equal && survived && passed;
}

/** With individual windows, a participant can submit only after pressing Start. */
async function pressStart(node: NodeProcess): Promise<void> {
  const reply = await node.request({ type: "status" }).catch(() => undefined);
  if (reply?.status.window?.mayStart === true) checked(await node.request({ type: "start-window" }));
}

async function judgeAll(
  attempts: readonly Attempt[],
  network: DemoNetwork,
  narrator: Narrator,
  failOver: FailOver | undefined,
  { concurrency, verbose }: OnceOptions,
): Promise<readonly AttemptResult[]> {
  const lines = resultLines(attempts, narrator.names);
  // If all solutions are submitted at once, none is assigned after the first verdict.
  const killAfter = Math.min(VERDICTS_BEFORE_KILL, Math.floor((attempts.length - concurrency) / 2));
  const judging = new Set<Attempt>();
  let done = 0;
  const showProgress = (): void => {
    const [oldest] = judging;
    if (oldest === undefined) narrator.waitFor("loading the compilers (up to a minute the first time)");
    else narrator.waitFor("judging", `${oldest.label} ${oldest.path}`);
  };
  const onResult = (result: AttemptResult): void => {
    const { attempt, verdict, asExpected, tookMs, by, voters, remark } = result;
    done += 1;
    judging.delete(attempt);
    showProgress();
    if (verbose !== true) {
      if (done === 1) narrator.heading(lines.heading);
      narrator.row(lines.of(result, done));
    } else if (!asExpected) narrator.say(describeUnexpected(result));
    narrator.event("result", {
      problem: attempt.problem,
      submission: attempt.path,
      expected: attempt.expectation.verdicts,
      verdict: verdict ?? null,
      asExpected,
      tookMs: tookMs === undefined ? null : Math.round(tookMs),
      by,
      voters,
      remark,
    });
  };
  return await runCampaign(attempts, network, concurrency, onResult, (attempt, phase) => {
    judging.add(attempt);
    showProgress();
    if (phase === "assigned" && done >= killAfter) failOver?.tryKill();
  });
}

function seconds(ms: number | null): string {
  return ms === null ? "-" : formatMs(ms);
}
