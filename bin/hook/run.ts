/** Queues a commit's programs, and submits the solutions in the queue. */
import { createHash } from "node:crypto";
import { mkdir } from "node:fs/promises";
import path from "node:path";
import { isAsDownloaded, markerIn } from "../support/problem-folder.ts";
import { type Language, languageOfFile } from "../../protocol/model/index.ts";
import { SOURCE_BYTES_MAX } from "../../protocol/model/messages/evaluation.ts";
import { contestsIn, type KnownContest } from "../../src/node/config/index.ts";
import { lockSoon } from "../../src/node/store/index.ts";
import { titleOf } from "../support/contests.ts";
import { contestAt, obviousContest, placeOf, type Target } from "./contests.ts";
import type { GitRepository } from "./git.ts";
import { type HookProblem, isProgram, isStarter, objectionTo, type Solution, solutionOf } from "./mapping.ts";
import { type HookState, type Queued, setWaiting, STATE_FILE, stateIn } from "./state.ts";

/** What the hook needs of the contests' nodes. Both methods throw errors with a `DIKAST_*` code. */
export interface HookNode {
  /** `startsAt` is by this machine's clock, and null until the node knows it. */
  outline(
    contest: KnownContest,
  ): Promise<{ readonly problems: readonly HookProblem[]; readonly startsAt: number | null }>;
  /** Returns the submission's id. */
  submit(contest: KnownContest, solution: Solution, source: Buffer): Promise<string>;
}

export interface HookReport {
  readonly submitted: { path: string; problem: string; submission: string; contest: string; title: string }[];
  /** One sentence each. */
  readonly skipped: string[];
  readonly waiting: { paths: readonly string[]; title: string; code: string; reason: string }[];
}

const SUBMITTED_MAX = 2_000;
/** Far more commits than anyone makes in one contest. */
const QUEUE_MAX = 500;
/** A commit with more solutions is probably an import of old work. */
const SOLUTIONS_PER_COMMIT_MAX = 8;
const LOCK_WAIT_MS = 60_000;
const SKIP = /\[(?:skip dikast|dikast skip|no submit)\]/i;
/** Another attempt would get the same answer. After any other error, the commit stays in the queue. */
const REFUSED =
  /^DIKAST_(?:EXISTS|NOT_STARTED|NOT_A_PARTICIPANT|DISQUALIFIED|FINALIZED|UNKNOWN_PROBLEM|LANGUAGE_NOT_ALLOWED|SOURCE_TOO_LARGE|BAD_\w+|TOO_MANY|TOO_LONG|API_MALFORMED)$/;

interface Run {
  readonly repository: GitRepository;
  readonly state: HookState;
  readonly report: HookReport;
  readonly save: () => Promise<void>;
}

/** Allows one run at a time, because a node may be sending the queue during a commit. */
async function withRun(repository: GitRepository, work: (run: Run) => Promise<void>): Promise<HookReport> {
  const directory = await repository.gitDirectory();
  const lockFolder = path.join(directory, "dikast-hook");
  await mkdir(lockFolder, { recursive: true });
  const lock = await lockSoon(lockFolder, LOCK_WAIT_MS);
  try {
    const state = stateIn(directory);
    const report: HookReport = { submitted: [], skipped: [], waiting: [] };
    await work({ repository, state, report, save: async () => await STATE_FILE.write(directory, state) });
    return report;
  } finally {
    await lock.release();
  }
}

/** Sets the contest of later commits. With null, the next commit takes the obvious one. */
export async function setContest(repository: GitRepository, contest: string | null): Promise<void> {
  await withRun(repository, async ({ state, save }) => {
    state.contest = contest;
    await save();
  });
}

/** Submits the solutions in `commit`, after those that are waiting. */
export async function submitCommit(
  repository: GitRepository,
  commit: string,
  target: Target,
  node: HookNode,
): Promise<HookReport> {
  return await withRun(repository, async (run) => {
    const { state } = run;
    state.contest ??= obviousContest(target.root)?.contest ?? null;
    // These may be from an earlier contest than the one that is obvious now.
    const earlier = contestsIn(target.root).length === 1 ? state.contest : null;
    for (const each of state.waiting.splice(0)) await enqueue(run, each, target, earlier);
    await enqueue(run, commit, target, state.contest);
    await run.save();
    for (const [contest, [first]] of Map.groupBy(state.queue, (each) => each.contest)) {
      const known = first && contestAt(first);
      if (known !== undefined) await sendQueue(run, known, node, commit);
      else
        for (const queued of state.queue.filter((each) => each.contest === contest))
          await drop(run, queued, "its contest is no longer on this machine");
    }
  });
}

