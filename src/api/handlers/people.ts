/** Searches the contest's people. The sorted list is kept until someone comes, goes or is edited. */
import { whenRejected } from "../../../system/errors/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import {
  LIST_ROWS_MAX,
  type PeopleView,
  type PersonRow,
  type RosterTeam,
  type TeamGrouping,
  type TeamGroupView,
} from "../views/index.ts";
import { machinesOf } from "./machines.ts";
import type { ServiceNode } from "./node-info.ts";
import { teamViews, withGuestPassword } from "./roster.ts";
import { namedTimeOf } from "./team-times.ts";

const CHANGES_PEOPLE: ReadonlySet<string> = new Set([
  "roster",
  "latecomer",
  "caught-up",
  "contest-changed",
  "admitted",
  "removed",
  "log-replaced",
  "authority-passed",
]);
/** The sections of the desk that hold the teams' records. */
const RECORDS = ["team/", "reset/"];
const COLLATOR = new Intl.Collator(undefined, { numeric: true });

interface Entry extends Pick<PersonRow, "id" | "name" | "team"> {
  /** What a search looks at, in lower case. */
  readonly text: string;
}

interface Listing extends Pick<PeopleView, "teams" | "logins" | "groups"> {
  /** The teams by name, and then those who were banned. */
  readonly entries: readonly Entry[];
}

interface KeptListing {
  listing?: Promise<Listing> | undefined;
  deskRevision?: number;
}

const listings = new WeakMap<ServiceNode, KeptListing>();

async function listingAt(node: ServiceNode): Promise<Listing> {
  const kept = listings.get(node) ?? {};
  if (!listings.has(node)) {
    listings.set(node, kept);
    node.subscribe(({ type }) => void (CHANGES_PEOPLE.has(type) && (kept.listing = undefined)));
  }

  const deskRevision = node.organizing.desk.revisionOf(RECORDS);
  if (kept.listing === undefined || kept.deskRevision !== deskRevision) {
    Object.assign(kept, { listing: newListing(node), deskRevision });
    whenRejected(kept.listing as Promise<Listing>, () => (kept.listing = undefined));
  }
  return await (kept.listing as Promise<Listing>);
}

async function newListing(node: ServiceNode): Promise<Listing> {
  const teams = node.named(teamViews(await node.organizing.roster.teams()));
  const listed = new Set(teams.map(({ id }) => id));
  const others = node.named(await machinesOf(node)).filter(({ node: id, role }) => role !== "juror" && !listed.has(id));
  const groupsBy = (grouping: TeamGrouping): readonly TeamGroupView[] =>
    [...Map.groupBy(teams, (team) => team[grouping] ?? "")]
      .flatMap(([name, members]) => (name === "" ? [] : { name, teams: members.length }))
      .sort((a, b) => COLLATOR.compare(a.name, b.name));
  return {
    entries: [
      ...teams.map((team) => ({ id: team.id, name: team.name, team, text: searchTextOf(team) })),
      ...others.map(({ node: id, displayName: name }) => ({ id, name, text: name.toLowerCase() })),
    ],
    teams: teams.length,
    logins: teams.filter(({ username }) => username !== null).length,
    groups: {
      category: groupsBy("category"),
      organization: groupsBy("organization"),
      division: groupsBy("division"),
      room: groupsBy("room"),
    },
  };
}

function searchTextOf({ name, username, category, organization, members }: RosterTeam): string {
  return [name, username, category, organization, ...members].join("\n").toLowerCase();
}

function matching({ entries }: Listing, search: string): readonly Entry[] {
  const exact = search.trim();
  const part = exact.toLowerCase();
  return entries.filter(({ id, text, team }) => text.includes(part) || id === exact || team?.externalId === exact);
}

function isLookAlike({ team }: Entry): boolean {
  return team?.lookAlike != null;
}

export async function peopleAt(node: ServiceNode, search: string, limit: number): Promise<PeopleView> {
  const listing = await listingAt(node);
  const found = matching(listing, search);
  const shown = [...found.filter(isLookAlike), ...found.filter((entry) => !isLookAlike(entry))].slice(0, limit);

  const part = search.trim().toLowerCase();
  const shownGroups = (groups: readonly TeamGroupView[]): readonly TeamGroupView[] => {
    const named = groups.length > LIST_ROWS_MAX ? groups.filter(({ name }) => name.toLowerCase().includes(part)) : [];
    return (named.length > 0 ? named : groups).slice(0, LIST_ROWS_MAX);
  };
  const groups = Object.entries(listing.groups).map(([grouping, all]) => [grouping, shownGroups(all)]);
  return {
    people: await viewsOf(node, shown),
    matching: found.length,
    total: listing.entries.length,
    teams: listing.teams,
    logins: listing.logins,
    groups: Object.fromEntries(groups) as PeopleView["groups"],
  };
}

async function viewsOf(node: ServiceNode, entries: readonly Entry[]): Promise<readonly PersonRow[]> {
  if (entries.length === 0) return [];
  const ids = entries.map(({ id }) => id);
  const machines = new Map((await machinesOf(node, ids)).map((machine) => [machine.node, machine]));
  const online = new Set<NodeId>(node.organizing.presence.online());
  const ledger = node.state.live?.ledger;
  return entries.map(({ id, name, team }) => {
    const machine = machines.get(id);
    const hasTime = ledger !== undefined && (ledger.maps.guests.has(id) || ledger.maps.members.has(id));
    return {
      id,
      name,
      ...(team && { team: withGuestPassword(node, team) }),
      ...(machine && { machine: machine.role === "guest" ? { ...machine, connected: online.has(id) } : machine }),
      ...(hasTime && { time: namedTimeOf(node, ledger.administration.timeline, id) }),
    };
  });
}

export interface TeamFilter {
  readonly search?: string | undefined;
  readonly category?: string | undefined;
  readonly organization?: string | undefined;
}

/** By name. */
export async function teamsMatching(
  node: ServiceNode,
  { search = "", category, organization }: TeamFilter,
): Promise<readonly RosterTeam[]> {
  return matching(await listingAt(node), search)
    .flatMap(({ team }) => team ?? [])
    .filter((team) => team.category === (category ?? team.category))
    .filter((team) => team.organization === (organization ?? team.organization))
    .map((team) => withGuestPassword(node, team));
}
