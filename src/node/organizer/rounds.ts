/**
 * How a standby finds a club's next round, which is a contest of its own. `secret` is a round's recovery key, with
 * which a machine can take that contest over.
 *
 * The next round's key follows from the last one's, so the standby needs no new invite. It is another key all the same,
 * because a recovery finds its contest by the key.
 */
import { type ContestId, toHex } from "../../../protocol/model/index.ts";
import { RECOVERY_SECRET_BYTES } from "../../../protocol/model/recovery-key.ts";
import { deriveKey } from "../../../protocol/model/secrecy.ts";

export function nextRoundSecret(secret: Uint8Array): Uint8Array {
  return deriveKey(secret, "next-round").slice(0, RECOVERY_SECRET_BYTES);
}

/**
 * A made-up contest id, which only those who have the round's recovery key can work out. The standby does not know the
 * round's real id, so it asks for the successor of this one, and the round answers.
 */
export function roundAliasOf(secret: Uint8Array): ContestId {
  return toHex(deriveKey(secret, "round-alias")) as ContestId;
}

/** Empty unless the contest continues a club's round. */
export function roundAliases(organized?: {
  readonly previousRound?: string;
  readonly recoverySecret?: Uint8Array;
}): readonly ContestId[] {
  const { previousRound, recoverySecret } = organized ?? {};
  return previousRound === undefined || recoverySecret === undefined ? [] : [roundAliasOf(recoverySecret)];
}
