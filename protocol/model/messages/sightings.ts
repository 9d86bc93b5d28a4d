/** What a node tells an organizer's machine about submissions and starts that are still on their way to it. */
import { hash, integer, list, literal, nodeId, nullable, optional, struct } from "../codec.ts";
import { COUNCIL_MAX } from "./log.ts";
import { INSTANT_MAX } from "./manifest.ts";

/** Two seconds of the busiest contest. */
export const SIGHTED_MAX = 2048;
export const SIGHTINGS_BYTES_MAX = 136 * 1024;

export const sightings = struct({
  facts: list(hash, SIGHTED_MAX),
  /** Present if the list is the complete answer to a poll. */
  poll: nullable(
    struct({
      /** The `at` of that `time-request`. */
      question: integer(0, INSTANT_MAX),
      /** The sender's council and last committed block. */
      council: list(nodeId, COUNCIL_MAX),
      index: integer(-1, Number.MAX_SAFE_INTEGER),
      /** The sender does not hear a leader. */
      unled: optional(literal(true)),
    }),
  ),
});
