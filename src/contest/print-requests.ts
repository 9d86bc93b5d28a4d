/**
 * What a contestant wants on paper, as a question to the organizers: sealed like any other, logged, and kept until it is answered. Machines
 * that know nothing of it show the words, and a person can do what they say.
 */
import type { Hash } from "../model/index.ts";

export type PrintRequest =
  /** The files of an own submission, which the organizers have. */
  { readonly title: string; readonly submission: Hash } | { readonly title: string; readonly text: string };

const MARK = "[print] ";
const SUBMISSION = "submission ";
const TITLE_CHARACTERS_MAX = 100;
/** A letter has 4,000, with this one's head. */
export const PRINTED_CHARACTERS_MAX = 3_800;
/** `parseHash` would bring the whole model into the contestants' page. */
const HASH = /^[\da-f]{64}$/;

export function encodePrintRequest(request: PrintRequest): string {
  const title = request.title.replaceAll(/\s+/g, " ").trim().slice(0, TITLE_CHARACTERS_MAX).toWellFormed();
  return `${MARK}${title}\n${"text" in request ? request.text : SUBMISSION + request.submission}`;
}

/** Undefined: an ordinary question. */
export function decodePrintRequest(letter: string): PrintRequest | undefined {
  if (!letter.startsWith(MARK)) return undefined;
  const end = letter.indexOf("\n");
  const title = letter.slice(MARK.length, end < 0 ? undefined : end);
  const text = end < 0 ? "" : letter.slice(end + 1);
  const submission = text.startsWith(SUBMISSION) ? text.slice(SUBMISSION.length) : "";
  return HASH.test(submission) ? { title, submission: submission as Hash } : { title, text };
}
