/**
 * The central leader's side of a clean stop. It logs departures only if the council that they lead to answers.
 * Otherwise the log stays as it is, so a network that is switched off as a whole starts again with the same council.
 */
import { majorityOf, majorityOfEach } from "../../protocol/ledger/certificates/quorum.ts";
import { COUNCIL_MIN, councilByLot, presentCount } from "../../protocol/ledger/clusters/attendance.ts";
import { isDueDeparture } from "../../protocol/ledger/clusters/departures.ts";
import type { NodeId, SignedMessage } from "../../protocol/model/index.ts";
import { DEPARTURES_MAX } from "../../protocol/model/messages/attendance.ts";
import { onCollectTimer } from "../administration/collecting.ts";
import { enqueue } from "../council/leading.ts";
import { sendAll } from "../effects.ts";
import { needsRedraw } from "../council/redrawing.ts";
import { deposeClusterLeader } from "../election/cluster-election.ts";
import { isHeardWithin } from "../liveness/dead-nodes.ts";
import { greet } from "../liveness/greeting.ts";
import { councilsInForce } from "../recovery/councils.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Leading, Live, Machine } from "../state.ts";
import type { Departure } from "./state.ts";
import { requestUpkeep } from "../council/state.ts";

/** Nodes that get their signal within this time leave together, and do not hand over to each other first. */
const GATHER_MS = 100;

export function onDeparture(m: Machine, live: Live, message: SignedMessage): Validity {
  const { leading, ledger } = live;
  if (leading === null) {
    // A council that leaves as a whole takes the latest sources with it.
    if (ledger.council.includes(message.signer) && live.uncollected.size > 0) onCollectTimer(m, live);
    return ACCEPT;
  }
  if (!hasWorkingCouncil(m, live, leading)) refuse(m, live, [message.signer]);
  else if (!isDueDeparture(ledger, message)) return ignore("not-present");
  else if (!leading.departures.has(message.signer))
    leading.departures.set(message.signer, { message, since: m.now, status: "waiting" });
  return ACCEPT;
}

/** Whether the node is still worth waiting for. One with an open connection may just be busy. */
export function mayAnswer(m: Machine, node: NodeId, askedAt: number): boolean {
  const limitMs = m.peers.get(node)?.connected === true ? m.timing.deadMs : m.timing.suspectMs;
  return m.now - askedAt < limitMs || isHeardWithin(m, node, limitMs);
}

export function mayCouncilAnswer(m: Machine, live: Live, askedAt: number): boolean {
  const councils = councilsInForce(live);
  return majorityOfEach(councils, new Set(councils.flat().filter((node) => mayAnswer(m, node, askedAt))));
}

function hasWorkingCouncil(m: Machine, live: Live, { inFlight }: Leading): boolean {
  return inFlight === null || mayCouncilAnswer(m, live, inFlight.since);
}

/** Runs with every heartbeat. */
export function logDepartures(m: Machine, live: Live, { departures }: Leading): void {
  if (departures.size === 0) return;
  const { ledger } = live;
  // A node that is still there asks again.
  for (const [node, { message, since }] of departures)
    if (!isDueDeparture(ledger, message) || m.now - since > 2 * m.timing.deadMs) departures.delete(node);
  const all = [...departures.values()];
  const waiting = all.filter(({ status }) => status === "waiting");
  const since = waiting[0]?.since;
  if (since === undefined || all.some(({ status }) => status === "queued")) return;

  const stays = (node: NodeId): boolean => !departures.has(node) && !isLeaving(m, live, node);
  // An earlier message may be the last word of a node that got the same signal.
  const isReady = (node: NodeId): boolean => stays(node) && isHeardWithin(m, node, m.now - since - GATHER_MS);
  const council = councilWithout(live, waiting);
  const unheard = council.filter((node) => stays(node) && !isReady(node));
  if (m.now - since < GATHER_MS) return;
  greet(m, live, unheard);
  if (isMajority(council, isReady)) return queue(m, live, waiting);
  if (isMajority(council, (node) => stays(node) && mayAnswer(m, node, since))) return;

  // No sage can take over. The smallest council still works if only one of its members leaves.
  const spare = waiting.slice(0, Math.max(0, presentCount(ledger) - COUNCIL_MIN));
  const smallest = councilWithout(live, spare);
  if (spare.length > 0 && isMajority(smallest, isReady)) return queue(m, live, spare);
  const isChanging = councilByLot(ledger).join() !== ledger.council.join();
  const mayShrink = spare.length > 0 && isMajority(smallest, stays);
  if ((isChanging || mayShrink) && m.now - since < m.timing.deadMs) return greet(m, live, smallest.filter(stays));
  for (const departure of waiting) departure.status = "refused";
  refuse(m, live, signersOf(waiting));
}

/** The only sage signs no departure, but its report as a trusted judge shows that it is stopping. */
function isLeaving(m: Machine, { ledger }: Live, node: NodeId): boolean {
  return ledger.attendance.departed.has(node) || m.secrets.judges.get(node)?.languages.length === 0;
}

function signersOf(departures: readonly Departure[]): readonly NodeId[] {
  return departures.map(({ message }) => message.signer);
}

function councilWithout({ ledger }: Live, departures: readonly Departure[]): readonly NodeId[] {
  const absent = new Map(ledger.attendance.absent);
  for (const node of signersOf(departures)) absent.set(node, -1);
  return councilByLot({ ...ledger, attendance: { ...ledger.attendance, absent } });
}

function isMajority(council: readonly NodeId[], counts: (node: NodeId) => boolean): boolean {
  return council.filter(counts).length >= majorityOf(council.length);
}

function queue(m: Machine, live: Live, departures: readonly Departure[]): void {
  for (const departure of departures) departure.status = "queued";
  for (let from = 0; from < departures.length; from += DEPARTURES_MAX) {
    const messages = departures.slice(from, from + DEPARTURES_MAX).map(({ message }) => message);
    enqueue(m, live, { type: "entry", entry: { type: "departure", messages } });
  }
}

function refuse(m: Machine, live: Live, nodes: readonly NodeId[]): void {
  sendAll(m, nodes, "departure-refused", { index: live.chain.committed.head.index });
}

/** A cluster that gets no more tasks keeps its leader, which is best placed to finish the ones that it has. */
export function replaceClusterLeader(m: Machine, live: Live, node: NodeId): void {
  const { ledger } = live;
  const members = live.sessions[0]?.members ?? [];
  if (!members.includes(node) || needsRedraw(ledger)) return;
  if (isMajority(members, (member) => !ledger.attendance.absent.has(member))) deposeClusterLeader(m, live, node);
}

/** At every node, when the log has these nodes as absent. */
export function onDeparturesLogged(m: Machine, live: Live, absent: readonly NodeId[]): void {
  const departed = absent.filter((node) => live.ledger.attendance.departed.has(node));
  if (departed.length === 0) return;
  for (const node of departed) replaceClusterLeader(m, live, node);
  if (live.uncollected.size > 0) onCollectTimer(m, live);
  if (live.leading !== null) requestUpkeep(live.leading, live.basis.startsAt);
}
