/** What the editor needs of a list of people, and the changes that it collects for one. */
import type { Details, ListedRows } from "../../../classroom/rules/roster/index.ts";
import { usernameKey } from "../../../../protocol/model/login.ts";
import { newUsername } from "../names.ts";
import { type Place, UNPLACED } from "../people.ts";
import { TeamError } from "../records.ts";

export { type Place, UNPLACED };

/** A person or a team. The editor keeps any further properties as they are. */
export interface Entry extends Details {
  readonly id: string;
  readonly name: string;
  /** Empty for a team without a login. */
  readonly username: string;
  readonly password: string;
  readonly listed?: ListedRows | undefined;
  /** By the id of the list. */
  readonly places: Readonly<Record<string, Place>>;
}

export interface ListRecord {
  readonly id: string;
  readonly name: string;
  /** A roster's names are on one scoreboard, so they are unique. It also has the fields of a participation. */
  readonly kind: "roster" | "class" | "club";
}

/** The lookups also find former members, and the people of the other `lists`. */
export interface PeopleList<E extends Entry> extends ListRecord {
  /** All that share their people with this one. */
  readonly lists: ReadonlyMap<string, ListRecord>;
  readonly sizeMax: number;
  size(): number;
  nextPosition(): number;
  get(id: string): E | undefined;
  withUsername(username: string): readonly E[];
  /** Also those whose name only looks the same. */
  withName(name: string): readonly E[];
  /** Only an import calls this. */
  all(): readonly E[];
  /** Someone with default details and no place. An empty password is generated. */
  create(name: string, username: string, password: string): E;
  withNewLogin(entry: E, password: string): E;
}

/** Null stands for someone who is new, or who is removed. */
export interface Change<E> {
  readonly before: E | null;
  readonly after: E | null;
}

export function isMember({ places }: Entry, list: string): boolean {
  return places[list]?.hasLeft === false;
}

export function withPlace<E extends Entry>(entry: E, list: string, place: Place): E {
  return { ...entry, places: { ...entry.places, [list]: place } };
}

export function afterLeaving<E extends Entry>(entry: E, list: string): E {
  return withPlace(entry, list, { position: entry.places[list]?.position ?? 0, hasLeft: true });
}

/** @throws TeamError if the list cannot have this many members */
export function assertRoom({ kind, sizeMax }: Pick<PeopleList<Entry>, "kind" | "sizeMax">, size: number): void {
  const noun = kind === "roster" ? "teams" : "people";
  if (size > sizeMax) throw new TeamError("DIKAST_TOO_MANY", `a ${kind} can have at most ${sizeMax} ${noun}`);
}

/** A list as it would be after some changes. */
export class Draft<E extends Entry> {
  readonly #list: PeopleList<E>;
  readonly #entries = new Map<string, E | null>();
  readonly #reserved: Set<string>;
  readonly #counts = new Map<string, number>();

  /** No generated username is one of `usernames`. */
  constructor(list: PeopleList<E>, usernames: readonly string[] = []) {
    this.#list = list;
    this.#reserved = new Set(usernames.map(usernameKey));
  }

  get(id: string): E | undefined {
    return this.#entries.has(id) ? (this.#entries.get(id) ?? undefined) : this.#list.get(id);
  }

  put(entry: E): E {
    this.#entries.set(entry.id, entry);
    return entry;
  }

  remove(id: string): void {
    this.#entries.set(id, null);
  }

  /** It differs from those of the other lists too, so that namesakes can share a computer. */
  newUsername(name: string): string {
    const has = (username: string): boolean =>
      this.#reserved.has(username) || this.#list.withUsername(username).length > 0;
    return newUsername(name, { has, add: (username) => this.#reserved.add(username) }, this.#counts);
  }

  /** Generates a username for anyone else in that list who has the owner's. Returns those people. */
  claimUsername(owner: E, list: string): readonly E[] {
    return this.#list.withUsername(owner.username).flatMap(({ id }) => {
      const other = this.get(id);
      if (other?.places[list] === undefined || id === owner.id) return [];
      if (usernameKey(other.username) !== usernameKey(owner.username)) return [];
      return [this.put({ ...other, username: this.newUsername(other.name) })];
    });
  }

  changes(): readonly Change<E>[] {
    return Array.from(this.#entries, ([id, after]) => ({ before: this.#list.get(id) ?? null, after })).filter(
      ({ before, after }) => JSON.stringify(before) !== JSON.stringify(after),
    );
  }
}
