/** A contest's people and their participations on the desk. Most readers want the two together, as a team. */
import type { ExternalIdOf } from "../../../protocol/contest/export/index.ts";
import { lookAlikeKeys, nameKey, type NodeId } from "../../../protocol/model/index.ts";
import { usernameKey } from "../../../protocol/model/login.ts";
import { type Change, type LwwEntry, LwwMap, type Section, type Versioned } from "../desk/index.ts";
import { section, type Store } from "../store/index.ts";
import { EarlierRecords } from "./earlier-records.ts";
import { type IsLogged, type Return, returnToLog } from "./logged-team.ts";
import { mailboxOf } from "./mailbox.ts";
import { type Choices, detailsToPassOn, type Participation, recordsOf, selfMadeRecords } from "./participations.ts";
import { fieldsOf, isPerson, issueOf, outlastsContest, type Person, personIn, type Tombstone } from "./people.ts";
import type { Login, TeamRecord } from "./records.ts";
import { isOwnTeam, passwordKey, type StoredTeam, TeamIndex } from "./team-index.ts";
import { withVerifiers } from "./verifiers.ts";

export type { StoredTeam };

type Fields = Versioned["value"];

export class TeamStore {
  /** The records of 0.11.0 and earlier that the desk still has. */
  readonly earlier: EarlierRecords;
  readonly #desk: LwwMap;
  readonly #people: Section<Fields>;
  readonly #participations: Section<Fields>;
  readonly #followed = new TeamIndex();
  #followedRevision = 0;
  #passedOnRevision = 0;
  readonly #keepsPasswords: boolean;

  /** `keepsPasswords` leaves the plain passwords of an earlier release as they are, for a contest that is only read. */
  constructor(desk: LwwMap, { keepsPasswords = false } = {}) {
    this.#desk = desk;
    this.#people = desk.section("person");
    this.#participations = desk.section("participation");
    this.#keepsPasswords = keepsPasswords;
    this.earlier = new EarlierRecords(desk, this, keepsPasswords);
  }

