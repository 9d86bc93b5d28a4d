/**
 * Builds the view of one submission from the log, the outbox of unsettled submissions, and the judges' reports on its
 * tests. It leaves out what the viewer may not see.
 *
 * `m` is this node's whole state. For a guest, `m` is its host's state with the guest as `m.self`. Sealed means
 * encrypted, so that the host cannot read it. The council and the sages each stamp the time at which they had a
 * submission.
 *
 * `logged` is the submission as the log has it, `item` is its entry in the outbox, and `m.line` is this node's uplink.
 */
import { DISPUTE_PANEL, type Hash, type Instant, toHex } from "../../protocol/model/index.ts";
import { readsAsOrganizer } from "../administration/reading.ts";
import { majorityOfEach } from "../../protocol/ledger/certificates/quorum.ts";
import { isClaimDeclined } from "../../protocol/ledger/administration/announced.ts";
import { hiddenFrom } from "../../protocol/ledger/administration/orders.ts";
import type { LedgerSubmission } from "../../protocol/ledger/state.ts";
import { isDead } from "../liveness/dead-nodes.ts";
import type { Machine } from "../state.ts";
import type { OutboxItem, SubmissionDetail } from "./state.ts";
import { LEADERLESS, shortageText, shortageMessage } from "../evaluation/shortage.ts";
import type { SubmissionView } from "../views.ts";
import { ownOutbox } from "./outbox.ts";
import { isSealed } from "../../protocol/ledger/submission.ts";
import { DETAIL_ID_BYTES } from "../../protocol/model/detail-id.ts";
import { resultKeyOf } from "../../protocol/model/sealed-verdict.ts";
import { reportKeyOf, withDetailPadding } from "../../protocol/model/secrecy.ts";
import { resultForCurrentLogin } from "../guests/earlier-logins.ts";
import { channelFor } from "../secrecy/keyring.ts";
import { readableSubmission } from "../secrecy/readable.ts";
import { provenTime } from "./attesting.ts";
import { logShowsRush } from "./rush.ts";
import { currentTests, detailOf, type Report } from "./details.ts";
import { isClosed } from "../administration/windows.ts";
import { withOverride } from "../../protocol/contest/index.ts";
import { hasBecomePunctual } from "../../protocol/ledger/grading.ts";
import { councilTimeOf } from "../../protocol/ledger/comparison/times.ts";
import type { FactBook } from "../../protocol/ledger/facts/state.ts";
import { actionInForce } from "../../protocol/result/decisions.ts";
import { COUNCIL_LEAD_MS, isVouched } from "../../protocol/result/times.ts";
import { confirmationStatus } from "../../protocol/ledger/views.ts";
import { pendingClaim } from "./pending-claim.ts";
import { awaitsOwnAdmission } from "../joining/late-joiner.ts";
import { refusalOf } from "./delivery.ts";
import { restsOnRuling } from "../../protocol/ledger/submission.ts";

/** `stored` is the report that the caller has read from the disk, for the attempt that {@link missingReport} named. */
export function submissionView(m: Machine, id: Hash, stored?: Report): SubmissionView | undefined {
  return viewOf(m, id, stored, false);
}

/** Like {@link submissionView}, with `detailId` in place of `sealedDetail`, which is by far the costliest field. */
export function submissionSummaryOf(m: Machine, id: Hash): SubmissionView | undefined {
  return viewOf(m, id, undefined, true);
}

/** What a ruling replaces if the submission could not be judged for lack of its source. */
const NOT_JUDGED = { phase: "settled", verdict: "JE" } as const;

function viewOf(m: Machine, id: Hash, stored: Report | undefined, isSummary: boolean): SubmissionView | undefined {
  const logged = m.live?.ledger.submissions.get(id);
  const item = m.outbox.get(id);
  if (logged === undefined) return item === undefined ? undefined : viewOfQueued(m, id, item);

  const detail = maySeeDetail(m, logged) ? detailOf(m, id, stored) : undefined;
  // A shortage says which judges are lacking, and so why the submission waits.
  const shortage =
    logged.verdict === null && logged.phase !== "dead-letter" ? shortageMessage(m, detail?.shortage) : null;
  const waits = shortage === null ? {} : { waits: shortageText(shortage) };
  const claimedAt = m.live === null ? undefined : pendingClaim(m, m.live, logged);
  const readable = readableSubmission(m, logged);
  const view = {
    ...viewOfLogged(readable, item, detail),
    ...waits,
    ...(m.live !== null && hasBecomePunctual(m.live.ledger, logged) && { isPunctual: true as const }),
    ...(claimedAt === undefined ? {} : { claimedAt }),
  };

  // The subtasks' scores would give a hidden verdict away.
  const { groupScoresMicros: _groups, testValues: _values, ...withoutGroups } = view;
  if (isHidden(m, logged)) return { ...withoutGroups, ...HIDDEN_FIELDS };

  const problem = m.manifest?.problems.find(({ id: name }) => name === logged.problem);
  const isRuled = restsOnRuling(readable) && readable.override !== undefined;
  return {
    ...withOverride(isRuled ? { ...view, ...NOT_JUDGED } : view, problem, readable.override),
    ...sealedParts(m, logged),
    ...sealedDetailOf(m, logged, detail, isSummary),
    ...placeOf(m, logged),
    ...confirmationOf(m, logged),
    ...changesTo(m, logged),
    ...timeRulingOn(m, logged),
  };
}

