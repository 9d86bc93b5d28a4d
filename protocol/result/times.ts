/** When a submission or a start counts: at its earliest believed stamp. */
import { type Hash, type NodeId, rule, type Rulebook } from "../model/index.ts";
import type { StampItem } from "../model/messages/facts.ts";
import { type Authority, hasAuthority } from "./authority.ts";
import { type ActionOf, actionInForce, type Decided } from "./decisions.ts";
import type { CouncilStamp, StampFact, TeamFact } from "./facts.ts";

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
 * - vouched: only a council says so, and it has not told an organizer's machine otherwise. That includes a true time at
 *   which only that council took the contest to be open.
 * - locked-out: only a machine that has lost its authority says so, and the team's own time agrees.
 * - council: no organizer's machine has stamped it yet, so the time is provisional.
 * - accepted: the organizer has accepted the time that the team claims.
 */
export type TimeSource = "organizer" | "vouched" | "locked-out" | "council" | "accepted";

export interface BelievedTime {
  readonly at: number;
  readonly source: TimeSource;
  /** For a vouched or a locked-out time: the stamp that brought it. */
  readonly stamp?: StampHeader;
  /** The signer of a believed stamp took the contest to be open. */
  readonly wasOpen: boolean;
}

interface Context extends Stamps {
  readonly rulebook: Rulebook<"ledger">;
  readonly finalBeforeUpgrade: ReadonlySet<Hash>;
  readonly authority: Authority;
  readonly decided: Decided;
}

/** Undefined while the fact has no stamp at all. */
export function believedTime(context: Context, fact: TeamFact): BelievedTime | undefined {
  const stamped = withAgreedTime(context, fact, stampedTime(context, fact));
  const accepted = actionInForce(context.decided, "accept-time", fact.id);
  if (accepted === undefined || (stamped !== undefined && stamped.at <= accepted.at)) return stamped;
  return { at: accepted.at, source: "accepted", wasOpen: stamped?.wasOpen ?? false };
}

function stampedTime(context: Context, fact: TeamFact): BelievedTime | undefined {
  const { decided } = context;
  const marks = countedMarks(context, fact).map((mark) => corrected(decided, mark));
  const councilStamps = context.councilStamps.get(fact.id) ?? [];
  if (marks.length === 0) {
    if (councilStamps.length === 0) return undefined;
    const at = Math.min(...councilStamps.map((each) => notBeforeOwnTime(fact, each.at)));
    return { at, source: "council", wasOpen: councilStamps.some(({ isOpen }) => isOpen) };
  }

  const seenAt = Math.min(...marks.map((mark) => mark.at));
  let at = seenAt;
  let isSeenOpen = false;
  const open: Vouched[] = [];
  const early: Vouched[] = [];
  for (const councilStamp of councilStamps) {
    const claimed = notBeforeOwnTime(fact, councilStamp.at, seenAt);
    if (claimed >= seenAt - COUNCIL_LEAD_MS) at = Math.min(at, claimed);
  }
  for (const mark of marks) {
    const claimed = Math.min(mark.at, notBeforeOwnTime(fact, mark.councilAt ?? mark.at, seenAt));
    const isBelieved = isVouched(mark) && !decided.rejections.some((each) => rejects(each, mark, claimed, marks));
    if (claimed >= seenAt - COUNCIL_LEAD_MS) at = Math.min(at, claimed);
    else if (isBelieved) early.push({ at: claimed, stamp: mark.stamp });
    else {
      if (isVouched(mark)) at = Math.min(at, rejectedTime(fact, claimed, seenAt));
      // The flag speaks of the council's time, so it falls with it.
      continue;
    }
    if (mark.open !== true) continue;
    if (isBelieved) open.push({ at: claimed, stamp: mark.stamp });
    else if (mark.vouched !== true && mark.stamp.outage === undefined) isSeenOpen = true;
  }
  const wasOpen = isSeenOpen || open.length > 0;
  const [earliest] = early.sort(compareVouched);
  if (earliest !== undefined && earliest.at < at) return { ...earliest, source: "vouched", wasOpen };
  // Suppose that the organizer ends the contest at 10:30, and a council pretends not to have heard of that. It logs a
  // solution at 10:45 and shows it at once. The time is true, but only that council says that the contest was open.
  const stamp = isSeenOpen ? undefined : open.sort(compareVouched)[0]?.stamp;
  return stamp === undefined ? { at, source: "organizer", wasOpen } : { at, source: "vouched", stamp, wasOpen };
}

interface Vouched {
  readonly at: number;
  readonly stamp: StampHeader;
}

function compareVouched(a: Vouched, b: Vouched): number {
  return a.at - b.at || compareStamps(a.stamp, b.stamp);
}

function compareStamps(a: StampHeader, b: StampHeader): number {
  return `${a.by}/${a.id}` < `${b.by}/${b.id}` ? -1 : 1;
}

