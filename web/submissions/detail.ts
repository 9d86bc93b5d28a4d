/** Reads a submission's encrypted test results and compiler output when a view shows them. */
import type { SubmissionView } from "../../sessions/index.ts";
import type { ReplyOf } from "../node.ts";
import { type Resource, resource } from "../resource.ts";

const details = new Map<string, Resource<ReplyOf<"submission">>>();

/** Call this for every verdict alike. The request would otherwise tell the host something about a frozen one. */
export function withDetail(view: SubmissionView): SubmissionView {
  const { detailId, submission } = view;
  if (detailId === undefined) return view;
  const detail = details.get(detailId) ?? resource("submission", { submission });
  details.set(detailId, detail);
  const read = detail.value?.submission;
  if (read?.compileLog == null) return view;
  // It never changes under this id, so it need not be read again after a reconnect.
  detail.close();
  return { ...view, tests: read.tests, compileLog: read.compileLog };
}
