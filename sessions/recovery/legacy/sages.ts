/**
 * Before protocol 3 the sages do not take over. If a sage hears from less than a majority of the council for
 * `recoveryMs`, it proposes a new one of the remaining members and other live nodes.
 */
import { nextInteger, type NodeId } from "../../../protocol/model/index.ts";
import { bySortition } from "../../../protocol/ledger/clusters/cluster-map.ts";
import { lastHeardAt } from "../../effects.ts";
import { sayHello } from "../../liveness/heartbeats.ts";
import type { Live, Machine } from "../../state.ts";
import { majorityOf } from "../../../protocol/ledger/certificates/quorum.ts";
import { councilsInForce } from "../councils.ts";
import { sagesOf } from "../../joining/joining.ts";

/** The number of liveness checks per timeout. */
const CHECKS_PER_TIMEOUT = 8;

/** The number of nodes besides the council that each check probes. */
const ASKED_MAX = 16;

/** A smaller council would not survive a single failure. */
const COUNCIL_MIN = 3;

export function olderCheckIntervalMs({ timing }: Machine): number {
  return timing.recoveryMs / CHECKS_PER_TIMEOUT;
}

/** Probes the council. Returns its replacement if it is lost, and it is this sage's turn to propose one. */
export function replaceLostCouncil(m: Machine, live: Live): { readonly council: readonly NodeId[] } | undefined {
  checkLiveness(m, live);
  if (!isCouncilLost(m, live) || live.catchUp.target > live.chain.committed.head.index) return undefined;
  const turn = sagesOf(m).indexOf(m.self);
  const lostMs = m.now - Math.max(live.recovery.watchedSince, live.recovery.councilHeardAt);
  if (lostMs < m.timing.recoveryMs * (1 + turn / CHECKS_PER_TIMEOUT)) return undefined;
  const council = compose(m, live);
  return council.length >= Math.min(COUNCIL_MIN, live.roster.members.length) ? { council } : undefined;
}

/** Live members answer with their log heads. */
function checkLiveness(m: Machine, live: Live): void {
  const { members } = live.roster;
  const asked = new Set<NodeId>(live.chain.committed.councils.flat());
  for (let count = 0; count < ASKED_MAX && members.length > 0; count += 1) {
    const member = members[nextInteger(m.random, members.length)];
    if (member !== undefined) asked.add(member.id);
  }
  for (const node of asked) if (node !== m.self) sayHello(m, live, node);
}

function isHeard(m: Machine, node: NodeId): boolean {
  if (node === m.self) return true;
  const heardAt = lastHeardAt(m, node);
  return heardAt !== null && m.now - heardAt < m.timing.recoveryMs;
}

/** True if less than a majority of a council in force has answered for a whole timeout. */
export function isCouncilLost(m: Machine, live: Live): boolean {
  const councils = councilsInForce(live);
  const isLost = councils.some(
    (council) => council.filter((node) => isHeard(m, node)).length < majorityOf(council.length),
  );
  if (!isLost) live.recovery.councilHeardAt = m.now;
  return isLost && m.now - live.recovery.watchedSince >= m.timing.recoveryMs;
}

/** The live members of the old council, then other live nodes by lot. */
function compose(m: Machine, live: Live): readonly NodeId[] {
  const { manifest, roster: memberList } = live.basis;
  const size = Math.max(COUNCIL_MIN, manifest.councilSize);
  const isFit = (node: NodeId): boolean => isHeard(m, node) && !live.ledger.excluded.has(node);
  const left = live.chain.committed.councils.flat().filter(isFit);
  const rest = bySortition(live.chain.committed.head.hash, memberList.members.map((member) => member.id).filter(isFit));
  return [...new Set([...left, ...rest])].slice(0, size).sort();
}
