/** Lets checkers and liars see the messages inside a batch. */
import { decodeBody, type Effect, type SignedMessage } from "../../protocol/model/index.ts";
import { messageOf } from "../../protocol/model/messages/batch.ts";
import type { Interceptor } from "../world/machine.ts";

/** Empty unless the message is a batch. */
export function partsOf({ kind, body, signer }: SignedMessage): readonly SignedMessage[] {
  const batch = kind === "batch" ? decodeBody("batch", body) : undefined;
  return batch?.parts.map((part) => messageOf(part, signer)) ?? [];
}

function sendsBatch(effect: Effect): effect is Extract<Effect, { readonly type: "send" }> {
  return effect.type === "send" && effect.message.kind === "batch";
}

export function withBatchesUnpacked(effects: readonly Effect[]): readonly Effect[] {
  if (!effects.some(sendsBatch)) return effects;
  return effects.flatMap((effect): readonly Effect[] =>
    sendsBatch(effect) ? partsOf(effect.message).map((message) => ({ ...effect, message })) : [effect],
  );
}

/** A liar drops a whole batch if it would drop any part of it. */
export function readingBatches(liar: Interceptor): Interceptor {
  const { inbound } = liar;
  if (inbound === undefined) return liar;
  return {
    ...liar,
    inbound: (event) =>
      event.type === "message-received" &&
      partsOf(event.message).some((message) => inbound({ ...event, message }) === undefined)
        ? undefined
        : inbound(event),
  };
}
