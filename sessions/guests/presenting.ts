/**
 * A host presents its guests' messages to the contest (guests.md, "Guests"). A guest signs them in her browser: a
 * submission, a question, a dispute, or the start of her own time. The host stores the message before it acknowledges
 * it, and resends it until the log has it, like one of its own. If two hosts present the same message, it counts once.
 * A guest with a team's login signs with that login too, which is the countersignature.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 *
 * The lobby stands in for the ledger before the start. The outbox holds the submissions that have no verdict yet.
 * Questions, disputes and starts are called requests, and `m.requests` has those that are not logged yet. `faulty`
 * makes the error reply for a code.
 */
import {
  DISPUTE_KIND,
  decodeBody,
  type Hash,
  requestIdOf,
  type NodeId,
  QUESTION_KIND,
  type SignedMessage,
  SUBMISSION_KIND,
  submissionIdOf,
  verifyMessage,
} from "../../protocol/model/index.ts";
import { verifySubmission } from "../../protocol/model/submission-header.ts";
import { validateQuestion } from "../../protocol/ledger/administration/questions.ts";
import { nodeOf } from "../../protocol/ledger/clusters/mandates.ts";
import { validateChallenge, openChallenge } from "../../protocol/ledger/disputes/challenges.ts";
import { faulty } from "../administration/faults.ts";
import { submitRequest } from "../administration/requests.ts";
import type { CommandFailure, ParticipantReply } from "../commands.ts";
import { disputeFailed } from "../disputes/faults.ts";
import { presentEarly } from "../lobby/commands.ts";
import { lobbyLedger } from "../lobby/ledger.ts";
import type { Live, Machine } from "../state.ts";
import { keepSubmission, notStartedMessage } from "../submissions/outbox.ts";
import { validateNewSubmission } from "../submissions/preflight.ts";
import { reply } from "../submissions/watches.ts";
import { isCountersigned, isCurrentLogin, LOGIN_RESET } from "../../protocol/ledger/administration/teams.ts";
import { loggedStart, validateStartMessage } from "../../protocol/ledger/administration/windows.ts";
import { START_KIND } from "../../protocol/model/messages/jury.ts";
import { addWaitingCommand, unloggedOf } from "../unlogged/set.ts";
import { hasRoomFor } from "./capacity.ts";

/** The limit on one guest's submissions without a verdict. */
const GUEST_SUBMISSIONS_MAX = 32;
/** Limits on unlogged questions and disputes: per guest and per host. */
const GUEST_REQUESTS_MAX = 4;
const REQUESTS_MAX = 1_000;

type Failed = Extract<ParticipantReply, { readonly type: "failed" }>;

function failed(code: CommandFailure, reason: string): Failed {
  return { type: "failed", code, reason };
}

/**
 * Replies to the driver's `request`. A submission gets `submitted` once it is stored. Any other message gets `sent`
 * once it is stored, and its final reply when the log has it.
 */
export function presentForGuest(m: Machine, request: string, message: SignedMessage): void {
  const respond = (body: ParticipantReply, final: boolean): void => reply(m, request, body, final);
  const { live } = m;

  // Before the start, only questions are taken.
  if (live === null && message.kind === QUESTION_KIND && lobbyLedger(m) !== undefined) {
    if (verifyMessage(m.config.verifier, m.contest, message)) return presentEarly(m, request, message, respond);
    return respond(failed("not-a-guest", "this message was not signed by the guest it names"), true);
  }
  if (live === null) return respond(failed("not-joined", notStartedMessage(m)), true);

  // The signer must be a registered guest, and the signature must be hers.
  if (!live.ledger.maps.guests.has(message.signer))
    return respond(failed("not-registered", "this key does not belong to a guest of this contest"), true);
  // Under overload, a refusal must cost less than verifying a signature.
  const isOverloaded =
    message.kind === SUBMISSION_KIND && !hasRoomFor(m, message) && !isKnown(m, live, submissionIdOf(message));
  if (isOverloaded) return respond(failed("host-busy", "this host is busy with other submissions"), true);
  // This verifier caches its answers, which helps if this node also leads and gets the message again in a moment.
  if (!verifySubmission(live.rules.verifier, m.contest, message))
    return respond(failed("not-a-guest", "this message was not signed by the guest it names"), true);

  if (message.kind === SUBMISSION_KIND) return respond(submitForGuest(m, live, message), true);
  if (message.kind !== QUESTION_KIND && message.kind !== DISPUTE_KIND && message.kind !== START_KIND)
    return respond(failed("not-a-guest", "guests can only start, submit, ask and dispute"), true);

  // A request may be logged already, be waiting for the log, or be new. Only a new one is checked.
  const missedReply = replyIfLogged(live, message, m.now);
  if (missedReply !== undefined) return respond(missedReply, true);
  const id = requestIdOf(message);
  const waiting = m.requests.get(id);
  const fault = waiting === undefined ? validateRequest(m, live, message) : undefined;
  if (fault !== undefined) return respond(fault, true);
  // A reloaded page may send the same request again.
  if (waiting === undefined) submitRequest(m, message, request);
  else addWaitingCommand(waiting, request);
  respond({ type: "sent", id }, false);
}

