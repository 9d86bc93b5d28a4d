/**
 * Migrates the desk's records of 0.11.0 and earlier: `team/`, `joined/`, `reset/` and `person/`. They can turn up at
 * any time, from an escrow or a backup. Every machine derives the same new records from them, and an edit beats those,
 * so the migration can be interrupted and repeated.
 */
import { isDeepStrictEqual } from "node:util";
import type { NodeId } from "../../../protocol/model/index.ts";
import { erased, type LwwEntry, type LwwMap, type Section, type Versioned } from "../desk/index.ts";
import { type Participation, recordsOf, selfMadeRecords } from "./participations.ts";
import { earlierVersionOf, isPerson, outlastsContest, type Person, type Tombstone } from "./people.ts";
import { type Login, RETIRED, type TeamRecord } from "./records.ts";
import { derivingInBackground, withVerifiers } from "./verifiers.ts";

interface Reset {
  readonly login: Login;
  readonly replacedKeys: readonly Login["loginKey"][];
}

/** What the new records say, as `TeamStore` reads them. */
interface Teams {
  all(): ReadonlyMap<NodeId, unknown>;
  personOf(id: string): Person | Tombstone | undefined;
  recordOf(id: NodeId): TeamRecord | null;
  selfMadeLoginOf(id: NodeId): Login | null;
  teamsOfPerson(person: string): readonly NodeId[];
  hasDropped(id: NodeId): boolean;
}

interface Stored {
  readonly person: Person | Tombstone;
  readonly team: TeamRecord;
  readonly joined: Login;
  readonly reset: Reset;
}

type Versions = (readonly [id: string, record: Versioned])[];

export class EarlierRecords {
  /** Whether a plain password has been replaced. The store's files keep it until they are purged. */
  hadPlainPasswords = false;
  readonly #desk: LwwMap;
  readonly #store: Teams;
  readonly #keepsPasswords: boolean;
  readonly #sections: Readonly<Record<keyof Stored, Section<string>>>;
  #revision = 0;
  #following: Promise<void> = Promise.resolve();

