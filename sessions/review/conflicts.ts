/** The decisions that were made without knowing of each other, as far as the organizer has yet to look at them. */
import { type Conflict, conflictsOf } from "../../protocol/ledger/facts/reports.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { Action } from "../../protocol/model/index.ts";
import { countedDecisions } from "../../protocol/result/result.ts";

export function openConflicts(ledger: Ledger): readonly Conflict[] {
  const conflicts = conflictsOf(ledger);
  if (conflicts.length === 0) return [];
  const discards = countedDecisions(ledger.facts.result).filter(({ action }) => action.type === "discard");
  const seen = new Set(discards.flatMap(({ replaces }) => replaces));
  return conflicts.flatMap(({ inForce, overruled: all }) => {
    const overruled = all.filter(({ id, action }) => !seen.has(id) && !agree(action, inForce.action));
    return overruled.length === 0 ? [] : [{ inForce, overruled }];
  });
}

/** Two equal extensions are worth a look all the same, because each organizer may expect theirs to be added. */
function agree(a: Action, b: Action): boolean {
  if (a.type === "finalize" && b.type === "finalize") return a.board === b.board;
  return a.type !== "extend" && JSON.stringify({ ...a, reason: "" }) === JSON.stringify({ ...b, reason: "" });
}

/** These take effect when they are signed, so signing one again would not mean the same. */
const TIMELY: ReadonlySet<Action["type"]> = new Set(["pause", "resume", "freeze", "unfreeze", "finalize"]);

export function canBeRepeated({ type }: Action): boolean {
  return !TIMELY.has(type);
}
