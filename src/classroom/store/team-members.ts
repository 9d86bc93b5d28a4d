/** Says for whom a team's result counts in a club. */
import type { EntrantGrade } from "../rules/grades/index.ts";
import { isErased, isPerson, peopleOf, personBehind, type Registry } from "./records.ts";

/** The id is a person's, unless the club knows her only as a name in a team. */
export interface TeamMember {
  readonly id: string;
  readonly name: string;
}

type TeamRow = Pick<EntrantGrade, "person" | "name" | "members"> & { readonly team: string };

/** A team counts for the members that its row names, and otherwise for itself. An erased one counts for no one. */
export function createMemberFinder(registry: Registry, club: string): (row: TeamRow) => readonly TeamMember[] {
  let byName: ReadonlyMap<string, readonly TeamMember[]> | undefined;
  const named = (name: string): TeamMember => {
    byName ??= Map.groupBy(peopleOf(registry, club), (person) => keyOf(person.name));
    const [person, namesake] = byName.get(keyOf(name)) ?? [];
    return person === undefined || namesake !== undefined ? { id: `name/${keyOf(name)}`, name } : person;
  };
  return ({ team, person, name, members = [] }) => {
    const own = personBehind(registry, team, person);
    if (isErased(own)) return [];
    if (members.length > 0) return members.map(named);
    return [isPerson(own) ? own : { id: team, name }];
  };
}

function keyOf(name: string): string {
  return name.normalize("NFKC").toLowerCase().replaceAll(/\s+/g, " ").trim();
}
