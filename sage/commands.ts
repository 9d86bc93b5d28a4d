/**
 * The commands that a sage takes from its own node, and its replies.
 *
 * `s` is the sage's state. A sage can transfer its seat to another machine, or reclaim it from one that is lost.
 *
 * An admission is a sage's signed record that a node or a guest has registered. To enroll a team is to admit it on the
 * organizer's word. A sage "listens" while it waits to hear of a member list that may exist already.
 */
import { type Admission, divisionAmong } from "../protocol/model/messages/registration.ts";
import { type Instant, type NodeId, unreachable } from "../protocol/model/index.ts";
import type { SageCommand, SageReply } from "./types.ts";
import { hasParticipants } from "./opening.ts";
import { askForAdmissions, isEnrolled, ban, enroll, newcomerRefusal } from "./registration.ts";
import { reservationRefusal, reserveNames } from "./reserved-names.ts";
import { followMemberList, openContest } from "./member-list-agreement.ts";
import { giveBack, NO_AUTHORITY, reclaim, transfer } from "./authority.ts";
import { scheduleContest, scheduleOpening } from "./schedule.ts";
import { isListening, isSage, everybodyOf, type Sage } from "./state.ts";

export function onCommand(s: Sage, command: SageCommand): SageReply {
  switch (command.type) {
    case "open-contest":
      return openByCommand(s, command.inMs);
    case "registrations":
      return { type: "registrations", registrations: registrationsOf(s, command.nodes) };
    case "guest-waiting":
      s.guestSeenAt = s.now;
      return { type: "done" };
    case "offer-divisions":
      s.divisionChoices = command.choices;
      return { type: "done" };
    case "reserve-names":
      reserveNames(s, command.names);
      return { type: "done" };
    case "follow-member-list":
      followMemberList(s, command.certificate);
      scheduleContest(s);
      return { type: "done" };
    case "transfer":
      return transfer(s, command.to, command.addresses, command.accepts);
    case "give-back":
      return giveBack(s, command.seat, command.addresses, command.accepts);
    case "reclaim":
      return takeOwnSeatBack(s, command);
    case "check-newcomer": {
      if (!isSage(s)) return NO_AUTHORITY;
      const { displayName, node } = command;
      const refusal = newcomerRefusal(s, displayName, node) ?? reservationRefusal(s, displayName, node);
      return refusal === undefined ? { type: "done" } : { type: "newcomer-refused", ...refusal };
    }
    case "enroll":
      if (!isSage(s)) return NO_AUTHORITY;
      enroll(s, command.teams);
      return { type: "done" };
    case "ban":
      if (!isSage(s)) return NO_AUTHORITY;
      if (ban(s, command.node, command.reason)) return { type: "done" };
      return { type: "failed", code: "unknown-node", reason: "no such node is registered" };
    default:
      return unreachable(command);
  }
}

/** Closes the registration, and starts the contest in `inMs`, or after the configured lead if that is null. */
function openByCommand(s: Sage, inMs: number | null): SageReply {
  if (!isSage(s)) return NO_AUTHORITY;
  if (s.closed) return { type: "failed", code: "already-open", reason: "the contest is already open or opening" };
  if (!hasParticipants(s))
    return {
      type: "failed",
      code: "nobody-registered",
      reason:
        everybodyOf(s) === 0
          ? "nobody has registered yet"
          : "only guests are registered, and no machine can judge them",
    };
  if (isListening(s))
    return {
      type: "failed",
      code: "opening",
      reason: "this sage is still checking whether the contest is already open; try again in a few seconds",
    };

  openContest(s, inMs);
  return { type: "opening" };
}

/** Reclaims the seat, and then resumes a holder's work: it asks for the admissions and sets its timers. */
function takeOwnSeatBack(
  s: Sage,
  { addresses, head, accepts }: Extract<SageCommand, { readonly type: "reclaim" }>,
): SageReply {
  const reply = reclaim(s, addresses, head, accepts);
  if (reply.type !== "transferred") return reply;
  askForAdmissions(s);
  scheduleOpening(s);
  scheduleContest(s);
  return reply;
}

/** An admission has no field for the division, so the choice travels in its `region`. */
function chosenDivisionOf(s: Sage, admission: Admission): { readonly division?: string } {
  const { region } = admission;
  const division = isEnrolled(admission) || region === "" ? undefined : divisionAmong(s.divisionChoices, region);
  return division === undefined ? {} : { division };
}

function registrationsOf(
  s: Sage,
  nodes?: readonly NodeId[],
): Extract<SageReply, { readonly type: "registrations" }>["registrations"] {
  const admitted = nodes?.flatMap((node) => s.admitted.get(node) ?? []) ?? [...s.admitted.values()];
  return admitted.map(({ admission, message }) => ({
    node: admission.node,
    displayName: admission.displayName,
    role: admission.role,
    ...(admission.role === "guest" || admission.region === "" ? {} : { region: admission.region }),
    ...(admission.team === undefined ? {} : { team: admission.team }),
    ...(isEnrolled(admission) && { isFromRoster: true }),
    ...(admission.unofficial && { unofficial: true }),
    ...chosenDivisionOf(s, admission),
    at: admission.at as Instant,
    admittedBy: message.signer,
    removed: s.removed.has(admission.node),
    reason: s.removed.get(admission.node)?.removal.reason ?? null,
  }));
}