/** The attempt whose report the viewer may see, if memory lacks it and the disk may have it. */
export function missingReport(m: Machine, id: Hash): number | undefined {
  const logged = m.live?.ledger.submissions.get(id);
  if (logged?.verdict == null || !maySeeDetail(m, logged)) return undefined;
  const mayBeStored = logged.submitter === m.config.signer.id || m.live?.ledger.maps.guests.has(logged.submitter);
  const { attempt } = logged.verdict.statement;
  const detail = m.details.get(id);
  const isInMemory = detail?.compileLog != null && (detail.attempt ?? attempt) === attempt;
  return mayBeStored && !isInMemory ? attempt : undefined;
}

/** What the submitter needs to be told: that the jury has dismissed it, or that its time has moved unexpectedly. */
function changesTo({ live }: Machine, logged: LedgerSubmission): Pick<SubmissionView, "dismissed" | "movedMs"> {
  const fact = live?.ledger.facts.result.teamFacts.get(logged.id);
  if (live === null || fact === undefined) return {};
  if (logged.dismissed)
    return { dismissed: { reason: actionInForce(live.ledger.facts.result.decided, "dismiss", fact.id)?.reason ?? "" } };

  // The council's time is the one that the submitter saw first. It may differ from a sage's by `COUNCIL_LEAD_MS`.
  const councilAt = councilTimeOf(live.ledger, fact);
  const movedMs = logged.at - councilAt;
  if (movedMs > COUNCIL_LEAD_MS && awaitsSecondStamp(live.ledger.facts, fact.id, councilAt)) return {};

  // An attestation that gives a delayed submission the team's own time back is what the team expects. An organizer's
  // decision to accept that time is always shown.
  const isAccepted = live.ledger.facts.result.outcomes.get(fact.id)?.time.source === "accepted";
  const isExpected = movedMs < 0 && !isAccepted && Math.abs(logged.at - fact.signedAt) <= COUNCIL_LEAD_MS;
  return Math.abs(movedMs) > COUNCIL_LEAD_MS && !isExpected ? { movedMs } : {};
}

function timeRulingOn(m: Machine, { id, submitter }: LedgerSubmission): Pick<SubmissionView, "timeRuling"> {
  const ledger = m.live?.ledger;
  if (ledger === undefined || (submitter !== m.self && !readsAsOrganizer(m, ledger))) return {};
  const accepted = actionInForce(ledger.facts.result.decided, "accept-time", id);
  if (accepted !== undefined) return { timeRuling: { isAccepted: true, reason: accepted.reason } };
  const isDeclined = ledger.administration.claims.has(id) && isClaimDeclined(ledger, id);
  return isDeclined ? { timeRuling: { isAccepted: false, reason: "" } } : {};
}

/**
 * Whether a moved time is about to be corrected, and should not be shown. A sage that wakes up stamps a waiting
 * submission with the present time. A few seconds later it has read the log, and confirms the council's time.
 *
 * A mark is what one sage's stamp says about this submission. `inTouch` says until when each sage has followed the log.
 */
function awaitsSecondStamp({ result, final, inTouch }: FactBook, id: Hash, councilAt: number): boolean {
  const marks = result.marks.get(id) ?? [];
  if (final !== null || marks.length === 0 || marks.some(isVouched)) return false;

  const outages = [...result.outages.values()].filter(
    ({ outage }) => outage !== undefined && outage.from <= councilAt && councilAt <= outage.until,
  );
  return marks.every(({ at, stamp: { by: sage } }) => {
    const wasAwayAtCouncilTime = outages.some((outage) => outage.by === sage);
    const hasCaughtUp = (inTouch.get(sage)?.until ?? 0) >= at;
    return wasAwayAtCouncilTime && !hasCaughtUp;
  });
}

