/** Reads the files of a submission. */
import { type Hash, type NodeId, type SourceFile, sourceFilesOf } from "../../model/index.ts";
import { ApiError } from "../client/errors.ts";
import type { ServiceNode } from "./node-info.ts";

export interface SourceReply {
  readonly type: "source";
  /** `text` is null if the file is not valid UTF-8. */
  readonly files: readonly { readonly filename: string; readonly text: string | null; readonly bytes: number }[];
}

/** Guests and participants can read their own sources, and organizers can read all. @throws ApiError */
export async function sourceOf(node: ServiceNode, id: Hash, guest: NodeId | null): Promise<SourceReply> {
  const submitter = submitterOf(node, id);
  if (submitter === undefined) throw new ApiError("DIKAST_UNKNOWN_SUBMISSION", "there is no such submission");
  if (submitter !== (guest ?? node.id) && !(guest === null && node.organizing.isEntitled))
    throw new ApiError("DIKAST_NOT_YOURS", "only the submitter and the organizers can read this source");
  const files = await sourceFiles(node, id);
  return {
    type: "source",
    files: files.map(({ filename, source }) => ({ filename, text: textOf(source), bytes: source.length })),
  };
}

export function submitterOf({ state }: Pick<ServiceNode, "state">, id: Hash): NodeId | undefined {
  return state.live?.ledger.submissions.get(id)?.submitter ?? state.outbox.get(id)?.message.signer;
}

/** Does not check who is asking. @throws ApiError if this node does not have the files */
export async function sourceFiles(node: ServiceNode, id: Hash): Promise<readonly SourceFile[]> {
  const queued = node.state.outbox.get(id)?.submission;
  if (queued !== undefined) return sourceFilesOf(queued);
  const { storedSource } = await import("../../archive/index.ts");
  const files = node.archived && (await storedSource(node.archived.store, id));
  if (files !== undefined) return files;
  throw new ApiError("DIKAST_NO_SOURCE", "this node does not have the source; if it is new, try again in a moment");
}

function textOf(source: Uint8Array): string | null {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(source);
  } catch {
    return null;
  }
}
