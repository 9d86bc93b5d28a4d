/**
 * After a sage has reclaimed its seat from a lost node (protocol.md §2), this node shows it what only the lost node had
 * signed: its own admission, and the roster if it has one.
 */
import { AUTHORITIES_KIND, type Authority, type NodeId, type RosterCertificate } from "../../src/model/index.ts";
import { notify, send } from "../effects.ts";
import type { Machine } from "../state.ts";
import { openRoster, rosterHashOf } from "../../src/ledger/certificates/roster.ts";

/** @returns whether this node should now present its admission. */
export function onReclaimed(m: Machine, { seat, roster }: Authority): boolean {
  const own = m.rosterCertificate;
  if (own !== null && rosterHashOf(own) !== roster && seat !== m.self) send(m, seat, "roster", own);
  return scheduleAdmissionResend(m);
}

/** Where a seat was reclaimed before the roster was known, its sage may not know who was admitted meanwhile. */
export function scheduleAdmissionResend(m: Machine): boolean {
  const { joining } = m;
  const seat = joining.seats?.lastReclaimed ?? null;
  if (seat === null || seat === m.self || m.live !== null || joining.admission === null) return false;
  joining.resendTo = seat;
  joining.attempt = 0;
  return true;
}

/** @returns whether the node should register again, to get an answer from that sage. */
export function showAgain(m: Machine): boolean {
  const { resendTo, admission } = m.joining;
  if (resendTo === null || admission === null) return false;
  send(m, resendTo, "admissions", { messages: [admission] });
  return true;
}

/**
 * Handles a different roster certificate after a reclaim. @returns whether it replaces this node's own, which it does
 * if it is for the same roster and is the only one that newcomers accept.
 */
export function renewRoster(m: Machine, certificate: RosterCertificate): boolean {
  const { rosterCertificate: own, manifest, contest, config } = m;
  const { seats } = m.joining;
  if (own === null || manifest === null || seats === null || seats.lastReclaimed === null) return false;
  const holds = (one: RosterCertificate): boolean =>
    openRoster(config.verifier, contest, manifest, seats, one) !== undefined;
  const isOther = rosterHashOf(own) !== rosterHashOf(certificate);
  if (holds(own) || !holds(certificate)) return false;
  // Two rosters are two contests, and the receipts of one mean nothing in the other.
  if (isOther) notify(m, { type: "roster-superseded" });
  else m.rosterCertificate = certificate;
  return !isOther;
}

/** A former holder that was offline during the reclaim still believes that it holds the seat. */
export function notifyFormerSage(m: Machine, peer: NodeId): void {
  const { seats } = m.joining;
  if (seats === null || seats.lastReclaimed === null || !seats.wasSage(peer)) return;
  send(m, peer, AUTHORITIES_KIND, { messages: seats.chain });
}
