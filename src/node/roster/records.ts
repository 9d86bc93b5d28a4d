/** What organizers' machines store about a team, and what of it goes into the log. */
import { randomBytes } from "node:crypto";
import { type Appearance, isAmongTeams } from "../../../protocol/contest/index.ts";
import {
  type Details,
  detailsOf,
  filledFieldsOf,
  type ListedRows,
  PUBLIC_FIELDS,
} from "../../classroom/rules/roster/index.ts";
import {
  DISPLAY_NAME,
  fromHex,
  type NodeId,
  TEAM_LABEL_CHARACTERS_MAX,
  type TeamEntry,
  toHex,
} from "../../../protocol/model/index.ts";
import { generatePassword } from "../../../protocol/model/login.ts";
import { fastSigner } from "../identity/index.ts";

export interface Login {
  readonly username: string;
  /** As it is stored, this is a verifier unless dikast generated it (`verifiers.ts`). */
  readonly password: string;
  /** Only a password that this contest generated is known to be strong. */
  readonly isGenerated: boolean;
  /** The team's secret key, in hex. */
  readonly key: string;
  /** The secret key that countersigns after a reset, in hex. */
  readonly loginKey: string | null;
  /** In a class: changes with each reset of the person's login, or is {@link RETIRED}. */
  readonly issue?: string;
  /** The team joined by name, so this login does not mean that the contest has a roster. */
  readonly isSelfMade?: true;
}

/** The login of someone who was merged or erased. No password opens it. */
export const RETIRED = "retired";

export type { Details };

export interface TeamRecord extends Details {
  readonly id: NodeId;
  readonly name: string;
  /** Null for a team that registered itself. */
  readonly login: Login | null;
  /** Where an imported team stood in its list. Later imports follow earlier ones. This never goes into the log. */
  readonly listed?: (ListedRows & { readonly position: number }) | undefined;
  /** In a class: the id of the person. */
  readonly person?: string | undefined;
  /** What is signed and logged in place of the name and the members. */
  readonly pseudonym?: string | undefined;
  readonly isErased?: true;
}

/** A roster operation was refused. docs/reference/errors.md lists the codes. */
export class TeamError extends Error {
  override readonly name = "TeamError";
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

/** Returns the team. @throws TeamError if there is none */
export function existing<Team>(team: Team | undefined): Team {
  if (team === undefined) throw new TeamError("DIKAST_UNKNOWN_TEAM", "there is no such team; see `dikast team list`");
  return team;
}

export function loginOf({ login, name }: TeamRecord): Login {
  if (login === null) throw new TeamError("DIKAST_NO_LOGIN", `${name} registered itself, so it has no login`);
  return login;
}

/** The chance that 32 random bytes are not a valid key is 2⁻¹²⁸. */
export function newSecretKey(): string {
  return toHex(randomBytes(32));
}

export function idOfKey(key: string): NodeId {
  return fastSigner(fromHex(key)).id;
}

/** An empty password is replaced by a generated one. */
export function passwordFields(password: string): Pick<Login, "password" | "isGenerated"> {
  return { password: password === "" ? generatePassword(randomBytes) : password, isGenerated: password === "" };
}

/** The details that the patterns of contest.yaml give a team until an organizer edits it. */
export function defaultDetails(name: string, appearance: Appearance | null): Details {
  const organization = appearance?.organizations.find((each) => isAmongTeams(name, each));
  const category = appearance?.groups.find((each) => isAmongTeams(name, each));
  return detailsOf({
    category: labelOf(category?.name),
    organization: labelOf(organization?.name),
    country: organization?.country,
  });
}

/** A label that the log would refuse is left out. */
function labelOf(text = ""): string {
  return DISPLAY_NAME.test(text) && text.length <= TEAM_LABEL_CHARACTERS_MAX ? text : "";
}

/**
 * 0.7.0 kept an ICPC id in `externalId`, and logged it. It is public already, and the tools that follow the contest
 * must not lose it when the team gets a new seat or password.
 */
export function withLoggedId(record: TeamRecord, logged: string | undefined): TeamRecord {
  return record.icpcId === undefined && record.externalId === logged ? { ...record, icpcId: logged } : record;
}

/** The public part of a record, without its vault. */
export function entryOf(record: TeamRecord, revision: number): TeamEntry {
  const { id, name, login, pseudonym } = record;
  const { members, icpcId, ...details } = filledFieldsOf(record, PUBLIC_FIELDS);
  return {
    id,
    revision,
    displayName: pseudonym ?? name,
    ...(members !== undefined && pseudonym === undefined && { members }),
    ...(details as Partial<TeamEntry>),
    // An id from another system would give away who is behind a pseudonym.
    ...(icpcId !== undefined && pseudonym === undefined && { externalId: icpcId }),
    ...(login === null ? {} : { enrolled: true }),
    ...(login?.loginKey == null ? {} : { login: idOfKey(login.loginKey) }),
  };
}
