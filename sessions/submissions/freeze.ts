/** Filters out the notices that would reveal a verdict hidden by the freeze. */
import type { Hash } from "../../protocol/model/index.ts";
import type { Machine } from "../state.ts";
import type { Notice } from "../notices.ts";
import { isHidden } from "./view.ts";

/**
 * Whether this node's users may read a notice. The machine sees every verdict, because it folds the log and judges for
 * others, but the console, logs and subscribers get only what passes this check.
 */
export function mayRead(m: Machine, notice: Notice): boolean {
  const submission = verdictIn(notice);
  const logged = submission === undefined ? undefined : m.live?.ledger.submissions.get(submission);
  return logged === undefined || !isHidden(m, logged);
}

/** Notices that reveal the verdict of their `submission`. */
const REVEALS_VERDICT: ReadonlySet<Notice["type"]> = new Set([
  "verdict-settled",
  "evaluation-finished",
  "result-received",
  "dead-letter",
  "rejudged",
  "dispute-heard",
  "verdict-overridden",
]);

function verdictIn(notice: Notice): Hash | undefined {
  if (!REVEALS_VERDICT.has(notice.type) || !("submission" in notice)) return undefined;
  // The reason why this node could not judge is not a verdict, and its owner needs to know it.
  return notice.type === "evaluation-finished" && notice.verdict === "abstained" ? undefined : notice.submission;
}
