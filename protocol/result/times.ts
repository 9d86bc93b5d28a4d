/** When a submission or a start counts: at its earliest believed stamp. */
import type { Hash, NodeId } from "../model/index.ts";
import type { StampItem } from "../model/messages/facts.ts";
import { type Authority, hasAuthority } from "./authority.ts";
import { actionInForce, type Decided } from "./decisions.ts";
import { type CouncilStamp, outageKey, type StampFact, type TeamFact } from "./facts.ts";

/** A council's stamp is believed if an organizer's machine had the fact this soon afterwards. */
export const COUNCIL_LEAD_MS = 5000;

export type StampHeader = Omit<StampFact, "items">;

/** What one stamp of an organizer's machine says about one fact. */
export interface Mark extends Omit<StampItem, "fact"> {
  readonly stamp: StampHeader;
}

export interface Stamps {
  readonly marks: Map<Hash, readonly Mark[]>;
  readonly councilStamps: Map<Hash, readonly CouncilStamp[]>;
}

/**
 * - organizer: an organizer's machine had it at that time, or at most five seconds later.
 * - outage: only a council says so, and an outage of an organizer's machine names its stamp. That includes a true time
 *   at which only that council took the contest to be open.
 * - council: no organizer's machine has stamped it yet, so the time is provisional.
 * - accepted: the organizer has accepted the time that the team claims.
 */
export type TimeSource = "organizer" | "outage" | "council" | "accepted";

export interface BelievedTime {
  readonly at: number;
  readonly source: TimeSource;
  /** The key of the outage, if that is the source. */
  readonly outage?: string;
  /** The signer of a believed stamp took the contest to be open. */
  readonly wasOpen: boolean;
}

interface Context extends Stamps {
  readonly authority: Authority;
  readonly decided: Decided;
}

/** Undefined while the fact has no stamp at all. */
export function believedTime(context: Context, fact: TeamFact): BelievedTime | undefined {
  const stamped = stampedTime(context, fact);
  const accepted = actionInForce(context.decided, "accept-time", fact.id);
  if (accepted === undefined || (stamped !== undefined && stamped.at <= accepted.at)) return stamped;
  return { at: accepted.at, source: "accepted", wasOpen: stamped?.wasOpen ?? false };
}

function stampedTime(context: Context, fact: TeamFact): BelievedTime | undefined {
  const { decided } = context;
  const marks = (context.marks.get(fact.id) ?? [])
    .filter(({ stamp }) => hasAuthority(context.authority, stamp))
    .map((mark) => corrected(decided, mark));
  const councilStamps = context.councilStamps.get(fact.id) ?? [];
  if (marks.length === 0) {
    if (councilStamps.length === 0) return undefined;
    const at = Math.min(...councilStamps.map((each) => notBeforeOwnTime(fact, each.at)));
    return { at, source: "council", wasOpen: councilStamps.some(({ isOpen }) => isOpen) };
  }

  const seenAt = Math.min(...marks.map((mark) => mark.at));
  let at = seenAt;
  let isSeenOpen = false;
  const openIn: string[] = [];
  const inOutages: { readonly at: number; readonly outage: string }[] = [];
  for (const councilStamp of councilStamps) {
    const claimed = notBeforeOwnTime(fact, councilStamp.at, seenAt);
    if (claimed >= seenAt - COUNCIL_LEAD_MS) at = Math.min(at, claimed);
  }
  for (const mark of marks) {
    const claimed = Math.min(mark.at, notBeforeOwnTime(fact, mark.councilAt ?? mark.at, seenAt));
    const outage = outageNaming(decided, mark, marks);
    if (claimed >= seenAt - COUNCIL_LEAD_MS) at = Math.min(at, claimed);
    else if (outage !== undefined) inOutages.push({ at: claimed, outage });
    else {
      if (isInOutage(mark)) at = Math.min(at, timeInRejectedOutage(fact, claimed, seenAt));
      // The flag speaks of the council's time, so it falls with it.
      continue;
    }
    if (mark.open !== true) continue;
    if (mark.stamp.outage === undefined) isSeenOpen = true;
    else if (outage !== undefined) openIn.push(outage);
  }
  const wasOpen = isSeenOpen || openIn.length > 0;
  const [earliest] = inOutages.sort((a, b) => a.at - b.at || (a.outage < b.outage ? -1 : 1));
  if (earliest !== undefined && earliest.at < at) return { ...earliest, source: "outage", wasOpen };
  // Suppose that the organizer ends the contest at 10:30, and a council pretends not to have heard of that. It logs a
  // solution at 10:45 and shows it at once. The time is true, but only that council says that the contest was open.
  const [outage] = isSeenOpen ? [] : openIn.sort();
  return outage === undefined ? { at, source: "organizer", wasOpen } : { at, source: "outage", outage, wasOpen };
}

