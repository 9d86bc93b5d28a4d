/** How a received message finds its handler, and what is checked before it does (protocol.md §1). */
import {
  type BodyOf,
  decodeBody,
  type MessageKind,
  MESSAGES,
  type NodeId,
  type SignedMessage,
  SUBMISSION_KIND,
  type Validity,
  type Verifier,
  verifyMessage,
} from "../protocol/model/index.ts";
import { verifySubmission } from "../protocol/model/submission-header.ts";
import type { Machine } from "./state.ts";

export type { Validity } from "../protocol/model/index.ts";

export const ACCEPT: Validity = { outcome: "accept", code: "ok" };

export function ignore(code: string): Validity {
  return { outcome: "ignore", code };
}

export function reject(code: string): Validity {
  return { outcome: "reject", code };
}

/**
 * Handles the items of a message one by one. It is rejected if any item is, and otherwise accepted if any item is.
 */
export function handleEach<T>(items: readonly T[], handle: (item: T) => Validity): Validity {
  const validities = items.map((item) => handle(item));
  const firstWith = (wanted: Validity["outcome"]): Validity | undefined =>
    validities.find(({ outcome }) => outcome === wanted);
  return firstWith("reject") ?? firstWith("accept") ?? validities[0] ?? ACCEPT;
}

export interface Route {
  readonly bytesMax: number;
  /** `isCovered`: the message is part of a batch of the same signer, whose signature has been checked. */
  readonly receive: (m: Machine, from: NodeId, message: SignedMessage, isCovered?: boolean) => Validity;
}

export interface RouteOf<T> {
  /** The signatures inside authenticate it, so the outer one is not checked. */
  readonly selfCertifying?: boolean;
  /** Its signature recurs inside other messages, and is checked only once. */
  readonly isQuoted?: boolean;
  /** Cheap checks that run before the signature check, such as for duplicates or another recipient. */
  readonly screen?: (m: Machine, body: T, signer: NodeId, from: NodeId) => Validity | undefined;
  /** The signature is valid. The handler must check the signer's right to send it. */
  readonly handle: (m: Machine, body: T, signer: NodeId, from: NodeId, message: SignedMessage) => Validity;
}

/** A verifier for recurring signatures. It caches valid ones once the contest is known. */
export function cachingVerifierOf(m: Machine): Verifier {
  return m.live?.rules.verifier ?? m.config.verifier;
}

/** The shape and size limit come from `protocol/model/messages/table.ts`. */
export function route<Kind extends MessageKind>(kind: Kind, definition: RouteOf<BodyOf<Kind>>): Route {
  const { screen, handle, selfCertifying = false, isQuoted = false } = definition;
  const verify = kind === SUBMISSION_KIND ? verifySubmission : verifyMessage;
  return {
    bytesMax: MESSAGES[kind].bytesMax,
    receive(m, from, message, isCovered = false) {
      const { signer } = message;
      const body = decodeBody(kind, message.body);
      if (body === undefined) return reject("malformed");
      const screened = screen?.(m, body, signer, from);
      if (screened !== undefined) return screened;
      // This node has just signed the messages that it sends to itself.
      const isTrusted = selfCertifying || isCovered || (signer === m.self && from === m.self);
      const verifier = isQuoted ? cachingVerifierOf(m) : m.config.verifier;
      if (!isTrusted && !verify(verifier, m.contest, message)) return reject("forged");
      return handle(m, body, signer, from, message);
    },
  };
}
