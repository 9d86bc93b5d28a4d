/** Where the official list of teams differs from those who took part. */
import type { Difference, Team } from "../../contest/index.ts";
import { groupedBy } from "../../model/grouping.ts";
import type { Hash, ListedGuest, NodeId, TeamEntry } from "../../model/index.ts";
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

/** The sage logs the teams' details as soon as there is a log, which takes some seconds for a long roster. */
const SETUP_MS = 60_000;

function lastSetupBlock({ ledger }: Context): number {
  const { times } = ledger.history;
  const next = times.findIndex((at) => at > (times[0] ?? 0) + SETUP_MS);
  return (next < 0 ? times.length : next) - 1;
}

/** What each `teams` command has changed, by its id. */
export type EntryChanges = ReadonlyMap<Hash, readonly Pick<Difference, "type" | "team">[]>;

/** Leaves out the setup, and details that cannot affect a ranking, such as a seat. `decisions` must be in order. */
export function entryChangesOf(context: Context, decisions: readonly Decision[]): EntryChanges {
  const { ledger, blocks } = context;
  const { final } = ledger.facts;
  const { listed } = registrationsOf(context);
  const setupBlock = lastSetupBlock(context);
  const latest = new Map<NodeId, TeamEntry>();
  const changes = new Map<Hash, Pick<Difference, "type" | "team">[]>();
  for (const { id, action } of decisions) {
    if (action.type !== "teams") continue;
    const block = blocks.get(id) ?? 0;
    // Logins are still reset for practice.
    if (final !== null && block > final.block) continue;
    const found: Pick<Difference, "type" | "team">[] = [];
    for (const entry of action.teams) {
      const before = latest.get(entry.id);
      // An outdated entry must not make the next one look like no change.
      if (before === undefined || entry.revision > before.revision) latest.set(entry.id, entry);
      if (before === undefined && block <= setupBlock) continue;
      // A late joiner's first entry does not add her, but it can rename her. Suppose that a standby swaps the names of
      // Ann and Bob, and is then removed. Its entries lose their force, yet the names stay.
      const displayName = admittedNameOf(context, entry.id);
      const admitted = displayName === undefined ? undefined : { displayName };
      for (const type of entryChanges(before ?? listed.get(entry.id) ?? admitted, entry))
        found.push({ type, team: entry.id });
    }
    changes.set(id, found);
  }
  return changes;
}

/** A team's name before its first entry. Undefined if it has no entry, or if that entry added it. */
function admittedNameOf({ ledger }: Context, team: NodeId): string | undefined {
  return ledger.facts.shownEntries.get(team)?.[0]?.nameBefore;
}

function entryChanges(before: Partial<TeamEntry> | undefined, entry: TeamEntry): readonly Difference["type"][] {
  if (before === undefined && entry.enrolled === true) return ["team-added"];
  const known: Partial<TeamEntry> = before ?? { displayName: entry.displayName };
  const differs = (...fields: readonly (keyof TeamEntry)[]): boolean =>
    fields.some((field) => known[field] !== entry[field]);
  const types: Difference["type"][] = differs("login") ? ["login"] : [];
  if (differs("hidden")) types.push(entry.hidden === true ? "team-omitted" : "team-added");
  else if (differs("displayName", "division", "unofficial")) types.push("team-changed");
  return types;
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
 * A team competes under the name and in the division that it had when the contest was set up. A late joiner has
 * those of its first submission.
 * @param firstBlock the block with the team's first submission, or infinity
 */
export function compareTeam(
  context: Context,
  { listed, descriptions }: Registrations,
  { id, displayName }: ListedGuest,
  firstBlock: number,
): { readonly team: Team; readonly differences: readonly Difference[] } {
  const { ledger, decided, horizon, isForked } = context;
  const described = descriptions.get(id) ?? [];
  const until = listed.has(id) ? Math.min(firstBlock, lastSetupBlock(context)) : firstBlock;
  const first = entryShownAt(context, id, described, until);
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
    else if (listed.has(id) || hasSubmitted)
      differences.push({ type: "team-omitted", ...unexplainedUnless(context, !wasKnown) });
    return { team, differences };
  }

  if (last !== undefined && hasSubmitted) {
    const firstName = (first ?? listed.get(id))?.displayName ?? admittedNameOf(context, id);
    const isRenamed = last.entry.displayName !== firstName;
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
