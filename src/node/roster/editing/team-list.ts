/** A contest's roster as a list for the editor. */
import type { Appearance } from "../../../../protocol/contest/index.ts";
import { ROSTER_TEAMS_MAX } from "../../../classroom/rules/roster/index.ts";
import { lookAlikeKeys } from "../../../../protocol/model/index.ts";
import { usernameKey } from "../../../../protocol/model/login.ts";
import { Lookup } from "../lookup.ts";
import { defaultDetails, idOfKey, loginOf, newSecretKey, passwordFields, type TeamRecord } from "../records.ts";
import { type Change, type Entry, type PeopleList, UNPLACED } from "./list.ts";

type TeamEntry = Entry & Pick<TeamRecord, "person" | "pseudonym" | "isErased"> & { readonly isGenerated: boolean };

export class TeamList implements PeopleList<TeamEntry> {
  readonly id = "roster";
  readonly name = "the roster";
  readonly kind = "roster";
  readonly lists = new Map();
  readonly sizeMax = ROSTER_TEAMS_MAX;
  readonly #records: ReadonlyMap<string, TeamRecord>;
  readonly #entries: ReadonlyMap<string, TeamEntry>;
  readonly #appearance: Appearance | null;
  readonly #byUsername = new Lookup();
  #byName: Lookup | undefined;
  #created = 0;

  /** An edit needs only the `teams` that it concerns. `appearance` has a new team's defaults from contest.yaml. */
  constructor(teams: readonly TeamRecord[], appearance: Appearance | null = null) {
    this.#records = new Map(teams.map((team) => [team.id, team]));
    this.#entries = new Map(teams.map((team) => [team.id, this.#entryOf(team)]));
    this.#appearance = appearance;
    for (const { id, login } of teams) if (login?.username) this.#byUsername.set(id, usernameKey(login.username));
  }

  size(): number {
    return this.all().filter(({ username }) => username !== "").length;
  }

  nextPosition(): number {
    return (
      [...this.#records.values()].reduce((highest, { listed }) => Math.max(highest, listed?.position ?? -1), -1) + 1
    );
  }

  get(id: string): TeamEntry | undefined {
    return this.#entries.get(id);
  }

  withUsername(username: string): readonly TeamEntry[] {
    return this.#byUsername.get(usernameKey(username)).flatMap((id) => this.get(id) ?? []);
  }

  withName(name: string): readonly TeamEntry[] {
    if (this.#byName === undefined) {
      this.#byName = new Lookup();
      for (const team of this.#records.values()) this.#byName.setAll(team.id, lookAlikeKeys(team.name));
    }
    const ids = lookAlikeKeys(name).flatMap((key) => this.#byName?.get(key) ?? []);
    return [...new Set(ids)].flatMap((id) => this.get(id) ?? []);
  }

  all(): readonly TeamEntry[] {
    return [...this.#entries.values()];
  }

  /** Its key is made only when it is stored, because that would be most of a preview's work. */
  create(name: string, username: string, password: string): TeamEntry {
    const details = defaultDetails(name, this.#appearance);
    return { id: `new ${(this.#created += 1)}`, name, ...details, username, ...passwordFields(password), places: {} };
  }

  withNewLogin(entry: TeamEntry, password: string): TeamEntry {
    return { ...entry, ...passwordFields(password) };
  }

  /** Stored changes as entries, under the teams' present ids. A reset before the start changes an id. */
  changesOf(saved: readonly Change<TeamRecord>[]): readonly Change<TeamEntry>[] {
    return saved.flatMap(({ before, after }) => {
      if (after === null) return [];
      const successor = this.withUsername(after.login?.username ?? "").find(({ name }) => name === after.name);
      const id = (this.get(after.id) ?? successor)?.id;
      if (id === undefined) return [];
      return { before: before && { ...this.#entryOf(before), id }, after: { ...this.#entryOf(after), id } };
    });
  }

  #entryOf({ login, listed, ...team }: TeamRecord): TeamEntry {
    const { username = "", password = "", isGenerated = false } = login ?? {};
    const { position = UNPLACED, headings = [], rows = [] } = listed ?? {};
    const places = { [this.id]: { position, hasLeft: false } };
    return {
      ...team,
      username,
      password,
      isGenerated,
      listed: headings.length === 0 ? undefined : { headings, rows },
      places,
    };
  }

  /** The same changes as records. `withNewKeys` signs out a team whose password has changed. @throws TeamError */
  recordsOf(
    changes: readonly Change<TeamEntry>[],
    withNewKeys: (team: TeamRecord) => TeamRecord,
  ): readonly Change<TeamRecord>[] {
    return changes.map((change) => {
      const before = this.#records.get(change.before?.id ?? "") ?? null;
      if (change.after === null) return { before, after: null };
      const { username, password, isGenerated, places, listed: own, ...team } = change.after;
      const position = places[this.id]?.position ?? UNPLACED;
      const listed = position === UNPLACED ? {} : { listed: { headings: [], rows: [], ...own, position } };
      if (before === null) {
        const login = { username, password, isGenerated, key: newSecretKey(), loginKey: null };
        return { before, after: { ...team, id: idOfKey(login.key), login, ...listed } };
      }
      const login = username === "" ? before.login : { ...loginOf(before), username, password, isGenerated };
      const after = { ...team, id: before.id, login, ...listed };
      return { before, after: password === change.before?.password ? after : withNewKeys(after) };
    });
  }
}
