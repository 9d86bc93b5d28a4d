/**
 * Checks in many simulated worlds that one slow contestant does not delay the others. All times are virtual.
 *
 *   node bench/slow-contestant.ts [WORLDS] [FIRST_SEED]
 */
import { compareWithSlowContestant } from "../sim/index.ts";
import { useSystemHash } from "../protocol/model/hashing.ts";
import { systemHash } from "../src/node/identity/system-hash.ts";

useSystemHash(systemHash);

const [worlds = 300, firstSeed = 1] = process.argv.slice(2).map(Number);
let [compared, held] = [0, 0];
for (let seed = firstSeed; compared < worlds; seed += 1) {
  const result = compareWithSlowContestant(seed);
  if (result === "no contestant has the role") console.log(`seed ${seed} is skipped: ${result}`);
  if (typeof result === "string") continue;
  const { role, trouble, usualMs, worsenedMs, holds } = result;
  compared += 1;
  if (holds) held += 1;
  else console.log(`seed ${seed}: a ${role} with a ${trouble}: ${worsenedMs} ms instead of ${usualMs} ms`);
}
console.log(`The others' median wait stayed within its bound in ${held} of ${compared} worlds.`);
process.exitCode = held === compared ? 0 : 1;
