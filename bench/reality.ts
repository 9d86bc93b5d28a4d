/**
 * Runs the same contests on real nodes and in the simulator, and plots one against the other.
 *
 *     node bench/reality.ts [PART …] [--seeds 6] [--out results/reality]
 *
 *     10, 40, …    each role's upload among so many contestants, when waiting, idle and busy
 *     verdicts     the time to a verdict among nine nodes at 1, 2 and 10 Mbit/s, which needs an idle machine
 *     FILE.json    a real run that this command or `crowd.ts --json` has saved, which is then only simulated
 *
 * The default is `10 40 verdicts`. Real runs need what `crowd.ts` and `slow-lines.ts` need.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import { linesMissing } from "../test/support/test-hosts.ts";
import { crowdMissing, type CrowdReport, runCrowd } from "./crowd/index.ts";
import { type Pair, plotOf, rowOf } from "./reality/pairs.ts";
import { COMPARED_CROWD, compareUploads } from "./reality/uploads.ts";
import { compareVerdicts, type RealVerdicts, runRealVerdicts } from "./reality/verdicts.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: "string", default: "6" }, out: { type: "string", default: "results/reality" } },
});
const parts = positionals.length > 0 ? positionals : ["10", "40", "verdicts"];
const isCount = (text: string): boolean => /^[1-9]\d*$/.test(text);

function obstacleTo(part: string): string | undefined {
  if (part.endsWith(".json")) return undefined;
  if (part === "verdicts") return linesMissing();
  return isCount(part) ? crowdMissing() : `${part} is not a number of nodes, "verdicts" or a .json file`;
}

function save(name: string, content: string): void {
  mkdirSync(values.out, { recursive: true });
  writeFileSync(path.join(values.out, name), content);
  console.log(`Wrote ${path.join(values.out, name)}`);
}

async function realRunOf(part: string): Promise<CrowdReport | RealVerdicts> {
  if (part.endsWith(".json")) return JSON.parse(readFileSync(part, "utf8")) as CrowdReport | RealVerdicts;
  const stop = new AbortController();
  const [{ signal }, interrupt] = [stop, (): void => stop.abort()];
  process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
  const real = await (part === "verdicts"
    ? runRealVerdicts(signal)
    : runCrowd({ ...COMPARED_CROWD, nodes: Number(part) }, { signal }));
  process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
  save(`${part}.json`, JSON.stringify(real));
  return real;
}

const obstacle = isCount(values.seeds) ? parts.map(obstacleTo).find(Boolean) : "--seeds needs a positive whole number";
if (obstacle !== undefined) {
  console.error(obstacle);
  process.exit(2);
}
const uploads: Pair[] = [];
for (const part of parts) {
  const real = await realRunOf(part);
  if ("phases" in real) {
    const pairs = compareUploads(real, Number(values.seeds));
    for (const pair of pairs) console.log(rowOf(pair, "bandwidth"));
    uploads.push(...pairs);
    continue;
  }
  const { times, wire, judgingMs } = compareVerdicts(real, Number(values.seeds));
  console.log(`This machine adds ${judgingMs} ms to a verdict.`);
  for (const pair of times) console.log(rowOf(pair, "duration"));
  console.log(rowOf(wire, "bandwidth"));
  save("verdicts.svg", plotOf(times, "median time to a verdict", "duration"));
}
if (uploads.length > 0) save("uploads.svg", plotOf(uploads, "upload", "bandwidth"));