export async function submitWaiting(
  repository: GitRepository,
  known: KnownContest,
  node: HookNode,
): Promise<HookReport> {
  return await withRun(repository, async (run) => await sendQueue(run, known, node));
}

export async function forgetWaiting(repository: GitRepository): Promise<HookReport> {
  return await withRun(repository, async (run) => {
    for (const queued of run.state.queue) await drop(run, queued, "the hook was removed");
  });
}

function skip({ report }: Run, file: string, reason: string): void {
  report.skipped.push(`${file} was not submitted: ${reason}`);
}

async function drop(run: Run, queued: Queued, reason: string): Promise<void> {
  for (const file of queued.files) skip(run, file.path, reason);
  run.state.queue = run.state.queue.filter((each) => each !== queued);
  await run.save();
}

async function enqueue(run: Run, commit: string, target: Target, usual: string | null): Promise<void> {
  const { repository, state, report } = run;
  if (!(await repository.has(commit))) return skip(run, `commit ${commit.slice(0, 10)}`, "Git no longer has it");
  if (SKIP.test(await repository.message(commit)))
    return void report.skipped.push("skipped, as the commit message asks");
  for (const file of (await repository.changedFiles(commit, "M")).filter(isStarter))
    skip(run, file, "it is an attachment; move it into the problem's folder");
  for (const file of (await repository.resolvedFiles(commit)).filter(isProgram))
    skip(run, file, "this commit is a merge; use `dikast submit` if you want it judged");
  const isRebasing = await repository.isRebasing();
  const byContest = new Map<string, Queued>();
  for (const file of (await repository.changedFiles(commit)).filter(isProgram)) {
    if (isRebasing) {
      skip(run, file, "this commit is part of a rebase");
      continue;
    }
    const place =
      state.queue.length < QUEUE_MAX ? placeOf(repository.top, file, target, usual) : "too many commits are waiting";
    if (typeof place === "string") {
      skip(run, file, place);
      continue;
    }
    const { contest, dataDir, problem } = place;
    const queued = byContest.get(contest) ?? { commit, at: Date.now(), dataDir, contest, files: [] };
    byContest.set(contest, queued);
    queued.files.push({ path: file, problem });
  }
  for (const queued of byContest.values()) {
    await keepSolutions(run, queued);
    if (queued.files.length > 0) state.queue.push(queued);
  }
}

/**
 * Takes the programs that are not solutions out of a queued commit. Without the contest's `problems`, that is possible
 * only in downloaded folders, which is worth doing so that the user hears of it at the commit.
 */
async function keepSolutions(run: Run, queued: Queued, problems?: readonly HookProblem[]): Promise<void> {
  const byPath = (file: string): HookProblem | null => {
    const found = solutionOf(file, problems ?? []);
    return problems?.find(({ id }) => id === found?.problem) ?? null;
  };
  const files = queued.files.map((file) => ({ ...file, problem: file.problem ?? byPath(file.path) }));
  const kept: Queued["files"] = [];
  for (const [index, { path: file, problem }] of files.entries()) {
    let objection = problem === null && problems !== undefined ? "its path names no problem" : undefined;
    const isDownloaded = queued.files[index]?.problem !== null;
    // A problem that was known before has been checked before.
    if (problem !== null && isDownloaded === (problems === undefined)) {
      const beside = (await run.repository.filesBeside(queued.commit, file)).filter(
        (each) => isProgram(each) && (isDownloaded || byPath(each) === problem),
      );
      const changed = files.flatMap((each) => (each.problem?.id === problem.id ? [each.path] : []));
      const rivals: string[] = [];
      for (const each of new Set([...beside, ...changed]))
        if (each !== file && !(await isTemplate(run, queued.commit, each))) rivals.push(each);
      objection = (await isTemplate(run, queued.commit, file))
        ? "it is still your template"
        : objectionTo(file, rivals, problem);
    }
    if (objection === undefined) kept.push({ path: file, problem });
    else skip(run, file, objection);
  }
  queued.files = kept;
}

