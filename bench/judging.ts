/**
 * What contestants wait for at a judge, beside another checkout. It needs Linux, two idle cores and `pypy3`.
 *
 * `node bench/judging.ts --base CHECKOUT [--rows class,shared,loops,python] [--small]`
 *
 * `--small` only shows that the benchmark works.
 */
import path from "node:path";
import { parseArgs } from "node:util";
import { classRows, sharedTestsRow } from "./judging/class.ts";
import type { Comparison } from "./judging/comparison.ts";
import { endlessLoopsRow } from "./judging/endless-loops.ts";
import { pythonRow } from "./judging/python-runs.ts";

const ROWS: Readonly<Record<string, (comparison: Comparison) => Promise<void>>> = {
  class: classRows,
  shared: sharedTestsRow,
  loops: endlessLoopsRow,
  python: pythonRow,
};

const { values } = parseArgs({
  options: {
    base: { type: "string" },
    rows: { type: "string", default: Object.keys(ROWS).join() },
    small: { type: "boolean", default: false },
  },
});
if (values.base === undefined) throw new Error("name the checkout to compare with: --base CHECKOUT");
// Exiting ends the nodes too.
process.once("SIGTERM", () => process.exit(1));
const checkouts = { base: path.resolve(values.base), ours: path.resolve(import.meta.dirname, "..") };
for (const name of values.rows.split(",")) {
  const row = ROWS[name];
  if (row === undefined) throw new Error(`there is no row "${name}"; the rows are ${Object.keys(ROWS).join(", ")}`);
  await row({ checkouts, isSmall: values.small });
}
process.exit(0);
