/**
 * What a contestant's node prints: announcements and the contestant's own events. Leaders, votes and other people's
 * submissions appear only with `--verbose` and in the log.
 *
 * A *notice* is an event that the node reports. A submission has `claimedAt` if it arrived long after the time at which
 * its author sent it.
 */
import type { AdministrationReply, Notice, QuestionView, SubmissionView } from "../../../sessions/index.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import type { NodeNotice } from "../../../src/node/runtime/index.ts";
import { noticeLine } from "../notices.ts";
import { printable, styled, verdictText, withQuote } from "../output.ts";
import { changeText } from "../result-check.ts";
import { askNode, type NodeNames, type ConsoleNode } from "./names.ts";
import { hinted } from "../command-scope.ts";

type Clarifications = Extract<AdministrationReply, { readonly type: "clarifications" }>;

/** Notices that everyone sees unchanged. */
const PUBLIC_NOTICES: ReadonlySet<string> = new Set([
  "registration-rejected",
  "name-refused",
  "roster-superseded",
  "final-tests-withheld",
  "disk-changed",
  "battery-changed",
  "load-changed",
  "clock-changed",
  "problem-replaced",
  "review-needed",
]);

type NoticeOf<Type extends Notice["type"]> = Extract<Notice, { readonly type: Type }>;
type Line = string | undefined | Promise<string | undefined>;
type Lines = {
  readonly [Type in Notice["type"]]?: (node: ConsoleNode, names: NodeNames, notice: NoticeOf<Type>) => Line;
};

/** Shows a notice only to organizers, because a contestant can do nothing about it. */
function forOrganizers(node: ConsoleNode, names: NodeNames, notice: Notice): Line {
  return (node.organizing?.isOrganizer ?? node.status().role === "sage") ? noticeLine(notice, names) : undefined;
}

const LINE_BY_NOTICE: Lines = {
  "authority-passed": (node, names, notice) =>
    notice.standby === undefined ? noticeLine(notice, names) : forOrganizers(node, names, notice),
  "false-recovery": forOrganizers,
  "submission-delayed": async (node, names, notice) => {
    const ownLine = `your submission ${notice.submission.slice(0, 8)} arrived late; the organizers can count it from when you sent it`;
    const line = forOrganizers(node, names, notice);
    if (line !== undefined || notice.submitter !== node.id) return line;
    return (await ownSubmission(node, notice.submission))?.claimedAt === undefined
      ? undefined
      : styled("yellow", ownLine);
  },
  registered: (_node, _names, { name, registered }) =>
    `registered for ${printable(name)} (${registered} so far, not counting guests)`,
  "submission-accepted": (node, names, { submitter, problem }) =>
    submitter === node.id ? queuedLine(names, problem) : undefined,
  "submission-waits": (_node, names, notice) => noticeLine(notice, names),
  "submission-refused": (_node, names, notice) => noticeLine(notice, names),
  "verdict-settled": async (node, names, notice) => {
    if (notice.submitter !== node.id) return undefined;
    return verdictLine(names, notice, (await ownSubmission(node, notice.submission))?.claimedAt);
  },
  "dead-letter": (node, names, { submitter, problem }) =>
    submitter === node.id ? deadLetterLine(names, problem) : undefined,
  rejudged: async (node, names, notice) =>
    (await ownSubmission(node, notice.submission)) ? noticeLine(notice, names) : undefined,
  "verdict-overridden": juryChangeLine,
  "submission-retimed": juryChangeLine,
  "dispute-heard": async (node, names, notice) => {
    if (notice.outcome !== "overturned") return undefined;
    const isConcerned = node.status().role === "sage" || (await ownSubmission(node, notice.submission));
    return isConcerned ? noticeLine(notice, names) : undefined;
  },
  "notice-posted": (_node, names, { problem, text }) =>
    styled("bold", `announcement${problem === null ? "" : ` about ${names.problem(problem)}`}: ${printable(text)}`),
  "question-asked": questionLines,
  "question-answered": questionLines,
};

/** The line for a notice, or undefined if it does not concern this contestant. */
export async function personalLine(
  node: ConsoleNode,
  names: NodeNames,
  notice: NodeNotice,
): Promise<string | undefined> {
  if (PUBLIC_NOTICES.has(notice.type)) return noticeLine(notice as Parameters<typeof noticeLine>[0], names);
  const line = LINE_BY_NOTICE[notice.type as Notice["type"]] as
    | ((node: ConsoleNode, names: NodeNames, notice: NodeNotice) => Line)
    | undefined;
  return await line?.(node, names, notice);
}

export function queuedLine(names: NodeNames, problem: string): string {
  return `${names.problem(problem)}: in queue`;
}

