/**
 * What a node says counts. The judge of results compares that with the truth, so invariant 17 only
 * has to check the way from here to the scoreboard.
 */
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { isSealed, type LedgerSubmission } from "../../../protocol/ledger/submission.ts";
import type { Verdict } from "../../../protocol/model/index.ts";
import type { Figures } from "../../../protocol/model/messages/facts.ts";
import { type Attempt, sum } from "./formulas.ts";

/** Oldest first. */
export function countedAttempts(ledger: Ledger): readonly Attempt[] {
  const { startsAt, starts, laterStarts, pauses = [] } = ledger.administration.timeline;
  const { withdrawn = [] } = ledger.standings.rules;
  return [...ledger.submissions.values()]
    .filter(({ practice, dismissed, problem }) => !practice && !dismissed && !withdrawn.includes(problem))
    .sort((a, b) => a.at - b.at || a.index - b.index)
    .map((submission) => {
      const { submitter: team, problem, at, finalFigures, override } = submission;
      const start = laterStarts?.[team]?.findLast((time) => time <= at) ?? starts?.[team] ?? startsAt;
      const passed = pauses.filter(
        ({ from, until }) => (from >= start || (start === startsAt && (until ?? at) > start)) && from < at,
      );
      const pausedMs = sum(passed.map(({ from, until }) => Math.min(at, until ?? at) - Math.max(from, start)));
      const minute = Math.max(0, Math.floor((at - start - pausedMs) / 60_000));
      const figures = isSealed(submission) ? undefined : (finalFigures ?? figuresOf(submission));
      return { team, problem, at, minute, ...resultOf(ledger, figures, override) };
    });
}

/** Without its source, only the jury can give a submission a result. */
function figuresOf({ lacksSource, verdict, override }: LedgerSubmission): Figures | undefined {
  if (lacksSource !== true) return verdict?.statement;
  const none = { verdict: "WA", scoreMicros: 0, groupScoresMicros: [], costMax: 0, memoryBytesMax: 0 } as const;
  return override && (verdict?.statement ?? none);
}

export function resultOf(
  { basis }: Ledger,
  found: Figures | undefined,
  ruling: { readonly verdict: Verdict | null; readonly pointsMicros: number | null } | undefined,
): Pick<Attempt, "verdict" | "pointsMicros" | "values" | "measured" | "isRuling"> {
  // An encrypted verdict reads as a judge error.
  if (found === undefined || found.verdict === "JE")
    return { verdict: undefined, pointsMicros: 0, values: [], measured: undefined };
  const { rankBy, tieBreak } = basis.manifest.rules;
  const figure = (rankBy ?? tieBreak) === "time" ? found.costMax : found.memoryBytesMax;
  const measured = found.verdict === "AC" ? figure : undefined;
  if (ruling?.verdict != null)
    return { verdict: ruling.verdict, pointsMicros: ruling.pointsMicros ?? 0, values: [], measured, isRuling: true };
  const values = found.testValues ?? [];
  return { verdict: found.verdict, pointsMicros: values.length > 0 ? 0 : found.scoreMicros, values, measured };
}
