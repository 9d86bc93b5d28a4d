/** What the organizer has decided so far, including what a finalization keeps off the scoreboard. */
import type { Timeline } from "../../contest/index.ts";
import { type Instant, rule } from "../../model/index.ts";
import { isScheduled } from "../../result/freeze.ts";
import { ignoredDecisions } from "../facts/reports.ts";
import type { Ledger } from "../state.ts";
import type { LoggedAdminCommand } from "./commands.ts";

/** The timeline that the next finalization would have. `administration.timeline` stays that of the last one. */
export const latestTimeline = rule(({ facts }: Ledger): Timeline => {
  return facts.result.timeline;
});

/** Whether the contest is final, and the guard has had its say on that. */
export const isSettled = rule(({ administration: { finalized } }: Ledger): boolean => {
  return finalized?.cleared === true;
});

/** Whether the freeze is the scheduled one. Only a manual freeze may be lifted before the end. */
export const isFreezeScheduled = rule(({ basis, administration }: Ledger): boolean => {
  return isScheduled(basis.manifest, administration);
});

/** The commands of removed machines that the organizer has neither confirmed nor discarded, oldest first. */
export const heldCommandsIn = rule((ledger: Ledger): readonly LoggedAdminCommand[] => {
  const ignored = ignoredDecisions(ledger).map(({ id, by, at, action }) => ({ id, by, at: at as Instant, action }));
  return ignored.sort((a, b) => a.at - b.at);
});
