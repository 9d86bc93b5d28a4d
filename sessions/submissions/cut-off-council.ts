/**
 * A council that was replaced during an outage keeps attesting, and the log accepts its word for only ten minutes
 * (protocol.md §6.2). After that, a sage believes its times for as long as it would believe a branch of that council.
 */
import { attestedTime, type Council, recentCouncils } from "../../protocol/ledger/attestation.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { missingSince } from "../../protocol/ledger/clusters/mandates.ts";
import { councilBackAt, isFresh, type LoggedRecovery } from "../../protocol/ledger/forks.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { Hash, Instant, NodeId } from "../../protocol/model/index.ts";
import { forkAt } from "../log/forks.ts";
import { believedCouncils } from "../log/merging.ts";
import type { Live, Machine } from "../state.ts";

type Councils = readonly Council[];

/** The takeovers and the members' recoveries, oldest first. */
export function replacementsIn({ history }: Ledger): readonly LoggedRecovery[] {
  return [...history.recoveries, ...history.replacements].sort((a, b) => a.index - b.index);
}

/** @param matters is asked first, because finding out when a council came back means verifying signatures. */
function cutOffCouncils(m: Machine, live: Live, matters: (council: Council) => boolean): Councils {
  const { ledger } = live;
  return replacementsIn(ledger).flatMap(({ index }) => {
    const replaced = ledger.history.councils.findLast((council) => council.index < index);
    if (replaced === undefined || recentCouncils(ledger, m.now).includes(replaced) || !matters(replaced)) return [];
    return mayStillDeliver(m, live, index) ? [replaced] : [];
  });
}

/** A council that is back hands over what it has attested within a few retries. */
const DELIVERY_MS = 120_000;

/** Whether the council that was replaced at this block is still believed about its time away. */
export function mayStillDeliver(m: Machine, live: Live, index: number): boolean {
  const { history } = live.ledger;
  const fork = forkAt(m, live, index);
  if (!isFresh(fork, history, live.chain.committed.head, m.now)) return false;
  // This machine may itself have been away when that council came back.
  if (m.stamping.contact.outage !== null || isAway(m, live, index)) return true;
  return m.now - (councilBackAt(fork, history) ?? m.now) <= DELIVERY_MS;
}

/** Whether a majority of the council that was replaced at this block is missing, or has only just come back. */
export function isAway({ now }: Machine, { ledger }: Live, index: number): boolean {
  const { history, attendance } = ledger;
  const council = history.councils.findLast((each) => each.index < index)?.council ?? [];
  const away = council.filter((member) => {
    const returnedAt = history.times[attendance.returned.get(member) ?? -1] ?? 0;
    return missingSince(ledger, member) !== undefined || now - returnedAt <= DELIVERY_MS;
  });
  return away.length >= majorityOf(council.length);
}

/**
 * The councils of a losing branch. Suppose that the lab elects a new council during a split, and it attests Ann's
 * submission just before the rooms meet. The winning log has never heard of that council, so only a sage can use her
 * proof.
 */
function councilsOfLostBranch(m: Machine, live: Live): Councils {
  return believedCouncils(m, live);
}

export function wasOnCutOffCouncil(m: Machine, live: Live, node: NodeId): boolean {
  const hasNode = ({ council }: Council): boolean => council.includes(node);
  return councilsOfLostBranch(m, live).some(hasNode) || cutOffCouncils(m, live, hasNode).length > 0;
}

export interface CouncilProof {
  readonly at: Instant;
  readonly council: Council;
}

/** The earliest time that one of these councils has attested, unless the log could verify one that is as early. */
export function earliestProof(m: Machine, live: Live, id: Hash, councils: Councils): CouncilProof | undefined {
  let earliest: CouncilProof | undefined;
  for (const council of councils) {
    const at = timeBy(m, live, id, [council]) as Instant;
    if (at < (earliest?.at ?? timeBy(m, live, id))) earliest = { at, council };
  }
  return earliest;
}

/** What a replaced council has attested, if the log has no earlier time and could verify no earlier proof. */
export function cutOffProof(m: Machine, live: Live, id: Hash): CouncilProof | undefined {
  const loggedAt = live.ledger.submissions.get(id)?.at ?? Infinity;
  const isEarlier = (council: Council): boolean =>
    timeBy(m, live, id, [council]) < Math.min(timeBy(m, live, id), loggedAt);
  return earliestProof(m, live, id, cutOffCouncils(m, live, isEarlier));
}

/** A time that this node can prove to a sage, but not to the log. */
export function cutOffTime(m: Machine, live: Live, id: Hash): Instant | undefined {
  return (cutOffProof(m, live, id) ?? earliestProof(m, live, id, councilsOfLostBranch(m, live)))?.at;
}

function timeBy({ now }: Machine, { ledger, attested }: Live, id: Hash, councils?: Councils): number {
  return attestedTime(ledger, id, attested.get(id)?.attestations.values() ?? [], now, councils) ?? Infinity;
}
