/**
 * `.ci/run` starts the runner several times, first as a plain `npm test`. These parts add their files to one list,
 * so that no file runs twice and the last part can print what the whole run has cost. Each run begins a new list.
 */
import { appendFileSync } from "node:fs";
import { type Costs, formatCosts, readCosts } from "./costs.ts";

export interface CiRun {
  /** What the earlier parts have run. */
  readonly earlier: Costs;
  add(costs: Costs): void;
}

export function joinCiRun(): CiRun | undefined {
  const list = process.env["DIKAST_CI_RUN"];
  if (list === undefined) return undefined;
  // A runner that a test starts is not a part of this run.
  delete process.env["DIKAST_CI_RUN"];
  return { earlier: readCosts(list), add: (costs) => appendFileSync(list, formatCosts(costs)) };
}
