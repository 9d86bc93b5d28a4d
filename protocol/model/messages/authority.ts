/**
 * Who may speak as a sage (protocol.md §2). The manifest names the seats. A holder may sign a seat over to another
 * node, which may sign it back. If that node is gone, the seat's own key can reclaim it, which outranks every earlier
 * transfer. The recovery key can give the organizer's seat to any machine, and add standbys that share it. The chain of
 * these messages is distributed with the manifest.
 */
import {
  boolean,
  decode,
  hash,
  integer,
  list,
  nodeId,
  nullable,
  optional,
  type ShapeOf,
  struct,
  text,
} from "../codec.ts";
import { equalBytes } from "../bytes.ts";
import type { ContestId, Hash, NodeId } from "../ids.ts";
import { supports } from "../protocol-versions.ts";
import { signedMessage, type SignedMessage, type Verifier, verifyMessage } from "../signing.ts";
import { INSTANT_MAX, MULTIADDR_CHARACTERS_MAX, type Manifest } from "./manifest.ts";
import { type LogHead, logHead } from "./election.ts";

export const AUTHORITY_KIND = "authority";
export const AUTHORITIES_KIND = "authorities";
export const AUTHORITY_BYTES_MAX = 8 * 1024;
/**
 * The serials of one epoch. A reclaim begins the next epoch, so it outranks earlier transfers that it never heard of.
 */
export const EPOCH_SERIALS = 1000;
/** The most transfers of one seat in one epoch. */
export const TRANSFERS_MAX = 100;
/** The maximum number of times that one seat can be reclaimed. */
export const RECLAIMS_MAX = 16;
export const AUTHORITY_SERIAL_MAX = RECLAIMS_MAX * EPOCH_SERIALS + TRANSFERS_MAX;
/** The maximum number of transfers of all seats in a contest. */
export const AUTHORITIES_MAX = 256;
/** The remainder is reserved for reclaims, so that a holder cannot keep its seat by filling the chain. */
const ALL_TRANSFERS_MAX = 192;
/** A clarification request is encrypted for every standby, and has at most 40 readers. */
export const STANDBYS_MAX = 5;
/** A machine has one last stamp and one last decision, and more only if some never reached the signer. */
export const ACCEPTED_MAX = 64;
export const AUTHORITIES_BYTES_MAX = AUTHORITIES_MAX * 1024;

/**
 * The seat's holder signs this to pass the seat to `to`. If the seat's original key signs it for itself, it is a
 * reclaim.
 */
export const authority = struct({
  /** The sage that the manifest names for this seat. */
  seat: nodeId,
  /** 1 for the seat's first transfer; each one counts on. A reclaim's is the next multiple of {@link EPOCH_SERIALS}. */
  serial: integer(1, AUTHORITY_SERIAL_MAX),
  to: nodeId,
  /** The new holder's addresses. */
  addresses: list(text(MULTIADDR_CHARACTERS_MAX), 8),
  at: integer(0, INSTANT_MAX),
  /**
   * In a reclaim, the member list that its signer knows; earlier holders' votes count for no other member list.
   * Otherwise null.
   */
  roster: nullable(hash),
  /** Signed by the recovery key: `to` becomes a standby, or stops being one. `serial` then counts for `to` alone. */
  standby: optional(boolean),
  /** Since protocol 6, when a person removes machines: the end of the log as that person's machine had it. */
  head: optional(logHead),
  /** Since protocol 6, signed by the recovery key: this key replaces it, and `to` is the seat's only machine. */
  recoveryKey: optional(nodeId),
  /** Since protocol 7: the last stamps and decisions that still count of the machines that lose their authority. */
  accepts: optional(list(hash, ACCEPTED_MAX)),
});
export type Authority = ShapeOf<typeof authority>;

/** Anyone → anyone: all transfers so far. The signatures authenticate it, whatever the sender. */
export const authorities = struct({ messages: list(signedMessage, AUTHORITIES_MAX) });

