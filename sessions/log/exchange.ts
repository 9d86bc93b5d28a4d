/**
 * When the two sides of a fork meet in a protocol 7 contest, the log takes the facts that only the losing branch had.
 * They are logged as they are, in any order. Nothing is repaired, because the result does not depend on the branch.
 */
import { openAdmission } from "../../protocol/ledger/administration/late-admission.ts";
import { takesPart } from "../../protocol/ledger/clusters/history.ts";
import { earliestStamp, type FactBook, hasFact } from "../../protocol/ledger/facts/state.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import {
  ADMISSION_KIND,
  AUTHORITY_KIND,
  decodeBody,
  type Hash,
  later,
  type LogEntry,
  type NodeId,
  requestIdOf,
  type SignedMessage,
  verifyMessage,
} from "../../protocol/model/index.ts";
import { START_KIND } from "../../protocol/model/messages/jury.ts";
import type { Fact } from "../../protocol/model/messages/merge.ts";
import { hasAuthority } from "../../protocol/result/authority.ts";
import { decisionIn } from "../../protocol/result/reading.ts";
import { knownAuthority } from "../administration/deciding.ts";
import { signed } from "../effects.ts";
import { accuse } from "../evidence/accusation.ts";
import { learnAuthorities } from "../joining/joining.ts";
import { adoptingCouncil, doubtNarrowAnswers } from "../stamps/answers.ts";
import { recountUnlogged } from "../stamps/signing.ts";
import { bookToStamp, vouchFor } from "../stamps/stamping.ts";
import type { Live, Machine } from "../state.ts";
import { hold, isAttestor } from "../submissions/attesting.ts";
import { noteDroppedAdmission } from "../submissions/newcomers.ts";
import { keepFact } from "../unlogged/set.ts";
import { believeCouncils } from "./merging.ts";
import { type LostBranch, readSource } from "./lost-branch.ts";
import { recentCouncils } from "../../protocol/ledger/attestation.ts";
import { receiptOf } from "../../protocol/ledger/receipts.ts";
import { affectsRanking } from "../../protocol/result/decisions.ts";
import { isHeaderSigned } from "../../protocol/ledger/facts/entries.ts";
import { idOfHeader } from "../../protocol/model/messages/evaluation.ts";
import { cachingVerifierOf } from "../routing.ts";
import { keepDroppedReceipt } from "../unlogged/dropped-receipts.ts";

/** Returns the facts that the log lacks. */
export function takeFacts(m: Machine, live: Live, branch: LostBranch, lost: FactBook): readonly Fact[] {
  const entries = branch.blocks.flatMap((block) => block.entries.map((entry) => ({ entry, at: block.at })));
  // A removal on that branch decides whose facts are worth keeping.
  const transfers = entries.flatMap(({ entry }) => (entry.type === "authority" ? [entry.message] : []));
  if (transfers.length > 0) learnAuthorities(m, transfers);
  const facts = lackedFacts(live.ledger, factsIn(m, branch, lost, entries));
  const book = bookToStamp(m, live);
  if (book !== undefined) admitStrangers(m, live, branch, facts);
  const councils = recentCouncils(branch.ledger, branch.blocks.at(-1)?.at ?? m.now);
  if (book === undefined && branch.isOwn) believeCouncils(m, live, councils);
  if (book !== undefined && !isThiefsBranch(m, branch)) {
    if (branch.isBelieved) {
      doubtNarrowAnswers(m);
      believeCouncils(m, live, councils);
    }
    stampFound(m, live, branch, facts);
  }
  for (const fact of facts) {
    if (fact.type === "signed") carry(m, live, fact.message);
    else if (book === undefined && branch.isBelieved && isAttestor(live, m.self))
      hold(m, live, fact.submission, [signed(m, "attestation", { submission: fact.submission, at: fact.at })]);
    if (fact.type === "receipt" && !live.ledger.submissions.has(fact.submission)) readSource(m, fact.submission);
  }
  if (book !== undefined) keepHeaders(m, live, branch);
  recountUnlogged(m);
  for (const { entry } of entries) {
    // Evidence stays valid on every branch.
    if (entry.type === "evidence") accuse(m, live, entry.offence, entry.accused, entry.messages);
    // A dispute has to be heard again, because its panel was the branch's.
    if (entry.type === "dispute" && verifyMessage(m.config.verifier, m.contest, entry.message))
      carry(m, live, entry.message);
  }
  return facts;
}

