/**
 * What a sage signs about the facts that it sees: submissions, and teams' starts (docs/internals/results.md). A stamp
 * says when its signer had a fact. The council stamps facts too. A mark is a sage's logged stamp on one fact, and the
 * book holds all logged facts and stamps.
 *
 * A sage stamps each fact with its own time. If it sees one late, it passes the council's time on as that council's
 * word, but never one before the council's last answer that lacked the fact (`answers.ts`).
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 *
 * An attestation is a stamp on a single fact, which the submitter gets at once (`isSingle`). In a stamp, `at` is when
 * this machine had the fact, and `councilAt` is the council's earlier time that it confirms. `COUNCIL_LEAD_MS` is how
 * far a council's time may honestly precede the moment at which the sage sees the fact.
 */
import type { FactBook } from "../../protocol/ledger/facts/state.ts";
import type { Hash, NodeId } from "../../protocol/model/index.ts";
import { hasAuthority } from "../../protocol/result/authority.ts";
import type { TeamFact } from "../../protocol/result/facts.ts";
import { isOpenFor, withWindows } from "../../protocol/result/outcomes.ts";
import { COUNCIL_LEAD_MS, type Mark, notBeforeOwnTime } from "../../protocol/result/times.ts";
import { knownDecisions } from "../administration/deciding.ts";
import { mayAdministerSoon } from "../administration/entitled.ts";
import { isTimeSuspect } from "../clock/doubt.ts";
import { completeUpload } from "../submissions/uploads.ts";
import type { Live, Machine } from "../state.ts";
import { adoptingCouncil, type CouncilsWord, lastAnswerLacking } from "./answers.ts";
import { IN_FLIGHT_MS } from "./outages.ts";
import { sightedAtOf } from "./sightings.ts";
import { addItem } from "./signing.ts";
import { isBeingStamped } from "./state.ts";

/** The facts of this contest, if this machine is one that stamps them. */
export function bookToStamp(m: Machine, live: Live): FactBook | undefined {
  return mayAdministerSoon(m, live, m.self) ? live.ledger.facts : undefined;
}

/** A machine that has lost data or doubts its clock waits, because a stamp with a wrong time cannot be taken back. */
export function mayStampNow(m: Machine): boolean {
  return m.repair === null && !isTimeSuspect(m);
}

/** Stamps a fact that has reached this machine before the log has it. */
export function stampArrival(m: Machine, live: Live, fact: TeamFact, at: number): void {
  const book = bookToStamp(m, live);
  if (book === undefined || !mayStampNow(m) || ownStampTimes(m, book, fact.id) !== undefined) return;
  stamp(m, book, fact, { at });
}

/** Called when the log gets a council's stamp. If this machine cannot vouch for it now, `stampLate` takes it up. */
export function stampLogged(m: Machine, live: Live, id: Hash): void {
  const book = bookToStamp(m, live);
  if (book === undefined) return;
  // While this machine catches up, a time that looks recent may be an old lie, which the next blocks will show.
  const isCatchingUp = m.stamping.contact.outage?.until === null && !isDatedNow(m, book, id);
  if (isCatchingUp || !mayStampNow(m) || !stampIfTimely(m, live, book, id, latestTimesIn(live)))
    m.stamping.late.add(id);
}

/** Whether no council has dated the fact in the future, by this machine's clock. */
function isDatedNow({ now }: Machine, { result }: FactBook, id: Hash): boolean {
  return (result.councilStamps.get(id) ?? []).every(({ at }) => at <= now + COUNCIL_LEAD_MS);
}

/**
 * Stamps a fact, and confirms the council's time if that is at most a little before this machine knew of it. Returns
 * false if a council has given it an earlier time.
 */
