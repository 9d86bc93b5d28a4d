/** Completes the views of older submissions, whose test results and compiler messages are only on the disk. */
import { missingReport, submissionOf, type SubmissionView } from "../../../sessions/index.ts";
import { storedReport } from "../../node/runtime/index.ts";
import type { ServiceNode } from "./node-info.ts";

/** `state` is the contest as the caller may see it. */
export async function withStoredDetails<View extends SubmissionView>(
  node: ServiceNode,
  state: ServiceNode["state"],
  view: View,
): Promise<View> {
  const attempt = missingReport(state, view.submission);
  if (attempt === undefined) return view;
  const report = await storedReport(node.archived.store, view.submission, attempt);
  return report === undefined ? view : { ...view, ...submissionOf(state, view.submission, report) };
}

export async function allWithStoredDetails<View extends SubmissionView>(
  node: ServiceNode,
  state: ServiceNode["state"],
  views: readonly View[],
): Promise<View[]> {
  return await Promise.all(views.map(async (view) => await withStoredDetails(node, state, view)));
}
