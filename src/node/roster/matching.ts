/** Finds the team that each row of a list updates. */
import {
  identify,
  identifyingCells,
  type ImportAnswers,
  type ImportQuestion,
  NEW_PERSON,
  numberInUsername,
  haveDifferentCodes,
  haveDifferentIds,
  type RosterRow,
} from "../../classroom/rules/roster/index.ts";
import { DISPLAY_NAME_CHARACTERS_MAX, nameKey } from "../../../protocol/model/index.ts";
import { usernameKey } from "../../../protocol/model/login.ts";
import { choicesIn, questionOn, withAnswers } from "./questions.ts";
import type { TeamRecord } from "./records.ts";

/** A long name loses its end to make room for the number. */
const KEPT_CHARACTERS = DISPLAY_NAME_CHARACTERS_MAX - " (1000) ".length;

function baseNameOf(name: string): string {
  return nameKey(name)
    .replaceAll(/ \(\d+\)/g, "")
    .slice(0, KEPT_CHARACTERS)
    .trimEnd();
}

/** Whether a team got its name from this one. The second team of a name is called "Anna (2)". */
export function isCalled(team: string, name: string): boolean {
  const [own, wanted] = [nameKey(team), nameKey(name)];
  const stem = own.replace(/ \(\d+\)$/, "");
  return (
    own === wanted || stem === wanted || (stem !== own && stem.length >= KEPT_CHARACTERS && wanted.startsWith(stem))
  );
}

/**
 * Applies the table of who is who before {@link matchRows}. A roster renames a team by its username, so that needs an
 * answer only if a name or an ID points elsewhere. Returns the rows that are settled, by their index.
 */
export function settleRows(
  teams: readonly TeamRecord[],
  rows: readonly RosterRow[],
  answers: ImportAnswers | undefined,
): { readonly settled: ReadonlyMap<number, TeamRecord | undefined>; readonly questions: readonly ImportQuestion[] } {
  const settled = new Map<number, TeamRecord | undefined>();
  if (teams.length === 0) return { settled, questions: withAnswers([], answers) };
  const known = teams.map((team) => ({ team, name: team.name, listed: team.listed ?? undefined, keys: [] }));
  const identities = identify(
    known,
    rows.map((row) => ({ ...row, keys: [] })),
    ({ team }, row) => (agree(team, row) ? "member" : "elsewhere"),
  );
  const recognized = new Set(identities.map(({ match, guess }) => (match?.known ?? guess)?.team));
  const byUsername = new Map(teams.map((team) => [usernameKey(team.login?.username ?? ""), team]));
  const asked = identities.flatMap(({ match, guess, candidates: possible }, index) => {
    const row = rows[index] as RosterRow;
    const own = (match?.known ?? guess)?.team;
    const owner = row.username === "" ? undefined : byUsername.get(usernameKey(row.username));
    const isById = match?.by === "id";
    if (isById) settled.set(index, own);
    if (owner === undefined && guess !== undefined && haveDifferentCodes(guess.listed, row.listed)) {
      const candidates = possible.map(({ team }) => candidateOf(team));
      return questionOn(row, index, { reason: "unclear", candidates, suggestion: guess.team.id });
    }
    if (owner === undefined || owner === own) return [];
    const hasOtherId = haveDifferentIds(owner.listed ?? undefined, row.listed);
    const isOwnerElsewhere = !isCalled(owner.name, row.name) && (own !== undefined || recognized.has(owner));
    if (!isById && !hasOtherId && !isOwnerElsewhere) return [];
    const candidates = [own ?? [], isById ? [] : owner].flat().map(candidateOf);
    return questionOn(row, index, { reason: "username", candidates, suggestion: own?.id ?? NEW_PERSON });
  });
  const questions = withAnswers(asked, answers);
  const byId = new Map<string, TeamRecord>(teams.map((team) => [team.id, team]));
  const choices = choicesIn(questions);
  const chosen = new Set(choices.values());
  for (const [index, team] of settled) if (chosen.has(team?.id ?? "")) settled.delete(index);
  for (const [index, id] of choices) settled.set(index, byId.get(id));
  return { settled, questions };
}

