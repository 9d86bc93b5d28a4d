/** Says for whom a team's result counts in a club. */
import type { EntrantGrade } from "../rules/grades/index.ts";
import { GRADES_FILE } from "./book.ts";
import { isErased, isPerson, mergesOf, type Person, peopleOf, personBehind, type Registry } from "./records.ts";

/** The id is a person's, unless the club knows her only as a name in a team. Someone who was erased has no name. */
export interface TeamMember {
  readonly id: string;
  readonly name?: string;
}

type Members = Pick<EntrantGrade, "members" | "memberIds"> & { readonly team: string };
type TeamRow = Members & Pick<EntrantGrade, "person" | "name">;

/** A team counts for the members that its row names, and otherwise for itself. An erased one counts for no one. */
export function createMemberFinder(registry: Registry, club: string): (row: TeamRow) => readonly TeamMember[] {
  const personCalled = createNameFinder(registry, club);
  const memberOf = (name: string, id: string | undefined): TeamMember => {
    const known = mergesOf(registry, id).at(-1);
    if (isErased(known)) return { id: `unnamed/${id}` };
    return (isPerson(known) ? known : personCalled(name)) ?? { id: `name/${keyOf(name)}`, name };
  };
  return ({ team, person, name, members = [], memberIds }) => {
    const own = personBehind(registry, team, person);
    if (isErased(own)) return [];
    if (members.length > 0) return members.map((each, index) => memberOf(each, memberIds?.[index] ?? undefined));
    return [isPerson(own) ? own : { id: team, name }];
  };
}

/**
 * Notes who each member is, because a round's log keeps her name when she is renamed, merged or erased. What the
 * summary in the round's `directory` has noted stays.
 */
export function withMemberIds<Row extends Members>(
  rows: readonly Row[],
  directory: string,
  registry: Registry,
  club: string,
): readonly Row[] {
  if (rows.every(({ members }) => !members?.length)) return rows;
  const personCalled = createNameFinder(registry, club);
  const saved = new Map<string, Members>(GRADES_FILE.read(directory)?.grades.teams.map((row) => [row.team, row]));
  return rows.map((row) => {
    const { members = [], memberIds = [] } = saved.get(row.team) ?? {};
    const idOf = (name: string): string | null => memberIds[members.indexOf(name)] ?? personCalled(name)?.id ?? null;
    return row.members?.length ? { ...row, memberIds: row.members.map(idOf) } : row;
  });
}

/** A name that two people share is neither's. */
function createNameFinder(registry: Registry, club: string): (name: string) => Person | undefined {
  let byName: ReadonlyMap<string, readonly Person[]> | undefined;
  return (name) => {
    byName ??= Map.groupBy(peopleOf(registry, club), (person) => keyOf(person.name));
    const [person, namesake] = byName.get(keyOf(name)) ?? [];
    return namesake === undefined ? person : undefined;
  };
}

function keyOf(name: string): string {
  return name.normalize("NFKC").toLowerCase().replaceAll(/\s+/g, " ").trim();
}
