/** Theoretical values for a point, to compare with its runs. They are NaN where there is no formula. */
import { splitVote, wrongMajority } from "../../index.ts";
import type { Point } from "../scenario/index.ts";
import { number } from "./scenario.ts";

/** @param dishonest how many evaluators judge otherwise than honest ones */
export function formulas(point: Point, dishonest: number): Readonly<Record<string, number>> {
  const [nodes, size] = [number(point, "nodes"), Math.min(number(point, "nodes"), number(point, "clusterSize"))];
  const [spread, latency] = [number(point, "electionSpreadMax"), number(point, "latency")];
  const isRaft = point["electionOrder"] === "random" && spread === number(point, "electionSpreadMin");
  const isGuessed = number(point, "guessing") > 0;
  return {
    "badClusters.formula": wrongMajority(nodes, dishonest, size),
    "lostRounds.formula": isRaft ? splitVote(size, size, latency / spread) : Number.NaN,
    // Half of the elections have seen their first candidate by then; it needs a request and an answer.
    "electionTime.formula": isRaft ? spread * (1 - 2 ** (-1 / size)) + 2 * latency : Number.NaN,
    "freeRides.formula": isGuessed ? number(point, "accepted") : Number.NaN,
  };
}
