/** The registry's people in memory: with their histories for merging, and with indexes that find one of them. */
import { randomBytes } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { currentTime } from "../../../system/clock/index.ts";
import { lookAlikeKeys } from "../../../protocol/model/index.ts";
import { usernameKey } from "../../../protocol/model/login.ts";
import { Journal, merged, type Versioned } from "../../node/desk/index.ts";
import {
  isErased,
  isPerson,
  Lookup,
  type Person,
  personIn,
  revisionOf,
  type Tombstone,
  UNPLACED,
  versionAfter,
} from "../../node/roster/index.ts";

/** A map that says which keys have changed. */
export class FollowedMap<Value> extends Map<string, Value> {
  readonly #journal = new Journal();

  get revision(): number {
    return this.#journal.revision;
  }

  changedSince(revision: number): readonly string[] {
    return Array.from(this.#journal.since(revision), ({ key }) => key);
  }

  override set(key: string, value: Value): this {
    if (this.get(key) !== value) this.#journal.note(key);
    return super.set(key, value);
  }

  override delete(key: string): boolean {
    if (this.has(key)) this.#journal.note(key);
    return super.delete(key);
  }
}

export class People extends FollowedMap<Person | Tombstone> {
  /** Counts the erasures, and the mail addresses that were removed. No earlier copy of those may stay. */
  removals = 0;
  readonly #writer = randomBytes(6).toString("hex");
  readonly #versions = new Map<string, Versioned>();
  readonly #byUsername = new Lookup<string>();
  readonly #byName = new Lookup<string>();
  /** The lookups follow the changes when they are next used, so a command that needs none does not build them. */
  #indexed = 0;
  readonly #counts = new Map<string, number>();
  readonly #nextPositions = new Map<string, number>();

  /** Counts as an edit of the fields that differ. */
  override set(id: string, entry: Person | Tombstone): this {
    const before = this.#versions.get(id);
    const version = versionAfter(before, entry, { writer: this.#writer, at: currentTime() });
    if (version !== before) this.load(id, version);
    return this;
  }

  /** Forgets her altogether, so a contest that still has her brings her back. */
  override delete(id: string): boolean {
    this.#count(this.get(id), -1);
    this.#versions.delete(id);
    return super.delete(id);
  }

  versionOf(id: string): Versioned | undefined {
    return this.#versions.get(id);
  }

  /** Whether merging this copy would change anything. */
  lacks(id: string, theirs: Versioned): boolean {
    const ours = this.#versions.get(id);
    if (ours === undefined) return true;
    return !isDeepStrictEqual(ours, theirs) && !isDeepStrictEqual(ours, merged(ours, theirs));
  }

  merge(id: string, theirs: Versioned): void {
    const ours = this.#versions.get(id);
    if (this.lacks(id, theirs)) this.load(id, ours === undefined ? theirs : merged(ours, theirs));
  }

  /** Takes a record as it is. */
  load(id: string, version: Versioned): void {
    const entry = personIn(id, revisionOf(version), version.value);
    if (entry === undefined) return void this.delete(id);
    const before = this.get(id);
    const hasEmail = (each: typeof before): boolean => isPerson(each) && Boolean(each.email);
    if (isErased(entry) ? !isErased(before) : hasEmail(before) && !hasEmail(entry)) this.removals += 1;
    this.#count(before, -1);
    this.#count(entry, 1);
    this.#versions.set(id, version);
    super.set(id, entry);
  }

  /** The number of a class's present members. */
  countIn(classId: string): number {
    return this.#counts.get(classId) ?? 0;
  }

  nextPositionIn(classId: string): number {
    return this.#nextPositions.get(classId) ?? 0;
  }

  /** Letter case and surrounding spaces do not matter. */
  withUsername(username: string): readonly Person[] {
    return this.#find(this.#byUsername, [usernameKey(username)]);
  }

  /** Also those whose name only looks the same. */
  withName(name: string): readonly Person[] {
    return this.#find(this.#byName, lookAlikeKeys(name));
  }

  #find(lookup: Lookup<string>, keys: readonly string[]): readonly Person[] {
    for (const id of this.changedSince(this.#indexed)) {
      const person = [this.get(id)].find(isPerson);
      this.#byUsername.set(id, person && usernameKey(person.username));
      this.#byName.setAll(id, person === undefined ? [] : lookAlikeKeys(person.name));
    }
    this.#indexed = this.revision;
    return Array.from(new Set(keys.flatMap((key) => lookup.get(key))), (id) => this.get(id) as Person);
  }

  #count(entry: Person | Tombstone | undefined, step: number): void {
    for (const [id, { hasLeft, position }] of Object.entries(isPerson(entry) ? entry.places : {})) {
      if (!hasLeft) this.#counts.set(id, this.countIn(id) + step);
      if (position !== UNPLACED) this.#nextPositions.set(id, Math.max(this.nextPositionIn(id), position + 1));
    }
  }
}
