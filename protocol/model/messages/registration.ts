/** Registration with a sage (protocol.md §2). */
import { DISPLAY_NAME, DISPLAY_NAME_CHARACTERS_MAX } from "../display-name.ts";
import {
  boolean,
  bytes,
  hash,
  integer,
  list,
  literal,
  nodeId,
  nullable,
  oneOf,
  optional,
  type ShapeOf,
  struct,
  text,
} from "../codec.ts";
import { LANGUAGES } from "../language.ts";
import { signedMessage } from "../signing.ts";
import { INSTANT_MAX, MULTIADDR_CHARACTERS_MAX } from "./manifest.ts";
import { mandateSerial, teamProof } from "./mandates.ts";

export const REGISTER_BYTES_MAX = 8 * 1024;
export { DISPLAY_NAME, DISPLAY_NAME_CHARACTERS_MAX };

export function withoutJoiners(name: string): string {
  return name.replaceAll(/\u200c|\u200d/g, "");
}

/** The key by which names are compared. Letter case, character width and spaces do not distinguish teams. */
export function nameKey(name: string): string {
  return withoutJoiners(name).normalize("NFKC").toLowerCase().replaceAll(/\s+/g, " ");
}

/** Returns the name, with a number appended if it is taken, and marks it as taken. */
export function distinctName(taken: { has(key: string): boolean; add(key: string): unknown }, name: string): string {
  let distinct = name;
  for (let count = 2; taken.has(nameKey(distinct)); count += 1) {
    const suffix = ` (${count})`;
    // Cuts at code points, because half of a surrogate pair is not valid text.
    const kept = Array.from(name).slice(0, DISPLAY_NAME_CHARACTERS_MAX - suffix.length);
    distinct = kept.join("").trimEnd() + suffix;
  }
  taken.add(nameKey(distinct));
  return distinct;
}

export const ADDRESSES_MAX = 8;
export const SLOTS_MAX = 1024;

/** More than a form can sensibly offer. */
export const DIVISION_CHOICES_MAX = 100;
/** An admission carries the choice as its region. */
export const DIVISION_CHOICE_CHARACTERS_MAX = 32;

/** The contest's spelling of a division that people may choose, or undefined if it offers no such choice. */
export function divisionAmong(choices: readonly string[], name: string): string | undefined {
  const key = nameKey(name.trim());
  return choices.find((choice) => nameKey(choice) === key);
}

export const ROLES = ["participant", "juror"] as const;
export type Role = (typeof ROLES)[number];
/** A guest does not judge, vote or lead (guests.md, "Guests"). */
export const REGISTERED_ROLES = [...ROLES, "guest"] as const;
export type RegisteredRole = (typeof REGISTERED_ROLES)[number];

export const capabilities = struct({
  /** Languages this node can evaluate, in the order of `LANGUAGES`; empty: it does not evaluate. */
  languages: list(oneOf(LANGUAGES), LANGUAGES.length),
  judgeProfile: hash,
  /** The number of concurrent evaluations. */
  slots: integer(0, SLOTS_MAX),
});
export type Capabilities = ShapeOf<typeof capabilities>;

/** node → sage. The same request may be sent again and again; a newer one (`at`) replaces an older one. */
export const register = struct({
  at: integer(0, INSTANT_MAX),
  displayName: text(DISPLAY_NAME_CHARACTERS_MAX, DISPLAY_NAME),
  role: oneOf(REGISTERED_ROLES),
  capabilities,
  region: text(32),
  addresses: list(text(MULTIADDR_CHARACTERS_MAX), ADDRESSES_MAX),
  token: nullable(text(200)),
  /** Since protocol 4: the node registers for this team of the roster, which replaces the token and the name. */
  team: optional(teamProof),
  /** Since protocol 7: the contestant enters out of competition. */
  unofficial: optional(literal(true)),
  /** The division that the contestant chooses. Sages of 0.10.0 and earlier do not answer a request that has it. */
  division: optional(text(DIVISION_CHOICE_CHARACTERS_MAX)),
});
export type Register = ShapeOf<typeof register>;

/** A sage's signed statement that a node belongs to the contest. Sages gossip these as a grow-only set. */
export const admission = struct({
  node: nodeId,
  at: integer(0, INSTANT_MAX),
  displayName: text(DISPLAY_NAME_CHARACTERS_MAX, DISPLAY_NAME),
  role: oneOf(REGISTERED_ROLES),
  capabilities,
  region: text(32),
  /** The team whose mandate the node gets on the member list. */
  team: optional(nodeId),
  /** As in the registration. A sage logs it with the `teams` command. */
  unofficial: optional(literal(true)),
});
export type Admission = ShapeOf<typeof admission>;

/** node → central leader, and a log entry: during the contest, a team's node takes the team's mandate. */
export const mandateClaim = struct({ proof: teamProof, serial: mandateSerial, capabilities, region: text(32) });

/** A node's withdrawal (signed by that node) or ban (signed by a sage). It overrides every admission. */
export const removal = struct({ node: nodeId, at: integer(0, INSTANT_MAX), reason: text(200) });
export type Removal = ShapeOf<typeof removal>;

export const REJECTIONS = [
  "closed",
  "not-open-yet",
  "wrong-token",
  "expired",
  "not-allowed",
  "name-taken",
  "banned",
  "wrong-profile",
  "clock",
  "full",
] as const;
export type Rejection = (typeof REJECTIONS)[number];

/** sage → node. */
export const rejected = struct({
  node: nodeId,
  code: oneOf(REJECTIONS),
  reason: text(300),
  /** The contest has logins, so the node waits for its owner to sign in. */
  maySignIn: optional(literal(true)),
});

export const PEERS_IN_WELCOME_MAX = 32;
export const peerAddresses = struct({
  peer: nodeId,
  addresses: list(text(MULTIADDR_CHARACTERS_MAX), ADDRESSES_MAX),
});
export type PeerAddresses = ShapeOf<typeof peerAddresses>;

export const WELCOME_BYTES_MAX = 512 * 1024;
/**
 * sage → node: the admission with everything a new node needs. The member list follows as its own message once it
 * exists.
 */
export const welcome = struct({
  admission: signedMessage,
  manifest: signedMessage,
  peers: list(peerAddresses, PEERS_IN_WELCOME_MAX),
  registered: integer(0, 10_000_000),
});

/** Anyone → sage or peer: send me what decides the contest so far (manifest, member list, keys). */
export const contestRequest = struct({ nonce: bytes(16, 16) });

/** Sage → a node that gets no member list from it. If there is one, the node asks a peer. */
export const contestStatus = struct({ hasMemberList: boolean });

export const ADMISSION_KIND = "admission";
export const REMOVAL_KIND = "removal";
export const ADMISSIONS_GOSSIPED_MAX = 500;
export const ADMISSIONS_BYTES_MAX = 512 * 1024;
/** sage ↔ sage: signed admissions and removals; merged into the grow-only set. */
export const admissions = struct({ messages: list(signedMessage, ADMISSIONS_GOSSIPED_MAX) });
