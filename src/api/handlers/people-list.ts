/**
 * The contest's people, sorted by name. The list is built once, and then takes single arrivals and edits.
 *
 * Changes come from three places: a sage admits someone, the log changes a team, or an organizer edits a team's record
 * in the desk. Two names look alike if they share a key from `lookAlikeKeys`. Each such team's row names the other, so
 * a change to one rebuilds the list.
 */
import Mutex from "p-mutex";
import { teamChangesIn } from "../../../protocol/contest/index.ts";
import { lookAlikeKeys, type NodeId } from "../../../protocol/model/index.ts";
import type { PersonRow, RosterTeam, TeamGrouping, TeamGroupView } from "../views/index.ts";
import { machinesOf } from "./machines.ts";
import type { ServiceNode } from "./node-info.ts";
import { teamViews } from "./roster.ts";

/** After a notice of one of these types, anyone may have changed. */
const REBUILDING_NOTICES: ReadonlySet<string> = new Set(["roster", "caught-up", "log-replaced", "authority-passed"]);
/** For more changes, as after an import, sorting everyone is faster. */
const CHANGES_MAX = 2_000;
const COLLATOR = new Intl.Collator(undefined, { numeric: true });
export const GROUPINGS: readonly TeamGrouping[] = ["category", "organization", "division", "room"];

export interface Entry extends Pick<PersonRow, "id" | "name" | "team"> {
  /** What a search looks at, in lower case. */
  readonly text: string;
}

/** The sorted list, with the number of teams in each category, organization, division and room. */
export class Listing {
  /** The teams by name, and then those who were banned. */
  readonly entries: Entry[];
  /** The number of teams that have a username. */
  logins = 0;
  readonly #teams = new Map<NodeId, RosterTeam>();
  readonly #banned: ReadonlySet<NodeId>;
  /** The look-alike keys of all teams' names. */
  readonly #nameKeys: Set<string>;
  /** For each grouping, the number of teams by group name. The sorted names are cached until a group comes or goes. */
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

  groupsBy(grouping: TeamGrouping): readonly TeamGroupView[] {
    const counts = this.#groups.get(grouping) ?? new Map<string, number>();
    const names = this.#sortedGroups.get(grouping) ?? [...counts.keys()].sort(COLLATOR.compare);
    this.#sortedGroups.set(grouping, names);
    return names.map((name) => ({ name, teams: counts.get(name) ?? 0 }));
  }

  /**
   * Adds or replaces one team. `team` is undefined if there is none with this id. Returns false if the list must be
   * built again, because the team is gone, was banned, or has a name that looks like another's.
   */
  update(id: NodeId, team: RosterTeam | undefined): boolean {
    const previous = this.#teams.get(id);
    if (team === undefined) return previous === undefined;
    if (this.#banned.has(id) || previous?.lookAlike != null) return false;

    const keys = this.#nameKeys;
    for (const key of previous === undefined ? [] : lookAlikeKeys(previous.name)) keys.delete(key);
    const newKeys = lookAlikeKeys(team.name);
    if (newKeys.some((key) => keys.has(key))) return false;
    for (const key of newKeys) keys.add(key);

    if (previous !== undefined) this.#remove(previous);
    this.entries.splice(this.#placeAfter(team.name), 0, entryOf(team));
    this.#count(team, 1);
    return true;
  }

  /** Takes out a team that was removed, or replaced by a reset. Returns false as `update` does. */
  drop(id: NodeId): boolean {
    const team = this.#teams.get(id);
    if (team === undefined || team.lookAlike !== null) return team === undefined && !this.#banned.has(id);
    for (const key of lookAlikeKeys(team.name)) this.#nameKeys.delete(key);
    this.#remove(team);
    return true;
  }

  #remove(team: RosterTeam): void {
    // Names such as "Team 7" and "Team 07" sort alike.
    let place = this.#placeAfter(team.name) - 1;
    while (place > 0 && this.entries[place]?.id !== team.id) place -= 1;
    this.entries.splice(place, 1);
    this.#count(team, -1);
  }

  /** The index after the last team whose name sorts no later than this one, by binary search. */
  #placeAfter(name: string): number {
    let [low, high] = [0, this.#teams.size];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (COLLATOR.compare(this.entries[middle]?.name ?? "", name) <= 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Adds a team to the totals and the groups, or takes it out. */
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
  /** Whether the list must be built again. */
  #isStale = true;
  /** Those who were admitted since the last call. */
  readonly #admitted = new Set<NodeId>();
  /** The desk's revision that the list reflects. */
  #revision = 0;
  /** The standings' table of teams, and how many of its changes the list has. */
  #table: { readonly teams: unknown; readonly changes: number } = { teams: undefined, changes: 0 };

  constructor(node: ServiceNode) {
    this.#node = node;
    node.subscribe((notice) => {
      // A sage's notices come the same way, but are not part of the type.
      const { type, node: id } = notice as { readonly type: string; readonly node: NodeId };
      // A key that the roster has dropped is banned too, but is not listed as such.
      const isBan = type === "removed" && !node.organizing.roster.hasDropped(id);
      this.#isStale ||= isBan || REBUILDING_NOTICES.has(type) || this.#admitted.size > CHANGES_MAX;
      if (type === "admitted" && !this.#isStale) this.#admitted.add(id);
    });
  }

  async listing(): Promise<Listing> {
    return await this.#lock.withLock(async () => {
      const changed = this.#takeChanges();
      const previous = this.#listing;
      // If this fails, the changes are gone, so the next call must start again.
      this.#listing = undefined;
      const isUpdated = previous !== undefined && changed !== undefined && (await this.#update(previous, changed));
      this.#listing = isUpdated ? previous : await this.#build();
      return this.#listing;
    });
  }

  /** Who has changed since the last call. Undefined if it may be anyone. */
  #takeChanges(): readonly NodeId[] | undefined {
    const teams = this.#node.state.live?.ledger.standings.teams;
    const loggedChanges = teams === undefined ? [] : teamChangesIn(teams);
    const isStale = this.#isStale || teams !== this.#table.teams;

    const changed = new Set([...this.#admitted, ...loggedChanges.slice(this.#table.changes)]);
    const edits = this.#node.organizing.roster.changesSince(this.#revision);
    for (const id of isStale ? [] : edits.teams) changed.add(id);

    this.#isStale = false;
    this.#admitted.clear();
    this.#revision = edits.revision;
    this.#table = { teams, changes: loggedChanges.length };
    return isStale || changed.size > CHANGES_MAX ? undefined : [...changed];
  }

  async #update(listing: Listing, changed: readonly NodeId[]): Promise<boolean> {
    if (changed.length === 0) return true;
    const teams = new Map((await this.#teams(changed)).map((team) => [team.id, team]));
    const dropped = changed.filter((id) => !teams.has(id) && this.#node.organizing.roster.hasDropped(id));
    return dropped.every((id) => listing.drop(id)) && changed.every((id) => listing.update(id, teams.get(id)));
  }

  async #build(): Promise<Listing> {
    const teams = await this.#teams();
    const listed = new Set(teams.map(({ id }) => id));
    // A contestant that the node knows and the roster does not list has been banned. Jurors only judge.
    const unlisted = (await machinesOf(this.#node)).filter(({ node, role }) => role !== "juror" && !listed.has(node));
    const banned = this.#node
      .named(unlisted)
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
