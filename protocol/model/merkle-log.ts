/** An append-only Merkle tree with the shape of RFC 6962. It gives the root and the paths of any earlier size. */
import { branchOf } from "./batch-signature.ts";

export class MerkleLog {
  /** Level n has the roots of the complete subtrees with 2^n leaves. */
  readonly #levels: Uint8Array[][] = [];

  get size(): number {
    return this.#levels[0]?.length ?? 0;
  }

  append(leaf: Uint8Array): void {
    for (let height = 0, hash = leaf; ; height += 1) {
      const level = (this.#levels[height] ??= []);
      if (level.push(hash) % 2 === 1) return;
      hash = branchOf(level.at(-2) as Uint8Array, hash);
    }
  }

  /** `size` is from 1 to the current size. */
  root(size: number): Uint8Array {
    return this.#subtree(0, size);
  }

  /** The siblings from a leaf up to `root(size)`. */
  path(leaf: number, size: number): readonly Uint8Array[] {
    const siblings: Uint8Array[] = [];
    for (let from = 0, to = size; to - from > 1; ) {
      const middle = from + 2 ** floorLog2(to - from - 1);
      siblings.unshift(leaf < middle ? this.#subtree(middle, to) : this.#subtree(from, middle));
      [from, to] = leaf < middle ? [from, middle] : [middle, to];
    }
    return siblings;
  }

  #subtree(from: number, to: number): Uint8Array {
    const height = floorLog2(to - from);
    const middle = from + 2 ** height;
    const left = this.#levels[height]?.[from >> height] as Uint8Array;
    return middle === to ? left : branchOf(left, this.#subtree(middle, to));
  }
}

export function rootFrom(leaf: Uint8Array, path: readonly Uint8Array[]): Uint8Array {
  return path.reduce((hash, sibling) => branchOf(hash, sibling), leaf);
}

function floorLog2(count: number): number {
  return 31 - Math.clz32(count);
}
