/** A withdrawn problem counts for no one. Its submissions are still taken and judged, so it can be restored. */
import type { Action } from "../../model/index.ts";
import { problemOf } from "../secrecy/tests.ts";
import type { Ledger } from "../state.ts";
import type { AdminCommandError } from "./state.ts";

type Withdrawal = Extract<Action, { readonly type: "withdraw" }>;

export function validateWithdrawal(ledger: Ledger, { problem }: Withdrawal): AdminCommandError | undefined {
  return problemOf(ledger, problem) === undefined ? "unknown-problem" : undefined;
}
