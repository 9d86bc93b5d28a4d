/** A withdrawn problem counts for no one. Its submissions are still taken and judged, so it can be restored. */
import { setRules } from "../../contest/index.ts";
import type { Action } from "../../model/index.ts";
import { problemOf } from "../secrecy/tests.ts";
import type { Ledger } from "../state.ts";
import type { AdminCommandError } from "./state.ts";

type Withdrawal = Extract<Action, { readonly type: "withdraw" }>;

export function validateWithdrawal(ledger: Ledger, { problem }: Withdrawal): AdminCommandError | undefined {
  return problemOf(ledger, problem) === undefined ? "unknown-problem" : undefined;
}

export function applyWithdrawal({ standings }: Ledger, { problem, out }: Withdrawal): void {
  const others = standings.rules.withdrawn?.filter((id) => id !== problem) ?? [];
  setRules(standings, { ...standings.rules, withdrawn: out ? [...others, problem].sort() : others });
}
