/** Handles local commands for disputes. */
import {
  DISPUTE_KIND,
  DISPUTE_REASON_CHARACTERS_MAX,
  type Hash,
  requestIdOf,
  type NodeId,
} from "../../protocol/model/index.ts";
import { submitRequest } from "../administration/requests.ts";
import type { AdministrationReply } from "../administration/commands.ts";
import { displayNameOf } from "../../protocol/ledger/clusters/history.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { Live, Machine } from "../state.ts";
import { isHidden } from "../submissions/view.ts";
import type { DisputeCommand, DisputeReply, DisputeView } from "./commands.ts";
import { signDispute } from "./challenge.ts";
import { type DisputeFailed, disputeFailed } from "./faults.ts";
import { validateChallenge, openChallenge } from "../../protocol/ledger/disputes/challenges.ts";
import { DISPUTES_LOST_MAX, type Heard, type Hearing } from "../../protocol/ledger/disputes/state.ts";
import { readableVerdict } from "../secrecy/readable.ts";
import { hasRoomForRequest } from "../unlogged/set.ts";

type Reply = (body: DisputeReply | AdministrationReply | DisputeFailed, final: boolean) => void;

export function onDisputeCommand(m: Machine, request: string, command: DisputeCommand, reply: Reply): void {
  const { live } = m;
  if (live === null) reply(disputeFailed("not-joined"), true);
  else if (command.type === "disputes") {
    reply({ type: "disputes", ...disputesOf(m, live) }, true);
  } else dispute(m, live, request, command, reply);
}

function dispute(
  m: Machine,
  live: Live,
  request: string,
  { submission, reason }: Extract<DisputeCommand, { readonly type: "dispute" }>,
  reply: Reply,
): void {
  if (reason.length > DISPUTE_REASON_CHARACTERS_MAX) {
    reply(disputeFailed("too-long"), true);
    return;
  }
  const attempt = live.ledger.submissions.get(submission)?.verdict?.statement.attempt ?? 1;
  const message = signDispute(m, submission, attempt, reason.toWellFormed());
  const challenge = openChallenge(message);
  const isFull = !hasRoomForRequest(m, "person") && !m.requests.has(requestIdOf(message));
  const waiting = [...m.requests.values()].filter(({ message }) => message.kind === DISPUTE_KIND).length;
  const isSpent = waiting > 0 && waiting >= disputesLeft(live.ledger, m.self);
  const room = isFull ? "too-many" : isSpent ? "spent" : undefined;
  const fault = challenge === undefined ? "unknown-submission" : (validateChallenge(live.ledger, challenge) ?? room);
  if (fault !== undefined) reply(disputeFailed(fault), true);
  else reply({ type: "sent", id: submitRequest(m, message, request) }, false);
}

export function disputesLeft({ disputes }: Ledger, node: NodeId): number {
  const open = [...disputes.open.values()].filter(({ by }) => by === node).length;
  return Math.max(0, DISPUTES_LOST_MAX - open - (disputes.lost.get(node) ?? 0));
}

export function disputesOf(
  m: Machine,
  live: Live,
): { readonly disputes: readonly DisputeView[]; readonly left: number } {
  const { heard, open } = live.ledger.disputes;
  const disputes = [
    ...heard.filter((each) => !isHiddenCorrection(m, live, each)).map((each) => viewOfHeard(m, live, each)),
    ...[...open.values()].map((each) => viewOf(m, live, each)),
  ];
  return { disputes, left: disputesLeft(live.ledger, m.self) };
}

/** That there was a correction says something about a frozen verdict. */
function isHiddenCorrection(m: Machine, { ledger }: Live, { submission, confirmedBy, by }: Heard): boolean {
  const logged = ledger.submissions.get(submission);
  return confirmedBy !== undefined && by === null && logged !== undefined && isHidden(m, logged);
}

function viewOf(m: Machine, live: Live, hearing: Hearing): DisputeView {
  const { submission, by, reason, dissents, at, jury: disputePanel, before } = hearing;
  return {
    ...about(live.ledger, submission.id, by),
    reason,
    dissenters: [...dissents.keys()],
    openedAt: at,
    state: disputePanel === null ? "waiting" : "hearing",
    jury: disputePanel?.members ?? [],
    quorum: disputePanel?.quorum ?? 0,
    endedAt: null,
    before: isHidden(m, submission) ? null : readableVerdict(m, submission, before).statement.verdict,
    after: null,
    liars: [],
  };
}

function viewOfHeard(m: Machine, live: Live, heard: Heard): DisputeView {
  const { by, reason, dissenters, openedAt, at, outcome, before, after, liars, confirmedBy } = heard;
  const submission = live.ledger.submissions.get(heard.submission);
  const hidden = submission !== undefined && isHidden(m, submission);
  const read = (verdict: Heard["before"]) =>
    (submission === undefined ? verdict : readableVerdict(m, submission, verdict)).statement.verdict;
  return {
    ...about(live.ledger, heard.submission, by),
    reason,
    dissenters,
    openedAt,
    state: hidden ? "hearing" : outcome,
    jury: submission?.assignments[(after?.statement.attempt ?? 0) - 1]?.jury ?? [],
    quorum: 0,
    endedAt: at,
    before: hidden ? null : read(before),
    after: hidden ? null : read(after ?? before),
    liars,
    ...(confirmedBy === undefined ? {} : { confirmedBy, liarNames: liars.map((node) => nameOf(live.ledger, node)) }),
  };
}

function about(ledger: Ledger, id: Hash, by: NodeId | null) {
  const submission = ledger.submissions.get(id);
  const submitter = submission?.submitter ?? ("" as NodeId);
  return {
    submission: id,
    submitter,
    displayName: nameOf(ledger, submitter),
    problem: submission?.problem ?? "",
    by,
    byName: by === null ? null : nameOf(ledger, by),
  };
}

function nameOf(ledger: Ledger, node: NodeId): string {
  return displayNameOf(ledger.maps, node) ?? "";
}