/** A host has all of its guests' details. Tests give a frozen verdict away, and a compiler quotes the source. */
function maySeeDetail(m: Machine, logged: LedgerSubmission): boolean {
  const isGuest = m.self !== m.config.signer.id;
  return isGuest ? logged.submitter === m.self : !isHidden(m, logged);
}

/** Whether an organizer's machine has run the submission again, and with what result. */
export function confirmationOf({ live }: Machine, logged: LedgerSubmission): Pick<SubmissionView, "confirmation"> {
  const confirmation = live === null ? undefined : confirmationStatus(live.ledger, logged);
  return confirmation === undefined ? {} : { confirmation };
}

/** The `place` of the submitter's own view, without the cost of the rest. */
export function queuePlaceOf(m: Machine, id: Hash): number | undefined {
  const logged = m.live?.ledger.pending.get(id);
  return logged && placeOf(m, logged).place;
}

/** Its place in the queue, estimated without a scan: its receipt's number, less the submissions that are done. */
function placeOf({ live, details }: Machine, { id, index, verdict }: LedgerSubmission): Pick<SubmissionView, "place"> {
  if (live === null || verdict !== null || !live.ledger.pending.has(id)) return {};
  const isBeingJudged = details.get(id)?.progress != null;
  if (isBeingJudged) return {};

  const { receipts, pending, administration } = live.ledger;
  // A submission that counts does not wait for the background queue of practice and rejudging.
  const overtaken = administration.waiting.has(id) ? 0 : administration.waiting.size;
  const place = index + 1 - (receipts - pending.size) - overtaken;
  return place > 1 ? { place } : {};
}

/** True if the contest has had no leader for a while, or if this node leads without a quorum. */
export function isLeaderless(m: Machine): boolean {
  const { live, now, timing } = m;
  if (live === null || now < live.basis.startsAt) return false;
  if (live.leading !== null) {
    const { councils } = live.chain.committed;
    return !majorityOfEach(councils, new Set(councils.flat().filter((member) => !isDead(m, live, member))));
  }
  return now - Math.max(live.heardLeaderAt, live.basis.startsAt) > LEADERLESS_AFTER * timing.deadMs;
}

/** After this many times `deadMs`, so that an ordinary election does not count. */
const LEADERLESS_AFTER = 2;

/** Why this node's oldest waiting submission is waiting. */
export function waitingReason(m: Machine): string | undefined {
  for (const id of ownOutbox(m)) {
    const waits = submissionView(m, id)?.waits;
    if (waits !== undefined) return waits;
  }
  return undefined;
}

/** The freeze hides others' verdicts, except from the organizers. */
export function isHidden(m: Machine, logged: LedgerSubmission): boolean {
  if (m.live === null || logged.submitter === m.self || readsAsOrganizer(m, m.live.ledger)) return false;
  if (isSealed(logged) || isClosed(m)) return true;
  const frozenFrom = hiddenFrom(m.live.ledger, m.now);
  return frozenFrom !== null && logged.at >= frozenFrom;
}

/** What a guest's host cannot read, and passes on to the guest's browser. */
function sealedParts(m: Machine, logged: LedgerSubmission): Pick<SubmissionView, "sealedVerdict" | "sealedOverride"> {
  const verdict = isSealed(readableSubmission(m, logged)) ? logged.verdict?.statement.sealed : undefined;
  const ruling = verdict === undefined ? undefined : logged.sealedOverride;
  const forGuest = (box: Uint8Array): string => toHex(resultForCurrentLogin(m, logged, resultKeyOf, box));
  return {
    ...(ruling === undefined ? {} : { sealedOverride: { at: ruling.at, box: forGuest(ruling.box) } }),
    ...(verdict === undefined ? {} : { sealedVerdict: forGuest(verdict) }),
  };
}

/** The encrypted test results. They are always padded, because a rival may see the length of a reply. */
function sealedDetailOf(
  m: Machine,
  logged: LedgerSubmission,
  detail: SubmissionDetail | undefined,
  isSummary: boolean,
): Pick<SubmissionView, "sealedDetail" | "detailId"> {
  if (logged.submitter !== m.self || detail?.sealed === undefined) return {};
  const { sealed, sealedBytes } = detail;
  if (isSummary) return { detailId: toHex(sealed.subarray(0, DETAIL_ID_BYTES)) };
  const forGuest = (box: Uint8Array): string => toHex(resultForCurrentLogin(m, logged, reportKeyOf, box));
  if (sealedBytes === undefined) return { sealedDetail: forGuest(sealed) };

  const channel = channelFor(m, logged);
  if (channel === undefined) return {};
  return { sealedDetail: forGuest(withDetailPadding(channel, logged.id, sealed, sealedBytes)) };
}

