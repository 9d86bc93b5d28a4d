/**
 * Keeps the log's record of who is present up to date (protocol.md §8). The central leader only suspects a member. The
 * council members contact it themselves, so its answer never passes through the leader.
 */
import {
  absenceAllowance,
  confirmedAbsent,
  councilByLot,
  endsAbsence,
} from "../../protocol/ledger/clusters/attendance.ts";
import { hasLostMandate, mayBeMarkedSilent, missingSince } from "../../protocol/ledger/clusters/mandates.ts";
import {
  type BodyOf,
  type Instant,
  type NodeId,
  REPORTED_MAX,
  requestIdOf,
  type SignedMessage,
  termOfCertificate,
} from "../../protocol/model/index.ts";
import { giveUpLeader } from "../council/distrust.ts";
import { watchRequest } from "../council/ignored.ts";
import { enqueue, enqueueOnce } from "../council/leading.ts";
import { backOff, forward, lastHeardAt, send, sendAll, setTimer, signed } from "../effects.ts";
import { hasDropped } from "../election/central-scope.ts";
import { justificationOf } from "../evidence/justification.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Leading, Live, Machine } from "../state.ts";
import { deadNodes, isClusterLost, isHeardWithin } from "./dead-nodes.ts";
import { greet } from "./greeting.ts";

export const ROLL_TIMER = "attendance/roll";
export const PRESENCE_TIMER = "attendance/presence";

/** A council member gives up a leader after this many reports in which most of the suspects answered. */
const FALSE_REPORTS_MAX = 3;
/** After this many unanswered tries a returning member also tells the council and the sages. */
const TRIES_ALONE = 2;

/** At the leader: greets the members that seem to be gone, and reports those that stay silent to the council. */
export function reportSilentMembers(m: Machine, live: Live, leading: Leading): void {
  const { ledger } = live;
  const { greeted } = leading.roll;
  const { deadMs } = m.timing;
  const silent = new Set(
    [
      ...ledger.council,
      ...councilByLot(ledger),
      ...live.dead,
      ...deadNodes(m, live),
      ...membersOfLostClusters(m, live),
    ].filter(
      (node) => ledger.maps.members.has(node) && !ledger.attendance.absent.has(node) && !isHeardWithin(m, node, deadMs),
    ),
  );
  for (const node of greeted.keys()) if (!silent.has(node)) greeted.delete(node);
  if (silent.size === 0) return;
  if (absenceAllowance(ledger) === 0 && ![...silent].some((node) => mayBeMarkedSilent(ledger, node))) return;
  const nodes = [...greeted].flatMap(([node, at]) => (m.now - at >= deadMs / 2 ? [node] : []));
  for (const node of silent) if (greeted.size < REPORTED_MAX && !greeted.has(node)) greeted.set(node, m.now);
  greet(m, live, greeted.keys());
  if (nodes.length > 0) sendAll(m, ledger.council, "suspects", { term: leading.term, nodes });
}

function membersOfLostClusters(m: Machine, live: Live): readonly NodeId[] {
  const clusters = live.sessions[0]?.drawn.map.clusters ?? [];
  return clusters.filter((_, index) => isClusterLost(m, live, index)).flat();
}

/** At a council member. */
export function onSuspects(m: Machine, live: Live, { term, nodes }: BodyOf<"suspects">, signer: NodeId): Validity {
  const { attendance, leader } = live;
  if (leader?.leader !== signer || termOfCertificate(leader) !== term) return ignore("not-the-leader");
  if (!live.ledger.council.includes(m.self)) return ignore("not-a-member");
  if (attendance.roll !== null) return ignore("busy");
  const members = nodes.filter((node) => live.ledger.maps.members.has(node));
  attendance.roll = { term, nodes: members, since: m.now };
  greet(m, live, members);
  setTimer(m, ROLL_TIMER, m.timing.deadMs);
  return ACCEPT;
}

export function onRollTimer(m: Machine, live: Live): void {
  const { attendance, leader } = live;
  const { roll } = attendance;
  attendance.roll = null;
  if (roll === null || leader === null || termOfCertificate(leader) !== roll.term) return;
  const { term, since } = roll;
  const nodes = roll.nodes.filter((node) => node !== m.self && (lastHeardAt(m, node) ?? (0 as Instant)) < since);
  if (nodes.length > 0) send(m, leader.leader, "absence", { term, index: live.chain.committed.head.index, nodes });
  if (2 * nodes.length >= roll.nodes.length) return;
  attendance.falseReports = {
    term,
    count: attendance.falseReports.term === term ? attendance.falseReports.count + 1 : 1,
  };
  if (attendance.falseReports.count >= FALSE_REPORTS_MAX) giveUpLeader(m, live);
}

/** At the leader. */
export function onAbsence(m: Machine, live: Live, { term }: BodyOf<"absence">, message: SignedMessage): Validity {
  const { leading, ledger } = live;
  if (leading?.term !== term || !ledger.council.includes(message.signer)) return ignore("not-asked");
  const { reports } = leading.roll;
  reports.set(message.signer, message);
  const messages = ledger.council.flatMap((member) => reports.get(member) ?? []);
  if (confirmedAbsent(ledger, term, messages).length === 0) return ACCEPT;
  reports.clear();
  enqueue(m, live, { type: "entry", entry: { type: "absence", messages } });
  return ACCEPT;
}

/** If the log has this node as absent, it objects until the log has that too. */
export function reportPresence(m: Machine, live: Live): void {
  const { attendance, ledger, leader } = live;
  const since = hasLostMandate(ledger, m.self) ? undefined : missingSince(ledger, m.self);
  attendance.presenceTries = since === undefined ? 0 : attendance.presenceTries + 1;
  if (since === undefined) return;
  // It has asked to be absent.
  if (m.stopping !== null) return;
  // After a fork this node can neither acknowledge nor vote until the log has passed what it signed on the other
  // branch. A council with a majority of such members would stop the log for good.
  if (hasDropped(m, live) && justificationOf(live) === undefined) {
    setTimer(m, PRESENCE_TIMER, m.timing.deadMs);
    return;
  }
  const message = signed(m, "presence", { since });
  const recipients =
    attendance.presenceTries > TRIES_ALONE ? [...ledger.council, ...ledger.administration.seats.holders()] : [];
  for (const node of new Set([...(leader === null ? [] : [leader.leader]), ...recipients])) forward(m, node, message);
  setTimer(m, PRESENCE_TIMER, backOff(m, attendance.presenceTries));
}

export function onPresence(m: Machine, live: Live, message: SignedMessage): Validity {
  const { leading, ledger } = live;
  if (!endsAbsence(ledger, message)) return ignore("not-absent");
  const id = requestIdOf(message);
  if (leading === null) watchRequest(m, live, message);
  else if (!leading.queued.has(id)) {
    enqueueOnce(m, live, id, { type: "entry", entry: { type: "presence", message } });
  }
  return ACCEPT;
}
