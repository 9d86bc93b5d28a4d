/**
 * The ledger of one branch, block by block. A node may fold many blocks in one step, so its own ledger cannot show who
 * was absent, suspended or busy when a particular block was written.
 */
import { applyBlock } from "../../protocol/ledger/fold.ts";
import { newLedger } from "../../protocol/ledger/new-ledger.ts";
import type { Ledger, LedgerBasis, LedgerChange } from "../../protocol/ledger/state.ts";
import { type Block, type Hash, InvariantError, type Verifier } from "../../protocol/model/index.ts";

export class FoldedLog {
  /** What the last block changed. */
  changes: readonly LedgerChange[] = [];
  #ledger: Ledger | undefined;
  readonly #bases: ReadonlyMap<Hash, LedgerBasis>;
  readonly #verifier: Verifier;

  /** @param bases by the hash of their member list, which the first block names as its predecessor */
  constructor(bases: ReadonlyMap<Hash, LedgerBasis>, verifier: Verifier) {
    this.#bases = bases;
    this.#verifier = verifier;
  }

  /** Undefined until the first block. */
  get ledger(): Ledger | undefined {
    return this.#ledger;
  }

  /** The ledger on which this block is built. It must be the next one. */
  before({ previous }: Block): Ledger {
    if (this.#ledger !== undefined) return this.#ledger;
    const basis = this.#bases.get(previous);
    if (basis === undefined) throw new InvariantError("a log begins with a member list that no node has");
    return (this.#ledger = newLedger(basis));
  }

  apply(block: Block): void {
    this.changes = applyBlock(this.before(block), block, this.#verifier);
  }
}
