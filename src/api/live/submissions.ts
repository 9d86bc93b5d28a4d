/**
 * Handlers for submissions: submit, test, follow, inspect, dispute, print and upsolve.
 *
 * `guest` is the contestant whose browser has called, or null for the node's owner. `askMachine` sends a command to the
 * node's state machine, and `explain` adds the network's trouble to a reply about a delay. A practice submission is
 * judged on this node, and never reaches the log. A fingerprint recognizes a request that is sent twice.
 */
import { disputesOf, submissionOf, submissionsOf } from "../../../sessions/index.ts";
import { validateChallenge } from "../../../protocol/ledger/disputes/challenges.ts";
import { refused } from "../client/errors.ts";
import { sendToEditors } from "../handlers/editor.ts";
import { exportTests } from "../handlers/export-tests.ts";
import { askMachine, assertOnline, problemId, startedContest } from "../handlers/machine.ts";
import { readTestFiles } from "../handlers/test-files.ts";
import { undeliveredAt } from "../handlers/undelivered.ts";
import { requestPrint } from "../handlers/printing.ts";
import { languagesOf, renderPage } from "../handlers/problem-page.ts";
import { proofOf } from "../handlers/proof.ts";
import { sourceOf } from "../handlers/source.ts";
import { obtainReport } from "../handlers/missing-report.ts";
import { allWithStoredDetails, withStoredDetails } from "../handlers/stored-details.ts";
import type { TestDetailReply } from "../handlers/test-detail.ts";
import { traceOf } from "../handlers/trace.ts";
import { ownTestDetail, watchLocal } from "../handlers/upsolving.ts";
import { fingerprintOf } from "../../../protocol/model/fingerprint.ts";
import { GUEST_LIST_MAX } from "../operations/requests.ts";
import type { Handlers } from "../operations/router.ts";
import type { SUBMISSION_OPERATIONS } from "../operations/submissions.ts";
import type { Context, Hosting } from "./context.ts";

/** With these refusals, a verdict cannot be disputed at all. `no-jury` means that no dispute panel can be formed. */
const PERMANENT_REFUSALS: ReadonlySet<string> = new Set(["no-jury", "not-deterministic", "finalized"]);

export const SUBMISSION_HANDLERS: Handlers<typeof SUBMISSION_OPERATIONS, Context & Partial<Hosting>> = {
  submit: async (context, request) => {
    const { practice } = context.node;
    const id = problemId(context.node, request.problem);
    const fingerprint = fingerprintOf({ ...request, problem: id });
    // The contest may have ended since the first attempt.
    const isRepeat = fingerprint !== undefined && context.state.outbox.fingerprints.has(fingerprint);
    const isPractice =
      (practice.judgesAlone ?? practice.areTestsReleased)() && context.node.problemNamed(id) !== undefined;
    if (isRepeat || !isPractice) {
      if (!isRepeat) assertOnline(context.node);
      return await askMachine<"submitted">(context, { type: "submit", ...request, problem: id, fingerprint });
    }

    const files = [{ filename: request.filename, source: request.source }, ...request.companions];
    const submission = await practice.submissions.submit(id, request.language, files, context.state.now, fingerprint);
    return { type: "submitted", submission };
  },
  try: async ({ node, signal, emit }, request) => {
    const { evaluating, queued } = node.status();
    emit({ type: "try-progress", phase: evaluating + queued > 0 ? "waiting" : "compiling", done: 0, total: 0 });
    return await node.testRun(request, { signal, onProgress: emit });
  },
  "try-files": async ({ node, signal }, { run, inputFile, answerFile }) =>
    await node.testRun(
      { ...run, ...(await readTestFiles(inputFile, answerFile)) },
      { signal, onProgress: () => undefined },
    ),
  undelivered: (context) => ({ type: "undelivered", ...undeliveredAt(context) }),
  submissions: async ({ node, state, guest, explain }, request) => {
    const submitter = guest ?? request.of;
    const count = guest === null ? request.countMax : Math.min(request.countMax, GUEST_LIST_MAX);
    const local = submitter === node.id ? node.practice.submissions.views() : [];
    const inContest = await allWithStoredDetails(node, state, submissionsOf(state, submitter, count));
    return explain({ type: "submissions", submissions: [...local, ...inContest].slice(0, count) });
  },
  submission: async ({ node, state, guest, explain }, request) => {
    const local = guest === null ? node.practice.submissions.view(request.submission) : undefined;
    const submission = local ?? submissionOf(state, request.submission);
    if (submission === undefined)
      throw refused({
        type: "failed",
        code: "unknown-submission",
        reason: "this node does not know that submission",
      });
    if (guest !== null) await obtainReport(node, state, submission.submission);
    return explain({ type: "submission", submission: await withStoredDetails(node, state, submission) });
  },
  watch: async (context, request) => {
    const local = context.node.practice.submissions;
    const view = local.view(request.submission);
    if (view === undefined) {
      const reply = await askMachine<"submission">(context, { type: "watch", ...request });
      return { ...reply, submission: await withStoredDetails(context.node, context.node.state, reply.submission) };
    }
    const emit = (submission: typeof view): void => context.emit({ type: "submission", submission });
    return { type: "submission", submission: await watchLocal(local, view, context.signal, emit) };
  },
  source: async ({ node }, { submission }) => await sourceOf(node, submission, null),
  proof: async ({ node, state }, { submission }) => ({ type: "proof", proof: await proofOf(node, state, submission) }),
  trace: async ({ node }, { submission }) => ({ type: "trace", trace: await traceOf(node, submission) }),
  dispute: async (context, request) => await askMachine<"disputed">(context, { type: "dispute", ...request }),
  disputes: ({ state }) => ({ type: "disputes", ...disputesOf(state, startedContest(state)) }),
  disputable: ({ node, guest }, { submission }) => {
    const ledger = node.state.live?.ledger;
    const attempt = ledger?.submissions.get(submission)?.verdict?.statement.attempt ?? 1;

    // A made-up dispute shows whether the log would refuse a real one.
    const challenge = { id: submission, signer: guest ?? node.id, submission, attempt, reason: "", result: null };
    const fault = ledger && validateChallenge(ledger, challenge);
    return { type: "disputable", isPossible: !PERMANENT_REFUSALS.has(fault ?? "") };
  },
  print: async ({ node }, request) => ({ type: "printing", id: await requestPrint(node, request) }),
  practice: ({ node }) => ({
    type: "practice",
    testsReleased: node.practice.areTestsReleased(),
    virtual: null,
  }),
  "test-detail": async (context, { submission, test, explain }) => {
    const { node, guest, signal, queueRun } = context;
    const run = async (): Promise<TestDetailReply> =>
      await ownTestDetail(node, submission, test, signal, explain, guest);
    return await (queueRun?.(run) ?? run());
  },
  "export-tests": async ({ node, signal }, { problem, directory }) => ({
    type: "exported-tests",
    tests: await exportTests(node, problemId(node, problem), directory, signal),
  }),
  "open-in-editor": async ({ node }, { problem: name, url }) => {
    const id = problemId(node, name);
    const page = await renderPage(await node.statement(id), languagesOf(node, id));
    const request = { page, contest: node.manifest()?.name ?? "", url };
    return { type: "opened-in-editor", editors: await sendToEditors(request, node.settings.editorPorts) };
  },
};
