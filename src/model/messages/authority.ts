/**
 * Who may speak as a sage (protocol.md §2). The manifest names the seats. A holder may sign a seat over to another
 * node, which may sign it back. If that node is gone, the seat's own key can reclaim it, which outranks every earlier
 * transfer. The chain of transfers is distributed with the manifest.
 */
import { decode, hash, integer, list, nodeId, nullable, type ShapeOf, struct, text } from "../codec.ts";
import type { ContestId, Hash, NodeId } from "../ids.ts";
import { signedMessage, type SignedMessage, type Verifier, verifyMessage } from "../signing.ts";
import { INSTANT_MAX, MULTIADDR_CHARACTERS_MAX, type Manifest } from "./manifest.ts";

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
});
export type Authority = ShapeOf<typeof authority>;

/** Anyone → anyone: all transfers so far. The signatures authenticate it, whatever the sender. */
export const authorities = struct({ messages: list(signedMessage, AUTHORITIES_MAX) });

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

  constructor(manifest: Pick<Manifest, "sages">) {
    this.#seats = manifest.sages.map(({ id }) => id).sort();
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

  /** The current holders, sorted and without duplicates. */
  holders(): readonly NodeId[] {
    return [...new Set(this.#holders.values())].sort();
  }

  holderOf(seat: NodeId): NodeId | undefined {
    return this.#holders.get(seat);
  }

  /** The seats that a node holds now, sorted. */
  heldBy(node: NodeId): readonly NodeId[] {
    return this.#seats.filter((seat) => this.#holders.get(seat) === node);
  }

  /** Whether a node currently holds a sage's seat. */
  isHolder(node: NodeId): boolean {
    for (const holder of this.#holders.values()) if (holder === node) return true;
    return false;
  }

  /** Whether a node's signatures as a sage count, because it holds or once held a seat. */
  wasSage(node: NodeId): boolean {
    return this.#ever.has(node);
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

  get lastReclaimed(): NodeId | null {
    return [...this.#reigns.keys()].at(-1) ?? null;
  }

  wasReclaimed(seat: NodeId): boolean {
    return this.#reigns.has(seat);
  }

  /**
   * Whether these signers represent a majority of the seats. Holders before a reclaim count only for the member list
   * that it names.
   */
  maySign(memberList: Hash, voters: readonly NodeId[]): boolean {
    const seats = this.#seats.filter((seat) => {
      const reign = this.#reigns.get(seat);
      return voters.some(
        (voter) =>
          this.#ever.get(voter)?.has(seat) === true &&
          (reign === undefined || reign.roster === memberList || reign.holders.has(voter)),
      );
    });
    return seats.length * 2 > this.#seats.length;
  }

  /** Whether these nodes hold, or once held, a majority of the seats. */
  areMajority(voters: Iterable<NodeId>): boolean {
    const seats = new Set([...voters].flatMap((voter) => [...(this.#ever.get(voter) ?? [])]));
    return seats.size * 2 > this.#seats.length;
  }

  /** Applies a transfer. Returns false unless it is a reclaim, or the seat's next transfer, signed by its holder. */
  apply(message: SignedMessage, verifier: Verifier, contest: ContestId): boolean {
    if (message.kind !== AUTHORITY_KIND) return false;
    const value = decode(authority, message.body, AUTHORITY_BYTES_MAX);
    if (value === undefined || !this.#isNext(value, message.signer)) return false;
    if (!verifyMessage(verifier, contest, message)) return false;
    const { seat, serial, to, addresses, roster: memberList } = value;
    this.#holders.set(seat, to);
    this.#serials.set(seat, serial);
    this.#ever.set(to, new Set([...(this.#ever.get(to) ?? []), seat]));
    if (isReclaim(value, message.signer)) {
      // Reinserted, so that the newest entry comes last.
      this.#reigns.delete(seat);
      this.#reigns.set(seat, { holders: new Set([seat]), roster: memberList });
    } else this.#reigns.get(seat)?.holders.add(to);
    if (addresses.length > 0) this.#addresses.set(to, addresses);
    this.#chain.push(message);
    return true;
  }

  #isNext(value: Authority, signer: NodeId): boolean {
    const { seat, serial, to } = value;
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

/** Whether the seat's original key is taking it back without its holder's consent. */
export function isReclaim({ seat, to }: Authority, signer: NodeId): boolean {
  return seat === signer && to === signer;
}
