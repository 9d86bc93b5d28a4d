/** Texts that only some may read, in a log that every node has. */
import { bytes, hash, literal, optional, type ShapeOf, struct, text, union } from "../codec.ts";

/** The maximum length of a question, an answer or an announcement, in UTF-16 units. */
export const LETTER_CHARACTERS_MAX = 4000;
/** A text of that length in UTF-8, sealed for every sage and one participant. */
export const SEALED_BYTES_MAX = 24 * 1024;

/** Public or encrypted text. The log is public, and a question may give away a solution. */
export const letter = union(
  struct({ type: literal("open"), text: text(LETTER_CHARACTERS_MAX) }),
  struct({ type: literal("sealed"), box: bytes(SEALED_BYTES_MAX) }),
);
export type Letter = ShapeOf<typeof letter>;

/** Since protocol 8, in place of a command's `reason`, which is then empty (`private-reason.ts`). */
export const privateReason = optional(struct({ hash, content: letter }));
