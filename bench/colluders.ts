/**
 * What colluders can do to the results of simulated contests. They begin with the central leader and the council's
 * seats, as far as their number goes. They misdate, invent, censor and withhold, and lie about verdicts as the careful
 * coalition. All times are virtual, so the figures are the same on every machine. Exits with 1 if a promise is broken.
 *
 *     node bench/colluders.ts [in-touch] [offline] [pretending] [silent] [--seeds 20] [--nodes 9,40]
 */
import { parseArgs } from "node:util";
import { type Harm, playColluders, SITUATIONS } from "./colluders/contest.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seeds: { type: "string", default: "20" },
    nodes: { type: "string", default: "9,40" },
  },
});
const seeds = Array.from({ length: Number(values.seeds) }, (_, index) => index + 1);

function total(results: readonly Harm[], key: Exclude<keyof Harm, "broken">): number {
  return results.reduce((sum, result) => sum + result[key], 0);
}

process.stdout.write(
  "| organizer | nodes | colluders | contests | attacks | honest submissions | moved or misjudged | cheats that gained time |" +
    " of all these, not shown to the organizer | wrong ranks | for the jury | most seconds gained |\n|---|---|---|---|---|---|---|---|---|---|---|---|\n",
);
for (const situation of SITUATIONS.filter((each) => positionals.length === 0 || positionals.includes(each))) {
  for (const nodes of values.nodes.split(",").map(Number)) {
    for (const percent of [10, 25, 50, 90]) {
      const results = seeds.map((seed) => playColluders({ seed, nodes, percent, situation }));
      const keys = ["attacks", "honest", "harmed", "backdated", "unexplained", "wrongRanks", "forJury"] as const;
      const cells = [situation, nodes, `${percent} %`, seeds.length, ...keys.map((key) => total(results, key))];
      cells.push(Math.round(Math.max(...results.map(({ gainedMs }) => gainedMs)) / 1000));
      process.stdout.write(`| ${cells.join(" | ")} |\n`);
      for (const [index, { broken }] of results.entries()) {
        if (broken === undefined) continue;
        process.stderr.write(`MISSED in seed ${seeds[index]} of that row: ${broken}\n`);
        process.exitCode = 1;
      }
    }
  }
}
