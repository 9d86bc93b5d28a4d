/** The member list (protocol.md §2), its certificate, the beacon's reveals (§3) and the keys of sealed bundles. */
import { bytes, hash, integer, list, nodeId, nullable, oneOf, optional, type ShapeOf, struct, text } from "../codec.ts";
import { MESSAGE_BYTES_MAX, SIGNATURE_BYTES } from "../signing.ts";
import { INSTANT_MAX, PROBLEMS_MAX, SAGES_MAX, SHORT_NAME } from "./manifest.ts";
import { capabilities, DISPLAY_NAME, DISPLAY_NAME_CHARACTERS_MAX, ROLES } from "./registration.ts";

export const MEMBERS_MAX = 100_000;
/** The limit in protocol 1. */
export const MEMBERS_MAX_1 = 15_000;
/**
 * Dispute panels use this index, so no cluster can. If more clusters would be needed, they get more members instead.
 */
export const CLUSTERS_MAX = 15_000;
/**
 * The maximum number of members left out of a session. Further dead nodes are drawn, and their clusters work without
 * them.
 */
export const DEAD_MAX = 15_000;
export const EPOCHS_MAX = 100_000;
/** Paxos ballots of one epoch. */
export const BALLOTS_MAX = 1_000_000;
export const SESSIONS_MAX = 10_000_000;

export const listedMember = struct({
  id: nodeId,
  displayName: text(DISPLAY_NAME_CHARACTERS_MAX, DISPLAY_NAME),
  role: oneOf(ROLES),
  capabilities,
  region: text(32),
  /** Since protocol 4: the node takes the seat of this team, which is among the guests. It does not compete itself. */
  team: optional(nodeId),
});
export type ListedMember = ShapeOf<typeof listedMember>;

/** Guests are listed separately, so that draws, elections and quorums never include one. */
export const listedGuest = struct({ id: nodeId, displayName: text(DISPLAY_NAME_CHARACTERS_MAX, DISPLAY_NAME) });
export type ListedGuest = ShapeOf<typeof listedGuest>;

export const reveal = struct({ sage: nodeId, session: integer(0, SESSIONS_MAX), preimage: hash });
export type Reveal = ShapeOf<typeof reveal>;

export const memberList = struct({
  epoch: integer(0, EPOCHS_MAX),
  startsAt: integer(0, INSTANT_MAX),
  /** Sorted by id. A removed node stays out of later epochs. */
  members: list(listedMember, MEMBERS_MAX),
  /** Sorted by id. Omitted if there are none. */
  guests: optional(list(listedGuest, MEMBERS_MAX)),
  /** Members that no sage had heard from recently, sorted. They are session 0's liveness input. */
  absent: list(nodeId, MEMBERS_MAX),
  /** Epoch 0: the reveals of session 0, sorted by sage. Empty in later epochs. */
  reveals: list(reveal, SAGES_MAX),
});
export type MemberList = ShapeOf<typeof memberList>;

/**
 * A sage signs the member list's hash, so that the certificate stays small. Votes of different ballots do not add up,
 * and a member list agreed on in several ballots is the same member list.
 */
export const memberListVote = struct({
  epoch: integer(0, EPOCHS_MAX),
  ballot: integer(0, BALLOTS_MAX),
  roster: hash,
});
export const MEMBER_LIST_VOTE_KIND = "roster-vote";

export const MEMBER_LIST_BYTES_MAX = MESSAGE_BYTES_MAX - 4096;
/** The published certificate: the member list's encoding and the votes of a majority of the sages. */
export const memberListCertificate = struct({
  roster: bytes(MEMBER_LIST_BYTES_MAX - SAGES_MAX * 200),
  ballot: integer(0, BALLOTS_MAX),
  votes: list(struct({ sage: nodeId, signature: bytes(SIGNATURE_BYTES, SIGNATURE_BYTES) }), SAGES_MAX, 1),
});
export type MemberListCertificate = ShapeOf<typeof memberListCertificate>;

/** sages → all: the keys of the sealed bundles, at the start. */
export const problemKeys = struct({
  keys: list(struct({ problem: text(60, SHORT_NAME), key: bytes(32, 32) }), PROBLEMS_MAX),
});

/** This many ids leave room for a member list in the same message. */
export const HEARD_MAX = 10_000;
export const ID_PREFIX_BYTES = 8;

/**
 * sage → sages: proposes this epoch's member list in this ballot, and asks them to close registration and report their
 * state (Paxos, phase 1).
 */
export const memberListPrepare = struct({ epoch: integer(0, EPOCHS_MAX), ballot: integer(0, BALLOTS_MAX) });
/**
 * sage → proposer: promises to accept no lower ballot, and reports what it accepted before. Admissions are sent first,
 * as separate messages.
 */
export const memberListPromise = struct({
  epoch: integer(0, EPOCHS_MAX),
  ballot: integer(0, BALLOTS_MAX),
  accepted: nullable(
    struct({ ballot: integer(0, BALLOTS_MAX), roster: bytes(MEMBER_LIST_BYTES_MAX - SAGES_MAX * 200) }),
  ),
  /** The reveal of session 0: registration is closed. */
  reveal: nullable(reveal),
  /**
   * The registered nodes that this sage has heard from recently, sorted. Empty above {@link HEARD_MAX}, when `marks` is
   * used.
   */
  heard: list(nodeId, DEAD_MAX),
  /** The concatenated {@link markOf} values of those nodes. */
  marks: optional(bytes(MEMBERS_MAX * ID_PREFIX_BYTES)),
});
/** proposer → sages: accept this (Paxos, phase 2). The answer is a signed {@link rosterVote}. */
export const memberListProposal = struct({
  ballot: integer(0, BALLOTS_MAX),
  roster: bytes(MEMBER_LIST_BYTES_MAX - SAGES_MAX * 200),
});
