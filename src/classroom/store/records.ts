/** What a data directory knows about its classes and their people. */
import { randomBytes } from "node:crypto";
import { currentTime } from "../../../system/clock/index.ts";
import type { ListedRows } from "../rules/roster/index.ts";
import { findNamed } from "../../../protocol/model/find-named.ts";
import { type Details, type Login, newSecretKey, passwordFields, TeamError } from "../../node/roster/index.ts";

/** A large lecture. Every contest of the class keeps a record of each person. */
export const CLASS_PEOPLE_MAX = 5_000;
/** A person's whole record must fit into one entry of the organizers' shared map. */
export const PERSON_CHARACTERS_MAX = 2_900;

/** Organizers' machines exchange these through their contests, and the higher revision wins. */
export interface Revised {
  readonly id: string;
  readonly revision: number;
}

export interface ClassRecord extends Revised {
  readonly name: string;
  /** A class has grades, and its contests log pseudonyms. A club has standings, and its contests log names. */
  readonly kind: "class" | "club";
  /** How many of each person's contests count. Null means all. */
  readonly best: number | null;
}

export interface Place {
  readonly position: number;
  readonly hasLeft: boolean;
  /** The fingerprint of the person's row in this class's last list. */
  readonly row?: string;
  /** True if the import or merge that gave this place was undone. */
  readonly isUndone?: true;
}

export interface Person extends Revised, Details, Pick<Login, "username" | "password" | "isGenerated"> {
  readonly name: string;
  /** The person's keys in each contest are derived from this. A reset replaces it. */
  readonly secret: string;
  /** How often the login has been reset. */
  readonly resets?: number;
  readonly listed?: ListedRows | undefined;
  /** The team as which she became a member of a club. If it joined by name, its login is hers. */
  readonly firstTeam?: string;
  /** She takes part with her own node, whose name a login would take. A reset ends that. */
  readonly hasNode?: true;
  /** By the id of the class. */
  readonly places: Readonly<Record<string, Place>>;
}

/** All that is left of someone who was merged into another person or, if that is null, erased. */
export interface Tombstone extends Revised {
  readonly mergedInto: string | null;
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
  readonly people: Map<string, Person | Tombstone>;
  /** The class of each contest. */
  readonly contests: Map<string, string>;
  /** The person behind each team that is older than its class, that registered itself, or whose merge was undone. */
  readonly teams: Map<string, string>;
  /** The contests that may still hold something of an erased person. */
  readonly erasing: Set<string>;
  lastChange?: LastChange | undefined;
}

export function isPerson(entry: Person | Tombstone | undefined): entry is Person {
  return entry !== undefined && "name" in entry;
}

export function isErased(entry: Person | Tombstone | undefined): boolean {
  return entry !== undefined && !isPerson(entry) && entry.mergedInto === null;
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

/** Takes another machine's later edit of a person, but keeps a reset that the other machine had not heard of. */
export function adoptPerson(people: Registry["people"], theirs: Person | Tombstone): void {
  const ours = people.get(theirs.id);
  people.set(theirs.id, theirs);
  if (!isPerson(ours) || !isPerson(theirs)) return;
  const { password, isGenerated, secret, resets = 0 } = ours;
  if (resets > (theirs.resets ?? 0)) put(people, { ...theirs, password, isGenerated, secret, resets });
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

/** `person` is what the contest itself says about the team. */
export function personBehind(registry: Registry, team: string, person?: string): Person | Tombstone | undefined {
  return mergesOf(registry, registry.teams.get(team) ?? person).at(-1);
}

export function everyoneIn({ people }: Registry): readonly Person[] {
  return [...people.values()].filter(isPerson);
}

export function isMember({ places }: Person, classId: string): boolean {
  return places[classId]?.hasLeft === false;
}

/** In the order of the list, with those who have left. */
export function peopleOf(registry: Registry, classId: string): readonly Person[] {
  const order = (person: Person): number =>
    2 * (person.places[classId]?.position ?? 0) + Number(isMember(person, classId));
  return everyoneIn(registry)
    .filter(({ places }) => places[classId] !== undefined && places[classId].isUndone !== true)
    .sort((a, b) => order(a) - order(b));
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
  return findNamed(everyoneIn(registry), text, { noun: "person", refuse });
}