/** A submission behind the freeze looks as if it were still being judged. */
const HIDDEN_FIELDS = {
  isHidden: true,
  phase: "assigned",
  settledAt: null,
  verdict: null,
  scoreMicros: null,
  costMax: null,
  memoryBytesMax: null,
  testsDone: null,
  digest: null,
  voters: [],
} as const;

function viewOfLogged(
  logged: LedgerSubmission,
  item: OutboxItem | undefined,
  detail: SubmissionDetail | undefined,
): SubmissionView {
  const { verdict } = logged;
  const statement = verdict?.statement;
  // A fork can lose a final verdict. The finalization has it, and the scoreboard goes by that.
  const figures = isSealed(logged) ? statement : (logged.finalFigures ?? statement);
  return {
    submission: logged.id,
    // The submitter sees the current verdict as final, even during a rejudging.
    phase: figures === undefined ? logged.phase : "settled",
    submitter: logged.submitter,
    problem: logged.problem,
    language: logged.language,
    sentAt: (item?.submission.at as Instant | undefined) ?? null,
    receivedAt: logged.at,
    settledAt: verdict?.at ?? null,
    practice: logged.practice,
    ...(logged.heldOut && { heldOut: logged.heldOut }),
    rejudging: logged.rejudging !== null,
    cluster: logged.assignments.findLast(({ cluster }) => cluster < DISPUTE_PANEL)?.cluster ?? null,
    attempt: logged.assignments.length,
    progress: verdict === null ? (detail?.progress ?? null) : null,
    verdict: figures?.verdict ?? (logged.phase === "dead-letter" ? "JE" : null),
    scoreMicros: figures?.scoreMicros ?? null,
    ...(figures?.groupScoresMicros.length ? { groupScoresMicros: figures.groupScoresMicros } : {}),
    ...(figures?.testValues && { testValues: figures.testValues }),
    costMax: figures?.costMax ?? null,
    memoryBytesMax: figures?.memoryBytesMax ?? null,
    testsDone: statement?.testsDone ?? null,
    digest: statement?.digest ?? null,
    voters: verdict?.voters ?? [],
    tests: currentTests(detail, verdict),
    compileLog: detail?.compileLog ?? null,
    refusal: null,
  };
}

function viewOfQueued(m: Machine, id: Hash, item: OutboxItem): SubmissionView {
  return {
    submission: id,
    phase: "queued",
    submitter: item.message.signer,
    problem: item.submission.problem,
    language: item.submission.language,
    sentAt: item.submission.at as Instant,
    receivedAt: null,
    settledAt: null,
    practice: false,
    rejudging: false,
    cluster: null,
    attempt: 0,
    progress: null,
    verdict: null,
    scoreMicros: null,
    costMax: null,
    memoryBytesMax: null,
    testsDone: null,
    digest: null,
    voters: [],
    tests: null,
    compileLog: null,
    refusal: refusalOf(item),
    ...waitOf(m, id, item),
  };
}

/** Why a submission has no receipt yet, and whether its time is safe. */
export function waitOf(m: Machine, id: Hash, item: OutboxItem): Pick<SubmissionView, "waits" | "attestedAt"> {
  const { live } = m;
  const attestedAt = live === null ? undefined : provenTime(m, live, id);
  const time = attestedAt === undefined ? {} : { attestedAt };
  if (live === null) return time;
  if (awaitsOwnAdmission(m, live)) return { ...time, waits: CATCHING_UP };

  // In a rush, a host lets only some of its guests' submissions through at a time. The others wait for its window.
  const { waiting } = m.outbox.window;
  if (waiting.size > 0 && logShowsRush(m, live)) return attestedAt === undefined ? time : { ...time, waits: BUSY };
  // A leader that has lost its council still sends heartbeats.
  const isOverdue = refusalOf(item) === null && m.now - item.submission.at > LEADERLESS_AFTER * m.timing.deadMs;
  if (!isOverdue && !isLeaderless(m)) return time;
  if (m.line.isSlow) return { ...time, waits: UPLOADING };
  if (attestedAt !== undefined && !isLeaderless(m) && logShowsRush(m, live)) return { ...time, waits: BUSY };
  return {
    ...time,
    waits: `${LEADERLESS}; ${attestedAt === undefined ? UNATTESTED : "its time is attested, so the wait costs nothing"}`,
  };
}

const CATCHING_UP =
  "this machine is still catching up with the contest; the submission is saved, and is sent automatically";
const UPLOADING = "this machine's internet connection is slow, and the submission is still being uploaded";
const BUSY = "many submissions are ahead of this one; its time is attested, so the wait costs nothing";
const UNATTESTED = "no machine that could confirm it is reachable, so its time counts only if an organizer accepts it";
