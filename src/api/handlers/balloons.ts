/** Balloons follow from the standings. The organizers' shared map stores their colours and deliveries. */
import { standingsView } from "../../../sessions/index.ts";
import { balloonsIn, newStandings, record } from "../../../protocol/contest/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { BALLOON_COLOUR } from "../../../protocol/model/messages/manifest.ts";
import type { BalloonView } from "../views/index.ts";
import type { ServiceNode } from "./node-info.ts";
import { identifiersOf, placeOf } from "./machines.ts";

const BROUGHT = "brought";

export async function balloonViews(node: ServiceNode): Promise<readonly BalloonView[]> {
  const standings = standingsView(node.state);
  if (standings === null) return [];
  const { desk } = node.organizing;
  // The colours in contest.yaml apply until an organizer chooses others.
  const { problems = {} } = (await node.archived.appearance()) ?? {};
  const teams = new Map(standings.teams.map((team) => [team.id, team]));
  const labels = new Map(standings.rules.problems.map(({ id, label }) => [id, label]));
  const fold = newStandings(standings.rules, standings.teams);
  for (const submission of standings.submissions) record(fold, submission);
  return balloonsIn(fold).map(({ team, problem, at, isFirst }) => {
    const tick = desk.get(tickKey(team, problem));
    return {
      team,
      displayName: teams.get(team)?.displayName ?? "",
      place: placeOf(node, team),
      ...identifiersOf(node, team),
      problem,
      label: labels.get(problem) ?? problem,
      colour: colourOf(desk.get(colourKey(problem))?.value ?? problems[problem]?.rgb ?? problems[problem]?.color),
      at,
      isFirst,
      isHidden: standings.hiddenFrom !== null && at >= standings.hiddenFrom,
      brought: tick?.value === BROUGHT ? { by: tick.by, at: tick.at } : null,
    };
  });
}

export async function setDelivered(
  { organizing }: Pick<ServiceNode, "organizing">,
  { team, problem, isBrought }: { readonly team: NodeId; readonly problem: string; readonly isBrought: boolean },
  by: string,
): Promise<void> {
  await organizing.desk.write(tickKey(team, problem), isBrought ? BROUGHT : "", by);
}

export async function setBalloonColour(
  { organizing }: Pick<ServiceNode, "organizing">,
  problem: string,
  colour: string,
  by: string,
): Promise<void> {
  await organizing.desk.write(colourKey(problem), colour, by);
}

/** Values written by other machines are not trusted. */
function colourOf(value: string | null = null): string | null {
  return value !== null && BALLOON_COLOUR.test(value) ? value : null;
}

function tickKey(team: NodeId, problem: string): string {
  return `balloon/${team}/${problem}`;
}

function colourKey(problem: string): string {
  return `colour/${problem}`;
}
