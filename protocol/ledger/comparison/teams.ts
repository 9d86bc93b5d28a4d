/** Where the official list of teams differs from those who took part. */
import type { Difference, Team } from "../../contest/index.ts";
import { groupedBy } from "../../model/grouping.ts";
import type { ListedGuest, NodeId, TeamEntry } from "../../model/index.ts";
import { hasAuthority } from "../../result/authority.ts";
import type { Decision } from "../../result/facts.ts";
import { type Context, decidedBy, unexplainedUnless } from "./context.ts";

interface Description {
  readonly entry: TeamEntry;
  readonly decision: Decision;
}

export interface Registrations {
  readonly listed: ReadonlyMap<NodeId, ListedGuest>;
  /** What the organizer has said about each team, in order. */
  readonly descriptions: ReadonlyMap<NodeId, readonly Description[]>;
}

export function registrationsOf({ ledger, decisions }: Context): Registrations {
  const { members, guests = [] } = ledger.basis.roster;
  const all = decisions.flatMap((decision) =>
    decision.action.type === "teams" ? decision.action.teams.map((entry) => ({ entry, decision })) : [],
  );
  return {
    listed: new Map([...members, ...guests].map((each) => [each.id, each])),
    descriptions: groupedBy(all, ({ entry }) => entry.id),
  };
}

/** An entry can be in the log without being in force, and then no one has seen it. */
function entryShownAt(
  { ledger }: Context,
  team: NodeId,
  described: readonly Description[],
  until: number,
): TeamEntry | undefined {
  const { result, shownEntries } = ledger.facts;
  const counted = new Set(
    described.filter(({ decision }) => hasAuthority(result.authority, decision)).map(({ entry }) => entry),
  );
  const shown = shownEntries.get(team) ?? [];
  return shown.findLast(({ block, entry }) => block <= until && (entry === undefined || counted.has(entry)))?.entry;
}

/**
 * A team competes under the name and in the division that it had at its first submission. What the organizer says
 * before that is the contest's setup, which the scoreboard shows to everyone.
 * @param firstBlock the block with that submission, or infinity
 */
export function compareTeam(
  context: Context,
  { listed, descriptions }: Registrations,
  { id, displayName }: ListedGuest,
  firstBlock: number,
): { readonly team: Team; readonly differences: readonly Difference[] } {
  const { ledger, decided, horizon, isForked } = context;
  const described = descriptions.get(id) ?? [];
  const first = entryShownAt(context, id, described, firstBlock);
  const last = described.find(({ entry }) => entry === decided.teams.get(id));
  const team: Team = {
    id,
    displayName,
    ...((first?.unofficial || first?.hidden) && { unofficial: true }),
    ...(first?.division !== undefined && { division: first.division }),
  };
  const hasSubmitted = Number.isFinite(firstBlock);
  const official = ledger.standings.teams.get(id);
  const differences: Difference[] = [];

  if (official === undefined) {
    const ruling = decided.inForce.get(`disqualify/${id}`);
    const wasKnown = firstBlock <= horizon || (listed.has(id) && !isForked);
    if (ruling?.action.type === "disqualify" && ruling.action.out)
      differences.push({ type: "disqualified", ...decidedBy(ruling) });
    else if (wasKnown || hasSubmitted)
      differences.push({ type: "team-omitted", ...unexplainedUnless(context, !wasKnown) });
    return { team, differences };
  }

  if (last !== undefined && hasSubmitted) {
    const isRenamed = last.entry.displayName !== (first ?? listed.get(id))?.displayName;
    const isMoved = official.unofficial !== team.unofficial || official.division !== team.division;
    if (official.hidden === true) differences.push({ type: "team-omitted", ...decidedBy(last.decision) });
    else if (isRenamed || isMoved) differences.push({ type: "team-changed", ...decidedBy(last.decision) });
  }
  // Otherwise a finalization could give the winner's row to a friend by swapping their names.
  if (official.displayName !== displayName && official.displayName !== (last?.entry ?? listed.get(id))?.displayName) {
    const { result } = ledger.facts;
    const mayBeRenamed = result.decided.teams.get(id) !== last?.entry || result.authority.departures.size > 0;
    differences.push({ type: "team-changed", ...unexplainedUnless(context, mayBeRenamed || isForked) });
  }
  return { team, differences };
}