/** If the team's own time and a receipt agree, the submission counts then, until a person rejects that. */
export const withAgreedTime = rule(
  (context: Context, fact: TeamFact, time: BelievedTime | undefined): BelievedTime | undefined => {
    if (context.finalBeforeUpgrade.has(fact.id)) return time;
    const isBeforeOwn = time?.source === "organizer" && time.at < fact.signedAt - COUNCIL_LEAD_MS;
    if (isBeforeOwn && fact.type === "submission") return againstSlowClock(context, fact) ?? time;
    const receipt = lockedOutReceipt(context, fact);
    if (receipt === undefined || receipt.at >= (time?.at ?? Number.POSITIVE_INFINITY)) return time;
    // The thief's flag is ignored, or a removed machine's extension would still count for its own room.
    const wasOpen = time?.wasOpen ?? false;
    const isTimely = time?.source === "organizer" && receipt.at >= firstSeenAt(context, fact) - COUNCIL_LEAD_MS;
    return isTimely ? { ...time, at: receipt.at } : { ...receipt, source: "locked-out", wasOpen };
  },
);

export function agrees({ signedAt }: TeamFact, at: number): boolean {
  return Math.abs(at - signedAt) <= COUNCIL_LEAD_MS;
}

function countedMarks({ marks, authority }: Context, { id }: TeamFact): readonly Mark[] {
  return marks.get(id)?.filter(({ stamp }) => hasAuthority(authority, stamp)) ?? [];
}

function firstSeenAt(context: Context, fact: TeamFact): number {
  return Math.min(...countedMarks(context, fact).map((mark) => corrected(context.decided, mark).at));
}

/**
 * The team and the council agree on 10:00:08, and the sage says that it had the submission at 10:00:00. Its clock is
 * behind, or else both have lied to make a wrong attempt count later. So their time is marked.
 */
function againstSlowClock(context: Context, fact: TeamFact): BelievedTime | undefined {
  const { decided } = context;
  const councilStamps = context.councilStamps.get(fact.id) ?? [];
  const councilAt = Math.min(...councilStamps.map(({ at }) => at));
  const marks = countedMarks(context, fact).toSorted((a, b) => compareStamps(a.stamp, b.stamp));
  const [first] = marks;
  // A correction is a person's word on that time.
  if (first === undefined || !agrees(fact, councilAt) || marks.some((mark) => corrected(decided, mark) !== mark))
    return undefined;
  const at = Math.max(councilAt, fact.signedAt);
  if (decided.rejections.some((each) => covers(each, at))) return undefined;
  return { at, source: "vouched", stamp: first.stamp, wasOpen: marks.some(({ open }) => open === true) };
}

/**
 * A machine that is locked out may have run a room in good faith, whose teams hold its receipts. Their submissions
 * count only within their windows, so its receipt for a start counts too, however long the team had waited for it.
 */
function lockedOutReceipt({ marks, authority, decided }: Context, fact: TeamFact): Vouched | undefined {
  if (authority.departures.size === 0) return undefined;
  const receipts = (marks.get(fact.id) ?? []).flatMap((mark) => {
    const { stamp, at, councilAt = at } = corrected(decided, mark);
    if (hasAuthority(authority, stamp) || !(fact.type === "start" || agrees(fact, councilAt))) return [];
    const receipt = { at: Math.max(councilAt, fact.signedAt), stamp };
    const isRejected = decided.rejections.some((each) =>
      each.lockedOut === true ? each.machine === stamp.by : isVouched(mark) && rejects(each, mark, receipt.at, [mark]),
    );
    return isRejected ? [] : [receipt];
  });
  return receipts.sort(compareVouched)[0];
}

/**
 * A submission keeps the five seconds that any council is believed about. Suppose that Ann sends a draft during the
 * outage and her solution just before its end, and the sage finds both at 10:40. The council's 10:39:58 stands for the
 * solution, so the draft must not move to 10:40, where it would be her last submission.
 *
 * Moving a start to the end of the outage would reward its team with a second window.
 */
function rejectedTime({ type, signedAt }: TeamFact, councilAt: number, seenAt: number): number {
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

/** Whether the mark passes on a council's word. A stamp of protocol 7 says so by naming an outage around that time. */
export function isVouched({ vouched, stamp: { outage }, councilAt }: Mark): boolean {
  if (vouched === true) return true;
  return outage !== undefined && councilAt !== undefined && outage.from <= councilAt && councilAt <= outage.until;
}

type Rejection = ActionOf<"reject-outage">;

export function covers({ from, until, lockedOut }: Rejection, at: number): boolean {
  return lockedOut !== true && until !== undefined && from <= at && at <= until;
}

/**
 * A rejection of protocol 7 has no period of its own. After a power cut, the laptop and its standby both name the same
 * council's stamp, and rejecting either outage is enough.
 */
export function rejects(rejection: Rejection, mark: Mark, at: number, ofSameFact: readonly Mark[]): boolean {
  if (covers(rejection, at)) return true;
  const isNamed = ({ stamp }: Mark): boolean =>
    stamp.by === rejection.machine && stamp.outage?.from === rejection.from && isVouched({ ...mark, stamp });
  return rejection.lockedOut !== true && mark.vouched !== true && ofSameFact.some(isNamed);
}

/** A machine with a wrong clock was also wrong about whether the contest was open. */
function corrected({ clockCorrections }: Decided, mark: Mark): Mark {
  const { stamp, at, councilAt, vouched } = mark;
  const correction = clockCorrections.findLast((each) => isCorrected(each, stamp.by, at));
  if (correction === undefined || correction.byMs === 0) return mark;
  return {
    stamp,
    at: at + correction.byMs,
    ...(councilAt !== undefined && { councilAt }),
    ...(vouched && { vouched }),
  };
}

function isCorrected({ machine, from, until }: Decided["clockCorrections"][number], by: NodeId, at: number): boolean {
  return machine === by && from <= at && at <= until;
}
