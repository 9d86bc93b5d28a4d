/** Tells the organizer when facts arrive that need a look. */
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { hasLateFacts } from "../../protocol/ledger/facts/finalizing.ts";
import { ignoredDecisions } from "../../protocol/ledger/facts/reports.ts";
import { notify } from "../effects.ts";
import type { InternalEvent, Machine } from "../state.ts";
import { openConflicts } from "./conflicts.ts";
import type { ReviewReason } from "./state.ts";

export function onReviewEvent(m: Machine, event: InternalEvent): void {
  const ledger = m.live?.ledger;
  if (event.type !== "block-committed" || ledger === undefined || !mayOrder(ledger, m.self)) return;
  const { told } = m.review;
  const mayHaveDecisions = event.changes.some(({ type }) => type === "ordered" || type === "rederived");
  const found = {
    // A room that returns delivers its work over many blocks, and one alert is enough for all of it.
    late: Number(hasLateFacts(ledger)),
    conflict: mayHaveDecisions ? openConflicts(ledger).length : told.conflict,
    ignored: mayHaveDecisions ? Number(ignoredDecisions(ledger).length > 0) : told.ignored,
  };
  m.review.told = found;
  for (const reason of Object.keys(found) as ReviewReason[])
    if (found[reason] > told[reason]) notify(m, { type: "review-needed", reason });
}