function candidateOf({ id, name, login, listed }: TeamRecord): ImportQuestion["candidates"][number] {
  const username = login?.username ?? "";
  return { id, name, username, details: [...identifyingCells(listed), username].join(", ") };
}

/**
 * A row updates the team with its username. Otherwise it updates a team with its name, unless their school or class
 * shows that they only share that name.
 */
export function matchRows(
  teams: readonly TeamRecord[],
  rows: readonly RosterRow[],
  notes: string[],
  settled: ReadonlyMap<number, TeamRecord | undefined> = new Map(),
): readonly (TeamRecord | undefined)[] {
  const byUsername = new Map(teams.map((team) => [usernameKey(team.login?.username ?? ""), team]));
  const byName = Map.groupBy(teams, ({ name }) => baseNameOf(name));
  const matches = rows.map((_, index) => settled.get(index));
  const claimed = new Set(matches);
  for (const [index, row] of rows.entries()) {
    const team = byUsername.get(usernameKey(row.username));
    if (settled.has(index) || claimed.has(team)) continue;
    matches[index] = team;
    claimed.add(team);
  }
  // When a whole list comes again with other classes, its pupils have moved up a year.
  const isSameList = rows.filter(({ name }) => byName.has(baseNameOf(name))).length * 2 > Math.max(rows.length, 2);
  // The surest kind of match goes first for all rows, so that no row takes the team of a later one.
  const kinds: readonly ((team: TeamRecord, row: RosterRow) => boolean)[] = [
    (team, row) => row.members.some((member) => team.members.includes(member)),
    (team, row) => agree(team, row) && haveSameNumber(team.login?.username ?? "", row.username),
    (team, row) => agree(team, row) && nameKey(team.name) === nameKey(row.name),
    agree,
    (team, row) => isSameList && row.members.length === 0 && !differ(team.organization, row.organization),
  ];
  const namesakesOf = ({ name, listed }: RosterRow): readonly TeamRecord[] =>
    (byName.get(baseNameOf(name)) ?? []).filter(
      (team) => !claimed.has(team) && isCalled(team.name, name) && !haveDifferentIds(team.listed ?? undefined, listed),
    );
  for (const isMatch of kinds) {
    for (const [index, row] of rows.entries()) {
      if (matches[index] !== undefined || settled.has(index)) continue;
      const team = namesakesOf(row).find((each) => isMatch(each, row));
      matches[index] = team;
      claimed.add(team);
      if (team !== undefined && !agree(team, row))
        notes.push(`${team.name} moves from ${placeOf(team)} to ${placeOf(row)}.`);
    }
  }
  for (const [index, row] of rows.entries()) {
    const [other] = matches[index] === undefined ? namesakesOf(row) : [];
    if (other !== undefined)
      notes.push(
        `${row.name} of ${placeOf(row)} is added beside ${other.name} of ${placeOf(other)}. ` +
          `To update that team instead, give the row its username, ${other.login?.username}.`,
      );
  }
  return matches;
}

type Place = Pick<RosterRow, "organization" | "category">;

function placeOf({ organization, category }: Place): string {
  return [organization, category].filter(Boolean).join(", ");
}

function differ(a: string, b: string): boolean {
  return a !== "" && b !== "" && a !== b && nameKey(a) !== nameKey(b);
}

function agree(a: Place, b: Place): boolean {
  return !differ(a.organization, b.organization) && !differ(a.category, b.category);
}

/** DOMjudge's account `user2` belongs to the team that teams.tsv gave the username `team002`. */
function haveSameNumber(a: string, b: string): boolean {
  return numberInUsername(b) !== undefined && numberInUsername(a) === numberInUsername(b);
}
