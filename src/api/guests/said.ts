/** What guests say: sealed for this host, signed by them, and brought to a sage or into the log by the node's machine. */
import type { ParticipantReply } from "../../../sessions/index.ts";
import {
  decodeMessage,
  type Hash,
  type NodeId,
  openPayload,
  type SignedMessage,
  sourceFilesOf,
} from "../../model/index.ts";
import { askMachine, type Fields, malformed, OperationError, type OperationHooks, submissionIn } from "../answers.ts";
import type { ServiceNode } from "../handlers/node-info.ts";
import type { GuestOperations } from "../operations/guests.ts";
import { toldSource } from "../handlers/source.ts";

/** What a sealed request holds. @throws OperationError */
export function opened(node: Pick<ServiceNode, "state">, { sealed }: Fields): Uint8Array {
  const { letterBox } = node.state.config;
  if (typeof sealed !== "string" || letterBox === undefined) throw malformed("`sealed` is missing");
  const plain = openPayload(letterBox, new Uint8Array(Buffer.from(sealed, "base64")));
  if (plain === undefined)
    throw new OperationError("DIKAST_GUEST_UNKNOWN", "this was sealed for another host; enter here first");
  return plain;
}

/** @throws OperationError */
export function messageIn(node: Pick<ServiceNode, "state">, request: Fields, guest: NodeId): SignedMessage {
  const message = decodeMessage(opened(node, request));
  if (message === undefined) throw malformed("this is no signed message");
  if (message.signer !== guest) throw new OperationError("DIKAST_NOT_YOURS", "another guest signed this");
  return message;
}

/** A sage answers in milliseconds, a log within a moment; what was lost is asked again. */
const TRY_MS = 1_500;
const TRIES_MAX = 12;

/** @throws OperationError with the sage's reason; the signal's reason */
export async function register(
  node: ServiceNode,
  message: SignedMessage,
  signal: AbortSignal,
): Promise<GuestOperations["register"]["reply"]> {
  for (let tries = 0; tries < TRIES_MAX; tries += 1) {
    const patience = AbortSignal.timeout(TRY_MS);
    try {
      const command = { type: "register-guest", message };
      const reply = await askMachine(node, command, { signal: AbortSignal.any([signal, patience]) });
      if (reply.type === "guest-registered") return { type: "registered", name: reply.name };
      if (reply.type === "guest-rejected")
        throw new OperationError(`DIKAST_REJECTED_${reply.code.toUpperCase().replaceAll("-", "_")}`, reply.reason);
    } catch (error) {
      signal.throwIfAborted();
      if (!patience.aborted) throw error;
    }
  }
  throw new OperationError("DIKAST_NO_SAGE", "no sage answers this host; try again in a moment");
}

/** @throws OperationError; the signal's reason */
export async function present(
  node: ServiceNode,
  message: SignedMessage,
  { signal, onNews }: OperationHooks,
): Promise<GuestOperations["present"]["reply"]> {
  const hooks = {
    ...(signal === undefined ? {} : { signal }),
    onNews: (reply: ParticipantReply) => void (reply.type === "sent" && onNews?.(reply)),
  };
  const command = { type: "present", message };
  const reply = await askMachine(node, command, hooks);
  if (reply.type === "submitted" || reply.type === "asked" || reply.type === "disputed" || reply.type === "sent")
    return reply;
  throw new OperationError("DIKAST_FAILURE", `the node answered ${reply.type}`);
}

/** The files of a guest's own submission, as far as they are here. @throws OperationError */
export async function sourceFor(
  node: ServiceNode,
  guest: NodeId,
  request: Fields,
): Promise<ReturnType<typeof toldSource>> {
  const id: Hash = submissionIn(request);
  const { live, outbox } = node.state;
  const waiting = outbox.get(id);
  const submitter = waiting?.message.signer ?? live?.ledger.submissions.get(id)?.submitter;
  if (submitter !== guest) throw new OperationError("DIKAST_NOT_YOURS", "only its submitter reads a source here");
  if (waiting !== undefined) return toldSource(sourceFilesOf(waiting.submission));
  const { storedSource } = await import("../../archive/index.ts");
  return toldSource(node.archived && (await storedSource(node.archived.store, id)));
}
