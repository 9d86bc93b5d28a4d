/**
 * Folds the entries that carry a team's facts and their stamps. An entry is void only if it is malformed, repeated or
 * wrongly signed. Whether its fact counts is for the result to say.
 */
import {
  type Block,
  countersignatureHolds,
  decodeBody,
  type EntryOf,
  type Hash,
  type Instant,
  type NodeId,
  requestIdOf,
  type SignedMessage,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { idOfHeader, openHeader, submissionHeader } from "../../model/messages/evaluation.ts";
import { hasAuthority, isAccepted } from "../../result/authority.ts";
import type { TeamFact } from "../../result/facts.ts";
import { isOpenFor } from "../../result/outcomes.ts";
import { findingsIn, stampIn, startIn, submissionIn } from "../../result/reading.ts";
import { addFact, type Changed } from "../../result/result.ts";
import { mayOrder } from "../administration/authority.ts";
import { hiddenFrom } from "../administration/hidden-from.ts";
import { isCountersigned } from "../administration/teams.ts";
import { isContestant } from "../administration/windows.ts";
import { attestedTime, recentCouncils } from "../attestation.ts";
import { participantIn } from "../clusters/history.ts";
import { RECEIPT_AGE_MAX_MS, recordReceipt } from "../receipts.ts";
import { protectReceipt } from "../secrecy/freeze.ts";
import { problemOf } from "../secrecy/tests.ts";
import { type Ledger, type LedgerChange, voided } from "../state.ts";
import { addEarlyAnswers, followAuthority, IGNORED_MAX, mayHaveDecided } from "./decisions.ts";
import { outcomeIn, showOutcome, showOutcomes, showRules } from "./showing.ts";
import { earliestStamp, type FactBook, hasFact } from "./state.ts";
import { COUNCIL_LEAD_MS } from "../../result/times.ts";
import { noteGap } from "./gaps.ts";
import { setSourceMissing } from "../administration/missing-sources.ts";

/** An honest team needs one, or two after a split, and the same again for each restart. */
const STARTS_MAX = 8;
/** An honest log has one for the receipt, and perhaps one for each council that attested it. */
export const COUNCIL_STAMPS_MAX = 6;

/** A submission normally reaches the leader within this time. */
const DELIVERY_MS = 1000;

export function isHeaderSigned(verifier: Verifier, { basis: { contest } }: Ledger, header: SignedMessage): boolean {
  const body = openHeader(header);
  if (body === undefined || !verifyMessage(verifier, contest, header)) return false;
  return countersignatureHolds(verifier, contest, submissionHeader, body);
}

export function addReceipt(
  ledger: Ledger,
  book: FactBook,
  entry: EntryOf<"receipt">,
  block: Block,
  verifier: Verifier,
): readonly LedgerChange[] {
  const { header } = entry;
  const signed = header && submissionIn(header);
  if (header === undefined || signed?.id !== entry.submission) return [voided("receipt", "not-signed")];
  const isSame = signed.team === entry.submitter && signed.problem === entry.problem && signed.login === entry.login;
  if (!isSame || openHeader(header)?.language !== entry.language) return [voided("receipt", "not-signed")];
  if (entry.at > block.at || entry.at < block.at - RECEIPT_AGE_MAX_MS) return [voided("receipt", "misdated")];
  if (ledger.submissions.has(entry.submission)) return [voided("receipt", "duplicate")];
  const team = participantIn(ledger.maps, entry.submitter);
  if (team === undefined) return [voided("receipt", "not-in-roster")];
  const problem = problemOf(ledger, entry.problem);
  if (problem === undefined) return [voided("receipt", "unknown-problem")];
  if (!(problem.languages ?? ledger.basis.manifest.languages).includes(entry.language))
    return [voided("receipt", "language-not-allowed")];
  if (!isHeaderSigned(verifier, ledger, header)) return [voided("receipt", "forged")];
  const keepers = entry.dropped === undefined ? ledger.council : keepersOf(ledger, entry.dropped, signed.id, verifier);
  if (keepers === undefined) return [voided("receipt", "not-entitled")];

  // These are the ledger's own strings, which all of the team's submissions share.
  const fact = { ...signed, id: entry.submission, team, problem: problem.id };
  const changed = addCouncilStamp(book, fact, entry.at, ledger.council);
  addFact(book.result, fact, changed);
  changed.delete(fact.id);
  const { status, at } = outcomeIn(book, fact.id);
  const practice = status !== "counts" || book.final !== null;
  // Unless it is certain that the submission came before the freeze, its verdict is encrypted.
  const latestAt = Math.max(entry.at, fact.signedAt, at);
  const receipt = { ...entry, submitter: team, problem: problem.id, at: latestAt, practice, council: keepers };
  // A leader that dates a rival's receipt ten minutes late must not make that team wait for ten minutes.
  const pacedAt = Math.min(entry.at, fact.signedAt + DELIVERY_MS);
  const submission = recordReceipt(ledger, { ...receipt, pacedAt }, block);
  if (entry.dropped !== undefined) setSourceMissing(ledger, submission, true);
  noteGap(ledger, fact, block.at);
  protectReceipt(ledger, submission, hiddenFrom(ledger, Math.max(block.at, latestAt)));
  showOutcome(ledger, book, submission);
  addEarlyAnswers(ledger, book, fact.id);
  const changes: LedgerChange[] = [
    { type: "received", submission, ...(book.result.marks.has(fact.id) && { wasStamped: true }) },
  ];
  if (submission.dismissed) changes.push({ type: "dead-letter", submission });
  return changed.size === 0 ? changes : [...changes, ...showOutcomes(ledger, book, changed)];
}

/**
 * The council that stored the source on a dropped branch. Undefined unless an organizer's machine says so, because a
 * leader could otherwise log any header that it has seen, and keep the source from the council.
 */
function keepersOf(
  ledger: Ledger,
  dropped: SignedMessage,
  id: Hash,
  verifier: Verifier,
): readonly NodeId[] | undefined {
  const body = dropped.kind === "dropped-receipt" ? decodeBody("dropped-receipt", dropped.body) : undefined;
  if (body === undefined || idOfHeader(body.header) !== id || !mayOrder(ledger, dropped.signer)) return undefined;
  return verifyMessage(verifier, ledger.basis.contest, dropped) ? body.council : undefined;
}

function addCouncilStamp({ result }: FactBook, fact: TeamFact, at: number, council: readonly NodeId[]): Changed {
  return addFact(result, { type: "council-stamp", fact: fact.id, at, isOpen: isOpenFor(result, fact, at), council });
}

export function addStart(
  ledger: Ledger,
  book: FactBook,
  { message }: EntryOf<"start">,
  block: Block,
  verifier: Verifier,
): readonly LedgerChange[] {
  const fact = startIn(message);
  const { timeline, starts } = book.result;
  if (fact === undefined || timeline.windowMs === undefined) return [voided("start", "no-window")];
  if (!isContestant(ledger, fact.team)) return [voided("start", "not-a-contestant")];
  if (hasFact(book, fact.id)) return [voided("start", "duplicate")];
  const allowed = STARTS_MAX * (1 + (timeline.restarts?.[fact.team]?.length ?? 0));
  // Anyone can make up a login key, so all keys that no reset has named share one allowance.
  const keyOf = ({ login }: TeamFact): NodeId | undefined =>
    book.result.decided.logins.get(fact.team)?.find(({ key }) => key === login)?.key;
  const earlier = starts.get(fact.team)?.filter((each) => keyOf(each) === keyOf(fact)) ?? [];
  if (earlier.length >= allowed) return [voided("start", "too-many")];
  if (!verifyMessage(verifier, ledger.basis.contest, message) || !isCountersigned(verifier, ledger, message))
    return [voided("start", "forged")];
  ledger.administration.requests.add(fact.id);
  book.startBlocks.set(fact.id, block.index);
  const changed = addCouncilStamp(book, fact, block.at, ledger.council);
  addFact(book.result, fact, changed);
  const changes = showWindows(ledger, book, timeline, changed);
  const at = (book.result.windows.get(fact.team)?.at(-1) ?? block.at) as Instant;
  return [{ type: "started", team: fact.team, at, fact: fact.id }, ...changes];
}

/** A stamp may have moved a window, and with it the time at which the team's submissions stop counting. */
function showWindows(ledger: Ledger, book: FactBook, before: unknown, changed: Changed): LedgerChange[] {
  if (book.result.timeline === before) return showOutcomes(ledger, book, changed);
  const { starts, laterStarts } = ledger.administration.timeline;
  showRules(ledger, book);
  const { timeline } = ledger.administration;
  for (const [team, outcomes] of book.result.byTeam) {
    const isSame = starts?.[team] === timeline.starts?.[team] && laterStarts?.[team] === undefined;
    if (!isSame || timeline.laterStarts?.[team] !== undefined) for (const { fact } of outcomes) changed.add(fact.id);
  }
  return [...showOutcomes(ledger, book, changed), { type: "rederived" }];
}

/** A sage's attestation is a stamp of its own. The others are a council's stamp if they are its majority. */
export function addAttested(
  ledger: Ledger,
  book: FactBook,
  { messages }: EntryOf<"attested">,
  block: Block,
  verifier: Verifier,
): readonly LedgerChange[] {
  const id = decodeBody("attestation", (messages[0] as SignedMessage).body)?.submission;
  const fact = id === undefined ? undefined : book.result.teamFacts.get(id);
  if (fact?.type !== "submission") return [voided("attested", "unknown-submission")];
  const at = attestedTime(ledger, fact.id, messages, block.at);
  if (at === undefined) return [voided("attested", "not-attested")];
  if (!takesAttestedTime(book, fact.id, at)) return [voided("attested", "not-earlier")];
  if (!messages.every((message) => verifyMessage(verifier, ledger.basis.contest, message)))
    return [voided("attested", "forged")];

  const single = messages.find((each) => attestedTime(ledger, fact.id, [each], block.at, []) === at);
  const proves = (council: ReturnType<typeof recentCouncils>[number]): boolean =>
    attestedTime(ledger, fact.id, messages, block.at, [council]) === at;
  const changed =
    single === undefined
      ? addCouncilStamp(book, fact, at, recentCouncils(ledger, block.at).find(proves)?.council ?? [])
      : addSingleStamp(book, single, fact.id, at);
  return [...showOutcomes(ledger, book, changed), { type: "attested", submission: fact.id }];
}

function addSingleStamp({ result }: FactBook, message: SignedMessage, fact: Hash, at: number): Changed {
  const id = requestIdOf(message);
  return addFact(result, {
    type: "stamp",
    id,
    by: message.signer,
    at,
    previous: null,
    isSingle: true,
    items: [{ fact, at }],
  });
}

/** Whether the log would learn anything from an attestation with this time. */
export function takesAttestedTime(book: FactBook, id: Hash, at: number): boolean {
  const { councilStamps, marks } = book.result;
  const singles = marks.get(id)?.filter(({ stamp }) => stamp.isSingle === true) ?? [];
  if ((councilStamps.get(id)?.length ?? 0) + singles.length >= COUNCIL_STAMPS_MAX) return false;
  return at < earliestStamp(book, id);
}

export function addOrganizerFact(
  ledger: Ledger,
  book: FactBook,
  { message }: EntryOf<"fact">,
  block: Block,
  verifier: Verifier,
): readonly LedgerChange[] {
  const fact = mayHaveDecided(ledger, message.signer) ? (stampIn(message) ?? findingsIn(message)) : undefined;
  if (fact === undefined) return [voided("fact", "not-entitled")];
  if (hasFact(book, fact.id)) return [voided("fact", "duplicate")];
  const { result } = book;
  const isIgnored =
    fact.type === "stamp" ? !hasAuthority(result.authority, fact) : result.authority.departures.has(message.signer);
  if (isIgnored && book.ignored >= IGNORED_MAX) return [voided("fact", "too-many")];
  if (!verifyMessage(verifier, ledger.basis.contest, message)) return [voided("fact", "forged")];
  if (isIgnored) book.ignored += 1;
  // A stamp that comes late may be from another branch, whose council this log knows nothing of.
  if (fact.type === "stamp" && fact.inTouchAt !== undefined && Math.abs(block.at - fact.at) <= COUNCIL_LEAD_MS)
    book.inTouch.set(fact.by, { until: fact.inTouchAt, stamp: fact });
  const { timeline } = result;
  const changed = addFact(result, fact);
  // It may have been the missing link between a removal and earlier stamps.
  if (fact.type === "stamp" && isAccepted(result.authority, fact)) return followAuthority(ledger, book, block);
  const changes = showWindows(ledger, book, timeline, changed);
  const isNews = fact.type === "stamp" && (fact.outage !== undefined || fact.items.some(({ vouched }) => vouched));
  return isNews ? [...changes, { type: "rederived" }] : changes;
}
