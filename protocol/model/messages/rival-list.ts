/** Two of the organizer's machines have each started the contest (administration.md, "Two member lists"). */
import { boolean, hash, integer, list, optional, struct } from "../codec.ts";
import { logHead } from "./election.ts";
import { memberListCertificate } from "./member-list.ts";
import { committed } from "./log.ts";

/** The blocks that a node dropped with its member list. Only that list can verify them. */
export const droppedLog = struct({
  certificate: memberListCertificate,
  /** Empty if that list's council only attested submissions. */
  committed: list(committed, 4096),
  /** The last block, if that does not fit into this message. */
  end: optional(hash),
});

export const rivalList = struct({
  certificate: memberListCertificate,
  /** How much the sender's side would lose by giving way. */
  weight: integer(0, Number.MAX_SAFE_INTEGER),
  head: logHead,
  /** An answer is not answered again. */
  isAnswer: boolean,
  /** The sender has already left this list. `head` is then the last block that it acknowledged under it. */
  hasLeft: boolean,
});
