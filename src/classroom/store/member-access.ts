/**
 * Lets the members of a class or a club into its contests that are over, with the login that they have anyway.
 *
 * A *visitor* is a member who was not in this contest. She gets a key when she first signs in, and is in no roster,
 * scoreboard or grade. A *pass* is a second key that follows from her current password. It signs only a browser's
 * session, so a reset signs her old devices out even where the log cannot learn of it.
 */
import { isOverForAll } from "../../../protocol/contest/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import type { LwwMap } from "../../node/desk/index.ts";
import { derived, idOfKey, type MemberLogins, RETIRED, type TeamStore } from "../../node/roster/index.ts";
import { readRegistry } from "./file.ts";
import type { ClassLink } from "./link.ts";
import { isErased, isMember, isPerson, type Person, personBehind } from "./records.ts";

export interface AccessOptions {
  readonly contest: string;
  readonly machine: NodeMachine;
  /** The contest's time. */
  readonly now: () => number;
  readonly desk: LwwMap;
  readonly store: TeamStore;
  readonly link: Pick<ClassLink, "record" | "root">;
  readonly isOrganizer: () => boolean;
}

export interface Visitor {
  readonly person: Person;
  /** Her secret key in this contest, in hex. */
  readonly key: string;
}

export class MemberAccess implements MemberLogins {
  readonly #options: AccessOptions;

  constructor(options: AccessOptions) {
    this.#options = options;
  }

  /** Until the end, every member is on the roster. An exam is only for those who were, because it may be used again. */
  get takesVisitors(): boolean {
    const { machine, now, link, isOrganizer } = this.#options;
    const timeline = machine.participant.live?.ledger.administration.timeline;
    if (timeline === undefined || !isOverForAll(timeline, now())) return false;
    return machine.manifest()?.registration.exam !== true && link.record !== undefined && isOrganizer();
  }

  /** The one rule for who may read a contest without having been in it. */
  #mayVisit(person: Person): boolean {
    const { store, link } = this.#options;
    if (!this.takesVisitors || !isMember(person, link.record?.id ?? "") || person.password === "") return false;
    // Otherwise she could get around a ban, and would not see her own work.
    const keys = store.teamsOfPerson(person.id).flatMap((team) => store.participationOf(team)?.keys ?? []);
    return keys.every(({ issue }) => issue === RETIRED);
  }

  visitorsNamed(username: string): ReturnType<MemberLogins["visitorsNamed"]> {
    if (!this.takesVisitors) return [];
    const named = readRegistry(this.#options.link.root).people.withUsername(username);
    return named
      .filter((person) => this.#mayVisit(person))
      .map((person) => ({
        id: person.id,
        login: person,
        unlock: async () => {
          const key = await this.#keyOf(person);
          return { name: person.name, key, loginKey: null, pass: passKeyOf(person, idOfKey(key)) };
        },
      }));
  }

  /** Undefined unless this is the key of someone who may visit now. */
  visitorOf(team: NodeId): Visitor | undefined {
    const visit = this.#options.desk.section("visit").get(team);
    const person = visit && this.#personBehind(team, visit.person);
    return visit && person && this.#mayVisit(person) ? { person, key: visit.key } : undefined;
  }

  /** The id of the person who has this key, as this contest knows it. She may have been merged or erased since. */
  personOf(team: NodeId): string | undefined {
    const { store, desk } = this.#options;
    return store.recordOf(team)?.person ?? desk.section("visit").get(team)?.person;
  }

  /** Whether a session of this key, which `signer` has countersigned, is one that only an earlier login could open. */
  isOutdated(team: NodeId, signer: NodeId | undefined): boolean {
    if (this.#options.desk.section("visit").has(team) && this.visitorOf(team) === undefined) return true;
    const pass = this.passOf(team);
    return pass !== undefined && idOfKey(pass) !== signer;
  }

  /** In hex. Undefined if the team needs none. */
  passOf(team: NodeId): string | undefined {
    const { machine, store } = this.#options;
    const visitor = this.visitorOf(team);
    if (visitor !== undefined) return passKeyOf(visitor.person, team);

    // A final log takes no login key for someone who joined by name.
    const administration = machine.participant.live?.ledger.administration;
    if (administration?.finalized == null || administration.teams.get(team)?.enrolled === true) return undefined;
    const record = store.recordOf(team);
    if (record?.person === undefined || record.login?.loginKey !== null) return undefined;
    const person = this.#personBehind(team, record.person);
    return person !== undefined && (person.resets ?? 0) > 0 ? passKeyOf(person, team) : undefined;
  }

  erasedVisitors(): readonly NodeId[] {
    const registry = readRegistry(this.#options.link.root);
    const visits = this.#options.desk.section("visit").all();
    return visits.flatMap(([team, { person }]) =>
      isErased(personBehind(registry, team, person)) ? [team as NodeId] : [],
    );
  }

  #personBehind(team: NodeId, id: string): Person | undefined {
    const person = personBehind(readRegistry(this.#options.link.root), team, id);
    return isPerson(person) ? person : undefined;
  }

  /** Two machines derive the same key. It is stored, so that her practice stays hers after a reset. */
  async #keyOf({ id, secret }: Person): Promise<string> {
    const { desk, contest } = this.#options;
    const [visits, visitors] = [desk.section("visit"), desk.section("visitor")];
    const known = visits.get(visitors.get(id) ?? "");
    if (known !== undefined) return known.key;
    const key = derived(secret, `visit/${contest}`);
    const team = idOfKey(key);
    await desk.commit([visits.change(team, { person: id, key }), visitors.change(id, team)]);
    return key;
  }
}

function passKeyOf({ secret }: Person, team: NodeId): string {
  return derived(secret, `pass/${team}`);
}
