/** Reads from the table of messages where a message waits, and what it replaces. */
import { memo, type NodeId, priorityOf, type SignedMessage } from "../../protocol/model/index.ts";
import { carriesSources, sourcesIn, subjectOf } from "../../protocol/model/messages/table.ts";
import type { Lane } from "./lanes.ts";

/** A longer message waits for its turn even if its kind is urgent. */
const URGENT_BYTES_MAX = 2048;
/** Nearly all programs are shorter. They never wait behind a longer one. */
export const LARGE_BYTES = 16 * 1024;

export interface Place {
  readonly lane: Lane;
  readonly flow: string;
}

export function isUrgent({ kind, body }: SignedMessage): boolean {
  return priorityOf(kind) === "urgent" && !carriesSources(kind) && body.length <= URGENT_BYTES_MAX;
}

/**
 * All copies of a submitter's large sources are one flow. So that submitter gets one share of the line, and the first
 * receiver has a whole copy early, instead of all receivers late.
 */
export function placeOf(message: SignedMessage, to: NodeId): Place {
  const { kind, body } = message;
  const priority = priorityOf(kind);
  if (priority === "urgent") return { lane: "normal", flow: `urgent/${to}` };
  if (priority === "bulk") return { lane: "bulk", flow: to };
  // In the peer's own flow, the problems' keys would wait behind it.
  if (kind === "roster" && isLarge(message)) return { lane: "normal", flow: kind };
  if (!carriesSources(kind)) return { lane: "normal", flow: to };
  const large = body.length < LARGE_BYTES ? undefined : sourcesIn(message).find(isLarge);
  return { lane: "sources", flow: large === undefined ? to : `large/${large.signer}` };
}

export function isLarge({ body }: SignedMessage): boolean {
  return body.length >= LARGE_BYTES;
}

/** Only one message with each key waits for a peer. */
export function keyOf(message: SignedMessage): string {
  return `${message.kind}/${message.signer}/${subjectOf(message) ?? identityOf(message)}`;
}

const identities = memo<SignedMessage, string>();

/** Signatures are deterministic, so a message that is signed again is recognized too. */
export function identityOf(message: SignedMessage): string {
  let identity = identities.get(message);
  if (identity === undefined) identities.set(message, (identity = String.fromCharCode(...message.signature)));
  return identity;
}
