/** `node test/sim/scenarios/store.ts NAME SEED [WORLDS]` shrinks a campaign's failing world, and stores it. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { PROTOCOL } from "../../../protocol/model/index.ts";
import { campaignScenario, plainScenario, runScenario, shrink } from "../../../sim/index.ts";

/** Writes what differs from the plain scenario, with a line for each fault, submission or step. */
export function storeScenario(name, scenario) {
  const plain = plainScenario();
  const fields = Object.entries({ ...scenario, manifest: { protocol: PROTOCOL, ...scenario.manifest } })
    .filter(([key, value]) => value !== undefined && !isDeepStrictEqual(value, plain[key]))
    .map(([key, value]) => `  "${key}": ${JSON.stringify(value).replaceAll(/(?<=[[,])\{/g, "\n    {")}`);
  writeFileSync(new URL(`testdata/${name}.json`, import.meta.url), `{\n${fields.join(",\n")}\n}\n`);
}

if (import.meta.main) {
  const [name, seed, worlds = "mixed"] = process.argv.slice(2);
  assert.match(seed ?? "", /^\d+$/, "Usage: node test/sim/scenarios/store.ts NAME SEED [WORLDS]");
  const { scenario, result } = shrink(campaignScenario(Number(seed), worlds), runScenario);
  assert.ok(result.failure, "this world does not fail");
  storeScenario(name, scenario);
  console.log(result.failure.what);
}
