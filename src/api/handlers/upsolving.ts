/** Shows a test to a contestant once the tests are public. */
import { submissionOf, type SubmissionView } from "../../../sessions/index.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import type { LocalSubmissions } from "../../node/practice/index.ts";
import { ApiError } from "../client/errors.ts";
import type { ServiceNode } from "./node-info.ts";
import { sourceFiles } from "./source.ts";
import { testDetailOf, type TestDetailReply, testsHidden } from "./test-detail.ts";

export { type TestDetailReply, testsHidden };

/** Contestants may inspect their own submissions once the tests are released. @throws ApiError */
export async function ownTestDetail(
  node: ServiceNode,
  id: Hash,
  test: string,
  signal: AbortSignal,
  explains = false,
  guest: NodeId | null = null,
): Promise<TestDetailReply> {
  const { practice } = node;
  if (!practice.areTestsReleased()) throw testsHidden();
  const view = practice.submissions.view(id) ?? submissionOf(node.state, id);
  if (view === undefined) throw new ApiError("DIKAST_UNKNOWN_SUBMISSION", "there is no such submission");
  if (view.submitter !== (guest ?? node.id))
    throw new ApiError("DIKAST_NOT_YOURS", "only the submitter can see this submission's tests");
  return await testDetailOf(practice.judge, view, await sourceFiles(node, id), test, signal, explains);
}

/** Reports each change of a submission that this machine judges, and resolves when it has a verdict. */
export async function watchLocal(
  submissions: LocalSubmissions,
  first: SubmissionView,
  signal: AbortSignal,
  emit: (view: SubmissionView) => void,
): Promise<SubmissionView> {
  if (first.verdict !== null) return first;
  const { promise, resolve, reject } = Promise.withResolvers<SubmissionView>();
  const unsubscribe = submissions.subscribe((view) => {
    if (view.submission === first.submission) (view.verdict === null ? emit : resolve)(view);
  });
  signal.addEventListener("abort", () => reject(signal.reason), { once: true });
  emit(first);
  return await promise.finally(unsubscribe);
}
