/** Checkpoints let a browser verify one verdict without the log (guests.md, "Checkpoints"). */
import { toHex } from "../bytes.ts";
import { bytes, integer, list, type ShapeOf, struct } from "../codec.ts";
import { hashBytesOf } from "../hashing.ts";
import type { NodeId } from "../ids.ts";
import { signedMessage } from "../signing.ts";
import { type Statement, verdictCertificate } from "./evaluation.ts";

const DEPTH_MAX = 30;
/** More than a contest has sages and standbys. */
const SIGNERS_MAX = 64;
const size = integer(1, 2 ** DEPTH_MAX);
const treeHash = bytes(32, 32);

export const CHECKPOINT_BYTES_MAX = 128;
/** host → sage: the number of verdicts in the host's log. */
export const checkpointRequest = struct({ size });
/** sage → host: the root of the Merkle tree over the first `size` verdicts that took effect in the committed log. */
export const checkpoint = struct({ size, root: treeHash });
export type Checkpoint = ShapeOf<typeof checkpoint>;

export const VERDICT_PROOF_BYTES_MAX = 256 * 1024;
/** host → guest, over HTTP: the evaluators' signatures, and the verdict's path to each sage's checkpoint. */
export const verdictProof = struct({
  certificate: verdictCertificate,
  /** The size of the cluster or panel. */
  judges: size,
  checkpoints: list(struct({ message: signedMessage, path: list(treeHash, DEPTH_MAX) }), SIGNERS_MAX, 1),
});
export type VerdictProof = ShapeOf<typeof verdictProof>;

/** A frozen verdict has the same leaf before and after it is opened. No branch of the tree begins with "[". */
export function verdictLeaf(statement: Statement, voters: readonly NodeId[], judges: number): Uint8Array {
  const { submission, attempt, sealed, verdict, scoreMicros, digest } = statement;
  const result = sealed === undefined ? [verdict, scoreMicros, digest] : toHex(sealed);
  return hashBytesOf(new TextEncoder().encode(JSON.stringify([submission, attempt, result, voters, judges])));
}
