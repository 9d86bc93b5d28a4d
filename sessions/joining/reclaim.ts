/**
 * After a sage has reclaimed its seat from a lost node (protocol.md §2), this node shows it what only the lost node had
 * signed: its own admission, and the member list if it has one.
 */
import {
  AUTHORITIES_KIND,
  type Authority,
  type NodeId,
  type MemberListCertificate,
} from "../../protocol/model/index.ts";
import { notify, send } from "../effects.ts";
import type { Machine } from "../state.ts";
import { openMemberList, memberListHashOf } from "../../protocol/ledger/certificates/member-list.ts";

/** @returns whether this node should now present its admission. */
export function onReclaimed(m: Machine, { seat, roster: memberList }: Authority): boolean {
  const own = m.rosterCertificate;
  const holder = m.joining.seats?.holderOf(seat) ?? seat;
  if (own !== null && memberListHashOf(own) !== memberList && holder !== m.self) send(m, holder, "roster", own);
  return scheduleAdmissionResend(m);
}

/** Where a seat was reclaimed before the member list was known, its sage may not know who was admitted meanwhile. */
export function scheduleAdmissionResend(m: Machine): boolean {
  const { joining } = m;
  const seat = joining.seats?.lastReclaimed ?? null;
  const holder = seat === null ? undefined : joining.seats?.holderOf(seat);
  if (holder === undefined || holder === m.self || m.live !== null || joining.admission === null) return false;
  joining.resendTo.add(holder);
  joining.attempt = 0;
  return true;
}

/** @returns the sages with which the node should register again, to get their answer. */
export function showAgain(m: Machine): readonly NodeId[] {
  const { resendTo, admission } = m.joining;
  if (admission === null) return [];
  for (const sage of resendTo) send(m, sage, "admissions", { messages: [admission] });
  return [...resendTo];
}

/**
 * Handles a different member list certificate after a reclaim. @returns whether it replaces this node's own, which it
 * does if it is for the same member list and is the only one that newcomers accept.
 */
export function renewMemberList(m: Machine, certificate: MemberListCertificate): boolean {
  const { rosterCertificate: own, manifest, contest, config } = m;
  const { seats } = m.joining;
  if (own === null || manifest === null || seats === null || seats.lastReclaimed === null) return false;
  const holds = (one: MemberListCertificate): boolean =>
    openMemberList(config.verifier, contest, manifest, seats, one) !== undefined;
  const isOther = memberListHashOf(own) !== memberListHashOf(certificate);
  if (holds(own) || !holds(certificate)) return false;
  // Two member lists are two contests, and the receipts of one mean nothing in the other.
  if (isOther) notify(m, { type: "roster-superseded" });
  else m.rosterCertificate = certificate;
  return !isOther;
}

/**
 * A former holder that was offline during the reclaim still believes that it holds the seat, and a
 * machine that has appointed itself is a stranger to every node.
 */
export function notifyFormerSage(m: Machine, peer: NodeId): void {
  const { seats } = m.joining;
  if (seats === null) return;
  if (m.config.authorities === undefined && (seats.lastReclaimed === null || !seats.wasSage(peer))) return;
  send(m, peer, AUTHORITIES_KIND, { messages: seats.chain });
}
