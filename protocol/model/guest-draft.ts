/**
 * A guest's draft, as browsers and the organizer's host store it. It is encrypted for its author
 * and signed, so any browser can deliver it, and no one else can replace it. Only the organizers can read it too, if
 * it has a `sharedKey` or a `loginSecret`. It never enters the log.
 */
import { fromBase64 } from "./base64.ts";
import { bytes, decode, integer, list, literal, nodeId, optional, type ShapeOf, struct, text } from "./codec.ts";
import { countersignature } from "./messages/countersignature.ts";
import { decodeMessage, MESSAGE_BYTES_MAX, type SignedMessage } from "./signing.ts";
import { unlessMalformed } from "./decoding.ts";

export const GUEST_DRAFT_KIND = "guest-draft";
/** More browsers than anyone edits one draft in. Beyond it, a host keeps old versions as if they were in conflict. */
const WRITERS_MAX = 500;
/** The most that a host stores of one draft, in base64. It is also the size of one request. */
export const DRAFT_CHARACTERS_MAX = 1_000_000;
export const DRAFTS_AT_ONCE = 20;
/** Enough for the most readers that a sealed box can have. */
const SHARED_KEY_BYTES_MAX = 4_096;

/** The name of the copy that the organizer may read. It stops following the editor when the pupil's time is over. */
export function collectedName(contest: string, problem: string): string {
  return `dikast/collected/${contest}/${problem}`;
}

export const guestDraft = struct({
  name: text(300),
  /** A version vector: how many of each browser's edits this version includes. The latest writer is last. */
  edits: list(struct({ writer: text(16), count: integer(1, Number.MAX_SAFE_INTEGER) }), WRITERS_MAX),
  /** When it was typed. This only decides which of two conflicting versions the editor shows. */
  at: integer(0, Number.MAX_SAFE_INTEGER),
  box: bytes(MESSAGE_BYTES_MAX),
  /** Only in a draft that the contest collects: the key of `box`, encrypted for the organizers' machines. */
  sharedKey: optional(bytes(SHARED_KEY_BYTES_MAX)),
  /** After a reset: a {@link loginSecret}, encrypted for the organizers' machines, which pass it to a later login. */
  loginSecret: optional(bytes(SHARED_KEY_BYTES_MAX)),
  login: countersignature,
});
/**
 * What the keys of a reset login's drafts are derived from. It names the team, or Mallory could have a rival's secret
 * passed to her by copying it into a draft of her own.
 */
export const loginSecret = struct({ type: literal("drafts"), team: nodeId, secret: bytes(32, 32) });
export type GuestDraft = ShapeOf<typeof guestDraft>;
export type Edits = GuestDraft["edits"];

/** It does not check the signature. Undefined if the text is not a draft in base64. */
export function parseDraft(signed: string): { readonly message: SignedMessage; readonly body: GuestDraft } | undefined {
  return unlessMalformed(() => {
    const message = decodeMessage(fromBase64(signed));
    if (message?.kind !== GUEST_DRAFT_KIND) return undefined;
    const body = decode(guestDraft, message.body, MESSAGE_BYTES_MAX);
    return body && { message, body };
  });
}

/** Whether `later` is the same version as `earlier`, or was written on top of it. */
export function includesEdits(later: Edits, earlier: Edits): boolean {
  return earlier.every(({ writer, count }) => later.some((each) => each.writer === writer && each.count >= count));
}

/** The edits of a version that `writer` writes on top of all those in `earlier`. */
export function editsAfter(earlier: readonly Edits[], writer: string): Edits {
  const counts = new Map<string, number>();
  for (const each of earlier.flat()) counts.set(each.writer, Math.max(each.count, counts.get(each.writer) ?? 0));
  const own = { writer, count: (counts.get(writer) ?? 0) + 1 };
  counts.delete(writer);
  return [...Array.from(counts, ([other, count]) => ({ writer: other, count })), own].slice(-WRITERS_MAX);
}
