/** Folding participants' questions. */
import {
  type Block,
  codec,
  decodeBody,
  type EntryOf,
  type Hash,
  type Instant,
  type NodeId,
  ORDER_BYTES_MAX,
  type Question,
  question as questionShape,
  QUESTION_KIND,
  requestIdOf,
  rule,
  type SignedMessage,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { takesPart } from "../clusters/history.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import { REQUESTS_MAX, type LoggedQuestion, QUESTIONS_OPEN_MAX } from "./state.ts";
import { isCountersigned, isCurrentLogin } from "./teams.ts";

export type QuestionError =
  | "not-in-roster"
  | "unknown-question"
  | "unknown-problem"
  | "finalized"
  | "too-many"
  | "too-many-prints"
  | "needs-protocol-7"
  | "login-reset"
  | "disqualified";

/** A question that takes longer to reach the log is shown with the time at which it was asked. */
const DELIVERY_MS = 15_000;

export function openQuestion(message: SignedMessage): Question | undefined {
  return message.kind === QUESTION_KIND ? codec.decode(questionShape, message.body, ORDER_BYTES_MAX) : undefined;
}

export const validateQuestion = rule(
  (
    ledger: Ledger,
    asker: NodeId,
    question: Pick<Question, "problem" | "again" | "login" | "print"> & Partial<Pick<Question, "at">>,
    id?: Hash,
  ): QuestionError | undefined => {
    const { administration, basis, maps } = ledger;
    if (!takesPart(maps, asker)) return "not-in-roster";
    // It was answered on the other side of a fork, and everyone may need that answer, whatever became of the team.
    if (id !== undefined && ledger.facts.earlyAnswers.has(id)) return undefined;
    if (administration.disqualified.has(asker)) return "disqualified";
    if (!isCurrentLogin(ledger, asker, question.login?.key)) return "login-reset";
    // A question from a room that was cut off is kept, even if the contest has been finalized meanwhile.
    const wasInTime = (question.at ?? Infinity) < (administration.finalized?.at ?? 0);
    if (administration.finalized !== null && !wasInTime) return "finalized";
    const { problem, print } = question;
    if (problem !== null && !basis.manifest.problems.some((each) => each.id === problem)) return "unknown-problem";
    if (administration.requests.size >= REQUESTS_MAX) return "too-many";
    if (question.again !== null) return isToBeResealed(ledger, asker, question.again) ? undefined : "unknown-question";
    const open = [...administration.questions.values()].filter(
      (each) => each.asker === asker && each.answers.length === 0 && each.print === print,
    ).length;
    if (open < QUESTIONS_OPEN_MAX) return undefined;
    return print === true ? "too-many-prints" : "too-many";
  },
);

/** Once for each transfer, so that one question cannot fill the log. */
function isToBeResealed({ administration }: Ledger, asker: NodeId, id: Hash): boolean {
  const known = administration.questions.get(id);
  return known?.asker === asker && known.answers.length === 0 && known.resealed < administration.seats.chain.length;
}

export function applyQuestion(
  ledger: Ledger,
  { message }: EntryOf<"question">,
  block: Block,
  verifier: Verifier,
): LedgerChange {
  const body = openQuestion(message);
  if (body === undefined) return { type: "void", entry: "question", fault: "malformed" };
  const id = requestIdOf(message);
  if (ledger.administration.requests.has(id)) return { type: "void", entry: "question", fault: "duplicate" };
  const fault = validateQuestion(ledger, message.signer, body, id);
  if (fault !== undefined) return { type: "void", entry: "question", fault };
  if (!verifyMessage(verifier, ledger.basis.contest, message) || !isCountersigned(verifier, ledger, message))
    return { type: "void", entry: "question", fault: "forged" };
  const isCarried = body.at < block.at - DELIVERY_MS;
  return recordQuestion(ledger, message, body, isCarried ? body.at : block.at);
}

/** A question from before the start is logged after every transfer of that time, including those that came after it. */
export const transfersKnownTo = rule(({ basis, administration: { seats } }: Ledger, { at }: Question): number => {
  if (at >= basis.startsAt) return seats.chain.length;
  return seats.chain.filter(({ body }) => (decodeBody("authority", body)?.at ?? 0) <= at).length;
});

export function recordQuestion(ledger: Ledger, message: SignedMessage, body: Question, at: number): LedgerChange {
  const id = requestIdOf(message);
  const { problem, content, again } = body;
  const known = again === null ? undefined : ledger.administration.questions.get(again);
  ledger.administration.requests.add(id);
  if (known !== undefined) {
    known.content = content;
    known.resealed = ledger.administration.seats.chain.length;
    return { type: "resealed", request: id };
  }
  const question: LoggedQuestion = {
    id,
    asker: message.signer,
    at: at as Instant,
    problem,
    ...(body.print && { print: true }),
    content,
    resealed: transfersKnownTo(ledger, body),
    answers: [],
  };
  ledger.administration.questions.set(id, question);
  return { type: "asked", question };
}
