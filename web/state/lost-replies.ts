/**
 * Finds out whether a submission has arrived although its reply was lost. It uses no time, because the browser's clock
 * may differ from the node's by any amount.
 */
import type { Hash } from "../../protocol/model/index.ts";

/** The node lists this many of the newest submissions, so a page must remember as many. */
export const COMPARED_MAX = 100;

export interface Listed {
  readonly submission: Hash;
  readonly problem: string;
}

export interface Attempt<Files> {
  readonly problem: string;
  /** The submissions that it cannot be: those that the page knew when Submit was pressed, or has had a reply for. */
  readonly others: readonly Hash[];
  readonly matches: (files: Files) => boolean;
  /** Whether a solution that was queued later has these files. Its reply may have been lost too. */
  readonly isQueuedLater?: (files: Files) => boolean;
}

/**
 * Only the newest unexplained submission can be the attempt. Suppose that Ann submits A and then B from a terminal,
 * while her page is disconnected, and then A in the page. If the first A were taken for it, B would count as her last.
 *
 * @param listed the user's submissions at the node, newest first
 */
export async function arrivedAs<Files>(
  { problem, others, matches, isQueuedLater }: Attempt<Files>,
  listed: readonly Listed[],
  filesOf: (submission: Hash) => Promise<Files>,
): Promise<Hash | undefined> {
  for (const { submission } of listed.filter((view) => view.problem === problem && !others.includes(view.submission))) {
    const files = await filesOf(submission);
    if (matches(files)) return submission;
    if (isQueuedLater?.(files) !== true) return undefined;
  }
  return undefined;
}
