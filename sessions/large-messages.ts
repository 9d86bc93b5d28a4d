/**
 * The answers to an output-only problem can take seconds to send, and the protocol repeats messages after fractions of
 * a second. Repeating them that often would fill the link, so that even heartbeats no longer get through.
 */
import { type NodeId, type SignedMessage, toHex } from "../protocol/model/index.ts";
import type { Machine } from "./state.ts";

/** As large as the usual limit for a program. */
const LARGE_BYTES = 128 * 1024;
/** 20 Mbit/s. On a slower link, the pauses grow with each repetition. */
const BYTES_PER_MS = 2500;
const DOUBLINGS_MAX = 4;
const REMEMBERED_MAX = 256;
const CARRIES_ANSWERS: ReadonlySet<string> = new Set(["submission", "submissions", "append", "ask"]);

/** How long one copy is expected to take. 0 for ordinary messages. */
export function transferMs({ manifest }: Machine, { kind, body }: SignedMessage): number {
  if (body.length <= LARGE_BYTES || !CARRIES_ANSWERS.has(kind)) return 0;
  return manifest?.problems.some(({ outputOnly }) => outputOnly) === true ? Math.ceil(body.length / BYTES_PER_MS) : 0;
}

/** True if the same message may still be on its way to this node. Otherwise it is noted as sent. */
export function isStillOnItsWay(m: Machine, to: NodeId, message: SignedMessage): boolean {
  const takesMs = transferMs(m, message);
  if (takesMs === 0) return false;
  const name = `${to}/${message.body.length}/${toHex(message.signature)}`;
  const { arrivesAt = 0, copies = 0 } = m.largeMessages.get(name) ?? {};
  if (m.now < arrivesAt) return true;
  // It shares the link with those that are under way.
  const others = [...m.largeMessages.values()].filter((each) => m.now < each.arrivesAt).length;
  const [oldest] = m.largeMessages.keys();
  if (m.largeMessages.size >= REMEMBERED_MAX && oldest !== undefined) m.largeMessages.delete(oldest);
  const waitMs = takesMs * (2 + Math.min(others, 4)) * 2 ** Math.min(copies, DOUBLINGS_MAX);
  m.largeMessages.set(name, { arrivesAt: m.now + waitMs, copies: copies + 1 });
  return false;
}

/** The clock has stepped, so the expected times of arrival mean nothing. */
export function forgetLargeMessages(m: Machine): void {
  m.largeMessages.clear();
}