function stampIfTimely(m: Machine, live: Live, book: FactBook, id: Hash, latestTimeOf: LatestTimes): boolean {
  const { ledger } = live;
  const fact = book.result.teamFacts.get(id);
  if (fact === undefined) return true;

  // Find the earliest time at which this machine had the fact.
  const { seats } = ledger.administration;
  const councilStamps = book.result.councilStamps.get(id) ?? [];
  // A council of the organizer's machines with this one on it cannot have been out of its sight.
  const witnessed = councilStamps.filter(
    ({ council }) => council.includes(m.self) && council.every((node) => seats.wasSage(node)),
  );
  // A lost laptop's attestation counts only until that laptop is locked out, unless its successor repeats it.
  const attestations = countedMarks(book, id).filter(({ stamp }) => stamp.isSingle === true);
  const previous = ownStampTimes(m, book, id);
  const arrivedAt = fact.type === "submission" ? completeUpload(m, live, fact) : m.now;
  const hadAt = Math.min(arrivedAt, previous?.at ?? m.now, ...[...witnessed, ...attestations].map(({ at }) => at));
  const latestAt = latestTimeOf(fact);

  // Compare the councils' times with it.
  const times = councilStamps.map(({ at }) => Math.min(at, latestAt));
  const seenAt = withSighting(m, live, id, hadAt, times);
  // Confirm the earliest time that is close enough to this machine's own. `stampLate` looks at earlier ones.
  const councilAt = Math.min(seenAt, ...times.filter((at) => at >= seenAt - COUNCIL_LEAD_MS));
  const isTimely = times.every((at) => at >= councilAt);
  // A second stamp is needed only to confirm an earlier time than the first one did.
  const needsStamp = previous === undefined ? isTimely : councilAt < previous.earliest;
  if (needsStamp) stamp(m, book, fact, { at: seenAt, councilAt });
  return isTimely;
}

/**
 * When this machine first knew of a fact that it has had since `hadAt`. If it heard the fact's id earlier, which is a
 * sighting, that counts instead, but only as far back as the council's time.
 */
function withSighting(m: Machine, live: Live, id: Hash, hadAt: number, times: readonly number[]): number {
  const sightedAt = sightedAtOf(m, live, id);
  const councilAt = Math.min(...times);
  if (sightedAt === undefined || councilAt >= hadAt - COUNCIL_LEAD_MS) return hadAt;
  return Math.min(hadAt, Math.max(sightedAt, councilAt));
}

/** Stamps what came late, or came while this machine could not stamp. Call this when it has caught up. */
export function stampLate(m: Machine, live: Live, book: FactBook): void {
  const { stamping } = m;
  const unstamped = [...book.result.unstamped].filter((id) => !isBeingStamped(stamping, id));
  const latestTimeOf = latestTimesIn(live);
  const dueIds = new Set([...stamping.late, ...unstamped]);
  stamping.late.clear();

  for (const id of dueIds) {
    const fact = book.result.teamFacts.get(id);
    if (fact === undefined || stampIfTimely(m, live, book, id, latestTimeOf)) continue;
    const latestAt = latestTimeOf(fact);
    const councilStamps = book.result.councilStamps.get(id) ?? [];
    vouchFor(
      m,
      live,
      fact,
      councilStamps.map((each) => ({ ...each, ...adoptingCouncil(live.ledger, id), at: Math.min(each.at, latestAt) })),
    );
  }
}

export interface FoundStamp extends CouncilsWord {
  /** Whether the council took the contest to be open at that time. */
  readonly isOpen: boolean;
}

/** Passes on the earliest of these times, unless one of the organizer's machines has given it to the fact already. */
export function vouchFor(m: Machine, live: Live, fact: TeamFact, found: readonly FoundStamp[]): void {
  const book = live.ledger.facts;
  const previous = ownStampTimes(m, book, fact.id);
  const times = found.map(({ at }) => at);
  const seenAt = withSighting(m, live, fact.id, previous?.at ?? m.now, times);
  const bounded = found.map((each) => {
    const answeredAt = lastAnswerLacking(m, live, fact.id, each);
    const wasSilent = answeredAt < seenAt - COUNCIL_LEAD_MS;
    const at = Math.max(each.at, answeredAt - IN_FLIGHT_MS, wasSilent ? 0 : seenAt - COUNCIL_LEAD_MS);
    // A council that answered has had this machine's decisions, so it knows no better whether the contest was open.
    return { at: Math.min(at, m.now), isOpen: each.isOpen && wasSilent && at === each.at };
  });
  const [earliest] = bounded.sort((a, b) => a.at - b.at);
  if (earliest === undefined || (previous !== undefined && previous.earliest <= earliest.at)) return;
  const { at, isOpen } = earliest;
  if (countedMarks(book, fact.id).some((mark) => mark.stamp.by !== m.self && (mark.councilAt ?? mark.at) <= at)) return;
  stamp(m, book, fact, { at: Math.max(at, seenAt), councilAt: at, isOpenForCouncil: isOpen });
}

/** Gives the latest time at which a logged fact can have arrived, judging by the dates of the blocks since. */
type LatestTimes = (fact: TeamFact) => number;

