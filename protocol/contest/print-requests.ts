/**
 * A print request, sent as a question to the organizers: it is encrypted, logged and stored until it is answered, like
 * any other. Nodes that do not know print requests show the text, which a person can follow.
 */
import type { Hash, Manifest } from "../model/index.ts";
import { supports } from "../model/protocol-versions.ts";

export type PrintRequest =
  /** The files of one of the contestant's submissions, which the organizers already have. */
  { readonly title: string; readonly submission: Hash } | { readonly title: string; readonly text: string };

const MARK = "[print] ";
const SUBMISSION = "submission ";
const TITLE_CHARACTERS_MAX = 100;
/** A question holds 4,000 characters, including this request's header. */
export const PRINTED_CHARACTERS_MAX = 3_800;
/** `parseHash` would bring the whole model into the contestants' page. */
const HASH = /^[\da-f]{64}$/;

export function encodePrintRequest(request: PrintRequest): string {
  const title = request.title.replaceAll(/\s+/g, " ").trim().slice(0, TITLE_CHARACTERS_MAX).toWellFormed();
  return `${MARK}${title}\n${"text" in request ? request.text : SUBMISSION + request.submission}`;
}

/** Returns undefined for an ordinary question. */
export function decodePrintRequest(letter: string): PrintRequest | undefined {
  if (!letter.startsWith(MARK)) return undefined;
  const end = letter.indexOf("\n");
  const title = letter.slice(MARK.length, end < 0 ? undefined : end);
  const text = end < 0 ? "" : letter.slice(end + 1);
  const submission = text.startsWith(SUBMISSION) ? text.slice(SUBMISSION.length) : "";
  return HASH.test(submission) ? { title, submission: submission as Hash } : { title, text };
}

/** The field of a signed question that lets nodes which cannot read it count it as a printout. */
export function printFlagOf(manifest: Pick<Manifest, "protocol">, letter: string): { readonly print?: true } {
  return letter.startsWith(MARK) && supports(manifest, "printRequests") ? { print: true } : {};
}
