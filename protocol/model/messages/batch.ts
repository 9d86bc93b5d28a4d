/** What a busy node has for one peer after a cycle, under one signature (load.md, "Batches"). */
import { BATCH_SIGNATURE_BYTES_MAX, SIGNATURE_BYTES } from "../batch-signature.ts";
import { bytes, list, nodeId, nullable, oneOf, type ShapeOf, struct } from "../codec.ts";
import type { NodeId } from "../ids.ts";
import type { SignedMessage } from "../signing.ts";

/** No node shows these to a third one, so the batch's signature is enough. */
export const COVERED_KINDS = [
  "ask",
  "source-request",
  "commitment",
  "reveal-request",
  "results",
  "verdict",
  "progress",
  "detail",
  "grants",
] as const;
/** Submissions and attestations are evidence, and keep their own signatures. */
export const BATCHED_KINDS = [...COVERED_KINDS, "submission", "attestation"] as const;

/** A batch is handled in one step, which must not hold up heartbeats. */
export const BATCH_PARTS_MAX = 256;
/** A larger message gains little from a batch, and travels alone. */
export const PART_BYTES_MAX = 16 * 1024;
export const BATCH_FULL_BYTES = 128 * 1024;
/** A full batch, with its last part and the envelopes of all parts. */
export const BATCH_BYTES_MAX = BATCH_FULL_BYTES + PART_BYTES_MAX + BATCH_PARTS_MAX * 384;

const part = struct({
  kind: oneOf(BATCHED_KINDS),
  body: bytes(PART_BYTES_MAX),
  /** Null if the batch's signer wrote it, and only the batch is signed. */
  signed: nullable(struct({ signer: nodeId, signature: bytes(BATCH_SIGNATURE_BYTES_MAX, SIGNATURE_BYTES) })),
});
export const batch = struct({ parts: list(part, BATCH_PARTS_MAX, 1) });
export type Batch = ShapeOf<typeof batch>;
type Part = ShapeOf<typeof part>;

/** In place of the signature of a message that its batch covers. It never verifies. */
export const COVERED = new Uint8Array(SIGNATURE_BYTES);

export function partOf({ kind, signer, body, signature }: SignedMessage): Part {
  return { kind: kind as Part["kind"], body, signed: signature === COVERED ? null : { signer, signature } };
}

export function messageOf({ kind, body, signed }: Part, sender: NodeId): SignedMessage {
  return { kind, signer: signed?.signer ?? sender, body, signature: signed?.signature ?? COVERED };
}

export function mayBeCovered(kind: string): boolean {
  return (COVERED_KINDS as readonly string[]).includes(kind);
}

export function mayBeBatched(kind: string): boolean {
  return (BATCHED_KINDS as readonly string[]).includes(kind);
}
