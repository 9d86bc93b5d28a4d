/** The jury's view of submissions. Nodes store no outputs, so tests are shown by running the program again. */
import { ifError } from "../../../system/errors/index.ts";
import { logOf, submissionOf, type SubmissionView } from "../../../sessions/index.ts";
import { isFull, ownElapsedMs, pointsOf } from "../../../protocol/contest/index.ts";
import { displayNameOf } from "../../../protocol/ledger/clusters/history.ts";
import { currentRevision, judgedRevision, testsAt } from "../../../protocol/ledger/secrecy/tests.ts";
import { judged, type LedgerSubmission } from "../../../protocol/ledger/submission.ts";
import { submissionsBy } from "../../../protocol/ledger/submission-index.ts";
import type { Hash, Language, NodeId, Verdict } from "../../../protocol/model/index.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import { inspectTest, type TestDetail } from "../../node/practice/index.ts";
import { ApiError } from "../client/errors.ts";
import { startedContest } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";
import { sourceFiles, sourceOf, type SourceReply, waitForSource } from "./source.ts";
import { withStoredDetails } from "./stored-details.ts";

export interface JurySubmission extends SubmissionView {
  readonly displayName: string;
  /** The contest time of the receipt, from the team's own start. */
  readonly elapsedMs: number;
}

export interface JuryFilter {
  /** A node id, or part of a team's name in any letter case. */
  readonly team?: string | undefined;
  readonly problem?: string | undefined;
  readonly language?: Language | undefined;
  readonly verdict?: Verdict | "pending" | "partial" | "disputed" | undefined;
  /** The start of a submission's id. */
  readonly id?: string | undefined;
  readonly offset: number;
  readonly limit: number;
}

/** Returns one page of the matching submissions, newest first, and how many match in all. */
export function listSubmissions(
  node: ServiceNode,
  filter: JuryFilter,
): { total: number; submissions: readonly JurySubmission[] } {
  const { team, problem, language, verdict, id = "", offset, limit } = filter;
  const ofTeam = team === undefined ? undefined : teamsMatching(node, team);
  const { live } = node.state;
  const readable = logOf(node.state)?.ledger.submissions;
  if (live === null || readable === undefined) return { total: 0, submissions: [] };

  const all = submissionsBy(live.ledger, null);
  const isWanted = (each: LedgerSubmission): boolean =>
    each.id.startsWith(id) &&
    (problem === undefined || each.problem === problem) &&
    (language === undefined || each.language === language) &&
    (ofTeam === undefined || ofTeam.has(each.submitter)) &&
    (verdict === undefined || hasResult(node, readable.get(each.id) ?? each, verdict));
  const isFiltered = id !== "" || (team ?? problem ?? language ?? verdict) !== undefined;
  const matching = isFiltered ? all.filter(isWanted) : all;
  const end = Math.max(0, matching.length - offset);
  const page = matching.slice(Math.max(0, end - limit), end).reverse();
  return { total: matching.length, submissions: page.map((each) => viewOf(node, each)) };
}

/** An empty list of tests still says that they are known, so that a list can name the failed one by its number. */
export function briefly(view: JurySubmission): JurySubmission {
  const { groupScoresMicros: _groups, testValues: _values, ...rest } = view;
  return { ...rest, tests: view.verdict === null ? null : [], compileLog: null, voters: [] };
}

function hasResult(node: ServiceNode, submission: LedgerSubmission, result: JuryFilter["verdict"]): boolean {
  if (result === "disputed") return node.state.live?.ledger.disputes.open.has(submission.id) === true;
  return result === "partial" ? isPartial(node, submission) : verdictOf(submission) === result;
}

/** Whether it earns some of its problem's points, but not all. */
function isPartial(node: ServiceNode, submission: LedgerSubmission): boolean {
  const rules = node.state.live?.ledger.standings.rules;
  const problem = rules?.problems.find(({ id }) => id === submission.problem);
  if (rules?.type !== "ioi" || problem === undefined) return false;
  const result = judged(submission);
  return result.verdict !== undefined && pointsOf(problem, result) > 0 && !isFull(rules, problem, result);
}

function teamsMatching(node: ServiceNode, text: string): ReadonlySet<NodeId> {
  const wanted = text.toLowerCase();
  const teams = [...(node.state.live?.ledger.lastReceipts.keys() ?? [])];
  return new Set(teams.filter((team) => team === text || nameOf(node, team).toLowerCase().includes(wanted)));
}

/** In the order of their receipts, with the frozen verdicts that this node can decrypt. */
export function loggedSubmissions({ state }: ServiceNode): LedgerSubmission[] {
  return [...(logOf(state)?.ledger.submissions.values() ?? [])];
}

/** The verdict that counts, for a submission from {@link loggedSubmissions}. */
export function verdictOf({ override, verdict, phase }: LedgerSubmission): Verdict | "pending" {
  return override?.verdict ?? verdict?.statement.verdict ?? (phase === "dead-letter" ? "JE" : "pending");
}

export interface JuryDetails {
  readonly submission: JurySubmission;
  /** Empty until the source has reached this node. */
  readonly files: SourceReply["files"];
  /** The same team's previous attempt at the same problem. */
  readonly previous: JurySubmission | null;
  /** A unified diff from that attempt. Null if a source is missing, or the two have almost nothing in common. */
  readonly diff: string | null;
}

/** Comparing takes time quadratic in the number of changed lines. */
const CHANGED_LINES_MAX = 1_000;

