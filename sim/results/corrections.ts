/** The organizer's decisions that move times: a rejected outage, and a corrected clock. A later one can undo each. */
import { EPOCH_MS } from "../world/clock.ts";
import { possibleWinners } from "./authority.ts";
import type { History, TrueDecision, TrueSubmission } from "./history.ts";
import { TOLERANCE_MS } from "./promises.ts";

function mayBeInForce<Type extends "reject-outage" | "correct-clock">(
  history: History,
  type: Type,
): readonly TrueDecision<Type>["command"][] {
  const bySubject = Map.groupBy(history.signed(type), ({ command }) => `${command.machine}/${command.from}`);
  return [...bySubject.values()].flatMap((all) => possibleWinners(history, all).flatMap((each) => each?.command ?? []));
}

/** The earlier times that a correction may have given to this submission. */
export function correctedMs(history: History, { madeMs }: Pick<TrueSubmission, "madeMs">): readonly number[] {
  return mayBeInForce(history, "correct-clock").flatMap(({ from, until, byMs }) => {
    const earliestMs = from - EPOCH_MS + byMs;
    return byMs < 0 && earliestMs <= madeMs && madeMs <= until - EPOCH_MS + TOLERANCE_MS ? earliestMs : [];
  });
}

/** Whether the organizer may have rejected a receipt with this time. */
export function mayBeRejected(history: History, atMs: number): boolean {
  return mayBeInForce(history, "reject-outage").some(({ from, until = Infinity, lockedOut, out }) => {
    const isWithin = from - TOLERANCE_MS <= EPOCH_MS + atMs && EPOCH_MS + atMs <= until + TOLERANCE_MS;
    return out && (lockedOut === true || isWithin);
  });
}

/** Whether the organizer has rejected a council's word for this time, whichever of its decisions is in force. */
export function isSurelyRejected(history: History, atMs: number): boolean {
  const all = history.signed("reject-outage").filter(({ command }) => command.lockedOut !== true);
  const covers = ({ from, until = 0, out }: (typeof all)[number]["command"]): boolean =>
    out && from <= EPOCH_MS + atMs && EPOCH_MS + atMs <= until;
  return [...Map.groupBy(all, ({ command }) => `${command.machine}/${command.from}`).values()].some((onSubject) =>
    possibleWinners(history, onSubject).every((each) => each !== undefined && covers(each.command)),
  );
}
