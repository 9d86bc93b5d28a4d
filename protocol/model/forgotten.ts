/** The record that tells a node that its store may lack things that it has signed (liveness.md, "Lost data"). */
import * as codec from "./codec.ts";
import { STORED } from "./stored.ts";

export interface Forgotten {
  /** Continue without whatever no reachable node has. Otherwise the node waits for it. */
  readonly isAccepted: boolean;
  /** The store is an intact copy, and nothing shows yet that it is an old one. */
  readonly isCopy: boolean;
  /** How many committed blocks the store had: −1 if it had no member list either, and null if that is unknown. */
  readonly blocks: number | null;
}

const shape = codec.struct({
  isAccepted: codec.boolean,
  isCopy: codec.boolean,
  blocks: codec.nullable(codec.integer(-1, Number.MAX_SAFE_INTEGER)),
});
const NOTHING_KNOWN: Forgotten = { isAccepted: false, isCopy: false, blocks: null };

/** Add this record to a machine's store before the machine is restored. The machine removes it. */
export function forgottenRecord(known: Partial<Forgotten> = {}): { readonly key: string; readonly value: Uint8Array } {
  return { key: STORED.forgotten, value: codec.encode(shape, { ...NOTHING_KNOWN, ...known }) };
}

export function readForgotten(value: Uint8Array): Forgotten {
  return codec.decode(shape, value, 256) ?? NOTHING_KNOWN;
}