/** Checks and stores a guest's submission. One that is already known gets the same reply again. */
function submitForGuest(m: Machine, live: Live, message: SignedMessage): ParticipantReply {
  const body = decodeBody(SUBMISSION_KIND, message.body);
  if (body === undefined) return failed("not-a-guest", "this is no submission");
  const submission = submissionIdOf(message);
  if (isKnown(m, live, submission)) return { type: "submitted", submission };

  // After the organizer has reset a team's password, a browser that signed in with the old one can no longer submit.
  if (
    !isCurrentLogin(live.ledger, message.signer, body.login?.key) ||
    !isCountersigned(m.config.verifier, live.ledger, message)
  )
    return failed("login-reset", LOGIN_RESET);

  const failure = validateNewSubmission(m, live, body, message.signer);
  if (failure !== undefined) return { type: "failed", ...failure };
  if (m.outbox.of(message.signer).size >= GUEST_SUBMISSIONS_MAX)
    return failed("outbox-full", `${GUEST_SUBMISSIONS_MAX} submissions are already waiting for their verdicts`);
  keepSubmission(m, submission, message, body);
  return { type: "submitted", submission };
}

function isKnown({ outbox }: Machine, { ledger }: Live, submission: Hash): boolean {
  return outbox.has(submission) || ledger.submissions.has(submission);
}

/** If the request is already logged, returns the reply that the guest missed. */
function replyIfLogged({ ledger }: Live, message: SignedMessage, now: number): ParticipantReply | undefined {
  const id: Hash = requestIdOf(message);
  const at = message.kind === START_KIND ? loggedStart(ledger.administration.timeline, message, now) : undefined;
  if (at !== undefined) return { type: "started", id, at };
  if (!ledger.administration.requests.has(id)) return undefined;
  const question = ledger.administration.questions.get(id);
  if (question !== undefined) return { type: "asked", id, at: question.at };
  return { type: "sent", id };
}

/** The error reply for a start, a question or a dispute, or undefined if it can be sent. */
function validateRequest(m: Machine, live: Live, message: SignedMessage): ParticipantReply | undefined {
  const { signer, kind } = message;
  if (isFull(m, signer)) return faulty(live.ledger, "too-many", m.now);
  if (!isCountersigned(m.config.verifier, live.ledger, message))
    return failed("not-a-guest", "this message is malformed or wrongly countersigned");
  if (kind === START_KIND) {
    const fault = validateStartMessage(live.ledger, message, m.now);
    if (fault !== undefined) return faulty(live.ledger, fault, m.now);
    // A start opens the team's individual window, which would run out unused at a host without the problems' keys.
    // A team's own node is exempt, because it asks for the problems once the start is logged.
    if (m.problemKeys !== null || nodeOf(live.ledger, signer) === m.self) return undefined;
    // A sage has the keys, and holds them back only until it is sure of the time.
    if (m.secrets.rootKeys.size > 0)
      return failed(
        "not-started",
        "the problems are not open yet, so your time has not started; try again in a moment",
      );
    return failed("not-started", "this host cannot show you the problems; start at the organizer's address");
  }

  if (kind === QUESTION_KIND) {
    const body = decodeBody(QUESTION_KIND, message.body);
    const fault = body === undefined ? "unknown-question" : validateQuestion(live.ledger, signer, body);
    return fault === undefined ? undefined : faulty(live.ledger, fault, m.now);
  }

  // What remains is a dispute, whose body is called a challenge.
  const challenge = openChallenge(message);
  const fault = challenge === undefined ? "unknown-submission" : validateChallenge(live.ledger, challenge);
  return fault === undefined ? undefined : disputeFailed(fault);
}

function isFull(m: Machine, guest: NodeId): boolean {
  return (
    unloggedOf(m, "request", guest).length >= GUEST_REQUESTS_MAX || unloggedOf(m, "request").length >= REQUESTS_MAX
  );
}