/** How a machine lost its authority. */
export interface Departure {
  readonly at: number;
  /**
   * Present if a person removed it. It may be in the wrong hands then, so the dates that it signs prove nothing. A
   * machine that handed over or was replaced is believed about what it did before `at`.
   */
  readonly head?: LogHead | undefined;
  /** A recovered or restored machine took its place. It may have run on in good faith, without hearing of that. */
  readonly isReplaced?: boolean;
  /** Since protocol 7: its last facts that count, unless it was only replaced. */
  readonly accepts?: readonly Hash[] | undefined;
}

/**
 * A change of the organizer's machines without a hand-over, after which one of them may lack what another one knew.
 * - standby: `node` has joined.
 * - takeover: a machine that was not running the contest has claimed the seat of `node`.
 * - removal: a person has removed `node` from a running contest (since protocol 6), or has continued that standby's
 *   backup.
 */
export interface SeatChange {
  readonly type: "standby" | "takeover" | "removal";
  readonly node: NodeId;
  readonly at: number;
}

/** The seats of a contest and who holds them. */
export class Seats {
  readonly #seats: readonly NodeId[];
  readonly #holders = new Map<NodeId, NodeId>();
  readonly #ever = new Map<NodeId, Set<NodeId>>();
  readonly #addresses = new Map<NodeId, readonly string[]>();
  readonly #chain: SignedMessage[] = [];
  readonly #serials = new Map<NodeId, number>();
  /** For each reclaimed seat, its holders since then and the earlier member list that still counts. */
  readonly #reigns = new Map<NodeId, { readonly holders: Set<NodeId>; readonly roster: Hash | null }>();
  /** The latest message about each machine that is or was a standby. */
  readonly #standbys = new Map<NodeId, Authority>();
  readonly #departures = new Map<NodeId, Departure>();
  /** The machines that a message has dismissed by name or locked out, and when. */
  readonly #dismissedAt = new Map<NodeId, number>();
  readonly #changes: SeatChange[] = [];
  /** The machines that lost their authority, or had lost it already, when the recovery key was replaced. */
  readonly #hadFormerKey = new Set<NodeId>();
  #recovery: { readonly key: NodeId; readonly seat: NodeId } | undefined;
  /** The organizer's original key, once another machine has replaced the recovery key. */
  #lockedOut: NodeId | undefined;
  readonly #formerKeys = new Set<NodeId>();
  readonly #hasRemovals: boolean;
  readonly #hasFacts: boolean;
  readonly #quorum: number;
  /** The latest claim to the organizer's seat, by the recovery key or the seat's own key. */
  #claim: Authority | undefined;
  #lastReclaimed: NodeId | null = null;

  constructor(manifest: Pick<Manifest, "sages"> & Partial<Manifest>) {
    const { organizer, recoveryKey, sageMajority, sages } = manifest;
    this.#recovery = recoveryKey && organizer && { key: recoveryKey, seat: organizer };
    this.#hasRemovals = supports(manifest, "removals");
    this.#hasFacts = supports(manifest, "facts");
    this.#quorum = supports(manifest, "standbys") && sageMajority !== true ? 1 : Math.floor(sages.length / 2) + 1;
    this.#seats = sages.map(({ id }) => id).sort();
    for (const { id, addresses } of manifest.sages) {
      this.#holders.set(id, id);
      this.#ever.set(id, new Set([id]));
      this.#addresses.set(id, addresses);
    }
  }

  /** Sorted. */
  get seats(): readonly NodeId[] {
    return this.#seats;
  }

  /** Every transfer, in an order in which it can be applied. */
  get chain(): readonly SignedMessage[] {
    return this.#chain;
  }

  /** In the order of the chain. */
  get changes(): readonly SeatChange[] {
    return this.#changes;
  }

