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
if (mutant === "correction-undone") {
  const { CHECKERS } = await import("../../../sim/checkers/index.ts");
  CHECKERS.splice(0, CHECKERS.length, ...CHECKERS.filter(({ name }) => name === "staysCommitted"));
}
if (!isApplied()) throw new Error(`mutant ${mutant} was not applied`);

for (let [world, caught] = [1, 0]; world <= Number(worlds) && caught < Number(catches); world += 1) {
  const { failure } = runScenario(worldFor(mutant, world));
  if (failure === undefined) continue;
  caught += 1;
  console.log(JSON.stringify({ world, what: failure.what.slice(0, 200) }));
}
