/**
 * Searches the contest's people for the organizer's page.
 *
 * The listing has one entry for each person or team. An entry's `text` is what a search looks at, in lower case. A
 * member is a node. A grouping is a field such as category or room.
 */
import type { NodeId } from "../../../protocol/model/index.ts";
import { LIST_ROWS_MAX, type PeopleView, type PersonRow, type RosterTeam, type TeamGroupView } from "../views/index.ts";
import { machinesOf } from "./machines.ts";
import type { ServiceNode } from "./node-info.ts";
import { type Entry, GROUPINGS, type Listing, listingAt } from "./people-list.ts";
import { withGuestPassword } from "./roster.ts";
import { namedTimeOf } from "./team-times.ts";

function matching({ entries }: Listing, search: string): readonly Entry[] {
  const exact = search.trim();
  if (exact === "") return entries;
  const part = exact.toLowerCase();
  return entries.filter(({ id, text, team }) => text.includes(part) || id === exact || team?.externalId === exact);
}

/** Whether the team's name looks the same as another team's. */
function isLookAlike({ team }: Entry): boolean {
  return team?.lookAlike != null;
}

/** Returns the first `limit` matches, with look-alike names first so that the organizer notices them. */
export async function peopleAt(node: ServiceNode, search: string, limit: number): Promise<PeopleView> {
  const listing = await listingAt(node);
  const found = matching(listing, search);
  const alike = found.filter(isLookAlike);
  const usual = found.slice(0, limit + alike.length).filter((entry) => !isLookAlike(entry));
  const shown = [...alike, ...usual].slice(0, limit);

  // Only a list of groups that is too long to show is narrowed by the search, and only if a group matches.
  const part = search.trim().toLowerCase();
  const shownGroups = (groups: readonly TeamGroupView[]): readonly TeamGroupView[] => {
    const named = groups.length > LIST_ROWS_MAX ? groups.filter(({ name }) => name.toLowerCase().includes(part)) : [];
    return (named.length > 0 ? named : groups).slice(0, LIST_ROWS_MAX);
  };
  const groups = GROUPINGS.map((grouping) => [grouping, shownGroups(listing.groupsBy(grouping))]);
  const counts = {
    matching: found.length,
    total: listing.entries.length,
    teams: listing.teams,
    logins: listing.logins,
    groups: Object.fromEntries(groups) as PeopleView["groups"],
  };
  return { people: await viewsOf(node, shown), ...counts };
}

/** Adds each entry's machine and its start and end times. */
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

/** The teams that pass every given filter, sorted by name. */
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
