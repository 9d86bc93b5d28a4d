/**
 * An organizer's machine learns the id of a submission long before its source or its receipt can cross a slow line.
 *
 * Suppose that Ann's program reaches the leader at 10:00:00, and the leader needs eight seconds to copy it to the
 * council. To the sage, her receipt would look like one that a dishonest leader had dated eight seconds back. But the
 * id covers the hash of the source, so hearing of it at 10:00:01 proves that her program existed by then.
 *
 * A sighting only confirms a council's time. It never gives one, or a team could name several programs before the end
 * and deliver the best one afterwards.
 */
import { decodeBody, type Hash, type NodeId, requestIdOf } from "../../protocol/model/index.ts";
import { SIGHTED_MAX } from "../../protocol/model/messages/sightings.ts";
import { COUNCIL_LEAD_MS } from "../../protocol/result/times.ts";
import { send } from "../effects.ts";
import { isHeardWithin } from "../liveness/dead-nodes.ts";
import type { Live, Machine } from "../state.ts";
import { IN_FLIGHT_MS } from "./outages.ts";
import { isBeingStamped, type Sighting } from "./state.ts";

/** A committed fact is reported for this long. A machine that has missed that must read the block. */
export const RECENT_MS = 30_000;
/** How far the log may move on without a sighted fact. */
const KEPT_MS = 120_000;
/** Enough for a backlog of two minutes at a hundred submissions a second. */
const KEPT_PER_WITNESS_MAX = 16_384;
/** Anyone else only sends the headers of their own submissions. */
const KEPT_PER_MEMBER_MAX = 256;

/** Answers a poll with everything that could still get an earlier time than now through this node. */
export function reportSightings(m: Machine, live: Live, sage: NodeId, question: number): void {
  const facts = [...new Set(unstampedFacts(m, live))];
  const isLed = live.leader !== null && isHeardWithin(m, live.leader.leader, IN_FLIGHT_MS);
  const { index } = live.chain.committed.head;
  const poll = { question, council: councilToPoll(live), index, ...(!isLed && { unled: true as const }) };
  // A list that is cut short proves nothing about what it leaves out.
  send(m, sage, "sightings", { facts: facts.slice(0, SIGHTED_MAX), poll: facts.length > SIGHTED_MAX ? null : poll });
}

function* unstampedFacts({ now, self }: Machine, { chain, leading, attested, ledger }: Live): Generator<Hash> {
  const sinceAt = Math.min(now, chain.committed.at) - RECENT_MS;
  for (const entry of chain.tail.flatMap(({ block }) => block.entries)) {
    if (entry.type === "receipt") yield entry.submission;
    else if (entry.type === "start") yield requestIdOf(entry.message);
  }
  for (const proposal of leading?.queue ?? []) if (proposal.type === "receipt") yield proposal.id;
  const { unstamped, councilStamps } = ledger.facts.result;
  for (const id of unstamped) if (councilStamps.get(id)?.some(({ at }) => at >= sinceAt) === true) yield id;
  for (const [id, { attestations }] of attested) {
    const own = attestations.get(self);
    const loggedAt = ledger.submissions.get(id)?.at;
    if (own === undefined) continue;
    if (loggedAt === undefined || (decodeBody("attestation", own.body)?.at ?? loggedAt) < loggedAt) yield id;
  }
}

export function councilToPoll({ ledger, chain }: Live): readonly NodeId[] {
  return ledger.council.length === 0 ? (chain.committed.councils[0] ?? []) : ledger.council;
}

/** Keeps what the leader or a council member has reported. Returns false if some of it found no room. */
export function keepSightings(m: Machine, live: Live, facts: readonly Hash[], by: NodeId): boolean {
  for (const id of facts) {
    if (!keepSighting(m, live, id, { by, after: [] })) return false;
    const sighting = m.stamping.sightings.get(id);
    if (sighting !== undefined) sighting.reportedAt ??= m.now;
  }
  return true;
}

/** Returns false if it found no room. */
export function keepSighting(m: Machine, live: Live, id: Hash, { by, after }: Pick<Sighting, "by" | "after">): boolean {
  const { sightings, sightingCounts, contact } = m.stamping;
  const sighting = { at: m.now, by, after, answers: contact.answers };
  if (sightings.has(id) || (live.ledger.facts.result.marks.has(id) && !followsSilence(sighting))) return true;
  const count = sightingCounts.get(by) ?? 0;
  if (count >= (isWitness(m, live, by) ? KEPT_PER_WITNESS_MAX : KEPT_PER_MEMBER_MAX)) return false;
  sightingCounts.set(by, count + 1);
  sightings.set(id, sighting);
  return true;
}

/** Whether the fact may have a receipt from long before it was sighted. */
function followsSilence({ at, answers }: Sighting): boolean {
  return (answers.at(-1)?.at ?? 0) < at - COUNCIL_LEAD_MS;
}

/** Whether the log has the earliest time that the fact can get. */
function isSettled({ ledger }: Live, id: Hash, sighting: Sighting): boolean {
  const { outcomes, teamFacts, unstamped } = ledger.facts.result;
  const outcome = outcomes.get(id);
  if (outcome === undefined) return teamFacts.has(id) && !unstamped.has(id);
  const { fact, time } = outcome;
  if (time.source === "council") return false;
  return time.at <= (followsSilence(sighting) ? Math.min(sighting.at, fact.signedAt + COUNCIL_LEAD_MS) : sighting.at);
}

/** Whether this node leads or sits on the council, or did so when the latest poll was sent. */
export function isWitness({ stamping }: Machine, live: Live, node: NodeId): boolean {
  const { poll } = stamping.contact;
  return [live.leader?.leader, ...councilToPoll(live), poll?.leader, ...(poll?.council ?? [])].includes(node);
}

/**
 * Suppose that Ann announces two programs here, and only the second to the leader. If its header confirmed the leader's
 * time although the first never came, she could choose between them afterwards.
 */
export function sightedAtOf({ stamping }: Machine, { ledger }: Live, id: Hash): number | undefined {
  const sighting = stamping.sightings.get(id);
  const hasCome = (earlier: Hash): boolean =>
    ledger.submissions.has(earlier) || ledger.facts.result.marks.has(earlier) || isBeingStamped(stamping, earlier);
  return sighting?.after.every(hasCome) === true ? sighting.at : sighting?.reportedAt;
}

/** Call this only when everything in the log has been stamped. */
export function forgetSightings({ stamping: { sightings, sightingCounts } }: Machine, live: Live): void {
  for (const [id, sighting] of sightings) {
    const { at, by } = sighting;
    if (!isSettled(live, id, sighting) && live.chain.committed.at - at < KEPT_MS) continue;
    sightings.delete(id);
    sightingCounts.set(by, (sightingCounts.get(by) ?? 1) - 1);
  }
}