/**
 * A submission keeps the five seconds that any council is believed about. Suppose that Ann sends a draft during the
 * outage and her solution just before its end, and the sage finds both at 10:40. The council's 10:39:58 stands for the
 * solution, so the draft must not move to 10:40, where it would be her last submission.
 *
 * Moving a start to the end of the outage would reward its team with a second window.
 */
function timeInRejectedOutage({ type, signedAt }: TeamFact, councilAt: number, seenAt: number): number {
  if (type === "submission") return seenAt - COUNCIL_LEAD_MS;
  return signedAt > seenAt ? councilAt : Math.max(councilAt, signedAt);
}

/**
 * A council's stamp cannot be earlier than the team's own time. Suppose that Ann submits a draft at 10:00 and her
 * solution at 10:30, and the last submission counts. Three dishonest council members could otherwise stamp the solution
 * at 9:50, and Ann would be scored on her draft.
 *
 * A start is different, because a later time helps the team. It would sign tomorrow's date and read the problems now.
 * The own time of a submission is ignored too if an organizer's machine had it long before that.
 */
export function notBeforeOwnTime(fact: TeamFact, at: number, seenAt = Number.POSITIVE_INFINITY): number {
  return fact.type === "submission" && fact.signedAt <= seenAt + COUNCIL_LEAD_MS ? Math.max(at, fact.signedAt) : at;
}

export function isInOutage({ stamp: { outage }, councilAt }: Mark): boolean {
  return outage !== undefined && councilAt !== undefined && outage.from <= councilAt && councilAt <= outage.until;
}

/**
 * Undefined if the mark names its time in no outage, or the organizer has rejected that time. After a power cut, the
 * laptop and its standby both name the same council's stamp, and rejecting either outage must be enough.
 */
function outageNaming(decided: Decided, mark: Mark, ofSameFact: readonly Mark[]): string | undefined {
  const { by, outage } = mark.stamp;
  if (outage === undefined || !isInOutage(mark)) return undefined;
  const isRefused = ofSameFact.some(({ stamp }) => isRejected(decided, stamp) && isInOutage({ ...mark, stamp }));
  return isRefused ? undefined : outageKey(by, outage.from);
}

function isRejected(decided: Decided, { by, outage }: StampHeader): boolean {
  return outage !== undefined && actionInForce(decided, "reject-outage", outageKey(by, outage.from))?.out === true;
}

/** A machine with a wrong clock was also wrong about whether the contest was open. */
function corrected({ clockCorrections }: Decided, mark: Mark): Mark {
  const { stamp, at, councilAt } = mark;
  const correction = clockCorrections.findLast((each) => isCorrected(each, stamp.by, at));
  if (correction === undefined || correction.byMs === 0) return mark;
  return { stamp, at: at + correction.byMs, ...(councilAt !== undefined && { councilAt }) };
}

function isCorrected({ machine, from, until }: Decided["clockCorrections"][number], by: NodeId, at: number): boolean {
  return machine === by && from <= at && at <= until;
}
