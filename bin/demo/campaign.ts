/** `demo --once`: submits jury solutions and compares each verdict with the one that its folder expects. */
import { readFile } from "node:fs/promises";
import path from "node:path";
import { monotonicTime, setTimeout } from "../../system/clock/index.ts";
import type { SubmissionView } from "../../sessions/index.ts";
import { ApiError } from "../../src/api/client/index.ts";
import { COMPANIONS_MAX, type Hash, type Language, type NodeId, type Verdict } from "../../protocol/model/index.ts";
import type { Contest, Expectation } from "../../problems/packages/index.ts";
import { checked } from "../support/api.ts";
import type { DemoNetwork } from "./network.ts";
import type { NodeProcess } from "./node-process.ts";
import { canJudgeIn } from "../../protocol/model/language-table.ts";

export interface Attempt {
  readonly label: string;
  readonly problem: string;
  /** `accepted/sum.cpp`, relative to the package's `submissions/`. */
  readonly path: string;
  readonly language: Language;
  /** The main one first. */
  readonly files: readonly string[];
  readonly expectation: Expectation;
}

export interface AttemptResult {
  readonly attempt: Attempt;
  readonly by: string;
  readonly verdict: Verdict | undefined;
  readonly asExpected: boolean;
  /**
   * From submitting until the submitter has the verdict. Undefined if there was no verdict, or a node crashed
   * meanwhile.
   */
  readonly tookMs: number | undefined;
  readonly voters: number;
  /** The voters themselves. */
  readonly judges?: readonly NodeId[];
  readonly remark: string;
}

type OnPhase = (phase: SubmissionView["phase"]) => void;

/** Longer than judging any submission can take. After this, the campaign continues without the verdict. */
export const VERDICT_MS_MAX = 240_000;
const RETRY_MS = 200;

/** The solutions that can be submitted, and the skipped ones with their reasons. */
export function attemptsOf(
  contest: Contest,
  languages: readonly string[],
): {
  readonly attempts: readonly Attempt[];
  readonly leftOut: readonly { readonly submission: string; readonly reason: string }[];
} {
  const attempts: Attempt[] = [];
  const leftOut: { readonly submission: string; readonly reason: string }[] = [];
  for (const problem of contest.problems) {
    const folder = problem.package.problem.shortName ?? problem.id;
    for (const { path: name, files, language, expectation } of problem.package.submissions) {
      const leave = (reason: string): void => void leftOut.push({ submission: `${folder}/${name}`, reason });
      const [file] = files;
      if (language === undefined || file === undefined) leave("its language is unknown");
      else if (!canJudgeIn(languages, language)) leave(`the sandbox does not support ${language}`);
      else if (files.length > COMPANIONS_MAX + 1) leave(`more than ${COMPANIONS_MAX + 1} files`);
      else if (expectation === undefined) leave("it has no expected verdict");
      else {
        attempts.push({
          label: problem.label,
          problem: problem.id,
          path: name,
          language,
          files: files.map((each) => path.join(problem.package.directory, each)),
          expectation,
        });
      }
    }
  }
  return { attempts, leftOut };
}

/**
 * Submits through the participants in turn, `concurrency` at a time. The language that is ready first goes first,
 * because the C++ compiler's first start takes longer than judging all other solutions.
 */
export async function runCampaign(
  attempts: readonly Attempt[],
  network: Pick<DemoNetwork, "participants" | "warmed">,
  concurrency: number,
  onResult: (result: AttemptResult) => void,
  onPhase: (attempt: Attempt, phase: SubmissionView["phase"]) => void = () => undefined,
): Promise<readonly AttemptResult[]> {
  const results: AttemptResult[] = [];
  const waiting = Map.groupBy(attempts, ({ language }) => language);
  let submitted = 0;
  const worker = async (queue: Attempt[]): Promise<void> => {
    for (let attempt = queue.shift(); attempt !== undefined; attempt = queue.shift()) {
      const node = network.participants[submitted++ % network.participants.length] as NodeProcess;
      const result = await judged(attempt, node, onPhase.bind(undefined, attempt));
      results.push(result);
      onResult(result);
    }
  };
  while (waiting.size > 0) {
    const [language, queue] = await Promise.race(
      [...waiting].map((group) => network.warmed(group[0]).then(() => group)),
    );
    waiting.delete(language);
    await Promise.all(Array.from({ length: Math.min(concurrency, queue.length) }, () => worker(queue)));
  }
  return results;
}

async function judged(attempt: Attempt, node: NodeProcess, onPhase: OnPhase): Promise<AttemptResult> {
  onPhase("queued");
  const startedMs = monotonicTime();
  const endMs = startedMs + VERDICT_MS_MAX;
  let submission: Hash | undefined;
  let restarts = 0;
  let remark = "";
  while (monotonicTime() < endMs) {
    try {
      submission ??= await submit(attempt, node);
      const view = await settled(node, submission, endMs, onPhase);
      if (view === undefined) break;
      const asExpected = meets(view, attempt.expectation);
      const tookMs = restarts === 0 ? monotonicTime() - startedMs : undefined;
      const verdict = view.verdict ?? undefined;
      return {
        attempt,
        by: node.name,
        verdict,
        asExpected,
        tookMs,
        voters: view.voters.length,
        judges: view.voters,
        remark,
      };
    } catch (error) {
      const { code } = error as { code?: string };
      if (error instanceof ApiError) {
        // The node's process died and is being restarted. Its store has the submission, unless it never arrived.
        restarts += 1;
        remark = "its node crashed and restarted";
      } else if (code === "DIKAST_UNKNOWN_SUBMISSION") submission = undefined;
      else if (!RETRIED.has(code ?? "")) {
        return {
          attempt,
          by: node.name,
          verdict: undefined,
          asExpected: false,
          tookMs: undefined,
          voters: 0,
          remark: (error as Error).message,
        };
      }
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
  return {
    attempt,
    by: node.name,
    verdict: undefined,
    asExpected: false,
    tookMs: undefined,
    voters: 0,
    remark: "no verdict",
  };
}

/** A node that has just been restarted knows the contest only after a moment. */
const RETRIED: ReadonlySet<string> = new Set(["DIKAST_DEMO_CHILD", "DIKAST_NOT_JOINED", "DIKAST_NOT_STARTED"]);

/** `suffix` is appended to the main file. */
export async function submit({ problem, language, files }: Attempt, node: NodeProcess, suffix = ""): Promise<Hash> {
  const [main, ...companions] = await Promise.all(
    files.map(async (file, index) => {
      const source = Buffer.concat([await readFile(file), Buffer.from(index === 0 ? suffix : "")]);
      return { filename: path.basename(file), source: source.toString("base64") };
    }),
  );
  if (main === undefined) throw new RangeError("no files");
  return checked(await node.request({ type: "submit", problem, language, ...main, companions })).submission;
}

async function settled(
  node: NodeProcess,
  submission: Hash,
  endMs: number,
  onPhase: OnPhase,
): Promise<SubmissionView | undefined> {
  let last: SubmissionView | undefined;
  for await (const body of node.stream({ type: "watch", submission })) {
    last = checked(body).submission;
    onPhase(last.phase);
    if (monotonicTime() > endMs) return undefined;
  }
  return last;
}

/** True if the verdict is as expected, and the score too if the package specifies one. */
function meets(view: SubmissionView, expectation: Expectation): boolean {
  if (view.verdict === null || !expectation.verdicts.includes(view.verdict)) return false;
  const { scoreMicros: range } = expectation;
  if (range === undefined || view.scoreMicros === null) return true;
  return view.scoreMicros >= range.min && view.scoreMicros <= range.max;
}
