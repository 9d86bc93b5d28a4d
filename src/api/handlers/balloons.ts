/** Balloons follow from the standings. The organizers' shared map stores their colours and deliveries. */
import { logOf } from "../../../sessions/index.ts";
import {
  type Balloon,
  balloonsIn,
  compareSolves,
  compareText,
  countBefore,
  type Ranking,
  rankingOf,
  replaceIn,
  type Solve,
  solvesOf,
  type Standings,
} from "../../../protocol/contest/index.ts";
import { hiddenFrom } from "../../../protocol/ledger/administration/orders.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { BALLOON_COLOUR } from "../../../protocol/model/messages/manifest.ts";
import type { BalloonPage, BalloonView } from "../views/index.ts";
import type { ServiceNode } from "./node-info.ts";
import { identifiersOf, placeOf } from "./machines.ts";

export interface BalloonRequest {
  readonly limit?: number | undefined;
  readonly isBrought: boolean;
  readonly withoutHidden: boolean;
}

export async function balloonsAt(
  node: ServiceNode,
  { limit, isBrought, withoutHidden }: BalloonRequest,
): Promise<BalloonPage> {
  const colours = await coloursAt(node);
  const state = node.stateNow();
  const ledger = logOf(state)?.ledger;
  if (ledger === undefined)
    return { balloons: [], ...(limit !== undefined && { counts: { waiting: 0, hidden: 0, brought: 0, colours } }) };

  const { standings } = ledger;
  const freezeAt = hiddenFrom(ledger, state.now) ?? Infinity;
  const labelOf = (problem: string): string =>
    standings.rules.problems.find(({ id }) => id === problem)?.label ?? problem;
  const viewOf = ({ team, problem, at, isFirst }: Balloon): BalloonView => ({
    team,
    displayName: standings.teams.get(team)?.displayName ?? "",
    place: placeOf(node, team),
    ...identifiersOf(node, team),
    problem,
    label: labelOf(problem),
    colour: colours[problem] ?? null,
    at,
    isFirst,
    isHidden: at >= freezeAt,
    brought: deliveryOf(node, team, problem),
  });
  const isShown = ({ at }: Balloon): boolean => !withoutHidden || at < freezeAt;
  if (limit === undefined) return { balloons: balloonsIn(standings).filter(isShown).map(viewOf) };

  const { waiting, brought, ofTeam } = queueOf(node, standings);
  const shownIn = (list: readonly Entry[]): number => countBefore(list, ({ balloon }) => isShown(balloon));
  const counts = { waiting: shownIn(waiting), brought: shownIn(brought), colours };
  const hidden = counts.waiting - countBefore(waiting, ({ balloon }) => balloon.at < freezeAt);
  const listed = isBrought
    ? brought.slice(Math.max(0, counts.brought - limit), counts.brought).reverse()
    : waiting.slice(0, Math.min(limit, counts.waiting));
  const balloons = listed.map((entry) => {
    const others = ofTeam
      .get(entry.balloon.team)
      ?.filter((other) => other !== entry && other.isBrought && isShown(other.balloon));
    return { ...viewOf(entry.balloon), has: others?.map(({ balloon }) => labelOf(balloon.problem)) ?? [] };
  });
  return { balloons, counts: { ...counts, hidden } };
}

interface Entry extends Solve {
  readonly isBrought: boolean;
}

/** All balloons in the order of the solves. It follows the scoreboard's rows and the desk. */
interface Queue {
  readonly waiting: Entry[];
  readonly brought: Entry[];
  readonly ofTeam: Map<NodeId, readonly Entry[]>;
  readonly staleTeams: Set<NodeId>;
  deskRevision: number;
}

const queues = new WeakMap<Ranking, Queue>();

function queueOf(node: ServiceNode, standings: Standings): Queue {
  const { desk } = node.organizing;
  const ranking = rankingOf(standings, null);
  const queue = queues.get(ranking) ?? newQueue(ranking, desk.revision);
  const { waiting, brought, ofTeam, staleTeams } = queue;
  for (const id of desk.section("balloon").changedSince(queue.deskRevision)) staleTeams.add(id.split("/")[0] as NodeId);
  queue.deskRevision = desk.revision;

  const removed = [...staleTeams].flatMap((team) => ofTeam.get(team) ?? []);
  const added = [...staleTeams].flatMap((team) => {
    const row = ranking.rowOfTeam.get(team);
    const solves = row === undefined ? [] : solvesOf(standings, row).sort(compareSolves);
    const entries = solves.map((solve) => ({
      ...solve,
      isBrought: deliveryOf(node, team, solve.balloon.problem) !== null,
    }));
    if (entries.length === 0) ofTeam.delete(team);
    else ofTeam.set(team, entries);
    return entries;
  });
  staleTeams.clear();

  replaceIn(
    waiting,
    removed,
    added.filter(({ isBrought }) => !isBrought),
    compareEntries,
  );
  replaceIn(
    brought,
    removed,
    added.filter(({ isBrought }) => isBrought),
    compareEntries,
  );
  return queue;
}

function compareEntries(a: Entry, b: Entry): number {
  return compareSolves(a, b) || compareText(a.balloon.team, b.balloon.team);
}

function newQueue(ranking: Ranking, deskRevision: number): Queue {
  const staleTeams = new Set(ranking.rowOfTeam.keys());
  const queue = { waiting: [], brought: [], ofTeam: new Map(), staleTeams, deskRevision };
  ranking.followers.push(staleTeams);
  queues.set(ranking, queue);
  return queue;
}

function deliveryOf({ organizing }: ServiceNode, team: NodeId, problem: string): BalloonView["brought"] {
  const [ticks, id] = [organizing.desk.section("balloon"), `${team}/${problem}`];
  return ticks.get(id) === undefined ? null : { by: ticks.changedBy(id), at: ticks.changedAt(id) };
}

/** By problem. The colours in contest.yaml apply until an organizer chooses others. */
async function coloursAt(node: ServiceNode): Promise<Readonly<Record<string, string>>> {
  const { problems = {} } = (await node.archived.appearance()) ?? {};
  const chosen = node.organizing.desk.section("balloon-colour");
  const colours = (node.manifest()?.problems ?? []).flatMap(({ id }) => {
    const colour = colourOf(chosen.get(id) ?? problems[id]?.rgb ?? problems[id]?.color);
    return colour === null ? [] : [[id, colour] as const];
  });
  return Object.fromEntries(colours);
}

export async function setDelivered(
  { organizing }: Pick<ServiceNode, "organizing">,
  { team, problem, isBrought }: { readonly team: NodeId; readonly problem: string; readonly isBrought: boolean },
  by: string,
): Promise<void> {
  await organizing.desk.section("balloon").set(`${team}/${problem}`, isBrought ? "brought" : undefined, by);
}

export async function setBalloonColour(
  { organizing }: Pick<ServiceNode, "organizing">,
  problem: string,
  colour: string,
  by: string,
): Promise<void> {
  await organizing.desk.section("balloon-colour").set(problem, colour, by);
}

/** Values written by other machines are not trusted. */
function colourOf(value: string | null = null): string | null {
  return value !== null && BALLOON_COLOUR.test(value) ? value : null;
}
