/** How a node advances its ledger: by folding blocks into it, unless the driver supplies a faster way. */
import { applyBlock } from "../../protocol/ledger/fold.ts";
import type { LinkedBlock } from "../../protocol/ledger/linked-block.ts";
import { newLedger } from "../../protocol/ledger/new-ledger.ts";
import type { Ledger, LedgerBasis, LedgerChange } from "../../protocol/ledger/state.ts";
import type { StoredRecord, Verifier } from "../../protocol/model/index.ts";

export interface Folding {
  /** Before the first block. */
  readonly begin: (basis: LedgerBasis) => Ledger;
  /** The ledger after these blocks, and the changes of each block. The ledger that was passed in is not read again. */
  readonly fold: (
    ledger: Ledger,
    blocks: readonly LinkedBlock[],
    verifier: Verifier,
  ) => { readonly ledger: Ledger; readonly changes: readonly (readonly LedgerChange[])[] };
  /**
   * For a driver that supplies all records at once and still has the resulting ledger. Returns undefined if it has not.
   */
  readonly resume?: (records: readonly StoredRecord[]) => Resumed | undefined;
}

export interface Resumed {
  readonly ledger: Ledger;
  readonly end: LinkedBlock;
  /** The last records, for those who ask for blocks. */
  readonly recent: readonly { readonly first: number; readonly last: number; readonly body: Uint8Array }[];
}

export const OWN_LEDGER: Folding = {
  begin: newLedger,
  fold: (ledger, blocks, verifier) => ({
    ledger,
    changes: blocks.map(({ block }) => applyBlock(ledger, block, verifier)),
  }),
};
