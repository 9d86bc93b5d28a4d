/**
 * How well a club's rating predicts the next round, beside the sum of solves.
 *
 *   node bench/rating.ts [--every N] FILE …    the standings of one series of contests, oldest first
 *
 * The members are the universities of a Standard Ranklist, each with its best team. `--every` keeps only each Nth of
 * them, for a series of a club's size. The figure is the share of pairs in a round that earlier rounds put in order.
 */
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { ratingCurves } from "../src/classroom/ratings/index.ts";

interface Row {
  readonly user: { readonly organization?: string | { readonly fallback: string } };
  readonly score: { readonly value: number };
}

const { values, positionals } = parseArgs({
  options: { every: { type: "string", default: "1" } },
  allowPositionals: true,
});

function solvesIn(file: string): ReadonlyMap<string, number> {
  const { rows } = JSON.parse(readFileSync(file, "utf8")) as { readonly rows: readonly Row[] };
  const solves = new Map<string, number>();
  for (const { user, score } of rows) {
    const name = typeof user.organization === "object" ? user.organization.fallback : user.organization;
    if (name !== undefined && !solves.has(name)) solves.set(name, score.value);
  }
  return solves;
}

const all = positionals.map(solvesIn);
const names = [...new Set(all.flatMap((round) => [...round.keys()]))].sort();
const kept = new Set(names.filter((_, index) => index % Number(values.every) === 0));
const rounds = all.map((round) => [...round].filter(([name]) => kept.has(name)));
const curves = ratingCurves(rounds.map((round) => round.map(([name], rank) => ({ members: [name], rank }))));

const sums = new Map<string, number>();
const totals = { pairs: 0, rating: 0, solves: 0 };
for (const [index, round] of rounds.entries()) {
  const known = round.flatMap(([name]) => {
    const rating = curves.get(name)?.findLast((each, at) => at < index && each !== null);
    return rating == null ? [] : [{ rating, solves: sums.get(name) ?? 0 }];
  });
  for (const [place, better] of known.entries())
    for (const worse of known.slice(place + 1)) {
      totals.pairs += 1;
      for (const by of ["rating", "solves"] as const) totals[by] += (Math.sign(better[by] - worse[by]) + 1) / 2;
    }
  for (const [name, solves] of round) sums.set(name, (sums.get(name) ?? 0) + solves);
}
const percent = (count: number): string => `${((100 * count) / totals.pairs).toFixed(1)}%`;
console.log(
  `${rounds.length} rounds, ${totals.pairs} pairs: rating ${percent(totals.rating)}, sum of solves ${percent(totals.solves)}`,
);
