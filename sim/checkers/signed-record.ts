/** What one node has signed. Each method describes how a statement contradicts that, or returns undefined. */
import {
  type Ack,
  type Block,
  block,
  BLOCK_BYTES_MAX,
  codec,
  equalBytes,
  termOf,
  type Vote,
} from "../../protocol/model/index.ts";
import { bodyHash } from "./body-hash.ts";
import { isBelow } from "./pledges.ts";

type LogPosition = Pick<Ack, "term" | "index">;

export class SignedRecord {
  readonly #node: number;
  /** By ballot. */
  readonly #candidates = new Map<string, string>();
  /** Encoded, by term and index. */
  readonly #blocks = new Map<string, Uint8Array>();
  /** The highest term in which the node voted for a central leader. */
  #promisedTerm = -1;
  #highestAck: LogPosition | undefined;

  constructor(node: number) {
    this.#node = node;
  }

  /** A node chooses one candidate in each ballot. */
  choose({ cluster, session, round, candidate }: Vote, isAlone: boolean): string | undefined {
    const ballot = `${cluster ?? "central"}/${session}/${round}`;
    const earlier = this.#candidates.get(ballot) ?? candidate;
    this.#candidates.set(ballot, candidate);
    if (cluster === null && !isAlone) this.#promisedTerm = Math.max(this.#promisedTerm, termOf(session, round));
    return earlier === candidate ? undefined : `two votes of node ${this.#node}: ${ballot}`;
  }

  /** A central vote's log head includes everything that the voter has acknowledged. */
  reportHead({ session, round, head }: Vote): string | undefined {
    const held = this.#highestAck;
    if (held === undefined || head === null) return undefined;
    // A resent old vote describes the past.
    if (termOf(session, round) <= held.term) return undefined;
    if (!isBelow(head, held)) return undefined;
    return `node ${this.#node} seals ${head.term}/${head.index} after it held ${held.term}/${held.index}`;
  }

  /** A node acknowledges nothing below the term that it has promised. */
  acknowledge(position: LogPosition): string | undefined {
    if (position.term < this.#promisedTerm)
      return `node ${this.#node} acknowledges term ${position.term} after promising ${this.#promisedTerm}`;
    if (this.#highestAck === undefined || isBelow(this.#highestAck, position)) this.#highestAck = position;
    return undefined;
  }

  /** Within a term, a leader signs one block at each index, and they form one chain. */
  signBlock({ term, index, previous }: Block, encoded: Uint8Array): string | undefined {
    const place = `${term}/${index}`;
    const earlier = this.#blocks.get(place);
    this.#blocks.set(place, encoded);
    if (earlier !== undefined && !equalBytes(earlier, encoded)) return `two blocks of node ${this.#node}: ${place}`;

    const before = this.#blocks.get(`${term}/${index - 1}`);
    const after = this.#blocks.get(`${term}/${index + 1}`);
    const follows = before === undefined || bodyHash(before) === previous;
    const precedes = after === undefined || codec.decode(block, after, BLOCK_BYTES_MAX)?.previous === bodyHash(encoded);
    return follows && precedes ? undefined : `two logs of node ${this.#node}: ${place}`;
  }
}
