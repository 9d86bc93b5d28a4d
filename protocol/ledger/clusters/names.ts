/**
 * The names that members and guests have, so that admitting one more does not read them all. The index is built on
 * first use, because most contests admit no one after the start.
 */
import { distinctName, type ListedGuest, type ListedMember, nameKey, type NodeId } from "../../model/index.ts";

interface People {
  readonly members: ReadonlyMap<NodeId, ListedMember>;
  readonly guests: ReadonlyMap<NodeId, ListedGuest>;
}

type Named = ListedGuest & Pick<ListedMember, "team">;

/** How many have each `nameKey`. A team's nodes are counted apart, because they bear the team's name. */
interface Names {
  readonly own: Map<string, number>;
  readonly borrowed: Map<string, number>;
}

const indexes = new WeakMap<People["guests"], Names>();

function namesIn({ members, guests }: People): Names {
  let names = indexes.get(guests);
  if (names === undefined) {
    names = { own: new Map(), borrowed: new Map() };
    for (const people of [members, guests]) for (const person of people.values()) count(names, person, 1);
    indexes.set(guests, names);
  }
  return names;
}

/** Call this whenever a member or guest is added or renamed. */
export function noteName({ guests }: People, before: Named | undefined, after: Named): void {
  const names = indexes.get(guests);
  if (names === undefined) return;
  if (before !== undefined) count(names, before, -1);
  count(names, after, 1);
}

function count(names: Names, { displayName, team }: Named, change: number): void {
  const counts = team === undefined ? names.own : names.borrowed;
  const key = nameKey(displayName);
  const total = (counts.get(key) ?? 0) + change;
  if (total === 0) counts.delete(key);
  else counts.set(key, total);
}

/** Returns the name as {@link distinctName} would, given everyone's names. */
export function freeNameIn(people: People, name: string): string {
  const { own, borrowed } = namesIn(people);
  return distinctName({ has: (key) => own.has(key) || borrowed.has(key), add: () => {} }, name);
}

/** Makes the new names of these teams distinct, in their order. The names that they give up are free for them. */
export function distinctNamesFor(people: People, teams: ReadonlyMap<NodeId, Named>): ReadonlyMap<NodeId, string> {
  const { own } = namesIn(people);
  const givenUp: Names = { own: new Map(), borrowed: new Map() };
  for (const id of teams.keys())
    for (const person of [people.members.get(id), people.guests.get(id)]) if (person) count(givenUp, person, 1);

  const given = new Set<string>();
  const taken = {
    has: (key: string) => given.has(key) || (own.get(key) ?? 0) > (givenUp.own.get(key) ?? 0),
    add: (key: string) => given.add(key),
  };
  return new Map([...teams].map(([id, { displayName }]) => [id, distinctName(taken, displayName)]));
}
