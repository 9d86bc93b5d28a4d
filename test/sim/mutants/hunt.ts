/**
 * Looks for a mutant in its worlds, and prints each world that catches it as a line of JSON.
 *
 *   node test/sim/mutants/hunt.ts [--campaign] MUTANT WORLDS [CATCHES [ONLY_CHECKER]]
 */
import { applyMutant } from "../../../bin/commands/sim/worker.ts";

const isCampaign = process.argv[2] === "--campaign";
const [mutant, worlds, catches = "1", onlyChecker] = process.argv.slice(isCampaign ? 3 : 2);
const isApplied = await applyMutant(mutant);
const { campaignScenario, runScenario } = await import("../../../sim/index.ts");
const { worldFor } = await import("./hunting-grounds.ts");
const { campaignSeed } = await import("./campaign-seeds.ts");
const { CHECKERS } = await import("../../../sim/checkers/index.ts");
const named = CHECKERS.filter(({ name }) => name === onlyChecker);
const options = named.length > 0 ? { checkers: named } : {};
if (onlyChecker !== undefined && named.length === 0) throw new Error(`there is no checker ${onlyChecker}`);
if (!isApplied()) throw new Error(`mutant ${mutant} was not applied`);

for (let [world, caught] = [1, 0]; world <= Number(worlds) && caught < Number(catches); world += 1) {
  const scenario = isCampaign ? campaignScenario(campaignSeed(mutant, world), "mixed") : worldFor(mutant, world);
  const { failure } = runScenario(scenario, options);
  if (failure === undefined) continue;
  caught += 1;
  console.log(JSON.stringify({ world, what: failure.what.slice(0, 200) }));
}
