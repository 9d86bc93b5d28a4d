/**
 * Works out the records that result from an import or an edit of the roster (the organizer's list of teams and their
 * logins), and checks that names are free. Nothing here stores anything.
 *
 * A record's `listed` keeps the team's rows of the imported file, and its position there, which exports keep. The
 * `appearance` has what contest.yaml says about teams, and supplies a new team's defaults.
 */
import type { Appearance } from "../../../protocol/contest/index.ts";
import { addressesOf, addressKey, filledFieldsOf } from "../../classroom/rules/roster/index.ts";
import { lookAlikeKeys, type NodeId } from "../../../protocol/model/index.ts";
import { usernameKey } from "../../../protocol/model/login.ts";
import { divisionSpeller, type ImportPlan } from "./plan.ts";
import {
  defaultDetails,
  type Details,
  idOfKey,
  type Login,
  newSecretKey,
  passwordFields,
  TeamError,
  type TeamRecord,
} from "./records.ts";
import { isSamePassword } from "./verifiers.ts";

/** Fields that are absent stay as they are. */
export type TeamChange = { readonly [Field in keyof Details]?: Details[Field] | undefined } & {
  readonly name?: string | undefined;
  readonly username?: string | undefined;
};

/**
 * The record of one imported row. `known` is the existing team that the row was matched with, and the row's empty cells
 * leave its fields as they are. `afterReset` gives a team another password.
 */
export function importedRecord(
  { row, known }: ImportPlan["rows"][number],
  position: number | undefined,
  appearance: Appearance | null,
  afterReset: (team: TeamRecord, password: string) => TeamRecord,
): TeamRecord {
  const { name, username, password } = row;
  let team = known;
  if (team === undefined) {
    const login = { username, ...passwordFields(password), key: newSecretKey(), loginKey: null };
    team = { id: idOfKey(login.key), name, ...defaultDetails(name, appearance), login };
  } else if (password !== "" && !isSamePassword(password, team.login?.password ?? ""))
    team = afterReset(team, password);

  return {
    ...team,
    ...(position === undefined ? {} : { listed: { headings: [], rows: [], ...team.listed, ...row.listed, position } }),
    name,
    ...filledFieldsOf(row),
    unofficial: row.unofficial ?? team.unofficial,
    ...(row.hidden === false && team.hidden === true && { hidden: false }),
    login: { ...loginOf(team), username },
  };
}

/** The records of the teams `ids` after one change to all of them. @throws TeamError */
export function changedRecords(
  teams: readonly TeamRecord[],
  ids: readonly NodeId[],
  change: TeamChange,
): readonly TeamRecord[] {
  const byId = new Map(teams.map((team) => [team.id, team]));
  const edited = new Set(ids);
  // A division is spelled as the teams outside this edit spell it.
  const withDivision = divisionSpeller(teams.filter(({ id }) => !edited.has(id)));
  const { username, ...fields } = withDivision(change);
  const changedFields = Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
  if (ids.length > 1 && (change.name ?? username) !== undefined)
    throw new TeamError("DIKAST_NAME_TAKEN", "several teams cannot have the same name or username");

  return ids.map((id): TeamRecord => {
    const team = existing(byId.get(id));
    // A name that stays the same need not be checked.
    const name = change.name === team.name ? undefined : change.name;
    if ((name ?? username) !== undefined)
      assertFree(
        teams.filter((other) => other !== team),
        { name, username },
      );
    const login = username === undefined ? team.login : { ...loginOf(team), username };
    const kept = change.email === "" ? withoutAddresses(team) : team;
    return { ...kept, ...(replacesIcpcId(team, change) && { icpcId: "" }), ...changedFields, login };
  });
}

/** Whether it changes only how a team is reached by mail, which the log does not have. */
export function changesOnlyContact(change: TeamChange): boolean {
  const fields = Object.entries(change).flatMap(([field, value]) => (value === undefined ? [] : [field]));
  return fields.length > 0 && fields.every((field) => field === "email" || field === "language");
}

/** The imported list's own columns have the addresses too. */
function withoutAddresses({ unsubscribed: _unsubscribed, ...team }: TeamRecord): TeamRecord {
  if (team.listed === undefined) return team;
  const addresses = addressesOf(team).map(addressKey);
  const hasAddress = (cell: string): boolean =>
    addresses.some((address) => addressKey(cell.normalize("NFKC")).includes(address));
  const rows = team.listed.rows.map((row) => row.map((cell) => (hasAddress(cell) ? "" : cell)));
  return { ...team, listed: { ...team.listed, rows } };
}

/**
 * The position of each row. If all its teams have positions already, they swap these to match the new order. Otherwise
 * the whole list goes to the end.
 */
export function positionsOf({ rows }: ImportPlan, teams: readonly TeamRecord[]): readonly number[] {
  const positions = rows.flatMap(({ known }) => known?.listed?.position ?? []);
  if (positions.length === rows.length) return positions.sort((a, b) => a - b);
  const next = teams.reduce((highest, { listed }) => Math.max(highest, listed?.position ?? -1), -1) + 1;
  return rows.map((_, index) => next + index);
}

/**
 * Whether a new external id also clears the ICPC id, which it does if that was the team's only id.
 * `--external-id` then corrects that id, and the exports must not keep the wrong one.
 */
function replacesIcpcId(team: TeamRecord, { externalId }: TeamChange): boolean {
  if (externalId === undefined || !team.icpcId) return false;
  return externalId !== team.icpcId && (!team.externalId || team.externalId === team.icpcId);
}

/** Returns the team. @throws TeamError if there is none */
export function existing(team: TeamRecord | undefined): TeamRecord {
  if (team === undefined) throw new TeamError("DIKAST_UNKNOWN_TEAM", "there is no such team; see `dikast team list`");
  return team;
}

export function loginOf({ login, name }: TeamRecord): Login {
  if (login === null) throw new TeamError("DIKAST_NO_LOGIN", `${name} registered itself, so it has no login`);
  return login;
}

/** @throws TeamError if another team has this username, or a name that looks like this one */
export function assertFree(
  others: readonly TeamRecord[],
  { name, username }: Pick<TeamChange, "name" | "username">,
): void {
  // Two names look alike if they share one of these keys. The first key is equal if they count as the same name.
  const keys = name === undefined ? [] : lookAlikeKeys(name);
  for (const other of others) {
    const otherKeys = name === undefined ? [] : lookAlikeKeys(other.name);
    if (keys.some((key) => otherKeys.includes(key))) {
      const reason = keys[0] === otherKeys[0] ? "is taken" : `looks too much like ${other.name}, which is taken`;
      throw new TeamError("DIKAST_NAME_TAKEN", `the name ${name} ${reason}; choose another one`);
    }
    if (username && other.login !== null && usernameKey(other.login.username) === usernameKey(username))
      throw new TeamError("DIKAST_NAME_TAKEN", `${other.name} already has the username ${username}`);
  }
}
