/**
 * A roster has clues that a class lacks. A username belongs to its team for good, and namesakes differ in their school
 * or their members. It is often put together from several lists, so only an ID makes a row worth a question.
 */
import {
  haveDifferentCodes,
  haveDifferentIds,
  haveSameId,
  type Identity,
  numberInUsername,
  type RosterRow,
} from "../../../classroom/rules/roster/index.ts";
import { nameKey } from "../../../../protocol/model/index.ts";
import { baseNameOf, isCalled } from "../names.ts";
import type { Entry, PeopleList } from "./list.ts";

/** Keeps the matches by ID. Any other row updates the team with its username, or else one with its name. */
export function withTeamClues<E extends Entry>(
  list: PeopleList<E>,
  teams: readonly Entry[],
  rows: readonly RosterRow[],
  identities: readonly Identity<Entry>[],
  notes: string[],
): readonly Identity<Entry>[] {
  const matches = identities.map(({ match }) => (match?.by === "id" ? match : undefined));
  const claimed = new Set(matches.map((match) => match?.known.id));
  const settle = (by: "username" | "name", find: (row: RosterRow, index: number) => Entry | undefined): void => {
    for (const [index, row] of rows.entries()) {
      const known = matches[index] === undefined ? find(row, index) : undefined;
      if (known === undefined || claimed.has(known.id)) continue;
      matches[index] = { known, by };
      claimed.add(known.id);
      if (by === "name" && !agree(known, row))
        notes.push(`${known.name} moves from ${placeOf(known)} to ${placeOf(row)}.`);
    }
  };

  const likely = identities.map(({ match, guess }) => (match?.known ?? guess)?.id);
  const recognized = new Set(likely);
  settle("username", (row, index) => {
    const [owner] = row.username === "" ? [] : list.withUsername(row.username);
    if (owner === undefined || haveDifferentIds(owner.listed, row.listed)) return undefined;
    if (likely[index] === owner.id || isCalled(owner.name, row.name)) return owner;
    // It is a new name, unless that name or the old one points to another row.
    return likely[index] === undefined && !recognized.has(owner.id) ? owner : undefined;
  });

  const byName = Map.groupBy(teams, ({ name }) => baseNameOf(name));
  const namesakesOf = ({ name, listed }: RosterRow): readonly Entry[] =>
    (byName.get(baseNameOf(name)) ?? []).filter(
      (team) => !claimed.has(team.id) && isCalled(team.name, name) && !haveDifferentIds(team.listed, listed),
    );
  const isDoubtful = identities.map(
    ({ guess }, index) => guess !== undefined && raisesDoubt(guess, rows[index] as RosterRow),
  );
  // When a whole list comes again with other classes, its pupils have moved up a year.
  const isSameList = rows.filter(({ name }) => byName.has(baseNameOf(name))).length * 2 > Math.max(rows.length, 2);
  // The surest kind of match goes first for all rows, so that no row takes the team of a later one.
  const kinds: readonly ((team: Entry, row: RosterRow) => boolean)[] = [
    (team, row) => row.members.some((member) => team.members.includes(member)),
    (team, row) => agree(team, row) && haveSameNumber(team.username, row.username),
    (team, row) => agree(team, row) && nameKey(team.name) === nameKey(row.name),
    agree,
    (team, row) => isSameList && row.members.length === 0 && !differ(team.organization, row.organization),
  ];
  for (const isMatch of kinds)
    settle("name", (row, index) =>
      isDoubtful[index] ? undefined : namesakesOf(row).find((team) => isMatch(team, row)),
    );

  return identities.map(({ candidates, guess }, index) => {
    const [row, match] = [rows[index] as RosterRow, matches[index]];
    if (match === undefined && isDoubtful[index] && !claimed.has(guess?.id))
      return { match, guess, candidates: candidates.filter(({ id }) => !claimed.has(id)) };
    const [other] = match === undefined ? namesakesOf(row) : [];
    if (other !== undefined)
      notes.push(
        `${row.name} of ${placeOf(row)} is added beside ${other.name} of ${placeOf(other)}. ` +
          `To update that team instead, give the row its username, ${other.username}.`,
      );
    return { match, guess: undefined, candidates: [] };
  });
}

/** The likeliest team has the row's ID but not its name, or its name but not its ID. */
function raisesDoubt(team: Entry, { name, listed }: RosterRow): boolean {
  if (!isCalled(team.name, name)) return haveSameId(team.listed, listed);
  return haveDifferentIds(team.listed, listed) || haveDifferentCodes(team.listed, listed);
}

type Origin = Pick<RosterRow, "organization" | "category">;

function placeOf({ organization, category }: Origin): string {
  return [organization, category].filter(Boolean).join(", ");
}

function differ(a: string, b: string): boolean {
  return a !== "" && b !== "" && a !== b && nameKey(a) !== nameKey(b);
}

export function agree(a: Origin, b: Origin): boolean {
  return !differ(a.organization, b.organization) && !differ(a.category, b.category);
}

/** DOMjudge's account `user2` belongs to the team that teams.tsv gave the username `team002`. */
function haveSameNumber(a: string, b: string): boolean {
  return numberInUsername(b) !== undefined && numberInUsername(a) === numberInUsername(b);
}
