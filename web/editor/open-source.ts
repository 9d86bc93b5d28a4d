/** Loads a submission's files into the editor. The previous draft stays among the earlier versions. */
import type { SubmissionView } from "../../sessions/index.ts";
import { call, NodeError } from "../node.ts";
import { toast } from "../parts/announce.tsx";
import { t } from "../texts/index.ts";
import type { SourceFile } from "./files.ts";
import type { Workbench } from "./workbench.ts";

let next: { readonly submission: SubmissionView; readonly files: readonly SourceFile[] } | undefined;

/** Call this before navigating to the problem. @throws NodeError */
export async function openSourceNext(submission: SubmissionView): Promise<void> {
  const { files } = await call("source", { submission: submission.submission });
  const texts = files.flatMap(({ filename, text }) => (text === null ? [] : [{ name: filename, text }]));
  if (texts.length === 0) throw new NodeError("no-source", t().submissions.noSource);
  next = { submission, files: texts };
}

/** Call this once the editor shows the draft. */
export function takeSource(bench: Workbench): void {
  if (next === undefined || next.submission.problem !== bench.problem) return;
  const { submission, files } = next;
  if (submission.language !== bench.language.peek()) return bench.openDraft(submission.language);
  next = undefined;
  if (bench.replace(files)) toast(t().editor.versionKept);
}