async function isTemplate({ repository }: Run, commit: string, file: string): Promise<boolean> {
  const name = path.posix.basename(file);
  const marker = markerIn(path.join(repository.top, path.posix.dirname(file)));
  if (marker?.downloaded?.[name] === undefined) return false;
  // A file that is too large is no template, and is refused when it is sent.
  const content = await repository.content(commit, file, SOURCE_BYTES_MAX).catch(() => undefined);
  return content !== undefined && isAsDownloaded(marker, name, content);
}

/** Keeps the order of the commits, so it stops at the first that has to wait. `latest` was made just now. */
async function sendQueue(run: Run, known: KnownContest, node: HookNode, latest?: string): Promise<void> {
  const { repository, state, report } = run;
  const queue = (): readonly Queued[] => state.queue.filter(({ contest }) => contest === known.contest);
  // This comes first, so that the node takes over if the user interrupts the hook.
  setWaiting(known.directory, repository.top, true);
  try {
    const { problems, startsAt } = await node.outline(known);
    for (const queued of queue()) {
      if (startsAt === null ? queued.commit === latest : queued.at < startsAt)
        await drop(run, queued, `${titleOf(known)} had not started at this commit`);
      // A node that was off at the start learns of it a moment after it is back.
      else if (startsAt !== null) await sendCommit(run, queued, problems, { known, node });
    }
  } catch (error) {
    const { code = "DIKAST_FAILURE", message: reason } = error as NodeJS.ErrnoException;
    const paths = [...new Set(queue().flatMap(({ files }) => files.map((file) => file.path)))];
    if (paths.length > 0) report.waiting.push({ paths, title: titleOf(known), code, reason });
    await run.save();
  }
  setWaiting(known.directory, repository.top, queue().length > 0);
}

interface Receiver {
  readonly known: KnownContest;
  readonly node: HookNode;
}

async function sendCommit(run: Run, queued: Queued, problems: readonly HookProblem[], to: Receiver): Promise<void> {
  if (!(await run.repository.has(queued.commit))) return await drop(run, queued, "Git no longer has its commit");
  await keepSolutions(run, queued, problems);
  const { files } = queued;
  if (files.length > SOLUTIONS_PER_COMMIT_MAX)
    return await drop(
      run,
      queued,
      `this commit has ${files.length} solutions, which is too many; use \`dikast submit\``,
    );
  for (const { path: file, problem } of files) {
    const solution = { path: file, problem: problem?.id ?? "", language: languageOfFile(file) as Language };
    await sendSolution(run, queued.commit, solution, to).catch((error: NodeJS.ErrnoException) => {
      if (!REFUSED.test(error.code ?? "")) throw error;
      skip(run, file, error.message);
    });
    queued.files = queued.files.slice(1);
    await run.save();
  }
  run.state.queue = run.state.queue.filter((each) => each !== queued);
  await run.save();
}

async function sendSolution(run: Run, commit: string, solution: Solution, { known, node }: Receiver): Promise<void> {
  const { repository, state, report } = run;
  const { path: file, problem, language } = solution;
  const source = await repository.content(commit, file, SOURCE_BYTES_MAX);
  const keyIn = (contest: string): string =>
    createHash("sha256").update(`${contest}${problem}\0${language}\0`).update(source).digest("hex");
  // Up to 0.4.0, the hash had no contest.
  if ([keyIn(known.contest), keyIn("")].some((key) => state.submitted.includes(key)))
    return skip(run, file, "the same content was already submitted");
  const attachments = await repository.filesBeside(commit, path.posix.join(file, "../attachments/starter"));
  for (const starter of attachments.filter(isStarter))
    if (await repository.isSameContent(commit, file, starter))
      return skip(run, file, `it is the same as ${starter}; to submit it anyway, use \`dikast submit\``);
  const submission = await node.submit(known, solution, source);
  state.submitted = [...state.submitted, keyIn(known.contest)].slice(-SUBMITTED_MAX);
  report.submitted.push({ path: file, problem, submission, contest: known.contest, title: titleOf(known) });
}
