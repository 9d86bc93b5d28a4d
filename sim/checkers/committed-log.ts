/** Every block that an honest node has committed. After a fork the blocks form a tree. */
import { BLOCK_BYTES_MAX, block, codec, decodeBody, type SignedMessage, STORED } from "../../protocol/model/index.ts";
import type { VirtualDisk } from "../world/disk.ts";
import { bodyHash } from "./body-hash.ts";
import type { CommittedBlock } from "./log-model.ts";

export class CommittedLog {
  readonly #blocks = new Map<string, CommittedBlock>();
  readonly #isGenuine: (message: SignedMessage) => boolean;

  /** Liars resend others' blocks with another name or signature, and those do not count. */
  constructor(isGenuine: (message: SignedMessage) => boolean) {
    this.#isGenuine = isGenuine;
  }

  /**
   * Records that the node with this disk has committed a block, and so every block before it. Returns those that were
   * not known yet, oldest first, or undefined if the disk lacks one of them.
   */
  commit(disk: Pick<VirtualDisk, "range">, index: number, hash: string): readonly CommittedBlock[] | undefined {
    const added: CommittedBlock[] = [];
    for (let [at, wanted] = [index, hash]; at >= 0 && !this.#blocks.has(wanted); at -= 1) {
      const found = this.#read(disk, at, wanted);
      if (found === undefined) return undefined;
      added.unshift(found);
      wanted = found.block.previous;
    }
    for (const each of added) this.#blocks.set(each.hash, each);
    return added;
  }

  /** The log that ends with this block. It is empty if no honest node has reported the block yet. */
  upTo(hash: string): readonly CommittedBlock[] {
    const blocks: CommittedBlock[] = [];
    for (let each = this.#blocks.get(hash); each !== undefined; each = this.#blocks.get(each.block.previous))
      blocks.push(each);
    return blocks.reverse();
  }

  /** A group of blocks is stored under the index of its last one. */
  #read(disk: Pick<VirtualDisk, "range">, index: number, hash: string): CommittedBlock | undefined {
    const [record] = disk.range(STORED.log + String(index).padStart(10, "0"), `${STORED.log}~`, 1, 1);
    const message = record && decodeBody("committed", record.value)?.blocks.find(({ body }) => bodyHash(body) === hash);
    if (message === undefined || !this.#isGenuine(message)) return undefined;
    const content = codec.decode(block, message.body, BLOCK_BYTES_MAX);
    return content && { index, hash, block: content, message };
  }
}
