/** Computes a contest's teams from its people and their participations, and finds one without reading the others. */
import { hashOfText, lookAlikeKeys, nameKey, type NodeId } from "../../../protocol/model/index.ts";
import { asGeneratedPassword, usernameKey } from "../../../protocol/model/login.ts";
import { addressesOf } from "../../classroom/rules/roster/index.ts";
import { Journal } from "../desk/index.ts";
import { Lookup } from "./lookup.ts";
import { mailboxOf } from "./mailbox.ts";
import { loginOf, type Participation, teamOf } from "./participations.ts";
import { isPerson, type Person, type Tombstone } from "./people.ts";
import type { Login, TeamRecord } from "./records.ts";

export interface StoredTeam {
  /** Null if the team was removed, or replaced by a reset before the start. */
  readonly record: TeamRecord | null;
  /** Grows with every change, on all organizers' machines. */
  readonly revision: number;
}

export class TeamIndex {
  readonly teams = new Map<NodeId, StoredTeam>();
  readonly journal = new Journal();
  readonly byUsername = new Lookup();
  readonly byPerson = new Lookup();
  /** The teams that a reset before the start has replaced. */
  readonly replacedByPerson = new Lookup();
  readonly byMailbox = new Lookup();
  readonly byName = new Lookup();
  /** By the name without a namesake's number. */
  readonly byPersonName = new Lookup();
  /** The keys of that lookup whose teams have changed, until someone takes them. */
  readonly changedNames = new Set<string>();
  /** A division can have everyone, so it is a set. */
  readonly byDivision = new Map<string, Set<NodeId>>();
  /** The real names, by pseudonym. */
  readonly names = new Map<string, string>();
  /** The teams whose login the organizers have made. */
  readonly listed = new Set<NodeId>();
  listedChanges = 0;
  readonly selfMade = new Map<NodeId, Login>();
  readonly selfMadeByUsername = new Lookup();
  readonly selfMadeByPassword = new Lookup();

  /** `held` is undefined if the participation has been removed. */
  set(id: NodeId, held: Participation | undefined, person: Person | Tombstone | undefined, revision: number): void {
    const before = this.teams.get(id);
    const record = held === undefined ? null : teamOf(id, held, person);
    if (record === undefined) this.teams.delete(id);
    else this.teams.set(id, { record, revision });
    if (before !== undefined || record !== undefined) this.journal.note(id);

    const login = record?.login ?? undefined;
    this.byUsername.set(id, login && usernameKey(login.username));
    this.byPerson.set(id, held?.person);
    this.byMailbox.setAll(id, addressesOf(record ?? {}).map(mailboxOf));
    this.#setDivision(id, before?.record?.division, record?.division);
    const old = before?.record;
    if (old?.pseudonym && this.names.get(old.pseudonym) === old.name) this.names.delete(old.pseudonym);
    if (record?.pseudonym) this.names.set(record.pseudonym, record.name);

    const name = held?.erased === undefined && isPerson(person) ? person.name : undefined;
    this.byName.setAll(id, name === undefined ? [] : lookAlikeKeys(record?.name ?? name));
    for (const key of this.byPersonName.keysOf(id)) this.changedNames.add(key);
    this.byPersonName.set(id, name && nameKey(name));
    for (const key of this.byPersonName.keysOf(id)) this.changedNames.add(key);

    const isListed = login !== undefined && !login.isSelfMade;
    if (isListed || this.listed.has(id)) this.listedChanges += 1;
    if (isListed) this.listed.add(id);
    else this.listed.delete(id);

    const isSelfMade = held?.keys?.isUnlogged === true && isPerson(person) && isOwnTeam(person, id);
    this.#setSelfMade(id, isSelfMade ? loginOf(held, held.keys, person) : undefined);
  }

  #setDivision(id: NodeId, before = "", after = ""): void {
    this.byDivision.get(nameKey(before))?.delete(id);
    if (after !== "") this.byDivision.set(nameKey(after), (this.byDivision.get(nameKey(after)) ?? new Set()).add(id));
  }

  #setSelfMade(id: NodeId, login: Login | undefined): void {
    if (login === undefined) this.selfMade.delete(id);
    else this.selfMade.set(id, login);
    this.selfMadeByUsername.set(id, login && usernameKey(login.username));
    this.selfMadeByPassword.set(id, login && passwordKey(login.password));
  }
}

/** False for a team that has been merged into her, whose key says nothing about her login. */
export function isOwnTeam({ id, firstTeam }: Person, team: NodeId): boolean {
  return id === team || firstTeam === team;
}

/** A hash, so that the time of a lookup says nothing about the stored passwords. */
export function passwordKey(password: string): string {
  return hashOfText(asGeneratedPassword(password) ?? "");
}
