/** The real sandbox, for tests whose subject is not the evaluator itself. */
import { openPack } from "../../sandbox/packs/format.ts";
import { connectEvaluator, createWasmSandbox } from "../../sandbox/wasm/evaluator/index.ts";
import { withPacks } from "../../sandbox/with-packs.ts";

/** Uses the run's evaluator, with its warm compilers and compiled programs. A file that runs alone starts its own. */
export async function sharedSandbox({ packs = [] } = {}) {
  const socket = process.env["DIKAST_TEST_EVALUATOR"];
  if (socket === undefined) return await createWasmSandbox({ workers: 1, packs });
  return withPacks(await connectEvaluator(socket), packs.map(openPack));
}