  /** The current holders and standbys, sorted and without duplicates. */
  holders(): readonly NodeId[] {
    return [...new Set([...this.#holders.values(), ...this.standbys()])].sort();
  }

  /** The machines that share the organizer's seat with its holder, sorted. */
  standbys(): readonly NodeId[] {
    return [...this.#standbys.keys()].filter((node) => this.#isStandby(node)).sort();
  }

  #isStandby(node: NodeId): boolean {
    const latest = this.#standbys.get(node);
    return latest?.standby === true && this.#holders.get(latest.seat) !== node;
  }

  /** The one machine that can transfer the seat. */
  holderOf(seat: NodeId): NodeId | undefined {
    return this.#holders.get(seat);
  }

  /** The seats that a node holds or shares now, sorted. */
  heldBy(node: NodeId): readonly NodeId[] {
    const shared = this.#isStandby(node) ? this.#recovery?.seat : undefined;
    return this.#seats.filter((seat) => seat === shared || this.#holders.get(seat) === node);
  }

  /** Whether a node currently holds or shares a sage's seat. */
  isHolder(node: NodeId): boolean {
    for (const holder of this.#holders.values()) if (holder === node) return true;
    return this.#isStandby(node);
  }

  /** Whether a node's signatures as a sage count, because it holds or once held a seat. */
  wasSage(node: NodeId): boolean {
    return this.#ever.has(node);
  }

  /** The nodes that once held or shared a seat, and no longer do. */
  formerHolders(): readonly NodeId[] {
    return [...this.#ever.keys()].filter((node) => !this.isHolder(node));
  }

  /** Undefined for a current holder, and for a node that never was one. */
  departureOf(node: NodeId): Departure | undefined {
    return this.isHolder(node) ? undefined : this.#departures.get(node);
  }

  /** Whether a person has removed it. Unlike a departure's `head`, this works before the start and in protocol 5. */
  wasRemoved(node: NodeId): boolean {
    const departure = this.departureOf(node);
    if (departure === undefined) return false;
    if (departure.head !== undefined) return true;
    // A machine that continues a standby's backup dismisses that standby in the same step.
    const wasRestored = this.#changes.some((change) => change.at === departure.at && change.node !== node);
    return this.#dismissedAt.get(node) === departure.at && !wasRestored;
  }

  /** Whether the organizer has replaced the recovery key, and so has declared that this machine may be stolen. */
  isLockedOut(node: NodeId): boolean {
    return this.#hadFormerKey.has(node) && !this.isHolder(node);
  }

  /** The public part of the current recovery key. */
  get recoveryKey(): NodeId | undefined {
    return this.#recovery?.key;
  }

  /** How often the recovery key has been replaced. */
  get keyReplacements(): number {
    return this.#formerKeys.size;
  }

  /** Whether the node is a seat's original key, and could still take that seat back. */
  mayReclaim(node: NodeId): boolean {
    return this.#seats.includes(node) && node !== this.#lockedOut;
  }

  addressesOf(node: NodeId): readonly string[] {
    return this.#addresses.get(node) ?? [];
  }

  nextSerial(seat: NodeId): number {
    return (this.#serials.get(seat) ?? 0) + 1;
  }

  /** The serial number with which the seat's original key reclaims it. */
  nextReclaim(seat: NodeId): number {
    return (Math.floor((this.#serials.get(seat) ?? 0) / EPOCH_SERIALS) + 1) * EPOCH_SERIALS;
  }

  nextStandbySerial(node: NodeId): number {
    return (this.#standbys.get(node)?.serial ?? 0) + 1;
  }

  /** A time that outranks every known claim, even one from a clock that was ahead. */
  nextClaimAt(now: number): number {
    return Math.min(INSTANT_MAX, Math.max(now, (this.#claim?.at ?? 0) + 1));
  }

  get lastReclaimed(): NodeId | null {
    return this.#lastReclaimed;
  }

  wasReclaimed(seat: NodeId): boolean {
    return this.#reigns.has(seat) || this.#claim?.seat === seat;
  }

  /**
   * Whether these signers represent enough of the seats. Holders before a reclaim count only for the member list
   * that it names.
   */
  maySign(memberList: Hash, voters: readonly NodeId[]): boolean {
    const seats = this.#seats.filter((seat) => {
      const reign = this.#reigns.get(seat);
      return voters.some(
        (voter) =>
          this.#ever.get(voter)?.has(seat) === true &&
          (reign === undefined || reign.roster === memberList || reign.holders.has(voter) || this.#isStandby(voter)),
      );
    });
    return seats.length >= this.#quorum;
  }

  /** Whether these nodes hold, or once held, enough seats to act: a majority, or one if the manifest allows. */
  areMajority(voters: Iterable<NodeId>): boolean {
    const seats = new Set([...voters].flatMap((voter) => [...(this.#ever.get(voter) ?? [])]));
    return seats.size >= this.#quorum;
  }

  /** Returns false unless the message is new, and its signer is entitled to it. */
  apply(message: SignedMessage, verifier: Verifier, contest: ContestId): boolean {
    if (message.kind !== AUTHORITY_KIND) return false;
    const value = decode(authority, message.body, AUTHORITY_BYTES_MAX);
    if (value === undefined || this.has(message) || !this.#isNext(value, message.signer)) return false;
    if (!verifyMessage(verifier, contest, message)) return false;
    const { seat, to, addresses } = value;
    const before = this.holders();
    const isTakeover = this.#isTakeover(value, message.signer);
    if (isTakeover) this.#changes.push({ type: "takeover", node: this.holderOf(seat) ?? seat, at: value.at });
    if (value.standby === true && !before.includes(to)) this.#noteStandby(value);
    if (value.recoveryKey !== undefined) this.#replaceKey(value, value.recoveryKey);
    else if (value.standby === undefined) this.#pass(value, message.signer);
    else if (outranksStandby(value, this.#standbys.get(to))) this.#standbys.set(to, value);
    this.#ever.set(to, new Set([...(this.#ever.get(to) ?? []), seat]));
    if (addresses.length > 0) this.#addresses.set(to, addresses);
    this.#noteDepartures(value, before, isTakeover);
    this.#chain.push(message);
    return true;
  }

  #isTakeover(value: Authority, signer: NodeId): boolean {
    if (value.standby !== undefined || value.recoveryKey !== undefined) return false;
    // A backup without a recovery key reclaims a seat that its key still holds, and passes it on.
    if (isReclaim(value, signer)) return true;
    // A standby that removes the main machine claims the seat too, but it has been running the contest.
    return this.#isAppointment(value, signer) && !this.isHolder(value.to);
  }

  /** A machine that continues a standby's backup has dismissed that standby at the same instant. */
  #noteStandby({ to, at }: Authority): void {
    this.#changes.push({ type: "standby", node: to, at });
    const node = this.formerHolders().find((each) => each !== to && this.#dismissedAt.get(each) === at);
    if (node === undefined || this.#departures.get(node)?.head !== undefined) return;
    this.#departures.set(node, { at, isReplaced: true });
    // It may have given commands that no one here has heard of, and may have run a room of its own.
    this.#changes.push({ type: "takeover", node, at }, { type: "removal", node, at });
  }

  #noteDepartures(value: Authority, before: readonly NodeId[], isTakeover: boolean): void {
    const { seat, to, at, head, standby, recoveryKey, accepts } = value;
    const isReplaced = isTakeover && head === undefined && accepts === undefined;
    for (const node of this.formerHolders()) {
      const isNamed = standby === false && node === to;
      // A stolen laptop is usually replaced first, and locked out afterwards.
      const isLockedOut = recoveryKey !== undefined && this.#ever.get(node)?.has(seat) === true;
      if (isLockedOut) this.#hadFormerKey.add(node);
      if (isNamed || isLockedOut) this.#dismissedAt.set(node, at);
      if (before.includes(node) && head !== undefined) this.#changes.push({ type: "removal", node, at });
      if (before.includes(node) || isNamed || isLockedOut)
        this.#departures.set(node, { at, head, isReplaced, ...(accepts && { accepts }) });
      // Its claim has arrived after the one that outranks it.
      else if (!this.#departures.has(node)) this.#departures.set(node, { at: this.#claim?.at ?? at, isReplaced });
    }
  }

  /** Every other machine of the seat knows the old key, or may have been added with it, so none of them stays. */
  #replaceKey(value: Authority, key: NodeId): void {
    const { seat, to, serial } = value;
    if (this.#recovery !== undefined) this.#formerKeys.add(this.#recovery.key);
    this.#recovery = { key, seat };
    if (to !== seat) this.#lockedOut = seat;
    for (const [node, latest] of this.#standbys) this.#standbys.set(node, { ...latest, standby: false });
    this.#claim = value;
    this.#lastReclaimed = seat;
    this.#holders.set(seat, to);
    this.#serials.set(seat, serial);
    this.#reigns.get(seat)?.holders.add(to);
  }

  has({ signer, body }: SignedMessage): boolean {
    return this.#chain.some((known) => known.signer === signer && equalBytes(known.body, body));
  }

  /** Whether the message could still be applied, now or after the transfers that precede it. */
  awaits(message: SignedMessage): boolean {
    const value = decode(authority, message.body, AUTHORITY_BYTES_MAX);
    if (value === undefined || this.has(message)) return false;
    const { signer } = message;
    if (this.#isAppointment(value, signer)) return this.#isNext(value, signer);
    // A replacement of the recovery key comes before whatever the new key signs, and after all that the old one did.
    if (
      this.#hasRemovals &&
      (value.standby !== undefined || value.serial % EPOCH_SERIALS === 0) &&
      signer !== value.seat
    )
      return !this.#formerKeys.has(signer);
    return value.serial >= this.nextSerial(value.seat);
  }

  #pass(value: Authority, signer: NodeId): void {
    const { seat, serial, to, roster: memberList } = value;
    if (this.#isAppointment(value, signer)) {
      if (!outranksClaim(value, this.#claim)) return;
      this.#claim = value;
      this.#lastReclaimed = seat;
    }
    this.#holders.set(seat, to);
    this.#serials.set(seat, serial);
    if (isReclaim(value, signer)) {
      this.#lastReclaimed = seat;
      this.#reigns.set(seat, { holders: new Set([seat]), roster: memberList });
    } else this.#reigns.get(seat)?.holders.add(to);
  }

  /**
   * Machines that cannot reach each other may each sign an appointment. All of them are therefore accepted, and their
   * result does not depend on the order in which they arrive.
   */
  #isAppointment(value: Authority, signer: NodeId): boolean {
    return value.seat === this.#recovery?.seat && (signer === this.#recovery.key || isReclaim(value, signer));
  }

  #isNext(value: Authority, signer: NodeId): boolean {
    const { seat, serial, to, standby, head, recoveryKey } = value;
    if ((head ?? recoveryKey) !== undefined && !this.#hasRemovals) return false;
    if (value.accepts !== undefined && !this.#hasFacts) return false;
    if (isReclaim(value, signer) && !this.mayReclaim(signer)) return false;
    // Only the current key can replace itself, so the first replacement is the one that counts.
    const isByRecoveryKey = signer === this.#recovery?.key && seat === this.#recovery.seat;
    if (recoveryKey !== undefined && (!isByRecoveryKey || standby !== undefined)) return false;
    if (standby !== undefined)
      return (
        isByRecoveryKey &&
        (!standby || this.#isStandby(to) || this.standbys().length < STANDBYS_MAX) &&
        this.#chain.length < ALL_TRANSFERS_MAX
      );
    if (this.#isAppointment(value, signer)) return serial % EPOCH_SERIALS === 0 && this.#chain.length < AUTHORITIES_MAX;
    if (isReclaim(value, signer))
      return (
        this.#holders.has(seat) &&
        serial % EPOCH_SERIALS === 0 &&
        serial >= this.nextSerial(seat) &&
        this.#chain.length < AUTHORITIES_MAX
      );
    return (
      to !== signer &&
      serial === this.nextSerial(seat) &&
      serial % EPOCH_SERIALS <= TRANSFERS_MAX &&
      this.#holders.get(seat) === signer &&
      this.#chain.length < ALL_TRANSFERS_MAX
    );
  }
}

function outranksClaim({ at, to }: Authority, known: Authority | undefined): boolean {
  return known === undefined || at > known.at || (at === known.at && to > known.to);
}

/** If two messages have the same serial number, the removal counts. */
function outranksStandby({ serial, standby }: Authority, known: Authority | undefined): boolean {
  return known === undefined || serial > known.serial || (serial === known.serial && standby === false);
}

/** Whether the seat's original key is taking it back without its holder's consent. */
export function isReclaim({ seat, to }: Authority, signer: NodeId): boolean {
  return seat === signer && to === signer;
}
