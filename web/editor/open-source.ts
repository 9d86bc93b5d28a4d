/** Brings a submission's files back into the editor of its problem, where undoing brings the draft back. */
import type { SubmissionView } from "../../sessions/index.ts";
import { call, NodeError } from "../node.ts";
import type { SourceFile } from "./files.ts";
import type { Workbench } from "./workbench.ts";

let next: { readonly submission: SubmissionView; readonly files: readonly SourceFile[] } | undefined;

/** Before the problem's address is opened. @throws NodeError */
export async function openSourceNext(submission: SubmissionView): Promise<void> {
  const { files } = await call("source", { submission: submission.submission });
  const texts = files.flatMap(({ filename, text }) => (text === null ? [] : [{ name: filename, text }]));
  if (texts.length === 0) throw new NodeError("no-source", "the source is no text");
  next = { submission, files: texts };
}

/** When the problem's editor shows the draft. */
export function takeSource(bench: Workbench): void {
  if (next === undefined || next.submission.problem !== bench.problem) return;
  const { submission, files } = next;
  if (submission.language !== bench.language.peek()) return bench.choose(submission.language);
  next = undefined;
  bench.replace(files);
}
