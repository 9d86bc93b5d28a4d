/**
 * `results.tsv`, which the ICPC's registration system takes. After a version line, each team has its ICPC id, rank,
 * award, problems solved, penalty, the minute of its last solve, and the name of its group if it has won that.
 */
import { type Award, awardsOf } from "../awards.ts";
import { type ExportedStandings, lastScoreMinutes, oneLine } from "./model.ts";

const MEDAL_NAMES = { gold: "Gold Medal", silver: "Silver Medal", bronze: "Bronze Medal" } as const;
const NO_MEDALS = { gold: 0, silver: 0, bronze: 0 };

/** `board` has one division. A team's category is its group, and a team without a solve is listed without a rank. */
export function icpcResultsTsv({ board, medals }: ExportedStandings): string {
  const rows = board.rows.filter(({ unofficial }) => !unofficial);
  const awards = awardsOf(board, medals ?? NO_MEDALS, false);
  const bestRanks = new Map(rows.toReversed().map(({ category, rank }) => [category, rank]));
  const lines = rows.map((row) => {
    const { team, externalId = "", category, rank, solved, penaltyMinutes } = row;
    const result = solved === 0 ? ["", "Honorable"] : [rank, awardName(awards.get(team))];
    const group = solved > 0 && bestRanks.get(category) === rank ? oneLine(category ?? "") : "";
    return [oneLine(externalId), ...result, solved, penaltyMinutes, lastScoreMinutes(row) ?? 0, group].join("\t");
  });
  return ["results\t1", ...lines, ""].join("\n");
}

function awardName(awards: readonly Award[] = []): string {
  const medal = awards.find((award) => award.type === "medal")?.medal;
  return medal === undefined ? "Ranked" : MEDAL_NAMES[medal];
}
