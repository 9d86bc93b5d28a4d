/**
 * Finds concurrent decisions that the organizer has not reviewed yet. Two decisions conflict if two of the organizer's
 * machines made them on the same subject without knowing of each other. One is in force, and the other is overruled.
 */
import { type Conflict, conflictsOf } from "../../protocol/ledger/facts/reports.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { Action } from "../../protocol/model/index.ts";
import { countedDecisions } from "../../protocol/result/result.ts";

/** The conflicts that are left to review. The organizer dismisses an overruled decision by signing a `discard`. */
export function openConflicts(ledger: Ledger): readonly Conflict[] {
  const conflicts = conflictsOf(ledger);
  if (conflicts.length === 0) return [];

  const discards = countedDecisions(ledger.facts.result).filter(({ action }) => action.type === "discard");
  const discarded = new Set(discards.flatMap(({ replaces }) => replaces));
  return conflicts.flatMap(({ inForce, overruled }) => {
    const unreviewed = overruled.filter(
      ({ id, action }) => !discarded.has(id) && !haveSameEffect(action, inForce.action),
    );
    return unreviewed.length === 0 ? [] : [{ inForce, overruled: unreviewed }];
  });
}

/**
 * Whether it makes no difference which of the two is in force. Equal extensions do make one: if Ann and Bob each add
 * ten minutes, they may expect twenty, and the contest gets only ten.
 */
function haveSameEffect(a: Action, b: Action): boolean {
  if (a.type === "finalize" && b.type === "finalize") return a.board === b.board;
  if (a.type === "extend") return false;

  // The organizers' explanations may differ.
  return JSON.stringify({ ...a, reason: "" }) === JSON.stringify({ ...b, reason: "" });
}

/** These take effect at the moment of signing. A pause that is signed again an hour later is another pause. */
const IMMEDIATE_ACTIONS: ReadonlySet<Action["type"]> = new Set(["pause", "resume", "freeze", "unfreeze", "finalize"]);

/** Whether the organizer can put an overruled decision in force by signing its action again. */
export function canBeRepeated({ type }: Action): boolean {
  return !IMMEDIATE_ACTIONS.has(type);
}
