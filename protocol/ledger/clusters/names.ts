/**
 * The names that members and guests have, so that admitting one more does not read them all. The index is built on
 * first use, because most contests admit no one after the start.
 *
 * A member is a machine that takes part. Names are compared by their `nameKey`, which ignores letter case and character
 * width.
 */
import { distinctName, type ListedGuest, type ListedMember, nameKey, type NodeId } from "../../model/index.ts";

interface People {
  readonly members: ReadonlyMap<NodeId, ListedMember>;
  readonly guests: ReadonlyMap<NodeId, ListedGuest>;
}

type Named = ListedGuest & Pick<ListedMember, "team">;

/** How many people have each `nameKey`. */
interface Names {
  /** Counts those who go by a name of their own. */
  readonly own: Map<string, number>;
  /** Counts the nodes on which a team has signed in, which bear that team's name. */
  readonly borrowed: Map<string, number>;
}

const indexes = new WeakMap<People["guests"], Names>();

function namesIn({ members, guests }: People): Names {
  let names = indexes.get(guests);
  if (names === undefined) {
    names = { own: new Map(), borrowed: new Map() };
    for (const people of [members, guests]) for (const person of people.values()) adjustCount(names, person, 1);
    indexes.set(guests, names);
  }
  return names;
}

/** Call this whenever a member or guest is added or renamed. */
export function noteName({ guests }: People, before: Named | undefined, after: Named): void {
  const names = indexes.get(guests);
  if (names === undefined) return;
  if (before !== undefined) adjustCount(names, before, -1);
  adjustCount(names, after, 1);
}

function adjustCount(names: Names, { displayName, team }: Named, change: number): void {
  const counts = team === undefined ? names.own : names.borrowed;
  const key = nameKey(displayName);
  const total = (counts.get(key) ?? 0) + change;
  if (total === 0) counts.delete(key);
  else counts.set(key, total);
}

/** Returns the name, with a number appended if someone has it. The result is not marked as taken. */
export function freeNameIn(people: People, name: string): string {
  const { own, borrowed } = namesIn(people);
  return distinctName({ has: (key) => own.has(key) || borrowed.has(key), add: () => {} }, name);
}

/** Makes the new names of these teams distinct, in their order. The names that they give up are free for them. */
export function distinctNamesFor(people: People, teams: ReadonlyMap<NodeId, Named>): ReadonlyMap<NodeId, string> {
  const { own } = namesIn(people);
  const givenUp: Names = { own: new Map(), borrowed: new Map() };
  for (const id of teams.keys())
    for (const person of [people.members.get(id), people.guests.get(id)]) if (person) adjustCount(givenUp, person, 1);

  // A name is taken if an earlier team of this call has got it, or if someone outside this call still has it.
  const assignedKeys = new Set<string>();
  const taken = {
    has: (key: string) => assignedKeys.has(key) || (own.get(key) ?? 0) > (givenUp.own.get(key) ?? 0),
    add: (key: string) => assignedKeys.add(key),
  };
  return new Map([...teams].map(([id, { displayName }]) => [id, distinctName(taken, displayName)]));
}