/**
 * A submission was there by the time of every later block. A council could otherwise date Ann's draft after the outage,
 * and her solution within it, and she would be scored on her draft. A block that is dated before her own time proves
 * nothing more than that time, or one empty block could move all earlier submissions out of the outage.
 *
 * The function reads each block once, and is valid until the log grows.
 */
function latestTimesIn({ ledger: { submissions, history } }: Live): LatestTimes {
  const { times } = history;
  // Element n is the earliest time among the last n blocks.
  const earliest = [Number.POSITIVE_INFINITY];
  return ({ id, signedAt }) => {
    const count = Math.max(0, times.length - (submissions.get(id)?.block ?? times.length));
    while (earliest.length <= count)
      earliest.push(Math.min(earliest.at(-1) as number, times[times.length - earliest.length] as number));
    return Math.max(earliest[count] as number, signedAt);
  };
}

/** The marks on a fact whose signers had the authority to stamp. */
function countedMarks({ result }: FactBook, id: Hash): readonly Mark[] {
  return result.marks.get(id)?.filter(({ stamp }) => hasAuthority(result.authority, stamp)) ?? [];
}

/** What this machine has said about the fact so far: when it had it, and the earliest time that it gave it. */
function ownStampTimes(
  { stamping, self }: Machine,
  { result }: FactBook,
  id: Hash,
): { at: number; earliest: number } | undefined {
  const isOwn = ({ by, isSingle }: { readonly by: NodeId; readonly isSingle?: true }): boolean =>
    by === self && !isSingle;
  const ownStamps: { readonly at: number; readonly councilAt?: number }[] = [
    ...(result.marks.get(id)?.filter(({ stamp }) => isOwn(stamp)) ?? []),
  ];
  const unsigned = stamping.unsigned.get(id);
  const unlogged = stamping.unlogged.get(id);
  if (unsigned !== undefined) ownStamps.push(unsigned);
  if (unlogged !== undefined) ownStamps.push(unlogged);
  if (ownStamps.length === 0) return undefined;
  return {
    at: Math.min(...ownStamps.map(({ at }) => at)),
    earliest: Math.min(...ownStamps.map(({ at, councilAt = at }) => councilAt)),
  };
}

interface StampDetails {
  readonly at: number;
  readonly councilAt?: number;
  /** This machine takes the contest to have been open, whatever the schedule says. */
  readonly isOpen?: boolean;
  readonly isOpenForCouncil?: boolean;
}

/** Queues a stamp for signing. It is decisive if it changes the time or the openness that the results show now. */
export function stamp(m: Machine, { result }: FactBook, fact: TeamFact, details: StampDetails): void {
  const { at, councilAt = at } = details;
  // Its own decisions bind this machine even while a dishonest leader keeps them out of the log.
  const decided = knownDecisions(m, result);
  const timeline = decided === result.decided ? result.timeline : withWindows(decided.timeline, result.windows);
  const countsAt = Math.min(at, notBeforeOwnTime(fact, councilAt, at));
  const isSeenOpen = details.isOpen === true || isOpenFor({ decided, timeline }, fact, countsAt);
  const isOpen = isSeenOpen || details.isOpenForCouncil === true;
  const isVouched = countsAt < at - COUNCIL_LEAD_MS || isOpen !== isSeenOpen;

  // Compare that with what the results show now.
  const shown = result.outcomes.get(fact.id)?.time;
  const shownAt = shown?.at ?? result.councilStamps.get(fact.id)?.[0]?.at ?? countsAt;
  const isDecisive = Math.abs(shownAt - countsAt) > DECISIVE_MS || (shown !== undefined && shown.wasOpen !== isOpen);

  const item = { fact: fact.id, at, ...(councilAt < at && { councilAt }), ...(isOpen && { open: true as const }) };
  addItem(m, isVouched ? { ...item, vouched: true } : item, isDecisive);
}

/** A smaller difference is only that between two clocks. */
const DECISIVE_MS = 1000;

/** Whether this machine knows of a time that the log does not show yet, and that could change a rank. */
export function holdsDecisiveStamps(m: Machine, live: Live): boolean {
  const book = bookToStamp(m, live);
  if (book === undefined) return false;
  const { stamping } = m;
  return stamping.decisive.size > 0 || [...book.result.unstamped].some((id) => !isBeingStamped(stamping, id));
}