/** The log takes each receipt from its header if no one comes up with the source. */
function keepHeaders(m: Machine, live: Live, { blocks, ledger }: LostBranch): void {
  for (const entry of blocks.flatMap(({ entries }) => entries)) {
    if (entry.type !== "receipt" || entry.header === undefined) continue;
    const submission = ledger.submissions.get(idOfHeader(entry.header));
    if (submission === undefined || live.ledger.submissions.has(submission.id)) continue;
    // A void entry may repeat the header with a false signature.
    if (isHeaderSigned(cachingVerifierOf(m), ledger, entry.header))
      keepDroppedReceipt(m, entry.header, submission.council);
  }
}

/** The entries are only hints. The branch's ledger says which were valid, and at what time each fact counted there. */
function factsIn(
  m: Machine,
  { ledger }: LostBranch,
  lost: FactBook,
  entries: readonly { readonly entry: LogEntry; readonly at: number }[],
): readonly Fact[] {
  const facts = new Map<Hash, Fact>();
  for (const { entry, at } of entries) {
    const id = submissionOf(entry);
    const submission = id && ledger.submissions.get(id);
    if (submission !== undefined) {
      const time = lost.result.outcomes.get(submission.id)?.time;
      facts.set(submission.id, { ...receiptOf(submission, undefined), at: time?.at ?? submission.at });
    }
    if (!CARRIED.has(entry.type) || !("message" in entry)) continue;
    const { message } = entry;
    if (isLogged(ledger, message) && verifyMessage(m.config.verifier, m.contest, message))
      facts.set(requestIdOf(message), {
        type: "signed",
        at: Math.min(at, earliestStamp(lost, requestIdOf(message))),
        message,
      });
  }
  // The sage gives its routine commands again automatically.
  return [...facts.values()].filter(
    (fact) => fact.type === "receipt" || fact.message.kind !== "order" || decisionIn(fact.message) !== undefined,
  );
}

const CARRIED: ReadonlySet<LogEntry["type"]> = new Set([
  "admission",
  "authority",
  "fact",
  "order",
  "question",
  "start",
]);

function submissionOf(entry: LogEntry): Hash | undefined {
  if (entry.type === "receipt") return entry.submission;
  if (entry.type !== "attested") return undefined;
  return decodeBody("attestation", (entry.messages[0] as SignedMessage).body)?.submission;
}

function isLogged({ facts, administration, maps }: Ledger, message: SignedMessage): boolean {
  if (message.kind === AUTHORITY_KIND) return administration.seats.has(message);
  const admission = openAdmission(message);
  if (admission !== undefined) return takesPart(maps, admission.node);
  const id = requestIdOf(message);
  return administration.requests.has(id) || hasFact(facts, id);
}

/** The facts that the log does not have, or has without an organizer's stamp for their time on the other branch. */
export function lackedFacts(ledger: Ledger, facts: readonly Fact[]): readonly Fact[] {
  return facts.filter((fact) => isMissing(ledger, fact) || lacksTime(ledger, fact));
}

export function isMissing(ledger: Ledger, fact: Fact): boolean {
  if (fact.type === "receipt") return !ledger.submissions.has(fact.submission);
  const { message } = fact;
  return message.kind === AUTHORITY_KIND ? ledger.administration.seats.awaits(message) : !isLogged(ledger, message);
}

function lacksTime({ facts: book, basis }: Ledger, fact: Fact): boolean {
  const id = stampedId(fact);
  if (id === undefined) return false;
  const marks = book.result.marks.get(id)?.filter(({ stamp }) => hasAuthority(book.result.authority, stamp)) ?? [];
  return !marks.some(({ at, councilAt = at }) => councilAt <= Math.max(fact.at, basis.startsAt));
}

function stampedId(fact: Fact): Hash | undefined {
  if (fact.type === "receipt") return fact.submission;
  return fact.message.kind === START_KIND ? requestIdOf(fact.message) : undefined;
}

