/** Turns signed messages into facts. The caller checks the signatures. */
import { type Action, decodeBody, ORDER_KIND, requestIdOf, type SignedMessage } from "../model/index.ts";
import { idOfHeader, openHeader } from "../model/messages/evaluation.ts";
import { FINDINGS_KIND, STAMP_KIND } from "../model/messages/facts.ts";
import { START_KIND } from "../model/messages/jury.ts";
import type { Decision, FindingsFact, StampFact, StartFact, SubmissionFact } from "./facts.ts";

/** A sage gives these automatically, and gives them again if a fork loses them. They belong to the log. */
const ROUTINE: ReadonlySet<Action["type"]> = new Set([
  "final-tests",
  "missing-sources",
  "open-verdicts",
  "switch-sandbox",
]);

export function isDecision({ type }: Pick<Action, "type">): boolean {
  return !ROUTINE.has(type);
}

export function decisionIn(message: SignedMessage): Decision | undefined {
  const order = message.kind === ORDER_KIND ? decodeBody(ORDER_KIND, message.body) : undefined;
  if (order?.decision === undefined || !isDecision(order.action)) return undefined;
  const { at, action, decision } = order;
  return { type: "decision", id: requestIdOf(message), by: message.signer, at, action, ...decision };
}

export function stampIn(message: SignedMessage): StampFact | undefined {
  const stamp = message.kind === STAMP_KIND ? decodeBody(STAMP_KIND, message.body) : undefined;
  return stamp && { type: "stamp", id: requestIdOf(message), by: message.signer, ...stamp };
}

export function findingsIn(message: SignedMessage): FindingsFact | undefined {
  const findings = message.kind === FINDINGS_KIND ? decodeBody(FINDINGS_KIND, message.body) : undefined;
  return findings && { type: "findings", id: requestIdOf(message), ...findings };
}

export function startIn(message: SignedMessage): StartFact | undefined {
  const start = message.kind === START_KIND ? decodeBody(START_KIND, message.body) : undefined;
  if (start === undefined) return undefined;
  const { at: signedAt, login, startsAt } = start;
  const fact = { id: requestIdOf(message), team: message.signer, signedAt, login: login?.key };
  return { type: "start", ...fact, ...(startsAt !== undefined && { startsAt }) };
}

export function submissionIn(header: SignedMessage): SubmissionFact | undefined {
  const body = openHeader(header);
  if (body === undefined) return undefined;
  const { problem, at: signedAt, login, previous } = body;
  const fact = { id: idOfHeader(header), team: header.signer, problem, signedAt, login: login?.key };
  return { type: "submission", ...fact, ...(previous && { previous }) };
}

/** Whether it is a stamp, a decision or a part of a finalization. */
export function isOrganizersFact(message: SignedMessage): boolean {
  return message.kind === STAMP_KIND || message.kind === FINDINGS_KIND || decisionIn(message) !== undefined;
}
