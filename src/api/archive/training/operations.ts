/**
 * The operations of an archived contest's page. A row with the name of a live node's operation has that operation's
 * request and reply, so the same page serves both.
 */
import * as v from "valibot";
import type { SubmissionView } from "../../../../sessions/index.ts";
import { packed } from "../../../contest/index.ts";
import type { Hash, SourceFile } from "../../../model/index.ts";
import { tryProgram } from "../../../node/test-runs/index.ts";
import { ApiError } from "../../client/errors.ts";
import type { EditorRequest } from "../../handlers/editor.ts";
import { rulesOf } from "../../handlers/rules.ts";
import { sourceReply } from "../../handlers/source-reply.ts";
import { testDetailOf, testsHidden } from "../../handlers/test-detail.ts";
import type { OperationName, ProblemPage, ProgressOf, ReplyOf } from "../../operations/index.ts";
import { DONE } from "../../operations/operation.ts";
import { submissionsRequest, submitRequest, testDetailRequest, tryRequest } from "../../operations/requests.ts";
import { flag, name, nothing, ofSubmission, problem, text } from "../../operations/schemas.ts";
import type { OPERATIONS } from "../../operations/table.ts";
import { TRAINEE, type TrainingSession } from "./session.ts";
import { clarificationsOf, contestStateOf, problemsOf, statusOf } from "./views.ts";

export interface TrainingOptions {
  readonly training: TrainingSession;
  readonly dataDirectory: string;
  readonly version: string;
  readonly pid: number;
  /** Returns the number of editors that were listening. */
  readonly sendToEditors: (request: EditorRequest) => Promise<number>;
}

export interface TrainingContext<Progress = never> extends TrainingOptions {
  readonly signal: AbortSignal;
  readonly emit: (progress: Progress) => void;
  /** Makes open pages read everything again. */
  readonly restart: () => void;
}

export interface TrainingOperation<Schema extends v.GenericSchema, Reply, Progress = never> {
  readonly request: Schema;
  run(context: TrainingContext<Progress>, request: v.InferOutput<Schema>): Reply | Promise<Reply>;
}

function row<Schema extends v.GenericSchema, const Reply>(
  request: Schema,
  run: TrainingOperation<Schema, Reply>["run"],
): TrainingOperation<Schema, Reply> {
  return { request, run };
}

/** The table of operations cannot be loaded in a browser, so only the type check compares these with it. */
export const REQUESTS = {
  node: nothing,
  status: nothing,
  life: nothing,
  clarifications: nothing,
  problems: nothing,
  rules: nothing,
  "problem-page": v.object({ problem }),
  "open-in-editor": v.object({ problem, url: text(2_000) }),
  standings: v.object({ packed: flag }),
  try: tryRequest,
  submit: submitRequest,
  submissions: submissionsRequest,
  submission: ofSubmission,
  source: ofSubmission,
  practice: nothing,
  "test-detail": testDetailRequest,
} satisfies { readonly [Name in OperationName]?: (typeof OPERATIONS)[Name]["request"] };

type Handlers = {
  readonly [Name in keyof typeof REQUESTS]: TrainingOperation<
    (typeof OPERATIONS)[Name]["request"],
    ReplyOf<Name>,
    ProgressOf<Name>
  >["run"];
};

/** The live node's operations that also make sense offline. */
export const SHARED_OPERATIONS: Handlers = {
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
    return await tryProgram({ library: { use, latest: (id) => id }, sandbox: training.judge.sandbox }, request, {
      signal,
      onNews: emit,
    });
  },
  submit: async ({ training }, { problem: wanted, language, filename, source, companions }) => {
    const { id } = training.withTests(wanted);
    const files = [{ filename, source }, ...companions];
    return { type: "submitted", submission: await training.submissions.submit(id, language, files, training.now()) };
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

/** The operations that only an archived contest has. */
export const OWN_OPERATIONS = {
  "start-virtual": row(v.object({ name }), async ({ training, restart }, request) => {
    await training.startVirtual(request.name);
    restart();
    return DONE;
  }),
  "end-virtual": row(nothing, async ({ training, restart }) => {
    await training.endVirtual();
    restart();
    return DONE;
  }),
  solutions: row(v.object({ problem }), async ({ training }, request) => {
    const id = withSolutions(training, request.problem);
    const [solutions, editorial] = await Promise.all([
      training.published.solutions(id),
      training.published.editorial(id),
    ]);
    return { type: "solutions", solutions, editorial };
  }),
  solution: row(v.object({ problem, id: text(500) }), async ({ training }, request) => {
    const id = withSolutions(training, request.problem);
    const isListed = (await training.published.solutions(id)).some((solution) => solution.id === request.id);
    const files = isListed ? await training.published.files(id, request.id) : undefined;
    if (files === undefined) throw unknownSubmission();
    return sourceReply(files);
  }),
};

export type TrainingOperations = {
  readonly [Name in keyof typeof OWN_OPERATIONS]: {
    readonly request: v.InferInput<(typeof OWN_OPERATIONS)[Name]["request"]>;
    readonly reply: Awaited<ReturnType<(typeof OWN_OPERATIONS)[Name]["run"]>>;
  };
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
