/**
 * Ratings from the places in a series of rounds, by OpenSkill's Bradley-Terry model. docs/reference/scoring.md has the
 * method, and `bench/rating.ts` measures how well it predicts.
 */
import { rate, type Rating } from "openskill";
import { bradleyTerryFull } from "openskill/models";

const NEWCOMER: Rating = { mu: 1500, sigma: 350 };
/** How much a result varies around a member's strength, and how much the strength drifts between rounds. */
const NOISE = { beta: 350, tau: 20 };
/** The model takes every rival for a game of its own, so one bad day among 200 would count as 199 of them. */
const GAMES_PER_ROUND = 8;
/** The model's time is quadratic. A larger round is dealt into heats, each of which spans all places. */
const HEAT_MAX = 200;

/** One row of a round's final scoreboard. */
export interface Placing {
  readonly members: readonly string[];
  /** Lower is better, and ties are equal. */
  readonly rank: number;
}

/** Each member's rating after each round, or null if she missed it. No one may be in two rows of a round. */
export function ratingCurves(rounds: readonly (readonly Placing[])[]): ReadonlyMap<string, readonly (number | null)[]> {
  const ratings = new Map<string, Rating>();
  const curves = new Map<string, (number | null)[]>();
  for (const [round, placings] of rounds.entries()) {
    // Alone in a round, one has beaten no one.
    if (placings.length < 2) continue;
    for (const heat of heatsOf(placings))
      for (const [member, rating] of afterHeat(heat, ratings)) {
        const curve = curves.get(member) ?? rounds.map(() => null);
        curve[round] = Math.round(rating.mu);
        curves.set(member, curve);
        ratings.set(member, rating);
      }
  }
  return curves;
}

function heatsOf(placings: readonly Placing[]): readonly (readonly Placing[])[] {
  const heats = Math.ceil(placings.length / HEAT_MAX);
  const sorted = placings.toSorted((a, b) => a.rank - b.rank);
  return [...Map.groupBy(sorted, (_, place) => place % heats).values()];
}

function afterHeat(heat: readonly Placing[], ratings: ReadonlyMap<string, Rating>): readonly [string, Rating][] {
  const share = Math.min(1, GAMES_PER_ROUND / (heat.length - 1));
  // The library sums a team's members. Scaled, a team is as strong as their mean, so it can meet a lone contestant.
  const before = heat.map(({ members }) =>
    members.map((member) => {
      const { mu, sigma } = ratings.get(member) ?? NEWCOMER;
      return { mu: mu / members.length, sigma: Math.hypot(sigma, NOISE.tau) / members.length };
    }),
  );
  const after = rate(before, {
    model: bradleyTerryFull,
    // The library takes a rank of 0 for a missing one.
    rank: heat.map(({ rank }) => rank + 1),
    beta: NOISE.beta,
    tau: 0,
    gamma: () => share / 2,
  });
  return heat.flatMap(({ members }, team) =>
    members.map((member, index): [string, Rating] => {
      const [old, updated] = [before[team]?.[index], after[team]?.[index]] as [Rating, Rating];
      const mu = old.mu + share * (updated.mu - old.mu);
      return [member, { mu: mu * members.length, sigma: updated.sigma * members.length }];
    }),
  );
}
