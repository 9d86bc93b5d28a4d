/** Questions and admin commands before there is a log. A command takes effect as soon as it is stored. */
import { readersOf } from "../../protocol/ledger/administration/authority.ts";
import { validateAdminCommand } from "../../protocol/ledger/administration/orders.ts";
import { openQuestion, validateQuestion } from "../../protocol/ledger/administration/questions.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import {
  type Action,
  type NodeId,
  ORDER_KIND,
  type Question,
  QUESTION_KIND,
  requestIdOf,
  type SignedMessage,
} from "../../protocol/model/index.ts";
import type { AdministrationReply } from "../administration/commands.ts";
import { type Failed, failed, faulty } from "../administration/faults.ts";
import { letterFor, signAdminCommand, signQuestion } from "../administration/requests.ts";
import type { Machine } from "../state.ts";
import { announceFacts, sendQuestion } from "./exchange.ts";
import { hasRoomFor, keepInLobby } from "./facts.ts";
import { lobbyLedger } from "./ledger.ts";

type Reply = (body: AdministrationReply | Failed, final: boolean) => void;

const NOT_REGISTERED = "only registered contestants can request clarifications; organizers post announcements";

/** The caller has checked this node's authority. */
export function decideEarly(m: Machine, ledger: Ledger, action: Action): AdministrationReply | Failed {
  if (action.type === "schedule" && action.startsAt < m.now) return failed("too-short", "that start is in the past");
  const fault = hasRoomFor(m, ORDER_KIND) ? validateAdminCommand(ledger, action, m.now) : "too-many";
  if (fault !== undefined) return faulty(ledger, fault, m.now, action.type);
  const message = signAdminCommand(m, action);
  const id = requestIdOf(message);
  keepInLobby(m, message);
  announceFacts(m, action.type === "answer" && action.toAll ? [id, action.question] : [id]);
  return { type: "ordered", id, at: m.now, action: action.type };
}

export function askEarly(m: Machine, request: string, problem: string | null, text: string, reply: Reply): void {
  const admission = m.joining.withdrawal === null ? m.joining.admission : null;
  const checked = ledgerForAsker(m, m.self, admission, { problem, again: null });
  if ("type" in checked) return reply(checked, true);
  const message = signQuestion(m, problem, letterFor(m, readersOf(checked), text));
  reply({ type: "sent", id: requestIdOf(message) }, false);
  sendQuestion(m, message, request);
}

/** A guest's question, whose signature the caller has checked. */
export function presentEarly(m: Machine, request: string, message: SignedMessage, reply: Reply): void {
  const question = openQuestion(message);
  if (question === undefined) return reply(failed("unknown-question", "this is not a question"), true);
  const id = requestIdOf(message);
  const admission = m.guests.admissions.get(message.signer) ?? null;
  // A reloaded page may send the same question again.
  const checked = m.lobby.facts.has(id) ? undefined : ledgerForAsker(m, message.signer, admission, question);
  if (checked !== undefined && "type" in checked) return reply(checked, true);
  reply({ type: "sent", id }, false);
  sendQuestion(m, message, request);
}

/** The lobby's ledger with the author in it, or why the question cannot be asked. */
function ledgerForAsker(
  m: Machine,
  asker: NodeId,
  admission: SignedMessage | null,
  question: Pick<Question, "problem" | "again">,
): Ledger | Failed {
  if (admission !== null) keepInLobby(m, admission);
  const ledger = lobbyLedger(m);
  if (admission === null || ledger === undefined) return failed("not-a-member", NOT_REGISTERED);
  const fault = hasRoomFor(m, QUESTION_KIND) ? validateQuestion(ledger, asker, question) : "too-many";
  return fault === undefined ? ledger : faulty(ledger, fault, m.now);
}
