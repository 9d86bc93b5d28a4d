/**
 * Gossip reaches a node from every neighbour. So only its publisher sends copies. The others offer it by name, and a
 * node asks one of them at a time, as in Plumtree.
 */
import { encodeMessage, memo, MESSAGE_BYTES_MAX, type NodeId, type SignedMessage } from "../../protocol/model/index.ts";
import { type FrameOf, type Name, nameOf } from "./frames.ts";
import { ENTRY_BYTES } from "./part-cache.ts";
import { Recent } from "./recent.ts";

/** A node that misses gossip for longer catches up from the log. */
const HELD_MS = 30_000;
const HELD_BYTES_MAX = 3 * MESSAGE_BYTES_MAX;
/** A peer that offers what it never sends blocks only its own further offers. */
const AWAITED_PER_PEER_MAX = 64;
const ALTERNATIVES_MAX = 8;
/** The next peer is asked after two round trips and this time, unless pieces are arriving. */
const ANSWER_MS = 300;
const ANSWER_MS_MAX = 5000;
/** Gossip that was not passed on by then has been ignored, perhaps by a busy node, so a repetition is welcome. */
const IGNORED_MS = 5000;

export interface Neighbours {
  want(peer: NodeId, name: Name): void;
  roundTripMs(peer: NodeId): number;
  arrivingMs(peer: NodeId): number;
}

interface Held {
  /** Absent until this node has accepted it, and offers it. */
  message?: SignedMessage;
  /** When a peer last delivered it. */
  receivedMs?: number;
  /** The peers that have it, and those that may ask for it once. */
  readonly holders: Set<NodeId>;
  readonly offered: Set<NodeId>;
}

interface Awaited {
  readonly first: NodeId;
  /** The peers that have offered it and were not asked yet, the next one last. */
  readonly peers: NodeId[];
  /** Undefined while only busy peers have offered it. */
  asked: NodeId | undefined;
  sinceMs: number;
}

const names = memo<SignedMessage, Name>();

function nameOfGossip(message: SignedMessage): Name {
  let name = names.get(message);
  if (name === undefined) names.set(message, (name = nameOf(encodeMessage(message))));
  return name;
}

export class Offers {
  readonly #held = new Recent<Name, Held>(HELD_BYTES_MAX, HELD_MS);
  readonly #awaited = new Map<Name, Awaited>();
  readonly #neighbours: Neighbours;

  constructor(neighbours: Neighbours) {
    this.#neighbours = neighbours;
  }

  /** This node has the message, and needs no offers of it. */
  note(message: SignedMessage, nowMs: number): Held {
    const name = nameOfGossip(message);
    const known = this.#held.get(name);
    if (known !== undefined) return known;
    const held = { holders: new Set(this.#awaited.get(name)?.peers), offered: new Set<NodeId>() };
    this.#awaited.delete(name);
    this.#held.set(name, held, nowMs, ENTRY_BYTES + message.body.length);
    return held;
  }

  /** Returns the name to offer, or undefined if the peer has the message. */
  offer(to: NodeId, message: SignedMessage, nowMs: number): Name | undefined {
    const held = this.note(message, nowMs);
    held.message = message;
    if (held.holders.has(to)) return undefined;
    held.offered.add(to);
    return nameOfGossip(message);
  }

  onOffer(from: NodeId, { name, busy }: FrameOf<"offer">, nowMs: number): void {
    const { message, receivedMs = nowMs } = this.#held.get(name) ?? {};
    if (message === undefined && nowMs - receivedMs >= IGNORED_MS) this.#held.delete(name);
    const held = this.#held.get(name);
    held?.holders.add(from);
    const awaited = held === undefined ? (this.#awaited.get(name) ?? this.#await(from, name, nowMs)) : undefined;
    if (awaited === undefined || awaited.asked === from || awaited.peers.includes(from)) return;
    if (awaited.peers.push(from) > ALTERNATIVES_MAX) awaited.peers.shift();
    // The first busy peer is probably the publisher, which has the most to send.
    if (awaited.asked === undefined && (!busy || awaited.peers.length > 1)) this.#askNext(name, awaited, nowMs);
  }

  #await(from: NodeId, name: Name, nowMs: number): Awaited | undefined {
    if ([...this.#awaited.values()].filter(({ first }) => first === from).length >= AWAITED_PER_PEER_MAX)
      return undefined;
    const awaited = { first: from, peers: [], asked: undefined, sinceMs: nowMs };
    this.#awaited.set(name, awaited);
    return awaited;
  }

  #askNext(name: Name, awaited: Awaited, nowMs: number): void {
    awaited.asked = awaited.peers.pop();
    awaited.sinceMs = nowMs;
    if (awaited.asked === undefined) this.#awaited.delete(name);
    else this.#neighbours.want(awaited.asked, name);
  }

  onWant(from: NodeId, name: Name): SignedMessage | undefined {
    const held = this.#held.get(name);
    return held?.offered.delete(from) === true ? held.message : undefined;
  }

  /** Asks other peers for what is overdue, and returns when to look again. */
  retry(nowMs: number): number {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const [name, awaited] of this.#awaited) {
      if (this.#dueMs(awaited) <= nowMs) this.#askNext(name, awaited, nowMs);
      nextMs = Math.min(nextMs, this.#dueMs(awaited));
    }
    return nextMs;
  }

  #dueMs({ first, asked = first, sinceMs }: Awaited): number {
    const expectedMs = Math.max(sinceMs + 2 * this.#neighbours.roundTripMs(asked), this.#neighbours.arrivingMs(asked));
    return Math.min(sinceMs + ANSWER_MS_MAX, expectedMs + ANSWER_MS);
  }

  expire(nowMs: number): void {
    this.#held.expire(nowMs);
  }
}
