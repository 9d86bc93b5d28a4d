/** What the log says about a team beyond its id (guests.md, "Rosters"). Since protocol 3. */
import { bytes, hash, integer, list, literal, nodeId, optional, type ShapeOf, struct, text } from "../codec.ts";
import { INSTANT_MAX } from "./manifest.ts";
import { DISPLAY_NAME, DISPLAY_NAME_CHARACTERS_MAX } from "./registration.ts";

export const TEAM_MEMBERS_MAX = 10;
/** The length of a category or an organization. Official names of universities are long. */
export const TEAM_LABEL_CHARACTERS_MAX = 120;
export const TEAMS_IN_COMMAND_MAX = 200;
/** Two keys and the cipher's tag. */
const VAULT_BYTES_MAX = 80;

const name = text(DISPLAY_NAME_CHARACTERS_MAX, DISPLAY_NAME);
const label = optional(text(TEAM_LABEL_CHARACTERS_MAX, DISPLAY_NAME));

export const teamEntry = struct({
  id: nodeId,
  /** An entry replaces only one with a lower revision, so a delayed command cannot bring back an old login. */
  revision: integer(1, INSTANT_MAX),
  displayName: name,
  members: optional(list(name, TEAM_MEMBERS_MAX, 1)),
  category: label,
  organization: label,
  /** The three-letter code of ISO 3166-1. */
  country: optional(text(3, /^[A-Z]{3}$/)),
  /** The team is shown on the scoreboard, but has no rank. */
  unofficial: optional(literal(true)),
  /** The team is not shown on the scoreboard. This and the next five fields exist since protocol 7. */
  hidden: optional(literal(true)),
  /** Each division has its own ranks, medals and first solves. */
  division: label,
  /** The team's id in another system, such as the ICPC's. */
  externalId: label,
  /** What the team is called for short, usually a number. */
  label,
  room: label,
  seat: label,
  /** The team comes from the organizer's roster. It is admitted as a guest if it does not take part yet. */
  enrolled: optional(literal(true)),
  /** After a reset: the key that must countersign the team's messages. */
  login: optional(nodeId),
  /** The team's keys, encrypted with a generated password, so that it can sign in while no organizer is online. */
  vault: optional(struct({ locator: hash, box: bytes(VAULT_BYTES_MAX) })),
  /** Its sources may be gone, so its verdicts stay as they are. Since protocol 5. */
  erased: optional(literal(true)),
});
export type TeamEntry = ShapeOf<typeof teamEntry>;

/** The texts that an official contest needs to know about a team. */
export const OFFICIAL_TEXTS = ["division", "externalId", "label", "room", "seat"] as const;
export type OfficialText = (typeof OFFICIAL_TEXTS)[number];
export const OFFICIAL_FIELDS = [...OFFICIAL_TEXTS, "hidden"] as const;

export const teamsAction = struct({ type: literal("teams"), teams: list(teamEntry, TEAMS_IN_COMMAND_MAX, 1) });
