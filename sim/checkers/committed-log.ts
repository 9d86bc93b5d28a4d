/** Reconstructs the contest's single log from the nodes' commit notices and the blocks on the wire. */
import { type Block, block, codec, BLOCK_BYTES_MAX, type Hash, type SignedMessage } from "../../src/model/index.ts";
import { bodyHash } from "./body-hash.ts";
import { Violation } from "./checker.ts";
import { type CommittedBlock } from "./log-model.ts";

export class CommittedLog {
  /** The hashes of the blocks that some node has committed, by index. */
  readonly hashes = new Map<number, Hash>();
  readonly #bodies = new Map<Hash, { readonly block: Block; readonly message: SignedMessage }>();
  /** Bodies that were already examined, by identity, because the same object reaches many nodes. */
  readonly #seen = new WeakSet<Uint8Array>();
  /** The next index to report to the listeners. */
  #next = 0;
  readonly #listeners: ((committed: CommittedBlock) => void)[] = [];
  readonly #isGenuine: (message: SignedMessage) => boolean;

  /** Liars resend others' blocks with another name or signature, and those are ignored. */
  constructor(isGenuine: (message: SignedMessage) => boolean) {
    this.#isGenuine = isGenuine;
  }

  listen(listener: (committed: CommittedBlock) => void): void {
    this.#listeners.push(listener);
  }

  /** The contents of a block that was seen but is not part of this log, because it is on another branch. */
  strayBlock(hash: Hash): Block | undefined {
    return this.#bodies.get(hash)?.block;
  }

  /** Records that a node has committed this block. @throws Violation if another block is committed at this index. */
  commit(index: number, hash: Hash): void {
    const known = this.hashes.get(index);
    if (known === undefined) {
      this.hashes.set(index, hash);
      this.#advance();
    } else if (known !== hash) {
      throw new Violation("2-committed-log", `two blocks are committed at index ${index}`);
    }
  }

  /** A block was seen, committed or not. */
  see(message: SignedMessage): void {
    if (this.#seen.has(message.body) || !this.#isGenuine(message)) return;
    this.#seen.add(message.body);
    const content = codec.decode(block, message.body, BLOCK_BYTES_MAX);
    if (content === undefined) return;
    this.#bodies.set(bodyHash(message.body), { block: content, message });
    this.#advance();
  }

  #advance(): void {
    for (;;) {
      const hash = this.hashes.get(this.#next);
      const body = hash === undefined ? undefined : this.#bodies.get(hash);
      if (hash === undefined || body === undefined) return;
      this.#bodies.delete(hash);
      const committed = { index: this.#next, hash, ...body };
      this.#next += 1;
      for (const listener of this.#listeners) listener(committed);
    }
  }
}
