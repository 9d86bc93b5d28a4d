/** The awards endpoint, from the scoreboard that the role sees. */
import {
  type Award,
  awardsOf as awardsByTeam,
  type Board,
  boardOf,
  boardOfDivision,
  DEFAULT_MEDALS,
  divisionsOf,
  medalsIn,
} from "../../protocol/contest/index.ts";
import { divisionIdOf } from "./teams.ts";
import { idOf, teamIdOf } from "./values.ts";
import { type ApiObject, type ContestView, showsProblems } from "./view.ts";

interface AwardObject extends ApiObject {
  readonly id: string;
  readonly citation: string;
  readonly team_ids: readonly string[];
}

/** The awards if the contest ended now. The main division's have the API's usual ids. */
export function awardsOf(view: ContestView): readonly ApiObject[] {
  const board = boardOf(view.ledger.standings, view.hiddenFrom);
  const others = divisionsOf(board).filter((division) => division !== view.division);
  const main = awardsIn(view, board, view.division);
  return [
    ...main,
    ...(view.division === undefined ? [] : [inDivision(main[0], view.division)]),
    ...others.flatMap((division) => awardsIn(view, board, division).map((award) => inDivision(award, division))),
    ...(unexpressedRulesOf(view).length === 0 ? [] : ranksOf(boardOfDivision(board, view.division))),
  ];
}

/** The winner comes first. */
function awardsIn(view: ContestView, board: Board, division: string | undefined): [AwardObject, ...AwardObject[]] {
  const medals = view.knowledge?.appearance?.medals ?? DEFAULT_MEDALS;
  const byTeam = [...awardsByTeam(boardOfDivision(board, division), medals)];
  const teamsWith = (isWanted: (award: Award) => boolean): string[] =>
    byTeam.filter(([, awards]) => awards.some(isWanted)).map(([team]) => teamIdOf(team));
  return [
    { id: "winner", citation: "Contest winner", team_ids: teamsWith(({ type }) => type === "winner") },
    ...(showsProblems(view) ? board.problems : []).map(({ id, label }, index) => ({
      id: idOf(`first-to-solve-${id}`),
      citation: `First to solve problem ${label}`,
      team_ids: teamsWith((award) => award.type === "first" && award.problem === index),
    })),
    ...(["gold", "silver", "bronze"] as const)
      .filter((medal) => medalsIn(medals, division)[medal] > 0)
      .map((medal) => ({
        id: `${medal}-medal`,
        citation: `${medal.charAt(0).toUpperCase()}${medal.slice(1)} medal winner`,
        team_ids: teamsWith((award) => award.type === "medal" && award.medal === medal),
      })),
  ];
}

function inDivision({ id, citation, team_ids }: AwardObject, division = "Main division"): AwardObject {
  const group = divisionIdOf(division);
  if (id === "winner") return { id: `group-winner-${group}`, citation: `Winner of ${division}`, team_ids };
  return { id: idOf(`${id}-${group}`), citation: `${citation} (${division})`, team_ids };
}

/** The API's way to state a ranking that differs from the one that clients compute. */
function ranksOf({ rows }: Board): readonly AwardObject[] {
  const byRank = Map.groupBy(
    rows.filter(({ unofficial }) => !unofficial),
    ({ rank }) => rank,
  );
  return [...byRank].map(([rank, tied]) => ({
    id: `rank-${rank}`,
    citation: `Rank ${rank}`,
    team_ids: tied.map(({ team }) => teamIdOf(team)),
  }));
}

/** The contest's rules that the Contest API has no properties for. A client that ranks the submissions misses them. */
export function unexpressedRulesOf({ ledger }: Pick<ContestView, "ledger">): readonly string[] {
  const {
    type,
    adjustments = {},
    penaltyRounding,
    sharedRanks,
    rankBy,
    tieBreak,
    scoreMode,
    problems,
  } = ledger.standings.rules;
  return [
    Object.keys(adjustments).length > 0 && "the jury's adjustments",
    type === "icpc" && penaltyRounding !== undefined && "penalty time in seconds",
    type === "icpc" && sharedRanks === true && "shared ranks",
    (rankBy ?? tieBreak) !== undefined && "ranking by run time or memory",
    type === "ioi" && scoreMode === "last" && "counting the last submission",
    problems.some(({ optimization }) => optimization !== undefined) && "relative points",
  ].filter((rule) => rule !== false);
}
