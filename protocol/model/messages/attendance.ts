/** Who is present (protocol.md §8) and when a submission was made (§6.2). Since protocol 3. */
import { hash, integer, list, nodeId, type ShapeOf, struct } from "../codec.ts";
import { BLOCKS_MAX, TERM_MAX } from "./election.ts";
import { INSTANT_MAX } from "./manifest.ts";

/** Members in one report. Each council member contacts all of them, so a larger loss takes several reports. */
export const REPORTED_MAX = 512;
export const REPORT_BYTES_MAX = 32 * 1024;

/** Central leader to council: these members do not answer me. */
export const suspects = struct({ term: integer(0, TERM_MAX), nodes: list(nodeId, REPORTED_MAX, 1) });

/** Council member to central leader: these members did not answer me either. `index` is the end of the signer's log. */
export const absence = struct({
  term: integer(0, TERM_MAX),
  index: integer(-1, BLOCKS_MAX),
  nodes: list(nodeId, REPORTED_MAX, 1),
});

/** An absent member is back. `since` names the block that recorded the absence, so the message cannot be replayed. */
export const presence = struct({ since: integer(-1, BLOCKS_MAX) });

/** The signer is stopping. `index` is the end of its log, so the message is void once the signer has returned. */
export const departure = struct({ index: integer(-1, BLOCKS_MAX) });

/** Departures in one log entry. */
export const DEPARTURES_MAX = 256;

/** A sage or a council member had this submission at this time. */
export const attestation = struct({ submission: hash, at: integer(0, INSTANT_MAX) });

export type Attestation = ShapeOf<typeof attestation>;

/** A guest's host had this submission before the end, but its receipt is late. */
export const inTime = struct({ submission: hash });

/** A council and a sage, with room for a change of council. */
export const ATTESTATIONS_MAX = 32;
