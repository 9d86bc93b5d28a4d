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
    "verdictLatency.formula": timeInQueueingSystem(point, Math.floor((nodes + number(point, "jurors")) / size)),
    "freeRides.formula": isGuessed ? number(point, "accepted") : Number.NaN,
  };
}

/**
 * Treats each cluster as one server. Random assignment makes it an M/M/1 queue. With two choices among very many
 * servers, the share of queues with at least i tasks is load^(2^i − 1), which is the supermarket model.
 */
function timeInQueueingSystem(point: Point, servers: number): number {
  const serviceMs = number(point, "evaluation");
  const load = (number(point, "submissions") * serviceMs) / 1000 / servers;
  const isMarkov = point["arrivals"] === "random" && point["evaluationTimes"] === "exponential";
  if (!isMarkov || point["problems"] !== "one" || point["slots"] !== 1 || load >= 1) return Number.NaN;
  if (point["scheduling"] === "random") return serviceMs / (1 - load);
  if (point["scheduling"] !== "two-choices") return Number.NaN;
  let services = 0;
  for (let tasks = 1; tasks <= 30; tasks += 1) services += load ** (2 ** tasks - 2);
  return services * serviceMs;
}
