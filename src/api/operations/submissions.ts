/** Operations on submissions: submit, test, follow, inspect, dispute and print. */
import * as v from "valibot";
import { disputesOf, submissionOf, submissionsOf } from "../../../sessions/index.ts";
import { validateChallenge } from "../../ledger/disputes/challenges.ts";
import { refused } from "../client/errors.ts";
import {
  askMachine,
  assertOnline,
  type MachineReply,
  problemId,
  type Sent,
  startedContest,
} from "../handlers/machine.ts";
import { requestPrint } from "../handlers/printing.ts";
import { proofOf } from "../handlers/proof.ts";
import { sourceOf } from "../handlers/source.ts";
import { traceOf } from "../handlers/trace.ts";
import { watchLocal } from "../handlers/upsolving.ts";
import type { TryProgress } from "../views/index.ts";
import { type Context, operation } from "./operation.ts";
import { GUEST_LIST_MAX, submissionsRequest, submitRequest, tryRequest } from "./requests.ts";
import { anyText, hash, nothing, ofSubmission } from "./schemas.ts";

const NEVER_HEARD: ReadonlySet<string> = new Set(["no-jury", "not-deterministic", "finalized"]);

export const SUBMISSION_OPERATIONS = {
  submit: operation({
    request: submitRequest,
    allow: ["owner"],
    when: "always",
    team: "signs",
    run: async (context, request): Promise<MachineReply<"submitted">> => {
      const { practice } = context.node;
      const id = problemId(context.node, request.problem);
      if (
        practice === undefined ||
        !(practice.judgesAlone ?? practice.areTestsReleased)() ||
        context.node.problemNamed(id) === undefined
      ) {
        assertOnline(context.node);
        return await askMachine<"submitted">(context, { type: "submit", ...request, problem: id });
      }
      const files = [{ filename: request.filename, source: request.source }, ...request.companions];
      const submission = await practice.submissions.submit(id, request.language, files, context.state.now);
      return { type: "submitted", submission };
    },
  }),
  /** Runs a program in this node's sandbox without submitting it. */
  try: operation({
    request: tryRequest,
    allow: ["owner"],
    when: "always",
    team: "if-sealed",
    run: async ({ node, signal, emit }: Context<TryProgress>, request) => {
      const { evaluating, queued } = node.status();
      emit({ type: "try-progress", phase: evaluating + queued > 0 ? "waiting" : "compiling", done: 0, total: 0 });
      return await node.tryProgram(request, { signal, onNews: emit });
    },
  }),
  /** Lists submissions, newest first: those of the node `of`, or everyone's. Guests get only their own. */
  submissions: operation({
    request: submissionsRequest,
    allow: ["owner", "guest"],
    when: "always",
    invalidatedBy: ["caught-up", "contest-changed", "freeze-changed"],
    run: ({ node, state, guest, explain }, request): MachineReply<"submissions"> => {
      const of = guest ?? request.of;
      const count = guest === null ? request.countMax : Math.min(request.countMax, GUEST_LIST_MAX);
      const local = of === node.id ? (node.practice?.submissions.views() ?? []) : [];
      return explain({
        type: "submissions",
        submissions: [...local, ...submissionsOf(state, of, count)].slice(0, count),
      });
    },
  }),
  submission: operation({
    request: ofSubmission,
    allow: ["owner", "guest"],
    when: "window-open",
    run: ({ node, state, guest, explain }, request): MachineReply<"submission"> => {
      const local = guest === null ? node.practice?.submissions.view(request.submission) : undefined;
      const submission = local ?? submissionOf(state, request.submission);
      if (submission === undefined)
        throw refused({
          type: "failed",
          code: "unknown-submission",
          reason: "this node does not know that submission",
        });
      return explain({ type: "submission", submission });
    },
  }),
  /** Reports every change of a submission, and replies when it has a verdict. */
  watch: operation({
    request: ofSubmission,
    allow: ["socket"],
    when: "always",
    team: "signs",
    run: async (context: Context<MachineReply<"submission">>, request): Promise<MachineReply<"submission">> => {
      const local = context.node.practice?.submissions;
      const view = local?.view(request.submission);
      if (local === undefined || view === undefined)
        return await askMachine<"submission">(context, { type: "watch", ...request });
      const emit = (submission: typeof view): void => context.emit({ type: "submission", submission });
      return { type: "submission", submission: await watchLocal(local, view, context.signal, emit) };
    },
  }),
  /** The files of one of the caller's submissions. Organizers can read any source that their node has collected. */
  source: operation({
    request: ofSubmission,
    allow: ["owner"],
    when: "always",
    team: "signs",
    run: async ({ node }, { submission }) => await sourceOf(node, submission, null),
  }),
  proof: operation({
    request: ofSubmission,
    allow: ["owner", "guest"],
    when: "window-open",
    run: async ({ node, state }, { submission }) => ({ type: "proof", proof: await proofOf(node, state, submission) }),
  }),
  trace: operation({
    request: ofSubmission,
    allow: ["owner"],
    when: "online",
    run: async ({ node }, { submission }) => ({ type: "trace", trace: await traceOf(node, submission) }),
  }),
  dispute: operation({
    request: v.object({ submission: hash, reason: v.optional(anyText, "") }),
    allow: ["owner"],
    when: "online",
    team: "signs",
    run: async (context: Context<Sent>, request) =>
      await askMachine<"disputed">(context, { type: "dispute", ...request }),
  }),
  disputes: operation({
    request: nothing,
    allow: ["owner", "guest"],
    when: "window-open",
    invalidatedBy: ["disputed", "jury-drawn", "dispute-heard"],
    run: ({ state }): MachineReply<"disputes"> => ({ type: "disputes", ...disputesOf(state, startedContest(state)) }),
  }),
  /** Whether a panel could be drawn to hear the caller's dispute of this verdict. */
  disputable: operation({
    request: ofSubmission,
    allow: ["owner", "guest"],
    when: "always",
    run: ({ node, guest }, { submission }) => {
      const ledger = node.state.live?.ledger;
      const attempt = ledger?.submissions.get(submission)?.verdict?.statement.attempt ?? 1;
      const challenge = { id: submission, signer: guest ?? node.id, submission, attempt, reason: "", result: null };
      const fault = ledger && validateChallenge(ledger, challenge);
      return { type: "disputable", isPossible: !NEVER_HEARD.has(fault ?? "") };
    },
  }),
  /** Asks the organizers to print a text or one of the caller's submissions. */
  print: operation({
    request: v.object({ title: anyText, submission: v.optional(hash), text: v.optional(anyText) }),
    allow: ["owner"],
    when: "online",
    team: "signs",
    run: async ({ node }, request) => ({ type: "printing", id: await requestPrint(node, request) }),
  }),
};
