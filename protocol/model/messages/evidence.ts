/**
 * Evidence (protocol.md §9): the accused's own signatures contradict each other, or its announcement contradicts
 * itself.
 */
import { list, nodeId, oneOf, type ShapeOf, struct } from "../codec.ts";
import { signedMessage } from "../signing.ts";

export const OFFENCES = [
  /** Two votes for different candidates in the same scope, session and round. */
  "double-vote",
  /** An announcement with invented votes, or one voter twice. */
  "false-announcement",
  /** Two different blocks with the same term and index. */
  "fork",
  /** Two different results for the same task, if judging is deterministic. */
  "double-result",
  /**
   * A result that a dispute panel proved wrong. Both certificates are in the log, so it is never sent as a message
   * (§7).
   */
  "wrong-result",
  /**
   * A block that assigns a task to a cluster other than the one that the log selects. Any node with the preceding log
   * can see this (§6.3).
   */
  "wrong-assignment",
  /** Since protocol 3: an acknowledgement, and a vote in a later term that reports a log without that block. */
  "hidden-block",
  /** Since protocol 3: acknowledgements of two different blocks with the same term and index. */
  "double-ack",
] as const;
export type Offence = (typeof OFFENCES)[number];

/** Two blocks are the largest evidence; larger blocks cannot be shown. */
export const EVIDENCE_BYTES_MAX = 768 * 1024;

export const evidence = struct({
  offence: oneOf(OFFENCES),
  accused: nodeId,
  /** Signed by the accused; anyone can check them. */
  messages: list(signedMessage, 2, 1),
});
export type Evidence = ShapeOf<typeof evidence>;
