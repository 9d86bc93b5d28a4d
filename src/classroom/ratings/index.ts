/** A club's ratings. The library takes a while to load, so import this file only when someone asks for them. */
import type { Ratings } from "../../api/views/index.ts";
import { byRank, type ContestGrades, type EntrantGrade, weightedTotal } from "../rules/grades/index.ts";
import { type Placing, ratingCurves } from "./rating.ts";

export { type Placing, ratingCurves };

export interface RatedMember {
  readonly id: string;
  readonly name: string;
  readonly rating: number;
  /** After each round, or null if she was not rated in it. */
  readonly curve: readonly (number | null)[];
}

/** The latest input and result for each club, because a whole club asks at the end of a round. */
const latest = new Map<string, { readonly input: string; readonly curves: ReturnType<typeof ratingCurves> }>();

/** Best first. `rounds` are the public final results, oldest first. */
export function ratingsOf(
  club: string,
  rounds: readonly ContestGrades[],
  membersOf: (row: EntrantGrade) => readonly { readonly id: string; readonly name?: string }[],
): readonly RatedMember[] {
  const names = new Map<string, string>();
  const placings = rounds.map((round) => {
    const seen = new Set<string>();
    return rankedTeams(round).flatMap(({ grade, rank }): Placing[] => {
      const members: string[] = [];
      for (const { id, name } of membersOf(grade)) {
        // Someone who is in two rows has the better place.
        if (!seen.has(id)) members.push(id);
        seen.add(id);
        if (name !== undefined) names.set(id, name);
      }
      // An erased team stays as a rival, so that no one else's rating changes.
      return [{ members: members.length > 0 ? members : [`unnamed/${grade.person ?? grade.team}`], rank }];
    });
  });
  const input = JSON.stringify(placings);
  const known = latest.get(club);
  const curves = known?.input === input ? known.curves : ratingCurves(placings);
  latest.set(club, { input, curves });
  return [...curves]
    .flatMap(([id, curve]) => {
      const name = names.get(id);
      return name === undefined ? [] : [{ id, name, rating: curve.findLast((each) => each !== null) ?? 0, curve }];
    })
    .sort((a, b) => b.rating - a.rating || a.name.localeCompare(b.name, "en"));
}

/** `own` has the viewer's ids. Only the leaders among those who match `search` are listed, and the viewer. */
export function ratingsView(
  members: readonly RatedMember[],
  rounds: readonly ContestGrades[],
  {
    rowsMax,
    own = [],
    search = "",
  }: { readonly rowsMax: number; readonly own?: readonly string[]; readonly search?: string },
): Ratings {
  let place = 0;
  const matching = members
    .map(({ id, name, rating, curve }, index) => {
      if (rating !== members[index - 1]?.rating) place = index + 1;
      return { place, name, rating, curve, isOwn: own.includes(id) };
    })
    .filter(({ name }) => name.toLowerCase().includes(search.trim().toLowerCase()));
  return {
    rounds: rounds.map(({ name }) => name),
    count: matching.length,
    rows: matching.filter(({ isOwn }, index) => isOwn || index < rowsMax),
  };
}

/** As on Codeforces, a round is unrated for someone who submitted nothing. */
function rankedTeams({ teams, problems, hasPoints }: ContestGrades) {
  const sorted = teams
    .filter(({ submissions, isUnofficial, isDisqualified }) => submissions > 0 && !isUnofficial && !isDisqualified)
    .map((grade) => ({ grade, score: weightedTotal(grade, problems).micros, penalty: hasPoints ? 0 : grade.penalty }))
    .sort((a, b) => byRank(a, b) || (a.grade.team < b.grade.team ? -1 : 1));
  let rank = 0;
  return sorted.map((each, place) => {
    const above = sorted[place - 1];
    if (above === undefined || byRank(above, each) !== 0) rank = place + 1;
    return { grade: each.grade, rank };
  });
}
