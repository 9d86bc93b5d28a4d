/**
 * Signs the messages that make a machine one of the organizer's (administration.md, "Standbys"). Adding a standby,
 * recovering a contest and continuing a backup differ only in where the key comes from.
 */
import {
  ADDRESSES_MAX,
  type Authority,
  AUTHORITY_KIND,
  type ContestId,
  encodeBody,
  EPOCH_SERIALS,
  type Hash,
  type LogHead,
  type NodeId,
  RECLAIMS_MAX,
  type Seats,
  type SignedMessage,
  type Signer,
  signMessage,
} from "../protocol/model/index.ts";

export interface Appointment {
  /** The recovery key or, for a takeover, also the seat's own key. */
  readonly key: Signer;
  readonly contest: ContestId;
  readonly seats: Seats;
  readonly seat: NodeId;
  readonly to: NodeId;
  readonly addresses: readonly string[];
  readonly now: number;
  /** When a person removes a machine: the end of this machine's log. */
  readonly head?: LogHead | undefined;
  /** In the same case: the last facts that count of the other machines. */
  readonly accepts?: readonly Hash[] | undefined;
}

/** Adds a standby, or removes one. */
export function signStandby(appointment: Appointment, standby: boolean): SignedMessage {
  return sign(appointment, { serial: appointment.seats.nextStandbySerial(appointment.to), standby });
}

/**
 * Gives the seat to a machine without its holder's consent. The seat's own key does that with a reclaim and a transfer,
 * which every version of the protocol accepts, and has to name the member list if it knows of one.
 */
export function signTakeover(appointment: Appointment, memberList: Hash | null): readonly SignedMessage[] {
  const { key, seats, seat, now } = appointment;
  const serial = claimSerial(appointment);
  const claim = { serial, at: seats.nextClaimAt(now) };
  if (key.id !== seat) return [sign(appointment, claim)];
  return [
    sign(appointment, { ...claim, to: seat, addresses: [], roster: memberList }),
    sign(appointment, { serial: serial + 1 }),
  ];
}

/** Replaces the recovery key, and leaves `to` as the only machine of the organizer's seat. */
export function signKeyReplacement(appointment: Appointment, recoveryKey: NodeId): SignedMessage {
  return sign(appointment, { serial: claimSerial(appointment), recoveryKey });
}

function claimSerial({ seats, seat }: Appointment): number {
  return Math.min(seats.nextReclaim(seat), RECLAIMS_MAX * EPOCH_SERIALS);
}

function sign(
  { key, contest, seat, to, addresses, now, head, accepts }: Appointment,
  fields: Partial<Authority> & Pick<Authority, "serial">,
): SignedMessage {
  const value: Authority = {
    seat,
    to,
    addresses: addresses.slice(0, ADDRESSES_MAX),
    at: now,
    roster: null,
    ...(head && { head }),
    ...(accepts && { accepts }),
    ...fields,
  };
  return signMessage(key, contest, AUTHORITY_KIND, encodeBody(AUTHORITY_KIND, value));
}
