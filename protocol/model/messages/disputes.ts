/**
 * Disputes (protocol.md §7, §9): a node claims that a certified verdict is wrong, and a panel runs the submission
 * again.
 */
import { hash, integer, type ShapeOf, struct, text } from "../codec.ts";
import { signedMessage } from "../signing.ts";
import { ATTEMPTS_MAX, COMMITMENT_SET_BYTES_MAX } from "./evaluation.ts";
import { INSTANT_MAX } from "./manifest.ts";
import { countersignature } from "./countersignature.ts";

export const DISPUTE_KIND = "dispute";
export const DISPUTE_BYTES_MAX = 2048;
export const DISPUTE_REASON_CHARACTERS_MAX = 300;

/**
 * Signed by a member. An outvoted evaluator sends its signed result instead, which makes the same claim
 * and commits it.
 */
export const dispute = struct({
  submission: hash,
  /** The attempt whose verdict is disputed. Only the verdict in force can be disputed. */
  attempt: integer(1, ATTEMPTS_MAX),
  at: integer(0, INSTANT_MAX),
  /** Shown to people. Empty if no reason was given. */
  reason: text(DISPUTE_REASON_CHARACTERS_MAX),
  login: countersignature,
});
export type Dispute = ShapeOf<typeof dispute>;

export const TRIAL_KIND = "trial";
export const TRIAL_BYTES_MAX = COMMITMENT_SET_BYTES_MAX + 8192;

/**
 * Proof that a quarantined evaluator was right: the commitment set that the cluster leader froze, and its result (§9).
 */
export const trial = struct({ set: signedMessage, result: signedMessage });
export type Trial = ShapeOf<typeof trial>;
