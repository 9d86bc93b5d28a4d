/** The contest's people, sorted by name. The list is built once, and then takes single arrivals and edits. */
import Mutex from "p-mutex";
import { teamChangesIn } from "../../../protocol/contest/index.ts";
import { lookAlikeKeys, type NodeId } from "../../../protocol/model/index.ts";
import type { PersonRow, RosterTeam, TeamGrouping, TeamGroupView } from "../views/index.ts";
import { machinesOf } from "./machines.ts";
import type { ServiceNode } from "./node-info.ts";
import { teamViews } from "./roster.ts";

/** These may change anyone. */
const CHANGES_ALL: ReadonlySet<string> = new Set([
  "roster",
  "caught-up",
  "removed",
  "log-replaced",
  "authority-passed",
]);
/** The sections of the desk that hold the teams' records. */
const RECORDS = ["team/", "reset/"];
/** For more changes, as after an import, sorting everyone is faster. */
const CHANGES_MAX = 2_000;
const COLLATOR = new Intl.Collator(undefined, { numeric: true });
export const GROUPINGS: readonly TeamGrouping[] = ["category", "organization", "division", "room"];

export interface Entry extends Pick<PersonRow, "id" | "name" | "team"> {
  /** What a search looks at, in lower case. */
  readonly text: string;
}

export class Listing {
  /** The teams by name, and then those who were banned. */
  readonly entries: Entry[];
  logins = 0;
  readonly #teams = new Map<NodeId, RosterTeam>();
  readonly #banned: ReadonlySet<NodeId>;
  readonly #nameKeys: Set<string>;
  readonly #groups = new Map(GROUPINGS.map((grouping) => [grouping, new Map<string, number>()]));
  readonly #sortedGroups = new Map<TeamGrouping, readonly string[]>();

  /** `teams` are sorted. */
  constructor(teams: readonly RosterTeam[], banned: readonly Entry[]) {
    this.entries = [...teams.map(entryOf), ...banned];
    this.#nameKeys = new Set(teams.flatMap(({ name }) => lookAlikeKeys(name)));
    this.#banned = new Set(banned.map(({ id }) => id));
    for (const team of teams) this.#count(team, 1);
  }

  get teams(): number {
    return this.#teams.size;
  }

  teamOf(id: NodeId): RosterTeam | undefined {
    return this.#teams.get(id);
  }

  groupsBy(grouping: TeamGrouping): readonly TeamGroupView[] {
    const counts = this.#groups.get(grouping) ?? new Map<string, number>();
    const names = this.#sortedGroups.get(grouping) ?? [...counts.keys()].sort(COLLATOR.compare);
    this.#sortedGroups.set(grouping, names);
    return names.map((name) => ({ name, teams: counts.get(name) ?? 0 }));
  }

  /** `team` is undefined if there is none with this id. Returns false if the change concerns others too. */
  update(id: NodeId, team: RosterTeam | undefined): boolean {
    const old = this.#teams.get(id);
    if (team === undefined) return old === undefined;
    if (this.#banned.has(id) || old?.lookAlike != null) return false;

    const keys = this.#nameKeys;
    for (const key of old === undefined ? [] : lookAlikeKeys(old.name)) keys.delete(key);
    const own = lookAlikeKeys(team.name);
    if (own.some((key) => keys.has(key))) return false;
    for (const key of own) keys.add(key);

    if (old !== undefined) this.#remove(old);
    this.entries.splice(this.#placeAfter(team.name), 0, entryOf(team));
    this.#count(team, 1);
    return true;
  }

  #remove(team: RosterTeam): void {
    // Names such as "Team 7" and "Team 07" sort alike.
    let place = this.#placeAfter(team.name) - 1;
    while (place > 0 && this.entries[place]?.id !== team.id) place -= 1;
    this.entries.splice(place, 1);
    this.#count(team, -1);
  }

  #placeAfter(name: string): number {
    let [low, high] = [0, this.#teams.size];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (COLLATOR.compare(this.entries[middle]?.name ?? "", name) <= 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #count(team: RosterTeam, change: 1 | -1): void {
    if (change === 1) this.#teams.set(team.id, team);
    else this.#teams.delete(team.id);
    if (team.username !== null) this.logins += change;

    for (const [grouping, counts] of this.#groups) {
      const name = team[grouping] ?? "";
      if (name === "") continue;
      const before = counts.get(name) ?? 0;
      if (before + change === 0) counts.delete(name);
      else counts.set(name, before + change);
      if (before === 0 || before + change === 0) this.#sortedGroups.delete(grouping);
    }
  }
}

function entryOf(team: RosterTeam): Entry {
  const { id, name, username, category, organization, members } = team;
  return { id, name, team, text: [name, username, category, organization, ...members].join("\n").toLowerCase() };
}

/** Follows one node's changes. */
class ListKeeper {
  readonly #node: ServiceNode;
  readonly #lock = new Mutex();
  #listing: Listing | undefined;
  #isStale = true;
  readonly #admitted = new Set<NodeId>();
  #deskRevision = 0;
  /** The standings' table of teams, and how many of its changes the list has. */
  #table: { readonly teams: unknown; readonly changes: number } = { teams: undefined, changes: 0 };

