/**
 * The simulator's speed on one core: `node bench/simulator.ts [compression] [scale] [--json]`. `scale` prints one line
 * for each size (`--sizes 100,300,1000,3000,10000`).
 */
import { parseArgs } from "node:util";
import { scaleOf } from "./simulator/scale.ts";
import { campaign, compression } from "./simulator/worlds.ts";

const { values, positionals: wanted } = parseArgs({
  allowPositionals: true,
  options: { json: { type: "boolean", default: false }, sizes: { type: "string", default: "100,300,1000,3000,10000" } },
});
const asJson = values.json;

function report(figure: string, value: number, unit: string, against: string): void {
  const rounded = value >= 100 ? Math.round(value) : Number(value.toPrecision(3));
  if (asJson) process.stdout.write(`${JSON.stringify({ type: "figure", figure, value: rounded, unit, against })}\n`);
  else process.stdout.write(`${figure.padEnd(52)} ${String(rounded).padStart(10)} ${unit.padEnd(12)} ${against}\n`);
}

function isWanted(part: string): boolean {
  return wanted.length === 0 || wanted.includes(part);
}

if (isWanted("compression")) {
  const target = "target 1000×; VOPR 1000×, FoundationDB 10×";
  const cases = [
    ["9 nodes, 2 h, nothing happens", () => compression(9, false), target],
    ["9 nodes, 2 h, a crash every 30 s", () => compression(9, true), target],
    ["campaign, 90 seeds", () => campaign(90), "faults and elections all the time"],
  ] as const;
  for (const [name, measure, against] of cases) {
    const { ratio, eventsPerSecond, eventsPerVirtualSecond } = measure();
    report(`${name}: virtual per processor time`, ratio, "×", against);
    report(`${name}: speed`, eventsPerSecond, "events/s", `${Math.round(eventsPerVirtualSecond)} per virtual second`);
  }
}

if (isWanted("scale")) {
  for (const line of scaleOf(values.sizes.split(",").map(Number))) {
    const { nodes, timesRealTime, eventsPerSecond, memoryMb, openingEvents, leaderMbits, exponent } = line;
    const grown = exponent === null ? "" : `, exponent ${exponent} (target ≤1.1)`;
    process.stdout.write(
      asJson
        ? `${JSON.stringify({ type: "scale", ...line })}\n`
        : `${nodes} nodes: ${timesRealTime}× real time, ${eventsPerSecond} events/s, ${memoryMb} MB, leader sends ${leaderMbits} Mbit/s; start: ${openingEvents} events${grown}\n`,
    );
  }
}
