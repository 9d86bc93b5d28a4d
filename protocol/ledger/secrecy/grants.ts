/** Who is due the grant for a source (`protocol/model/grants.ts`). Nodes and browsers each ask their own ledger. */
import { encode } from "../../model/codec.ts";
import { oneTimeSecretOf } from "../../model/grants.ts";
import { type NodeId, PANEL, type Submission } from "../../model/index.ts";
import { type Grant, grants, type GuestGrant, PARCEL_NONCE_BYTES } from "../../model/messages/secrecy.ts";
import { encryptOnce, type KeyAgreement, keyIndexOf, parcelKeyOf, reportKeyOf } from "../../model/secrecy.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { isSolver } from "./solvers.ts";
import { currentRevision } from "./tests.ts";

/**
 * The solvers that the log wants to judge this submission now. One whose solve has been taken back since, or was on
 * tests that have been replaced, is competing again.
 */
export function assignedSolvers(ledger: Ledger, submission: LedgerSubmission): readonly NodeId[] {
  const { id, problem, assignments, sealed, validFrom } = submission;
  if (sealed === true || !ledger.pending.has(id)) return [];
  const current = currentRevision(ledger, problem);
  const members = assignments
    .slice(validFrom)
    .flatMap(({ cluster, jury, revision }) => (cluster === PANEL && revision === current ? (jury ?? []) : []));
  return [...new Set(members)].filter((node) => isSolver(ledger, node, problem));
}

/** The submitter's channel with the source key of this index, or undefined if the caller cannot derive it. */
type Channels = (keyIndex: number) => Uint8Array | undefined;

export function grantOf(logged: LedgerSubmission, body: Submission, channelFor: Channels): Grant | undefined {
  if (body.oneTimeKey === undefined || body.problem !== logged.problem) return undefined;
  // The receipt names a later source key if the problem has moved on while the submission was on its way.
  const [sealedFor, reportedFor] = [keyIndexOf(body) ?? 0, logged.keyIndex ?? 0];
  const channel = channelFor(sealedFor);
  const reported = sealedFor === reportedFor ? channel : channelFor(reportedFor);
  if (channel === undefined || reported === undefined) return undefined;
  const secret = oneTimeSecretOf(channel, body.nonce);
  return { submission: logged.id, secret, reportKey: reportKeyOf(reported, logged.id) };
}

export interface GuestKeys {
  readonly curve: Pick<KeyAgreement, "of" | "idOf">;
  readonly channelFor: Channels;
  readonly secretBytes: (length: number) => Uint8Array;
}

/**
 * What a guest hands to a host that may be its rival. Each is encrypted between one solver and the source's one-time
 * key. The guest's own key would not do, because after a reset a thief has that. Empty if the source is not encrypted
 * with these keys.
 */
export function guestGrantsOf(
  ledger: Ledger,
  logged: LedgerSubmission,
  body: Submission,
  { curve, channelFor, secretBytes }: GuestKeys,
): readonly GuestGrant[] {
  const solvers = assignedSolvers(ledger, logged);
  const grant = solvers.length === 0 ? undefined : grantOf(logged, body, channelFor);
  const from = grant && curve.idOf(grant.secret);
  if (grant === undefined || from === undefined || from !== body.oneTimeKey) return [];
  return solvers.map((to) => {
    const nonce = secretBytes(PARCEL_NONCE_BYTES);
    const key = parcelKeyOf(curve.of(grant.secret, to), ledger.basis.contest, nonce);
    return { to, parcel: { nonce, box: encryptOnce(key, encode(grants, [grant])), from } };
  });
}
