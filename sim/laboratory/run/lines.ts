/** Gives each node of a named network its line, and says who can dial it. */
import { type Line, Randomness, type Reach, type Scenario } from "../../index.ts";
import type { NamedNetwork, Point } from "../scenario/index.ts";

/** The organizer's machines come first, and can be dialled. So can the jurors, which come last. */
export function linesOf(
  point: Point,
  network: NamedNetwork,
  seed: number,
  sages: number,
): Pick<Scenario, "lines" | "peering"> {
  const randomness = new Randomness(seed);
  const nodes = Number(point["nodes"]);
  const lines = Array.from({ length: sages + nodes + Number(point["jurors"]) }, (_, node): Line => {
    const given = [node < sages && point["sageUplink"], point["uplink"]].find((rate) => typeof rate === "number");
    const upBitsPerSecond = given ?? 1e6 * randomness.stream(node, "laboratory/line").pick(network.upMbit);
    const downBitsPerSecond = network.downFactor * upBitsPerSecond;
    return { upBitsPerSecond, downBitsPerSecond, delayMicros: 0, bufferMicros: 1000 * network.bufferMs };
  });
  const count = (key: string): number => Math.round(nodes * Number(point[key]));
  const contestants = Array.from({ length: nodes }, (_, place): Reach => {
    if (place < count("relayed")) return "relayed";
    return place < count("relayed") + count("punching") ? "punching" : "open";
  });
  const organizers = Array.from({ length: sages }, (): Reach => "open");
  const reach = [...organizers, ...randomness.stream(-1, "laboratory/reach").shuffle(contestants)];
  return { lines, peering: { reach, isLocal: point["connections"] === "hall" } };
}