  constructor(desk: LwwMap, store: Teams, keepsPasswords: boolean) {
    this.#desk = desk;
    this.#store = store;
    this.#keepsPasswords = keepsPasswords;
    this.#sections = {
      person: desk.section("earlier-person"),
      team: desk.section("earlier-team"),
      joined: desk.section("earlier-joined"),
      reset: desk.section("earlier-reset"),
    };
  }

  /** Takes over the earlier records that have changed. Those that are left then repeat what the new ones say. */
  async follow(): Promise<void> {
    if (Object.values(this.#sections).every(({ revision }) => revision === 0)) return;
    const follow = async (): Promise<void> => await this.#follow();
    await (this.#following = this.#following.then(follow, follow));
  }

  /** Not for a contest that this release only reads, because 0.11.0 may have to finish it. */
  async remove(): Promise<void> {
    await this.follow();
    const sections = Object.values(this.#sections);
    await this.#desk.merge(sections.flatMap((each) => each.ids().flatMap((id) => replacement(each, id, ""))));
  }

  async #follow(): Promise<void> {
    const [desk, store, since] = [this.#desk, this.#store, this.#revision];
    const { person, team, joined, reset } = this.#sections;
    const reached = desk.revision;
    const people = person.changedSince(since);
    const teams = new Set([team, joined, reset].flatMap((each) => each.changedSince(since) as readonly NodeId[]));
    const versions = await derivingInBackground(() => this.#versionsOf(people, teams));
    await desk.section("person").mergeVersioned(versions.people);
    await desk.section("participation").mergeVersioned(versions.participations);

    // An address, a name or a password that has been removed must not stay in them.
    const duePeople = new Set([...people, ...desk.section("person").changedSince(since)]);
    for (const id of desk.section("participation").changedSince(since)) teams.add(id as NodeId);
    for (const id of duePeople) for (const own of store.teamsOfPerson(id)) teams.add(own);
    const teamText = (id: NodeId): string => JSON.stringify(store.recordOf(id));
    await desk.merge([
      ...[...duePeople].flatMap((id) => {
        const [before, now] = [this.#storedOf("person", id), store.personOf(id)];
        const isSame =
          before == null || now === undefined || isDeepStrictEqual({ ...now, revision: before.revision }, before);
        return isSame ? [] : replacement(person, id, JSON.stringify(now));
      }),
      ...[...teams].flatMap((id) => [
        ...(store.all().has(id) ? replacement(team, id, teamText(id)) : []),
        ...replacement(joined, id, JSON.stringify(store.selfMadeLoginOf(id))),
        ...replacement(reset, id, "null"),
      ]),
    ]);
    this.#revision = reached;
  }

  #versionsOf(ids: readonly string[], teams: ReadonlySet<NodeId>): Record<"people" | "participations", Versions> {
    const [people, participations]: [Versions, Versions] = [[], []];
    for (const id of ids) {
      const entry = this.#read("person", id);
      if (entry != null && !isDeepStrictEqual(entry, this.#store.personOf(id)))
        people.push([id, earlierVersionOf(entry)]);
    }
    for (const id of teams) {
      const [team, joined] = [this.#teamOf(id), this.#read("joined", id) ?? null];
      const isOurs = isDeepStrictEqual(
        [team ?? null, joined],
        [this.#store.recordOf(id), this.#store.selfMadeLoginOf(id)],
      );
      if (team === null) {
        if (this.#store.hasDropped(id)) continue;
        participations.push([id, erased(undefined)]);
        const own = this.#store.personOf(id);
        if (own !== undefined && !outlastsContest(own) && this.#store.teamsOfPerson(id).includes(id))
          people.push([id, erased(undefined)]);
      } else if (!isOurs && (team !== undefined || joined !== null)) {
        const revision = Math.max(...Object.values(this.#sections).map((each) => each.changedAt(id)));
        const { participation, person } = this.#recordsOf(id, team, joined);
        participations.push([
          id,
          { value: JSON.parse(JSON.stringify(participation)), history: { since: revision, edits: [] } },
        ]);
        // A class's own record of her, if there is one, beats what her team says.
        const isKnown = participation.isOfClass && this.#sections.person.has(participation.person);
        if (person !== undefined && !isKnown)
          people.push([person.id, earlierVersionOf({ ...person, revision: participation.isOfClass ? 1 : revision })]);
      }
    }
    return { people, participations };
  }

  #recordsOf(
    id: NodeId,
    team: TeamRecord | undefined,
    joined: Login | null,
  ): { readonly participation: Participation; readonly person: Person | undefined } {
    if (team === undefined) return selfMadeRecords(id, joined as Login);
    const { participation, person } = recordsOf(team, undefined, undefined);
    const { login } = team;
    if (login === null && joined !== null && team.isErased !== true)
      return selfMadeRecords(id, joined, participation, person);
    if (login === null || participation.keys === undefined || team.person === undefined)
      return { participation, person };
    const hasVault = login.isGenerated && login.issue !== RETIRED;
    const keys = { ...participation.keys, issue: login.issue ?? "", ...(hasVault && { hasVault }) };
    const namesake = Number(/ \((\d+)\)$/.exec(team.name)?.[1]);
    const name = [this.#storedOf("person", team.person) ?? undefined].find(isPerson)?.name;
    return {
      participation: { ...participation, keys, ...(namesake > 1 && name !== team.name && { namesake }) },
      person,
    };
  }

  /** A machine that had not heard of a reset may have edited the team later, and so brought the old login back. */
  #teamOf(id: NodeId): TeamRecord | null | undefined {
    const team = this.#read("team", id);
    const reset = this.#read("reset", id);
    if (team?.login == null || team.login.issue === RETIRED) return team;
    return reset?.replacedKeys.includes(team.login.loginKey) ? { ...team, login: reset.login } : team;
  }

  #read<Name extends keyof Stored>(name: Name, id: string): Stored[Name] | null | undefined {
    const stored = this.#storedOf(name, id);
    const value = this.#keepsPasswords ? stored : withVerifiers(stored);
    this.hadPlainPasswords ||= value !== stored;
    return value;
  }

  /** Null if that release had removed it. */
  #storedOf<Name extends keyof Stored>(name: Name, id: string): Stored[Name] | null | undefined {
    const text = this.#sections[name].get(id);
    return text === undefined ? undefined : JSON.parse(text);
  }
}

/** It beats only the entry that it replaces, and not a later one that this machine has yet to hear of. */
function replacement(section: Section<string>, id: string, value: string): readonly LwwEntry[] {
  const entry = section.entryOf(id);
  if (entry === undefined || entry.value === "") return [];
  const isSame = value !== "" && isDeepStrictEqual(JSON.parse(entry.value), JSON.parse(value));
  return isSame ? [] : [{ ...entry, value, at: entry.at + 1 }];
}
