/** The jury adds to or deducts from a team's total. Each command replaces the team's previous adjustment. */
import type { Action } from "../../model/index.ts";
import { rankedOf } from "../clusters/history.ts";
import type { Ledger } from "../state.ts";
import type { AdminCommandError } from "./state.ts";

type AdjustAction = Extract<Action, { readonly type: "adjust" }>;

export function validateAdjustment({ basis, maps }: Ledger, action: AdjustAction): AdminCommandError | undefined {
  if (!rankedOf(maps).some(({ id }) => id === action.node)) return "unknown-node";
  const unused = basis.manifest.rules.type === "icpc" ? action.pointsMicros : action.penaltyMinutes;
  return unused === 0 ? undefined : "bad-adjustment";
}
