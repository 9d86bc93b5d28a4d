/** Checks a correction of a machine's clock before it is signed. */
import type { ActionOf } from "../../result/decisions.ts";
import type { Ledger } from "../state.ts";
import type { AdminCommandError } from "./commands.ts";

/** A person knows only roughly by how much a clock was wrong. */
const TOLERANCE_MS = 60_000;

/**
 * A clock can be wrong by years, so the amount has no limit of its own. But the corrected times must be possible. A
 * wrong sign or unit would otherwise turn every submission into practice, or move it to the first minute.
 */
export function validateClockCorrection(
  { administration, basis, blockAt, facts }: Ledger,
  { machine, from, until, byMs }: ActionOf<"correct-clock">,
  now: number,
): AdminCommandError | undefined {
  if (!administration.seats.wasSage(machine)) return "unknown-node";
  // This undoes an earlier correction.
  if (byMs === 0) return undefined;
  const corrected = [...facts.result.marks.values()]
    .flat()
    .filter(({ stamp, at }) => stamp.by === machine && from <= at && at <= until)
    .map(({ at }) => at + byMs);
  if (corrected.length === 0) return "no-times";
  if (byMs < 0) return corrected.some((at) => at < basis.startsAt - TOLERANCE_MS) ? "before-start" : undefined;
  // The signer's own clock may be the one that is behind.
  const latestAt = Math.max(now, blockAt) + TOLERANCE_MS;
  return corrected.some((at) => at > latestAt) ? "in-future" : undefined;
}
