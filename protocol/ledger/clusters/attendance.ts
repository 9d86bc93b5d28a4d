/**
 * Who is present, and the draws that follow from it (protocol.md §3, §8). A leader cannot leave
 * anybody out: an absence needs the signatures of a majority of the council, or of the sages, and the member's own
 * signature ends it.
 */
import {
  type Block,
  decodeBody,
  type EntryOf,
  type Manifest,
  type Instant,
  type NodeId,
  rule,
  sessionOfTerm,
  type SignedMessage,
  type Verifier,
  verifyMessage,
  supports,
} from "../../model/index.ts";
import { majorityOf } from "../certificates/quorum.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import { CLUSTER_SIZE_MIN } from "./cluster-map.ts";
import { lotOrder } from "./history.ts";
import { endDeparture, hasLostMandate, mayBeMarkedSilent, missingSince, setSilent } from "./mandates.ts";
import { sessionAt } from "./session-clock.ts";

/** Whether the organizer's machines order and judge when too few peers are left. */
export function hasFallback(manifest: Manifest): boolean {
  return supports(manifest, "fallback") && manifest.fallback !== false;
}

/** A smaller council would not survive the loss of one member. */
export const COUNCIL_MIN = 3;
const COUNCIL_MAX = 15;

/** The only council that a block of this session may name, sorted. */
export function councilByLot(ledger: Ledger, session = Math.max(0, sessionOfTerm(ledger.term))): readonly NodeId[] {
  const { attendance, basis, excluded, administration } = ledger;
  const size = Math.max(COUNCIL_MIN, basis.manifest.councilSize);
  const council: NodeId[] = [];
  for (const member of isKeptBySages(ledger, session) ? [] : lotOrder(ledger.maps, session)) {
    if (attendance.absent.has(member) || excluded.has(member)) continue;
    if (council.push(member) === size) break;
  }
  if (council.length >= COUNCIL_MIN || (council.length > 0 && !hasFallback(basis.manifest))) return council.sort();
  const sages = administration.seats.holders();
  const present = sages.filter((sage) => !attendance.absent.has(sage));
  return (present.length > 0 ? present : sages).slice(0, COUNCIL_MAX);
}

export function presentCount({ maps, attendance }: Ledger): number {
  let absent = 0;
  for (const node of attendance.absent.keys()) if (maps.members.has(node)) absent += 1;
  return maps.members.size - absent;
}

/** How many more members a council may record as absent: fewer than half in a session, and three always remain. */
export function absenceAllowance(ledger: Ledger): number {
  return Math.max(0, presentCount(ledger) - Math.max(CLUSTER_SIZE_MIN, majorityOf(ledger.attendance.presentAtDraw)));
}

/**
 * The members that these reports would record, sorted: as absent while the allowance lasts, and then as silent holders
 * of seats. The caller checks the signatures.
 */
export function confirmedAbsent(ledger: Ledger, term: number, messages: readonly SignedMessage[]): readonly NodeId[] {
  const { absent, returned } = ledger.attendance;
  const reporters = new Map<NodeId, Set<NodeId>>();
  for (const { kind, signer, body } of messages) {
    const report = kind === "absence" && ledger.council.includes(signer) ? decodeBody("absence", body) : undefined;
    if (report?.term !== term) continue;
    for (const node of report.nodes) {
      // A report from before the member's return says nothing about it now.
      if (!ledger.maps.members.has(node) || absent.has(node) || (returned.get(node) ?? -1) > report.index) continue;
      reporters.set(node, (reporters.get(node) ?? new Set<NodeId>()).add(signer));
    }
  }
  const needed = majorityOf(ledger.council.length);
  const confirmed = [...reporters].flatMap(([node, signers]) => (signers.size >= needed ? [node] : []));
  const allowance = absenceAllowance(ledger);
  return confirmed.sort().filter((node, place) => place < allowance || mayBeMarkedSilent(ledger, node));
}

export function applyAbsence(
  ledger: Ledger,
  { messages }: EntryOf<"absence">,
  block: Block,
  verifier: Verifier,
): LedgerChange {
  const genuine = messages.every((message) => verifyMessage(verifier, ledger.basis.contest, message));
  const nodes = genuine ? confirmedAbsent(ledger, block.term, messages) : [];
  if (nodes.length === 0) return { type: "void", entry: "absence", fault: genuine ? "not-confirmed" : "forged" };
  const allowance = absenceAllowance(ledger);
  for (const node of nodes.slice(0, allowance)) ledger.attendance.absent.set(node, block.index);
  for (const node of nodes.slice(allowance)) setSilent(ledger, node, block.index);
  return { type: "absent", nodes };
}

/** Whether this message would end its signer's absence. The caller checks the signature. */
export function endsAbsence(ledger: Ledger, { kind, signer, body }: SignedMessage): boolean {
  const since = kind === "presence" ? decodeBody("presence", body)?.since : undefined;
  return since !== undefined && missingSince(ledger, signer) === since && !hasLostMandate(ledger, signer);
}

export function applyPresence(
  ledger: Ledger,
  { message }: EntryOf<"presence">,
  block: Block,
  verifier: Verifier,
): LedgerChange {
  if (!endsAbsence(ledger, message)) return { type: "void", entry: "presence", fault: "not-absent" };
  if (!verifyMessage(verifier, ledger.basis.contest, message))
    return { type: "void", entry: "presence", fault: "forged" };
  ledger.attendance.absent.delete(message.signer);
  setSilent(ledger, message.signer, undefined);
  ledger.attendance.returned.set(message.signer, block.index);
  endDeparture(ledger, message.signer, block.index);
  return { type: "present", node: message.signer };
}

/** The sages' roll call replaces whatever the log said about who is present. */
export function applyRollCall(ledger: Ledger, living: readonly NodeId[], index: number): void {
  const { attendance, maps, administration } = ledger;
  const present = new Set(living);
  attendance.absent.clear();
  for (const node of [...maps.members.keys(), ...administration.seats.holders()]) {
    if (!present.has(node) || hasLostMandate(ledger, node)) attendance.absent.set(node, index);
    else endDeparture(ledger, node, index);
  }
}

/**
 * Cheaters can answer every roll call and never do any work. If they are many, the lot would give them the council back
 * right after each takeover. So the second time that the sages overrule a council, they keep it for that session, and
 * each further time for one session more. Members that have to replace the sages end that.
 */
export const isKeptBySages = rule(({ basis, history }: Ledger, session: number): boolean => {
  const last = history.recoveries.at(-1);
  if (last?.overrules !== true || (history.replacements.at(-1)?.index ?? -1) > last.index) return false;
  if (!hasFallback(basis.manifest)) return false;
  const sessions = history.recoveries.filter(({ overrules }) => overrules).length - 1;
  return session < (sessionAt(basis, last.at as Instant) ?? 0) + sessions;
});
