/**
 * `node scripts/test-costs.ts [LOG …]` refreshes .ci/costs.txt from logs of CI, or from the test runs here.
 * `--budgets LOG` also sets the budgets in .ci/tiers.ts from the output of a whole `.ci/run`.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { withRenewedBudgets } from "./testing/budgets.ts";
import { COST_TABLE, formatCosts, LOCAL_COSTS, readCosts, ROOT } from "./testing/costs.ts";

/** Quick files below this many seconds do not affect the schedule. */
const LISTED_FROM = 1;

const { values, positionals } = parseArgs({ options: { budgets: { type: "string" } }, allowPositionals: true });
const logs = positionals.length > 0 ? positionals : [LOCAL_COSTS].filter((file) => existsSync(file));
if (values.budgets !== undefined) {
  const tiers = path.join(ROOT, ".ci", "tiers.ts");
  writeFileSync(tiers, withRenewedBudgets(readFileSync(tiers, "utf8"), readFileSync(values.budgets, "utf8")));
  logs.push(values.budgets);
}

const measured = logs.flatMap((log) => [...readCosts(log)]);
const kept = [...new Map([...readCosts(COST_TABLE), ...measured])]
  .filter(([file]) => existsSync(path.join(ROOT, file)))
  .filter(
    ([file, cost]) => file.endsWith(".long.test.ts") || Math.max(cost.processor, cost.elapsed / 2) >= LISTED_FROM,
  );
writeFileSync(COST_TABLE, formatCosts(new Map(kept)));
const estimates = kept.filter(([, cost]) => cost.isEstimate).length;
console.log(`Read ${measured.length} measurements. ${estimates} of the table's ${kept.length} lines are estimates.`);
