/** Judges the submissions that still wait for a verdict on this machine, for the grades. Nothing is logged. */
import { logOf } from "../../../sessions/index.ts";
import { type Board, boardOf, newStandings, record } from "../../contest/index.ts";
import type { Ledger } from "../../ledger/state.ts";
import { judged, type LedgerSubmission } from "../../ledger/submission.ts";
import type { Hash } from "../../model/index.ts";
import { ApiError } from "../client/errors.ts";
import { judgeHere, loggedSubmissions } from "./jury.ts";
import type { ServiceNode } from "./node-info.ts";

type LocalResults = ReadonlyMap<Hash, Awaited<ReturnType<typeof judgeHere>>>;

/**
 * Judging is deterministic, so these are the results that the judges will report. A submission that this machine
 * cannot judge either has none. @throws ApiError, SandboxError
 */
export async function judgeWaiting(node: ServiceNode, signal: AbortSignal): Promise<LocalResults> {
  const results = new Map<Hash, Awaited<ReturnType<typeof judgeHere>>>();
  for (const { id } of loggedSubmissions(node).filter(isWaiting)) {
    // The judges work through the same queue meanwhile.
    const current = logOf(node.state)?.ledger.submissions.get(id);
    if (current === undefined || !isWaiting(current)) continue;
    const result = await judgeHere(node, id, signal).catch(unlessMissing);
    if (result !== undefined && result.verdict !== "JE") results.set(id, result);
  }
  return results;
}

/** `ledger` must be the one that this node can read. `left` counts the submissions that still have no result. */
export function boardWith(ledger: Ledger, results: LocalResults): { readonly board: Board; readonly left: number } {
  const standings = { ...newStandings(ledger.standings.rules, []), teams: ledger.standings.teams };
  let left = 0;
  for (const submission of ledger.submissions.values()) {
    if (submission.practice || submission.dismissed) continue;
    const entry = judged(submission);
    const result = submission.verdict === null ? results.get(submission.id) : undefined;
    if (result === undefined) {
      if (isWaiting(submission)) left += 1;
      record(standings, entry);
    } else {
      // A running time only breaks ties in the ranking, which the grades do not have.
      const { verdict, scoreMicros, groupScoresMicros = [], testValues } = result;
      record(standings, { ...entry, verdict, scoreMicros, groupScoresMicros, ...(testValues && { testValues }) });
    }
  }
  return { board: boardOf(standings, null), left };
}

function isWaiting({ verdict, phase, practice }: LedgerSubmission): boolean {
  return verdict === null && phase !== "dead-letter" && !practice;
}

/** The source of a new submission takes a moment to reach this machine. */
function unlessMissing(error: unknown): undefined {
  if (error instanceof ApiError && error.code === "DIKAST_NO_SOURCE") return undefined;
  throw error;
}
