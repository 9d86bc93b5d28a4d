/** The handlers of an archived contest. Most have a live contest's contracts, so the same page serves both. */
import type { SubmissionView } from "../../../../sessions/index.ts";
import { packed } from "../../../../protocol/contest/index.ts";
import type { Hash, SourceFile } from "../../../../protocol/model/index.ts";
import { testRun } from "../../../node/test-runs/index.ts";
import { ApiError } from "../../client/errors.ts";
import type { EditorRequest } from "../../handlers/editor.ts";
import { rulesOf } from "../../handlers/rules.ts";
import { sourceReply } from "../../handlers/source-reply.ts";
import { testDetailOf, testsHidden } from "../../handlers/test-detail.ts";
import { ARCHIVE_OPERATIONS } from "../../operations/archive.ts";
import type { ProblemPage } from "../../operations/index.ts";
import { type Handlers, implement, type Routes } from "../../operations/router.ts";
import { OPERATIONS } from "../../operations/table.ts";
import { TRAINEE, type TrainingSession } from "./session.ts";
import { fingerprintOf } from "../../../../protocol/model/fingerprint.ts";
import { clarificationsOf, contestStateOf, notesOf, problemsOf, statusOf } from "./views.ts";

export interface TrainingOptions {
  readonly training: TrainingSession;
  readonly dataDirectory: string;
  readonly version: string;
  readonly pid: number;
  /** Returns the number of editors that were listening. */
  readonly sendToEditors: (request: EditorRequest) => Promise<number>;
}

interface TrainingContext extends TrainingOptions {
  /** Makes open pages read everything again. */
  readonly restart: () => void;
}

type LiveHandlers = Handlers<typeof OPERATIONS, TrainingContext>;

/** The live node's operations that also make sense offline. */
const SHARED_HANDLERS: Partial<LiveHandlers> = {
  node: async ({ training, dataDirectory, version, pid }) => {
    const { sandbox, hash, costPerVirtualMs } = (await training.judge.sandbox()).profile;
    const { contest, manifest, problems, points } = training.record;
    const judge = { sandbox, profile: hash, contestProfile: manifest.judgeProfile, costPerVirtualMs };
    const offline = { addresses: [], invite: null, diskWarning: null, counters: null };
    const self = { node: TRAINEE, role: "participant", pid, version, dataDirectory };
    return {
      type: "node",
      ...self,
      ...offline,
      ...(training.ownName === undefined ? {} : { displayName: training.ownName }),
      contest,
      points,
      judge,
      problemsOpen: problems.filter(({ hasTests }) => hasTests).length,
    };
  },
  status: ({ training }) => ({ type: "status", status: statusOf(training) }),
  "result-notes": ({ training }) => ({ type: "result-notes", notes: notesOf(training) }),
  "result-check": ({ training: { record, isCompeting } }) => ({
    type: "result-check",
    check: isCompeting ? null : (record.check ?? null),
    evidence: [],
  }),
  life: ({ training }) => ({ type: "life", life: contestStateOf(training) }),
  clarifications: ({ training }) => ({ type: "clarifications", ...clarificationsOf(training) }),
  problems: ({ training }) => ({ type: "problems", problems: problemsOf(training) }),
  rules: async ({ training }) => {
    const { profile } = await training.judge.sandbox();
    return await rulesOf({
      profile,
      // This machine's compilers judge the training, whichever ones judged the contest.
      manifest: () => ({ ...training.record.manifest, judgeProfile: profile.hash as Hash }),
      problems: () => problemsOf(training),
      statement: async (id) => training.problem(id),
    });
  },
  "problem-page": async ({ training }, request) => ({
    type: "problem-page",
    page: await problemPageOf(training, request.problem),
  }),
  "open-in-editor": async ({ training, sendToEditors }, { problem: wanted, url }) => {
    const request = { page: await problemPageOf(training, wanted), contest: training.record.manifest.name, url };
    return { type: "opened-in-editor", editors: await sendToEditors(request) };
  },
  standings: ({ training }, request) =>
    request.packed
      ? { type: "standings", standings: null, packed: packed(training.standings()) }
      : { type: "standings", standings: training.standings() },
  try: async ({ training, signal, emit }, request) => {
    emit({ type: "try-progress", phase: "compiling", done: 0, total: 0 });
    const use = async (id: string) => ({
      release: () => undefined,
      ...(await training.published.open(training.problem(id).id, "samples")),
    });
    return await testRun({ library: { use, latest: (id) => id }, sandbox: training.judge.sandbox }, request, {
      signal,
      onProgress: emit,
    });
  },
  submit: async ({ training }, request) => {
    const { problem: wanted, language, filename, source, companions } = request;
    const { id } = training.withTests(wanted);
    const files = [{ filename, source }, ...companions];
    const submission = await training.submissions.submit(id, language, files, training.now(), fingerprintOf(request));
    return { type: "submitted", submission };
  },
  submissions: ({ training }, { countMax }) => ({
    type: "submissions",
    submissions: [...training.submissions.views().map((view) => training.shown(view)), ...training.past].slice(
      0,
      countMax,
    ),
  }),
  submission: ({ training }, { submission }) => ({ type: "submission", submission: viewOf(training, submission) }),
  source: async ({ training }, { submission }) =>
    sourceReply(await sourceFiles(training, viewOf(training, submission))),
  practice: ({ training }) => ({ type: "practice", testsReleased: !training.isCompeting, virtual: training.virtual }),
  "test-detail": async ({ training, signal }, { submission, test, explain }) => {
    if (training.isCompeting) throw testsHidden();
    const view = viewOf(training, submission);
    return await testDetailOf(training.judge, view, await sourceFiles(training, view), test, signal, explain);
  },
};

