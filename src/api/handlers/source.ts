/** The files of a submission, as they were handed in. */
import { submissionOf } from "../../../sessions/index.ts";
import { type Hash, type SourceFile, sourceFilesOf } from "../../model/index.ts";
import { OperationError } from "../answers.ts";
import type { ServiceNode } from "./node-info.ts";
import type { ReplyOf } from "../operations/index.ts";

/** @throws OperationError */
export async function sourceOf(node: ServiceNode, id: Hash): Promise<ReplyOf<"source">> {
  const { outbox } = node.state;
  const view = submissionOf(node.state, id);
  if (view === undefined) throw new OperationError("DIKAST_UNKNOWN_SUBMISSION", "this node knows no such submission");
  if (view.submitter !== node.id && !node.organizing.isEntitled)
    throw new OperationError(
      "DIKAST_NOT_YOURS",
      "only its submitter and the organizers read a submission's source here",
    );
  const waiting = outbox.get(id)?.submission;
  // Loaded when it is asked for, as for exports.
  const { storedSource } = await import("../../archive/index.ts");
  const stored = node.archived && (await storedSource(node.archived.store, id));
  return toldSource(waiting === undefined ? stored : sourceFilesOf(waiting));
}

/** @throws OperationError without files */
export function toldSource(files: readonly SourceFile[] | undefined): ReplyOf<"source"> {
  if (files === undefined) throw new OperationError("DIKAST_NO_SOURCE", "its source is not at this node any more");
  return {
    type: "source",
    files: files.map(({ filename, source }) => ({ filename, text: textOf(source), bytes: source.length })),
  };
}

/** Null: it is no text. */
function textOf(source: Uint8Array): string | null {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(source);
  } catch {
    return null;
  }
}