  /** The index follows the desk's changes when it is next used. */
  get #index(): TeamIndex {
    const [index, since] = [this.#followed, this.#followedRevision];
    if (since === this.#desk.revision) return index;
    this.#followedRevision = this.#desk.revision;
    const changed = new Set(this.#participations.changedSince(since) as readonly NodeId[]);
    for (const person of this.#people.changedSince(since)) for (const id of index.byPerson.get(person)) changed.add(id);
    for (const id of changed) {
      const [held, stored] = [this.participationOf(id), this.#storedOf(id)];
      index.replacedByPerson.set(id, stored?.isReplaced && stored.person);
      // The later of the two times would stay the same if an earlier edit of the other record arrived.
      const revision = this.#participations.changedAt(id) + this.#people.changedAt(held?.person ?? "");
      index.set(id, held, held && this.personOf(held.person), revision);
    }
    return index;
  }

  personOf(id: string): Person | Tombstone | undefined {
    return personIn(id, this.#people.changedAt(id), this.#people.get(id) ?? {});
  }

  participationOf(id: NodeId): Participation | undefined {
    const held = this.#storedOf(id);
    return held?.person === undefined || held.isReplaced ? undefined : held;
  }

  #storedOf(id: NodeId): Participation | undefined {
    return this.#participations.get(id) as Participation | undefined;
  }

  /** Call this when another machine's changes have arrived. */
  async follow(): Promise<void> {
    const replaced = this.#participations.changedSince(this.#passedOnRevision) as readonly NodeId[];
    this.#passedOnRevision = this.#desk.revision;
    // Its edit of a team counts, although a reset has replaced that team here.
    const passed = replaced.flatMap((id) => {
      const held = this.#storedOf(id);
      const own = held?.isReplaced ? this.teamsOfPerson(held.person) : [];
      return own.filter((heir) => this.participationOf(heir)?.keys).map((heir) => this.#passOn(id, heir));
    });
    await this.#participations.mergeVersioned(passed);
    await this.earlier.follow();
  }

  #passOn(from: NodeId, to: NodeId): readonly [NodeId, Versioned] {
    return [to, detailsToPassOn(this.#participations.versioned(from) as Versioned)];
  }

  /** Grows when a team changes, but not when a guest makes her own login. */
  get revision(): number {
    return this.#index.journal.revision;
  }

  /** The teams that have changed after this revision of the store. */
  changedSince(revision: number): readonly NodeId[] {
    return Array.from(this.#index.journal.since(revision), ({ key }) => key as NodeId);
  }

  /** Grows when a team changes whose login the organizers have made. */
  get listedChanges(): number {
    return this.#index.listedChanges;
  }

  /** The number of teams whose login the organizers have made. */
  get listedCount(): number {
    return this.#index.listed.size;
  }

  get hasListedLogins(): boolean {
    return this.listedCount > 0;
  }

  /** The real names, by pseudonym. Later changes show in this map. */
  namesBehindPseudonyms(): ReadonlyMap<string, string> {
    return this.#index.names;
  }

  /** Later changes show in this map, so copy it before you wait for anything. */
  all(): ReadonlyMap<NodeId, StoredTeam> {
    return this.#index.teams;
  }

  /** Letter case and surrounding spaces do not matter. */
  withUsername(username: string): readonly TeamRecord[] {
    return this.#index.byUsername.get(usernameKey(username)).flatMap((id) => this.recordOf(id) ?? []);
  }

  /** The teams whose name looks like this one. It lacks those that only the sage or the log knows. */
  withName(name: string): readonly NodeId[] {
    const { byName } = this.#index;
    return [...new Set(lookAlikeKeys(name).flatMap((key) => byName.get(key)))];
  }

  /** One of the teams in this division, however it is spelled, that passes the test. */
  findInDivision(name: string, isWanted: (id: NodeId) => boolean): TeamRecord | null {
    for (const id of this.#index.byDivision.get(nameKey(name)) ?? []) if (isWanted(id)) return this.recordOf(id);
    return null;
  }

  /** The groups of teams whose people have one name, if any of them has come, gone or changed since the last call. */
  takeNamesakes(): readonly (readonly NodeId[])[] {
    const { changedNames, byPersonName } = this.#index;
    const groups = Array.from(changedNames, (key) => byPersonName.get(key));
    changedNames.clear();
    return groups;
  }

  /** The teams that have this address, in any of its spellings. */
  teamsOfMailbox(address: string): readonly NodeId[] {
    return this.#index.byMailbox.get(mailboxOf(address));
  }

  teamsOfPerson(person: string): readonly NodeId[] {
    return this.#index.byPerson.get(person);
  }

  /** The people whom two machines have each given a new login. */
  peopleWithTwoLogins(): readonly string[] {
    return this.#people.conflicts().flatMap(({ id, field }) => (field === "login" ? [id] : []));
  }

  /** Whether the team's keys were made for the login that its person has now. */
  hasKeysOfLogin(id: NodeId): boolean {
    const held = this.participationOf(id);
    const person = held && this.personOf(held.person);
    return isPerson(person) && held?.keys?.issue === issueOf(person);
  }

  /** Takes a team out of use. Its seat and the like pass to its person's other team. */
  async markReplaced(id: NodeId): Promise<void> {
    await this.#participations.set(id, { ...this.#storedOf(id), isReplaced: true });
  }

  /** Whether this team must stay out of the log, which has another of its person's. */
  isDouble(id: NodeId, isLogged: IsLogged): boolean {
    return this.#returnOf(id, isLogged)?.doubles.includes(id) === true;
  }

  /** Gives the people of these teams the team back that the log has, if a reset has replaced it. */
  async returnToLog(teams: Iterable<NodeId>, isLogged: IsLogged): Promise<void> {
    const returns = new Map([...teams].flatMap((id) => this.#returnOf(id, isLogged) ?? []).map((due) => [due.id, due]));
    if (returns.size === 0) return;
    const changes = [...returns.values()].flatMap(({ id, participation, doubles }) => [
      this.#participations.change(id, { ...participation }),
      ...doubles.map((double) => this.#participations.change(double, { ...this.#storedOf(double), isReplaced: true })),
    ]);
    const passed = [...returns.values()].flatMap(({ id, doubles }) => doubles.map((from) => this.#passOn(from, id)));
    await Promise.all([this.#desk.commit(changes), this.#participations.mergeVersioned(passed)]);
    await this.earlier.follow();
  }

  #returnOf(team: NodeId, isLogged: IsLogged): Return | undefined {
    const stored = this.#storedOf(team);
    if (stored?.person === undefined) return undefined;
    const ids = [...this.teamsOfPerson(stored.person), ...this.#index.replacedByPerson.get(stored.person)].sort();
    const person = ids.length > 1 || stored.isReplaced ? this.personOf(stored.person) : undefined;
    const own = ids.map((id) => [id, this.#storedOf(id) as Participation] as const);
    return isPerson(person) ? returnToLog(person, own, isLogged) : undefined;
  }

  /** The participations and their people as the desk stores them. */
  entriesExcept(teams: ReadonlySet<NodeId>): readonly LwwEntry[] {
    return (this.#participations.ids() as readonly NodeId[])
      .filter((id) => !teams.has(id))
      .flatMap((id) => [this.#participations.entryOf(id), this.#people.entryOf(this.participationOf(id)?.person ?? "")])
      .filter((entry) => entry !== undefined);
  }

  /** 0 if there is no record. */
  revisionOf(id: NodeId): number {
    return this.all().get(id)?.revision ?? 0;
  }

  recordOf(id: NodeId): TeamRecord | null {
    return this.all().get(id)?.record ?? null;
  }

  hasDropped(id: NodeId): boolean {
    return this.#participations.has(id) && this.participationOf(id) === undefined;
  }

  records(): readonly TeamRecord[] {
    return [...this.all().values()].flatMap(({ record }) => record ?? []);
  }

  /** The login of a guest who joined by name. It stays out of the record, and so out of the log, until a reset. */
  selfMadeLoginOf(id: NodeId): Login | null {
    return this.#index.selfMade.get(id) ?? null;
  }

  selfMadeLogins(): ReadonlyMap<NodeId, Login> {
    return this.#index.selfMade;
  }

  mayMakeLogin(id: NodeId): boolean {
    const held = this.participationOf(id);
    if (held === undefined) return !this.hasDropped(id);
    if (held.keys !== undefined) return this.selfMadeLoginOf(id) !== null;
    const person = this.personOf(held.person);
    return isPerson(person) && isOwnTeam(person, id) && person.resets === undefined;
  }

  /** The logins of those who joined by name that have this username or this password. */
  selfMadeLoginsLike(username: string, password: string): readonly { readonly id: NodeId; readonly login: Login }[] {
    const { selfMadeByPassword, selfMadeByUsername, selfMade } = this.#index;
    const ids = [...selfMadeByPassword.get(passwordKey(password)), ...selfMadeByUsername.get(usernameKey(username))];
    return Array.from(new Set(ids), (id) => ({ id, login: selfMade.get(id) as Login }));
  }

  async writeSelfMadeLogin(id: NodeId, login: Login, choices?: Choices): Promise<void> {
    const held = this.participationOf(id);
    const { participation, person } = selfMadeRecords(
      id,
      login,
      held,
      [this.personOf(held?.person ?? id)].find(isPerson),
      choices,
    );
    await this.commit(new Map([[id, participation]]), [person]);
  }

  /** Stores each team as a person and a participation. Returns whether anything changed. */
  async write(given: readonly TeamRecord[], removed: readonly NodeId[] = []): Promise<boolean> {
    // A reset before the start gives a person a new team in place of the one that is removed.
    const replaced = new Map(
      removed.map((id) => [(this.recordOf(id)?.login ?? this.selfMadeLoginOf(id))?.username, this.participationOf(id)]),
    );
    replaced.delete(undefined);
    const participations = new Map<NodeId, Participation | undefined>(removed.map((id) => [id, undefined]));
    const people: Person[] = [];
    for (const team of this.#keepsPasswords ? given : withVerifiers(given)) {
      const before = this.participationOf(team.id) ?? replaced.get(team.login?.username);
      const known = this.personOf(before?.person ?? team.person ?? team.id);
      const { participation, person } = recordsOf(team, before, isPerson(known) ? known : undefined);
      participations.set(team.id, participation);
      // Someone who was merged or erased meanwhile stays so.
      if (person !== undefined && (known === undefined || isPerson(known))) people.push(person);
    }
    return await this.commit(participations, people);
  }

  /** Writes all of it or nothing. Undefined removes a participation. Returns whether anything changed. */
  async commit(
    participations: ReadonlyMap<NodeId, Participation | undefined>,
    people: readonly Person[] = [],
  ): Promise<boolean> {
    const changes: Change[] = people.map((person) => this.#people.change(person.id, fieldsOf(person)));
    const kept = new Set(Array.from(participations.values(), (held) => held?.person));
    const added = [...participations].filter(([id, held]) => held?.keys !== undefined && !this.#participations.has(id));
    const heirs = new Map(added.map(([id, held]) => [held?.person, id]));
    const passed: (readonly [NodeId, Versioned])[] = [];
    for (const [id, held] of participations) {
      const before = this.participationOf(id);
      const heirId = held === undefined && before?.keys !== undefined ? heirs.get(before.person) : undefined;
      if (heirId !== undefined) {
        changes.push(this.#participations.change(id, { ...before, isReplaced: true }));
        passed.push(this.#passOn(id, heirId));
        continue;
      }
      const isErasure = held?.erased !== undefined && before?.erased === undefined;
      changes.push(this.#participations[isErasure ? "erasure" : "change"](id, held as Fields | undefined));
      if (before !== undefined && (held === undefined || isErasure))
        for (const old of this.#index.replacedByPerson.get(before.person))
          changes.push(this.#participations.change(old, undefined));
      if (before === undefined || before.person === held?.person) continue;
      // Someone who was known only as this team goes with it.
      if (!kept.has(before.person) && !before.isOfClass && !outlastsContest(this.personOf(before.person)))
        changes.push(this.#people.change(before.person, undefined));
      // The team's revision must grow, although its new person may have been edited less recently.
      const heir = held && this.#people.get(held.person);
      if (held !== undefined && heir !== undefined)
        changes.push({ ...this.#people.change(held.person, heir), settles: ["team"] });
    }
    const { revision } = this.#desk;
    const committed = Promise.all([this.#participations.mergeVersioned(passed), this.#desk.commit(changes)]);
    const isChanged = this.#desk.revision !== revision;
    await committed;
    await this.earlier.follow();
    return isChanged;
  }
}

/** The teams in a stopped node's store, which stays as it is. */
export async function teamsIn(store: Store, options = { keepsPasswords: true }): Promise<TeamStore> {
  const stored = section(store, "desk/");
  const desk = new LwwMap({ read: async (range) => await stored.read(range), write: async () => {} }, () => {});
  await desk.load();
  const teams = new TeamStore(desk, options);
  await teams.earlier.follow();
  return teams;
}

export async function externalIdsIn(store: Store): Promise<ExternalIdOf> {
  const teams = await teamsIn(store);
  return (team) => teams.recordOf(team)?.externalId || undefined;
}
