/** What a data directory knows about its classes and their people. */
import { randomBytes } from "node:crypto";
import { currentTime } from "../../../system/clock/index.ts";
import { nameKey } from "../../../protocol/model/index.ts";
import { findNamed } from "../../../protocol/model/find-named.ts";
import {
  isErased,
  isPerson,
  newSecretKey,
  passwordFields,
  type Person,
  type Revised,
  TeamError,
  type Tombstone,
} from "../../node/roster/index.ts";
import { ROSTER_TEAMS_MAX } from "../rules/roster/index.ts";
import { FollowedMap, People } from "./people-map.ts";

export { isErased, isPerson, type Person, type Tombstone };

/** Every member has a team in each of the class's contests. */
export const CLASS_PEOPLE_MAX = ROSTER_TEAMS_MAX;
/** A person's whole record must fit into one entry of the organizers' shared map. */
export const PERSON_CHARACTERS_MAX = 2_900;

/**
 * A class or a club is a lasting list of people, and a club's contests are its rounds. Organizers' machines exchange
 * this record through those contests (`mergedClass`).
 */
export interface ClassRecord extends Revised {
  readonly name: string;
  /** A class has grades, and its contests log pseudonyms. A club has standings, and its contests log names. */
  readonly kind: "class" | "club";
  /** How many of each person's contests count. Null means all. */
  readonly best: number | null;
  /** When each field was last changed. Without it, both are as old as the revision. */
  readonly changedAt?: Readonly<Record<ClassField, number>>;
}

type ClassField = "name" | "best";

export function changeTimeOf({ changedAt, revision }: ClassRecord, field: ClassField): number {
  return changedAt?.[field] ?? revision;
}

/** Each field has its later value. Returns `own` if that has them all, and may replace `other`. */
export function mergedClass(own: ClassRecord | undefined, other: ClassRecord): ClassRecord {
  if (own === undefined) return other;
  const laterIn = (field: ClassField): ClassRecord => {
    const order = changeTimeOf(own, field) - changeTimeOf(other, field);
    return order > 0 || (order === 0 && String(own[field]) >= String(other[field])) ? own : other;
  };
  const [named, counted] = [laterIn("name"), laterIn("best")];
  const changedAt = { name: changeTimeOf(named, "name"), best: changeTimeOf(counted, "best") };
  const hasAll = (each: ClassRecord): boolean =>
    each.name === named.name &&
    each.best === counted.best &&
    changeTimeOf(each, "name") === changedAt.name &&
    changeTimeOf(each, "best") === changedAt.best;
  const [newer, older] = own.revision >= other.revision ? [own, other] : [other, own];
  if (hasAll(newer) && (newer.revision > older.revision || hasAll(older))) return newer;
  return { ...newer, revision: newer.revision + 1, name: named.name, best: counted.best, changedAt };
}

/** The last import, merge or deletion of a class, for undoing it. */
export interface LastChange {
  readonly type: "import" | "merge" | "deletion";
  /** The class, or the person who disappeared. */
  readonly name: string;
  readonly at: number;
  readonly people: readonly { readonly before: Person | null; readonly after: Person | Tombstone }[];
  /** A deleted class, and the people who were in no other. */
  readonly deleted?: { readonly record: ClassRecord; readonly people: readonly Person[] };
  /** The teams that a merge gave away, each with its person. */
  readonly teams?: readonly (readonly [string, string])[];
}

export interface Registry {
  readonly classes: Map<string, ClassRecord>;
  readonly people: People;
  /** The class of each contest. */
  readonly contests: Map<string, string>;
  /** The person behind each team that is older than its class, that was merged, or whose merge was undone. */
  readonly teams: FollowedMap<string>;
  /** The contests that may still hold something of an erased person. */
  readonly erasing: Set<string>;
  lastChange?: LastChange | undefined;
}

export function emptyRegistry(): Registry {
  return {
    classes: new Map(),
    people: new People(),
    contests: new Map(),
    teams: new FollowedMap(),
    erasing: new Set(),
  };
}

export function newId(): string {
  return randomBytes(6).toString("hex");
}

/** Stores a record with a new revision, unless it is unchanged. */
export function put<T extends Revised>(records: Map<string, T>, record: T): void {
  const before = records.get(record.id);
  if (JSON.stringify(before) === JSON.stringify(record)) return;
  records.set(record.id, { ...record, revision: Math.max(currentTime(), (before?.revision ?? 0) + 1) });
}

export function withNewLogin({ hasNode: _hasNode, ...person }: Person, password: string): Person {
  return { ...person, ...passwordFields(password), secret: newSecretKey(), resets: (person.resets ?? 0) + 1 };
}

/** The entry of this id, and those that it was merged into. */
export function mergesOf({ people }: Registry, id: string | undefined): readonly (Person | Tombstone)[] {
  const chain: (Person | Tombstone)[] = [];
  let entry = people.get(id ?? "");
  // Two machines may have merged two people in opposite directions.
  while (entry !== undefined && !chain.includes(entry)) {
    chain.push(entry);
    entry = isPerson(entry) ? undefined : people.get(entry.mergedInto ?? "");
  }
  return chain;
}

/** `person` is what the contest itself says about the team. Someone who has joined a club has her first team's id. */
export function personBehind(registry: Registry, team: string, person?: string): Person | Tombstone | undefined {
  return mergesOf(registry, registry.teams.get(team) ?? person ?? team).at(-1);
}

export function everyoneIn({ people }: Registry): readonly Person[] {
  return [...people.values()].filter(isPerson);
}

export function isMember({ places }: Person, classId: string): boolean {
  return places[classId]?.hasLeft === false;
}

const COLLATOR = new Intl.Collator("en", { numeric: true });

/** In the order of the list, with those who have left. Those who have registered themselves come last, by name. */
export function peopleOf(registry: Registry, classId: string): readonly Person[] {
  const positionOf = ({ places }: Person): number => places[classId]?.position ?? 0;
  const order = (a: Person, b: Person): number =>
    positionOf(a) - positionOf(b) ||
    Number(isMember(a, classId)) - Number(isMember(b, classId)) ||
    COLLATOR.compare(a.name, b.name);
  return everyoneIn(registry)
    .filter(({ places }) => places[classId] !== undefined && places[classId].isUndone !== true)
    .sort(order);
}

export function membersOf(registry: Registry, classId: string): readonly Person[] {
  return peopleOf(registry, classId).filter((person) => isMember(person, classId));
}

export function refuse(code: string, message: string): TeamError {
  return new TeamError(code, message);
}

/** By name or id. @throws TeamError */
export function classNamed({ classes }: Registry, text: string): ClassRecord {
  return findNamed([...classes.values()], text, { noun: "class", refuse });
}

/** By name, username or id. @throws TeamError */
export function personNamed(registry: Registry, text: string): Person {
  const { people } = registry;
  const key = nameKey(text).trim();
  const found = [...people.withName(text.trim()), ...people.withUsername(text)].filter(({ name, username }) =>
    [name, username].map(nameKey).includes(key),
  );
  const candidates = [...new Set([people.get(text), ...found].filter(isPerson))];
  // Only the end of an id, or a misspelling, needs everyone.
  return findNamed(candidates.length > 0 ? candidates : everyoneIn(registry), text, { noun: "person", refuse });
}