export function verdictLine(
  names: NodeNames,
  { submission, problem, verdict }: Pick<NoticeOf<"verdict-settled">, "submission" | "problem" | "verdict">,
  claimedAt?: number,
): string {
  const detailsHint = styled("dim", hinted(`  (dikast submissions ${submission.slice(0, 8)})`));
  const tests = verdict === "AC" ? names.provisionalTests(problem) : undefined;
  const result = tests === undefined ? verdictText(verdict) : styled("green", `${tests} passed`);
  const claim =
    claimedAt === undefined
      ? ""
      : "\n  it arrived late; if that changes your result, the organizers decide which time counts";
  return `${names.problem(problem)}: ${result}${detailsHint}${claim}`;
}

export function deadLetterLine(names: NodeNames, problem: string): string {
  return styled("magenta", `${names.problem(problem)}: could not be judged yet; the organizers have been notified`);
}

/** The submission, if this node's user made it. */
async function ownSubmission(node: ConsoleNode, submission: Hash): Promise<SubmissionView | undefined> {
  const reply = await askNode<{ readonly submission?: SubmissionView }>(node, {
    type: "submission",
    submission,
  } as { readonly type: string });
  return reply?.submission?.submitter === node.id ? reply.submission : undefined;
}

async function juryChangeLine(
  node: ConsoleNode,
  names: NodeNames,
  { type, submission }: NoticeOf<"verdict-overridden" | "submission-retimed">,
): Promise<string | undefined> {
  const view = await ownSubmission(node, submission);
  if (view === undefined) return undefined;
  const { verdict, override, dismissed } = view;
  if (type === "submission-retimed" || dismissed !== undefined || verdict === null) return changeLine(names, view);
  const reason = override === undefined ? "" : `: ${printable(override.reason)}`;
  return `${names.problem(view.problem)}: the jury changed submission ${submission.slice(0, 8)} to ${verdictText(verdict)}${reason}`;
}

/** The submissions whose time each console has reported as moved, so that it can say when one moves back. */
const reportedMoves = new WeakMap<NodeNames, Set<Hash>>();

/** Says how the jury has changed a submission, such as by moving its time. Undefined if there is nothing to say. */
export function changeLine(names: NodeNames, view: SubmissionView): string | undefined {
  const moved = reportedMoves.get(names) ?? new Set<Hash>();
  if (view.movedMs !== undefined) reportedMoves.set(names, moved.add(view.submission));
  const isBack = view.movedMs === undefined && view.receivedAt !== null && moved.delete(view.submission);

  const change = changeText(view) ?? (isBack ? "it counts at its original time again" : undefined);
  return (
    change && styled("yellow", `${names.problem(view.problem)}, submission ${view.submission.slice(0, 8)}: ${change}`)
  );
}

/** Includes the text for those who may read it: the author, the organizers, and everyone for a public answer. */
async function questionLines(
  node: ConsoleNode,
  names: NodeNames,
  notice: Extract<Notice, { readonly type: "question-asked" | "question-answered" }>,
): Promise<string | undefined> {
  const reply = await askNode<Clarifications>(node, { type: "clarifications" });
  const question = reply?.questions?.find(({ id }) => id === notice.question);
  if (question === undefined) return undefined;

  if (notice.type === "question-answered") return answerLine(question, question.answers.at(-1), names, node.id);
  if (question.asker === node.id) return sentLine(question, names);
  // Only the organizers can read an open question. A node that joins late also hears of those that were answered.
  if (question.text === null || question.answers.length > 0) return undefined;
  return questionText(question, names, node.id) + hinted(`\n  dikast clarify answer ${question.id.slice(0, 8)} "…"`);
}

export function sentLine(question: QuestionView, names: NodeNames): string {
  return `${questionText(question, names, question.asker)} (sent to the organizers)`;
}

/** Undefined if `reader` cannot decrypt the answer. */
export function answerLine(
  question: QuestionView,
  answer: QuestionView["answers"][number] | undefined,
  names: NodeNames,
  reader: string,
): string | undefined {
  if (answer?.text == null) return undefined;
  const asked = questionText(question, names, reader);
  return `${asked}\n  ${styled("bold", `answer${answer.toAll ? " to all" : ""}: ${printable(answer.text)}`)}`;
}

function questionText(question: QuestionView, names: NodeNames, reader: string): string {
  const text = question.text ?? question.answers.findLast(({ asked }) => asked !== null)?.asked ?? null;
  const about = question.problem === null ? "" : ` about ${names.problem(question.problem)}`;
  const asks = question.asker === reader ? "you asked" : `${printable(question.displayName)} asks`;
  // A public answer need not reveal the question or its author.
  return text === null ? `a question${about}` : withQuote(`${asks}${about}:`, text);
}
