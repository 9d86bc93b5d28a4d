/**
 * Looks for a mutant in its worlds, and prints each world that catches it as a line of JSON.
 *
 *   node test/sim/mutants/hunt.ts MUTANT WORLDS [CATCHES]
 */
import { applyMutant } from "../../../bin/commands/sim/worker.ts";

const [mutant, worlds, catches = "1"] = process.argv.slice(2);
const isApplied = await applyMutant(mutant);
const { runScenario } = await import("../../../sim/index.ts");
const { worldFor } = await import("./hunting-grounds.ts");
// This mutant shows what invariant 15 catches, so the checkers that would report it first are left out.
const { staysCommitted } = await import("../../../sim/checkers/legacy/stays-committed.ts");
const options = mutant === "correction-undone" ? { checkers: [staysCommitted] } : {};
if (!isApplied()) throw new Error(`mutant ${mutant} was not applied`);

for (let [world, caught] = [1, 0]; world <= Number(worlds) && caught < Number(catches); world += 1) {
  const { failure } = runScenario(worldFor(mutant, world), options);
  if (failure === undefined) continue;
  caught += 1;
  console.log(JSON.stringify({ world, what: failure.what.slice(0, 200) }));
}
