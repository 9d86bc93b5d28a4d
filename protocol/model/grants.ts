/**
 * A grant opens one source. Each source is encrypted with the channel between a one-time key and the problem's source
 * key, and the signed submission names the one-time key. The grant is that key's secret half.
 *
 * The cipher does not commit to its key: Mallory can make bytes that are a solution under one key, and a wrong answer
 * under another. If she could hand the first key to the solvers, the organizer's machine would find the second program
 * and exclude them as liars. But only one secret fits the named key, and it opens what the source key opens.
 */
import { toHex } from "./bytes.ts";
import { unlessMalformed } from "./decoding.ts";
import type { ContestId, NodeId } from "./ids.ts";
import type { Submission } from "./messages/evaluation.ts";
import { channelKeyOf, deriveKey, type KeyAgreement, type Program, sealProgram } from "./secrecy.ts";

type Curve = Pick<KeyAgreement, "of" | "idOf">;

/** Whose source it is. All three go into the key, so a copy of a rival's ciphertext does not decrypt. */
export interface SourceOwner {
  readonly contest: ContestId;
  readonly problem: string;
  readonly submitter: NodeId;
}

/** It follows from the submitter's channel, so the trusted judges can give the grant too. */
export function oneTimeSecretOf(channel: Uint8Array, nonce: Uint8Array): Uint8Array {
  return deriveKey(channel, "one-time", toHex(nonce));
}

/** The channel that a source is encrypted with. `sourceKey` is the public key that the manifest names. */
export function oneTimeChannelOf(curve: Curve, owner: SourceOwner, secret: Uint8Array, sourceKey: NodeId): Uint8Array {
  return channelKeyOf(curve.of(secret, sourceKey), owner.contest, owner.problem, owner.submitter);
}

/** `channel` is the submitter's own, with the source key that has this id and index. */
export function sealSource(
  curve: Curve,
  owner: SourceOwner,
  channel: Uint8Array,
  sourceKey: { readonly id: NodeId; readonly index: number },
  plain: Program & Pick<Submission, "nonce">,
): Program & { readonly oneTimeKey: NodeId } {
  const secret = oneTimeSecretOf(channel, plain.nonce);
  const oneTime = oneTimeChannelOf(curve, owner, secret, sourceKey.id);
  return { ...sealProgram(oneTime, plain.nonce, plain, sourceKey.index), oneTimeKey: curve.idOf(secret) };
}

/** A source's channel, from a grant. Undefined unless the secret is that of the key which the submitter signed. */
export function channelByGrant(
  curve: Curve,
  owner: SourceOwner,
  secret: Uint8Array,
  sourceKey: NodeId,
  { oneTimeKey }: Pick<Submission, "oneTimeKey">,
): Uint8Array | undefined {
  const fits = oneTimeKey !== undefined && unlessMalformed(() => curve.idOf(secret)) === oneTimeKey;
  return fits ? oneTimeChannelOf(curve, owner, secret, sourceKey) : undefined;
}

/**
 * The same channel, from the secret source key. Undefined if the submission names no point of the curve. What 0.11.0
 * signed has no one-time key, and is encrypted with the submitter's identity.
 */
export function channelBySourceKey(
  agree: KeyAgreement["of"],
  { contest, problem, submitter }: SourceOwner,
  sourceKey: Uint8Array,
  { oneTimeKey = submitter }: Pick<Submission, "oneTimeKey">,
): Uint8Array | undefined {
  const shared = unlessMalformed(() => agree(sourceKey, oneTimeKey));
  return shared && channelKeyOf(shared, contest, problem, submitter);
}
