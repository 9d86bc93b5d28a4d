/**
 * How wrong and wasteful programs are judged, beside the native tools. It needs Linux, gcc and g++.
 *
 *     node bench/mistakes.ts memory             40 programs that use much memory, at a limit of 256 MiB
 *     node bench/mistakes.ts loops              endless loops in every installed language, and what they cost
 *     node bench/mistakes.ts errors FOLDER      compile errors, and what they cost
 *     node bench/mistakes.ts class FOLDER       a class of 60 in C++, with and without a third making mistakes
 *
 * FOLDER has submissions in `failed/` and `accepted/`, in C, C++, Python or Java. Each accepted one gets a slip.
 * Results are added to the file of `--results`, and a run skips those that are there, so it can be continued.
 */
import { parseArgs } from "node:util";
import { measureClass } from "./mistakes/class.ts";
import { compareErrors } from "./mistakes/errors.ts";
import { measureLoops } from "./mistakes/loops.ts";
import { compareMemory } from "./mistakes/memory.ts";
import { Bench } from "./mistakes/support.ts";

const { values, positionals } = parseArgs({ allowPositionals: true, options: { results: { type: "string" } } });
const [table = "", folder = "."] = positionals;
const measure = {
  memory: compareMemory,
  loops: measureLoops,
  errors: compareErrors,
  class: measureClass,
}[table];
if (measure === undefined) throw new Error("usage: node bench/mistakes.ts memory|loops|errors|class [FOLDER]");
const bench = await Bench.open(values.results ?? `results/mistakes-${table}.jsonl`);
try {
  await measure(bench, folder);
} finally {
  await bench.close();
}
