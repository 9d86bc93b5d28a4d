/** Submissions that a node holds, indexed by submitter, so that admitting one more needs no scan of the others. */
import type { Hash, NodeId, SignedMessage } from "../../protocol/model/index.ts";

const NONE: ReadonlyMap<Hash, never> = new Map<Hash, never>();

export class Backlog<Item> extends Map<Hash, Item> {
  /** The size of all submissions. */
  bytes = 0;
  /** When the timer that resends them fires next. */
  timerAt = Number.POSITIVE_INFINITY;
  readonly #messageOf: (item: Item) => SignedMessage | null;
  readonly #counted = new Map<Hash, SignedMessage>();
  readonly #bySubmitter = new Map<NodeId, Map<Hash, Item>>();

  /** An item that gets its submission later must be set again. */
  constructor(messageOf: (item: Item) => SignedMessage | null) {
    super();
    this.#messageOf = messageOf;
  }

  /** The number of items that have their submission. */
  get submissions(): number {
    return this.#counted.size;
  }

  of(submitter: NodeId): ReadonlyMap<Hash, Item> {
    return this.#bySubmitter.get(submitter) ?? NONE;
  }

  submitters(): Iterable<NodeId> {
    return this.#bySubmitter.keys();
  }

  override set(id: Hash, item: Item): this {
    const message = this.#messageOf(item);
    if (message === null) this.#uncount(id);
    else {
      if (!this.#counted.has(id)) this.bytes += message.body.length;
      this.#counted.set(id, message);
      const items = this.#bySubmitter.get(message.signer) ?? new Map<Hash, Item>();
      this.#bySubmitter.set(message.signer, items.set(id, item));
    }
    return super.set(id, item);
  }

  override delete(id: Hash): boolean {
    this.#uncount(id);
    return super.delete(id);
  }

  override clear(): void {
    for (const id of this.keys()) this.delete(id);
  }

  #uncount(id: Hash): void {
    const message = this.#counted.get(id);
    if (message === undefined) return;
    this.#counted.delete(id);
    this.bytes -= message.body.length;
    const items = this.#bySubmitter.get(message.signer);
    items?.delete(id);
    if (items?.size === 0) this.#bySubmitter.delete(message.signer);
  }
}