/** @throws ApiError */
export async function detailsOf(node: ServiceNode, id: Hash): Promise<JuryDetails> {
  await waitForSource(node, id);
  const found = logged(node, id);
  const before = submissionsBy(startedContest(node.state).ledger, found.submitter).findLast(
    ({ problem, index }) => problem === found.problem && index < found.index,
  );
  const filesOf = async (each: Hash): Promise<SourceReply["files"]> =>
    (await sourceOf(node, each, null).catch(ifError(["ApiError"])))?.files ?? [];
  const [files, earlier] = [await filesOf(id), before === undefined ? [] : await filesOf(before.id)];
  const diff = files.length === 0 || earlier.length === 0 ? null : await diffOf(earlier, files);
  const submission = await withStoredDetails(node, node.state, viewOf(node, found));
  return { submission, files, previous: before === undefined ? null : viewOf(node, before), diff };
}

async function diffOf(earlier: SourceReply["files"], files: SourceReply["files"]): Promise<string | null> {
  const { createTwoFilesPatch } = await import("diff");
  const options = { maxEditLength: CHANGED_LINES_MAX, stripTrailingCr: true };
  return createTwoFilesPatch("previous", "this", joined(earlier), joined(files), "", "", options) ?? null;
}

function joined(files: SourceReply["files"]): string {
  return files.map(({ filename, text }) => `${files.length > 1 ? `// ${filename}\n` : ""}${text ?? ""}`).join("\n");
}

export interface Rerun {
  readonly verdict: Verdict;
  readonly compileLog: string;
  /** The tests that judging runs. A pass-fail problem stops at the first failure. */
  readonly tests: readonly {
    readonly test: string;
    readonly verdict: Verdict;
    readonly virtualMs: number;
    readonly memoryBytes: number;
  }[];
  /** The tests that judging did not reach. Each can still be run on its own. */
  readonly skipped: readonly string[];
}

/** Judges the submission again on this node, without changing its verdict. @throws ApiError, SandboxError */
export async function rerun(node: ServiceNode, id: Hash, signal: AbortSignal): Promise<Rerun> {
  return await withProgram(node, id, signal, async (sandbox, { problem, directory }, program) => {
    const task = { ...program, problem, packageDirectory: directory, tests: "all" } as const;
    const { verdict, compileLog, tests } = await sandbox.judge(task, { signal, isTestRun: true });
    const { costPerVirtualMs } = sandbox.profile;
    const run = new Set(tests.map((each) => each.id));
    return {
      verdict,
      compileLog,
      // Every answer is checked, and samples have none.
      skipped:
        verdict === "CE" || program.language === "text"
          ? []
          : testsOf(problem.root).flatMap((each) => (run.has(each.id) ? [] : [each.id])),
      tests: tests.map((each) => ({
        test: each.id,
        verdict: each.verdict,
        virtualMs: each.cost / costPerVirtualMs,
        memoryBytes: each.memoryBytes,
      })),
    };
  });
}

/** The result that the judges would report. @throws ApiError, SandboxError */
export async function judgeHere(node: ServiceNode, id: Hash, signal: AbortSignal): Promise<JudgeResult> {
  return await withProgram(
    node,
    id,
    signal,
    async (sandbox, { problem, directory }, program) =>
      await sandbox.judge(
        { ...program, problem, packageDirectory: directory, tests: "all" },
        { signal, isTestRun: true },
      ),
  );
}

/** @throws ApiError, SandboxError */
export async function testOf(
  node: ServiceNode,
  id: Hash,
  test: string,
  signal: AbortSignal,
  explains = false,
  checksAreOff = false,
): Promise<TestDetail> {
  const detail = await withProgram(
    node,
    id,
    signal,
    async (...given) => await inspectTest(...given, test, signal, explains, checksAreOff),
  );
  if (detail === undefined)
    throw new ApiError("DIKAST_NOT_FOUND", "there is no such test, or the submission does not compile");
  return detail;
}

type Inspection = Parameters<typeof inspectTest>;
type JudgeResult = Awaited<ReturnType<Inspection[0]["judge"]>>;

/** Uses the tests that produced the verdict, even if they have been replaced since. */
async function withProgram<T>(
  node: ServiceNode,
  id: Hash,
  signal: AbortSignal,
  work: (sandbox: Inspection[0], problem: Inspection[1], program: Inspection[2]) => Promise<T>,
): Promise<T> {
  const found = logged(node, id);
  const ledger = node.state.live?.ledger;
  if (ledger === undefined) throw new ApiError("DIKAST_FAILURE", "this node cannot run programs");
  await waitForSource(node, id);
  const sources = (await sourceFiles(node, id)).map(({ filename, source }) => ({ name: filename, bytes: source }));
  const revision = judgedRevision(found) ?? currentRevision(ledger, found.problem);
  const tests = {
    problem: found.problem,
    revision,
    bundle: testsAt(ledger, found.problem, revision).secretTests?.bundle,
  };
  return await node.withTests(
    tests,
    signal,
    async (sandbox, problem) => await work(sandbox, problem, { language: found.language, sources }),
  );
}

export function logged({ state }: ServiceNode, id: Hash): LedgerSubmission {
  const found = state.live?.ledger.submissions.get(id);
  if (found === undefined) throw new ApiError("DIKAST_UNKNOWN_SUBMISSION", "there is no such submission");
  return found;
}

export function nameOf(node: ServiceNode, team: NodeId): string {
  const { live } = node.state;
  return node.named((live && displayNameOf(live.ledger.maps, team)) ?? "");
}

export function viewOf(node: ServiceNode, { id, submitter, at }: LedgerSubmission): JurySubmission {
  const timeline = node.state.live?.ledger.administration.timeline;
  return {
    ...(submissionOf(node.state, id) as SubmissionView),
    displayName: nameOf(node, submitter),
    elapsedMs: timeline === undefined ? 0 : ownElapsedMs(timeline, submitter, at),
  };
}