/** Thousands of members may have followed the branch, so each keeps only its own facts and the few decisions. */
function carry(m: Machine, live: Live, message: SignedMessage): void {
  if (message.kind === AUTHORITY_KIND) return;
  const isEveryones = bookToStamp(m, live) !== undefined || isAttestor(live, m.self);
  if (!isEveryones && message.signer !== m.self && message.kind !== "order") return;
  noteDroppedAdmission(m, live, message);
  // A step that the other side has taken needs no guard any more.
  keepFact(m, message, {
    isAutomatic: true,
    clearance: { type: "forced" },
    ...(!isEveryones && message.signer !== m.self && { retryAt: later(m.now, m.timing.deadMs) }),
  });
}

/**
 * A thief could take over an old block in secret, and date a friend's solution as the council of that branch. Such a
 * time counts only by the thief's own stamp, so that the organizer is told whose word it is.
 */
function isThiefsBranch({ joining: { seats } }: Machine, { index, ledger, isOwn }: LostBranch): boolean {
  const takeover = ledger.history.recoveries.find((each) => each.index >= index);
  return !isOwn && takeover?.voters.every((node) => seats?.isLockedOut(node) === true) === true;
}

/** The facts that an organizer's machine stamped over there come with their stamps. */
function stampFound(m: Machine, live: Live, { ledger, isBelieved }: LostBranch, facts: readonly Fact[]): void {
  const lost = ledger.facts;
  const authority = knownAuthority(m, lost.result, []);
  // Otherwise a removed machine's extension would still count for its own room.
  const wasMisled = [...lost.result.decisions.values()].some(
    (each) => affectsRanking(each.action) && !hasAuthority(authority, each),
  );
  for (const found of facts) {
    const id = stampedId(found);
    const fact = id && lost.result.teamFacts.get(id);
    if (fact === undefined) continue;
    const marks = lost.result.marks.get(fact.id) ?? [];
    if (marks.some(({ stamp }) => stamp.isSingle !== true && hasAuthority(authority, stamp))) continue;
    const councilStamps = lost.result.councilStamps.get(fact.id) ?? [];
    const isOpen = !wasMisled && councilStamps.some((each) => each.isOpen);
    const { council = [] } = councilStamps.toSorted((a, b) => a.at - b.at)[0] ?? {};
    // A branch that shows up too late is bound by the latest answers, whichever council it had.
    const word = { at: found.at, council, isOpen, ...adoptingCouncil(ledger, fact.id), isDropped: isBelieved };
    vouchFor(m, live, fact, [word]);
  }
}

/**
 * Another member list may have had people whom this one lacks, and a machine that was removed may have admitted some.
 * The nodes of teams claim their mandates themselves.
 */
function admitStrangers(m: Machine, live: Live, { ledger }: LostBranch, facts: readonly Fact[]): void {
  const { seats } = m.joining;
  const isVoid = ({ signer }: SignedMessage): boolean => seats?.departureOf(signer)?.accepts !== undefined;
  const coming = new Set<NodeId>();
  for (const fact of facts) {
    if (fact.type !== "signed" || isVoid(fact.message)) continue;
    const admission = openAdmission(fact.message);
    const action = decisionIn(fact.message)?.action;
    if (admission !== undefined && admission.at >= live.basis.startsAt) coming.add(admission.node);
    if (action?.type === "teams") for (const { id } of action.teams) coming.add(id);
  }
  const hadOtherList = ledger.basis.rosterHash !== live.basis.rosterHash;
  const submitters = new Set(facts.flatMap((fact) => (fact.type === "receipt" ? [fact.submitter] : [])));
  const { startsAt: at, manifest } = live.basis;
  const capabilities = { languages: [], judgeProfile: manifest.judgeProfile, slots: 0 };
  const listed = [
    ...[...ledger.maps.members.values()].filter(({ team }) => team === undefined),
    ...[...ledger.maps.guests.values()].map((guest) => ({
      ...guest,
      role: "guest" as const,
      capabilities,
      region: "",
    })),
  ];
  for (const { id, ...rest } of listed) {
    if (takesPart(live.ledger.maps, id) || coming.has(id) || !(hadOtherList || submitters.has(id))) continue;
    keepFact(m, signed(m, ADMISSION_KIND, { ...rest, node: id, at }));
  }
}