  constructor(node: ServiceNode) {
    this.#node = node;
    node.subscribe((notice) => {
      this.#isStale ||= CHANGES_ALL.has(notice.type) || this.#admitted.size > CHANGES_MAX;
      // A sage's notices come the same way, but are not part of the type.
      const { type, node: id } = notice as { readonly type: string; readonly node: NodeId };
      if (type === "admitted" && !this.#isStale) this.#admitted.add(id);
    });
  }

  async listing(): Promise<Listing> {
    return await this.#lock.withLock(async () => {
      const changed = this.#takeChanges();
      const kept = this.#listing;
      // If this fails, the changes are gone, so the next call must start again.
      this.#listing = undefined;
      const isUpdated = kept !== undefined && changed !== undefined && (await this.#update(kept, changed));
      this.#listing = isUpdated ? kept : await this.#build();
      return this.#listing;
    });
  }

  /** Who has changed since the last call. Undefined if it may be anyone. */
  #takeChanges(): readonly NodeId[] | undefined {
    const { desk } = this.#node.organizing;
    const teams = this.#node.state.live?.ledger.standings.teams;
    const logged = teams === undefined ? [] : teamChangesIn(teams);
    const isStale = this.#isStale || teams !== this.#table.teams;

    const changed = new Set([...this.#admitted, ...logged.slice(this.#table.changes)]);
    if (!isStale && desk.revisionOf(RECORDS) > this.#deskRevision)
      for (const { key } of desk.changesSince(this.#deskRevision))
        if (RECORDS.some((section) => key.startsWith(section))) changed.add(key.slice(key.indexOf("/") + 1) as NodeId);

    this.#isStale = false;
    this.#admitted.clear();
    this.#deskRevision = desk.revision;
    this.#table = { teams, changes: logged.length };
    return isStale || changed.size > CHANGES_MAX ? undefined : [...changed];
  }

  async #update(listing: Listing, changed: readonly NodeId[]): Promise<boolean> {
    if (changed.length === 0) return true;
    const teams = new Map((await this.#teams(changed)).map((team) => [team.id, team]));
    return changed.every((id) => listing.update(id, teams.get(id)));
  }

  async #build(): Promise<Listing> {
    const teams = await this.#teams();
    const listed = new Set(teams.map(({ id }) => id));
    const others = (await machinesOf(this.#node)).filter(({ node, role }) => role !== "juror" && !listed.has(node));
    const banned = this.#node
      .named(others)
      .map(({ node: id, displayName: name }) => ({ id, name, text: name.toLowerCase() }));
    return new Listing(teams, banned);
  }

  /** An erased person's pseudonym replaces the name by which the roster has sorted her. */
  async #teams(only?: readonly NodeId[]): Promise<readonly RosterTeam[]> {
    const teams = this.#node.named(teamViews(await this.#node.organizing.roster.teams(only)));
    return teams.toSorted((a, b) => COLLATOR.compare(a.name, b.name));
  }
}

const keepers = new WeakMap<ServiceNode, ListKeeper>();

/** The result changes with the next call, so read it before waiting for anything. */
export async function listingAt(node: ServiceNode): Promise<Listing> {
  const keeper = keepers.get(node) ?? new ListKeeper(node);
  keepers.set(node, keeper);
  return await keeper.listing();
}