const ARCHIVE_HANDLERS: Handlers<typeof ARCHIVE_OPERATIONS, TrainingContext> = {
  "start-virtual": async ({ training, restart }, request) => {
    await training.startVirtual(request.name);
    restart();
  },
  "end-virtual": async ({ training, restart }) => {
    await training.endVirtual();
    restart();
  },
  solutions: async ({ training }, request) => {
    const id = withSolutions(training, request.problem);
    const [solutions, editorial] = await Promise.all([
      training.published.solutions(id),
      training.published.editorial(id),
    ]);
    return { type: "solutions", solutions, editorial };
  },
  solution: async ({ training }, request) => {
    const id = withSolutions(training, request.problem);
    const isListed = (await training.published.solutions(id)).some((solution) => solution.id === request.id);
    const files = isListed ? await training.published.files(id, request.id) : undefined;
    if (files === undefined) throw unknownSubmission();
    return sourceReply(files);
  },
};

export const ARCHIVE_ROUTES: Routes<TrainingContext> = {
  ...implement(OPERATIONS, SHARED_HANDLERS as LiveHandlers),
  ...implement(ARCHIVE_OPERATIONS, ARCHIVE_HANDLERS),
};

export async function problemPageOf(training: TrainingSession, wanted: string): Promise<ProblemPage> {
  const page = await training.published.page(training.problem(wanted).id);
  const { languages } = (await training.judge.sandbox()).profile;
  return { ...page, languages: page.languages.filter((language) => languages.includes(language)) };
}

/** Returns the problem's id. */
function withSolutions(training: TrainingSession, wanted: string): string {
  if (training.isCompeting)
    throw new ApiError("DIKAST_TESTS_HIDDEN", "solutions are hidden until your virtual participation ends");
  return training.problem(wanted).id;
}

function viewOf(training: TrainingSession, id: Hash): SubmissionView {
  const view = training.submissions.view(id);
  const found = view === undefined ? training.past.find(({ submission }) => submission === id) : training.shown(view);
  if (found === undefined) throw unknownSubmission();
  return found;
}

async function sourceFiles(
  { submissions, published }: TrainingSession,
  view: SubmissionView,
): Promise<readonly SourceFile[]> {
  if (submissions.has(view.submission)) return await submissions.files(view.submission);
  const files = await published.files(view.problem, view.submission);
  if (files === undefined) throw new ApiError("DIKAST_NO_SOURCE", "the archive does not contain this source");
  return files;
}

function unknownSubmission(): ApiError {
  return new ApiError("DIKAST_UNKNOWN_SUBMISSION", "there is no such submission");
}
