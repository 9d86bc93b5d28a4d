/** Compares a finalization with the log. The fold shows whatever the organizer has signed, so only the audit does. */
import { isDeepStrictEqual } from "node:util";
import type { AuditedContest } from "../../protocol/ledger/audit.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { Figures } from "../../protocol/model/messages/facts.ts";
import { isConcealed } from "../../protocol/model/sealed-verdict.ts";
import { Fault } from "./fault.ts";

const LISTED_MAX = 10;

/** Call this only when no verdict is encrypted, because the signed scoreboard includes the frozen ones. */
export function checkFinalBoard({ finalized, boardHash }: AuditedContest): void {
  if (finalized !== null && finalized.board !== boardHash)
    throw new Fault("board", "the organizer finalized another scoreboard than the log gives");
}

/**
 * Names the final verdicts that rest on the organizer's signature alone. That does not fail the audit, because a fork
 * can lose a verdict after it was finalized, and judging it again may give another one.
 */
export function remarksOnFinalVerdicts({ submissions }: Ledger): readonly string[] {
  const ids = [...submissions.values()].filter(differsFromLog).map(({ id }) => id.slice(0, 8));
  if (ids.length === 0) return [];
  const listed = ids.length > LISTED_MAX ? [...ids.slice(0, LISTED_MAX), "…"] : ids;
  return [`final verdicts that the log lacks or contradicts: ${ids.length} (${listed.join(", ")})`];
}

function differsFromLog({ finalFigures, verdict }: LedgerSubmission): boolean {
  if (finalFigures === undefined) return false;
  if (verdict === null) return true;
  return (
    !isConcealed(verdict.statement) && !isDeepStrictEqual(scoredParts(finalFigures), scoredParts(verdict.statement))
  );
}

function scoredParts({
  verdict,
  scoreMicros,
  groupScoresMicros,
  costMax,
  memoryBytesMax,
  testValues,
}: Figures): unknown {
  return [verdict, scoreMicros, groupScoresMicros, costMax, memoryBytesMax, testValues];
}
