/** One practice submission, as its author signs it and the organizer's machines pass it on. */
import { codec, COMPANIONS_MAX, FILENAME, type Signer, type Verifier } from "../../../protocol/model/index.ts";
import { SUBMISSION_LANGUAGES } from "../../../protocol/model/language-table.ts";
import { INSTANT_MAX, SUBMITTED_BYTES_MAX } from "../../../protocol/model/messages/manifest.ts";
import { SIGNATURE_BYTES, signingDigest } from "../../../protocol/model/signing.ts";

/** The ids of clubs, people and problems. They become file names. */
export const PLAIN_ID = /^[\w-]{1,64}$/;
/** The largest answer file, and room for the other fields. */
export const WORK_BYTES_MAX = SUBMITTED_BYTES_MAX + 8 * 1024;
const SIGNED_AS = "practice";

const workShape = codec.struct({
  id: codec.hash,
  club: codec.text(64, PLAIN_ID),
  /** The problem's id in the bank, or a {@link roundProblem}. */
  problem: codec.text(140),
  language: codec.oneOf(SUBMISSION_LANGUAGES),
  at: codec.integer(0, INSTANT_MAX),
  files: codec.list(
    codec.struct({ filename: codec.text(255, FILENAME), source: codec.bytes(SUBMITTED_BYTES_MAX) }),
    COMPANIONS_MAX + 1,
    1,
  ),
});
export type Work = codec.ShapeOf<typeof workShape>;

/** A browser's work is signed by the machine that took it. */
export const signedWork = codec.struct({
  body: codec.bytes(WORK_BYTES_MAX),
  signer: codec.nodeId,
  signature: codec.bytes(SIGNATURE_BYTES, SIGNATURE_BYTES),
});
export type SignedWork = codec.ShapeOf<typeof signedWork>;

/** Undefined if no machine would take it, as with a file that is too large. */
export function signWork(signer: Signer, work: Work): SignedWork | undefined {
  const body = workShape.accepts(work) ? codec.encode(workShape, work) : undefined;
  if (body === undefined || body.length > WORK_BYTES_MAX) return undefined;
  return { body, signer: signer.id, signature: signer.sign(signingDigest(SIGNED_AS, undefined, body)) };
}

export function isSigned(verifier: Verifier, { body, signer, signature }: SignedWork): boolean {
  return verifier.verify(signingDigest(SIGNED_AS, undefined, body), signature, signer);
}

export function workIn(body: Uint8Array): Work | undefined {
  return codec.decode(workShape, body, WORK_BYTES_MAX);
}

/** Names a problem as one round had it. A node knows that before it knows the bank's id. */
export function roundProblem(contest: string, problem: string): string {
  return `${contest}/${problem}`;
}

/** Undefined for a problem of the bank. */
export function roundOf(problem: string): { readonly contest: string; readonly problem: string } | undefined {
  const [contest = "", id] = problem.split("/");
  return id === undefined ? undefined : { contest, problem: id };
}
