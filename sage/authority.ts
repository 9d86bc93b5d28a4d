/**
 * Seat transfers (protocol.md §2). A sage that leaves signs its seats over and can get them back. If the new holder is
 * gone, the sage reclaims its own seat.
 */
import {
  STORED,
  ADDRESSES_MAX,
  AUTHORITIES_BYTES_MAX,
  AUTHORITIES_KIND,
  authorities,
  AUTHORITY_KIND,
  codec,
  hashOf,
  later,
  type LogHead,
  type NodeId,
  RECLAIMS_MAX,
  EPOCH_SERIALS,
  type SignedMessage,
  TRANSFERS_MAX,
} from "../protocol/model/index.ts";
import type { Accepted, SageReply } from "./types.ts";
import { sendAdmissions } from "./registration.ts";
import { forward, isNode, type Sage, signed, store } from "./state.ts";

export const AUTHORITIES_KEY = STORED.sageAuthorities;
/** Up to this many nodes are notified directly. Larger contests use only gossip. */
const DIRECT_MAX = 256;

export const NO_AUTHORITY: SageReply = {
  type: "failed",
  code: "no-authority",
  reason: "another node holds this sage's authority; take it back with `dikast sage transfer --back`",
};

/** Transfers all of this sage's seats to another sage or to a registered node. */
export function transfer(s: Sage, to: NodeId, addresses: readonly string[], accepts?: Accepted): SageReply {
  if (!s.seats.isHolder(s.self)) return NO_AUTHORITY;
  const held = s.seats.seats.filter((seat) => s.seats.holderOf(seat) === s.self);
  if (held.length === 0)
    return { type: "failed", code: "no-authority", reason: "a standby has nothing to hand over; add another standby" };
  // As a trusted judge, a team's node would be asked to judge its own team.
  const registered = isNode(s, to) && !s.removed.has(to) && s.admitted.get(to)?.admission.team === undefined;
  if (to === s.self || !(registered || s.seats.wasSage(to)))
    return { type: "failed", code: "unknown-node", reason: "that node is neither registered nor a sage" };
  return sign(s, held, to, addresses, accepts);
}

/** Returns a seat to the sage that the manifest names for it. */
export function giveBack(s: Sage, seat: NodeId, addresses: readonly string[], accepts?: Accepted): SageReply {
  if (s.seats.holderOf(seat) !== s.self || seat === s.self) return NO_AUTHORITY;
  return sign(s, [seat], seat, addresses, accepts);
}

function sign(
  s: Sage,
  seats: readonly NodeId[],
  to: NodeId,
  addresses: readonly string[],
  accepts?: Accepted,
): SageReply {
  // Between the first promise and the signed member list a seat's holder must remember what it promised.
  if (s.closed && s.certificate === null)
    return { type: "failed", code: "opening", reason: "the contest is opening; try again in a few seconds" };
  if (seats.some((seat) => s.seats.nextSerial(seat) % EPOCH_SERIALS > TRANSFERS_MAX))
    return { type: "failed", code: "no-authority", reason: "this seat has been transferred too often" };
  // Sent before the transfer, while this node still has the authority.
  sendAdmissions(s, to);
  for (const seat of seats) {
    const value = {
      seat,
      serial: s.seats.nextSerial(seat),
      to,
      addresses: addresses.slice(0, ADDRESSES_MAX),
      at: s.now,
      roster: null,
      ...(accepts && { accepts }),
    };
    take(s, signed(s, AUTHORITY_KIND, value));
  }
  announce(s);
  return { type: "transferred", seats, to };
}

/**
 * Reclaims this sage's own seat without its holder. In a running contest, the log fixes the entry from which that
 * counts. Before the member list is known, this sage first listens for an existing one.
 */
export function reclaim(s: Sage, addresses: readonly string[], head?: LogHead, accepts?: Accepted): SageReply {
  const seat = s.self;
  if (!s.seats.seats.includes(seat))
    return { type: "failed", code: "no-authority", reason: "this node is not one of the contest's sages" };
  if (s.seats.holderOf(seat) === seat)
    return { type: "failed", code: "no-authority", reason: "this node already has its authority" };
  if (!s.seats.mayReclaim(seat))
    return { type: "failed", code: "no-authority", reason: "the organizer has locked this machine out" };
  const value = {
    seat,
    serial: s.seats.nextReclaim(seat),
    to: seat,
    addresses: addresses.slice(0, ADDRESSES_MAX),
    at: s.seats.nextClaimAt(s.now),
    roster: s.certificate === null ? null : hashOf(s.certificate.roster),
    ...(head && { head }),
    ...(accepts && { accepts }),
  };
  if (value.serial > EPOCH_SERIALS * RECLAIMS_MAX || !take(s, signed(s, AUTHORITY_KIND, value)))
    return { type: "failed", code: "no-authority", reason: "this seat has been taken back too often" };
  beginListening(s);
  announce(s);
  return { type: "transferred", seats: [seat], to: seat };
}

/**
 * Other nodes may hold the only copy of what a former holder signed for this seat. Called after a reclaim, and at a
 * start before which a reclaim may have been missed.
 */
export function beginListening(s: Sage): void {
  if (s.certificate === null) s.listenUntil = later(s.now, s.timing.listenMs);
}

/** Whether this sage may have missed a transfer of its seats, or the opening of the contest. */
export function mayHaveMissed(s: Sage): boolean {
  const held = s.seats.heldBy(s.self);
  if (s.config.authorities !== undefined || held.some((seat) => s.seats.wasReclaimed(seat))) return true;
  // A sage that has just taken over does not have the admissions yet.
  return held.some((seat) => seat !== s.self && s.admitted.size > 0);
}

function take(s: Sage, message: SignedMessage): boolean {
  return s.seats.apply(message, s.config.verifier, s.contest);
}

export function announce(s: Sage): void {
  store(s, { key: AUTHORITIES_KEY, value: codec.encode(authorities, { messages: s.seats.chain }) });
  const message = publishAuthorities(s);
  if (message === undefined) return;
  const concerned = [...s.seats.holders(), ...s.seats.formerHolders()];
  for (const node of new Set([
    ...concerned,
    ...[...s.admitted.keys()].filter((each) => isNode(s, each)).slice(0, DIRECT_MAX),
  ]))
    if (node !== s.self) forward(s, node, message);
}

/**
 * Notifies former holders that were cut off while their seat was reclaimed, because gossip does not repeat messages.
 */
export function remindFormer(s: Sage): void {
  if (s.seats.lastReclaimed === null) return;
  for (const node of s.seats.formerHolders())
    if (node !== s.self) forward(s, node, signed(s, AUTHORITIES_KIND, { messages: s.seats.chain }));
}

/** Nodes that join later learn of it from the first node that they ask. */
export function publishAuthorities(s: Sage): SignedMessage | undefined {
  if (s.seats.chain.length === 0) return undefined;
  const message = signed(s, AUTHORITIES_KIND, { messages: s.seats.chain });
  s.effects.push({ type: "publish", message });
  return message;
}

/** The signatures authenticate the message, so its sender does not matter. */
export function onAuthorities(s: Sage, message: SignedMessage): boolean {
  const body = codec.decode(authorities, message.body, AUTHORITIES_BYTES_MAX);
  if (body === undefined) return false;
  if (body.messages.filter((each) => take(s, each)).length > 0) announce(s);
  return true;
}

export function restoreAuthorities(s: Sage, value: Uint8Array): void {
  for (const message of codec.decode(authorities, value, AUTHORITIES_BYTES_MAX)?.messages ?? []) take(s, message);
}
