/** What contestants want on paper: it comes as a question to the organizers, and is answered when it lies ready. */
import { readableQuestionsOf, submissionOf } from "../../../sessions/index.ts";
import {
  decodePrintRequest,
  PRINTED_CHARACTERS_MAX,
  encodePrintRequest,
  type PrintRequest,
} from "../../contest/index.ts";
import { type Hash, parseHash } from "../../model/index.ts";
import { type Fields, malformed, OperationError, submitRequest } from "../answers.ts";
import type { ServiceNode } from "./node-info.ts";
import type { PrintView } from "../operations/organizing.ts";
import { placeOf } from "./machines.ts";

export function printsOf(node: ServiceNode): readonly PrintView[] {
  return readableQuestionsOf(node.state).flatMap(({ id, asker, displayName, at, text, answers }) => {
    const request = text === null ? undefined : decodePrintRequest(text);
    if (request === undefined) return [];
    return [
      {
        id,
        team: asker,
        displayName,
        place: placeOf(node, asker),
        at,
        title: request.title,
        isPrinted: answers.length > 0,
      },
    ];
  });
}

/** A contestant's wish; checked, because it may come from outside. @throws OperationError */
export function printRequestIn({ title, text, submission }: Fields): PrintRequest {
  if (typeof title !== "string" || !title.isWellFormed()) throw malformed("`title` is missing");
  if (typeof submission === "string") {
    const id = parseHash(submission);
    if (id === undefined) throw malformed("`submission` is not a submission's id (64 hex digits)");
    return { title, submission: id };
  }
  if (typeof text !== "string" || !text.isWellFormed() || text.trim() === "") throw malformed("`text` is missing");
  if (text.length > PRINTED_CHARACTERS_MAX) {
    const reason = `the text has ${text.length} characters; at most ${PRINTED_CHARACTERS_MAX} can be sent. A submission of any length can be printed`;
    throw new OperationError("DIKAST_TOO_LONG", reason);
  }
  return { title, text };
}

export async function askForPrint(node: ServiceNode, request: PrintRequest): Promise<Hash> {
  if ("submission" in request && submissionOf(node.state, request.submission)?.submitter !== node.id)
    throw new OperationError("DIKAST_NOT_YOURS", "only an own submission is printed");
  return await submitRequest(node, { type: "ask", problem: null, text: encodePrintRequest(request) });
}

/** Sources are gathered while the contest runs: one that was handed in a moment ago may take a few seconds. @throws OperationError */
export async function pagesOf(
  node: ServiceNode,
  id: Hash,
): Promise<readonly { readonly filename: string; readonly text: string }[]> {
  const question = readableQuestionsOf(node.state).find((each) => each.id === id);
  const request = question?.text == null ? undefined : decodePrintRequest(question.text);
  if (question === undefined || request === undefined)
    throw new OperationError("DIKAST_NOT_FOUND", "there is no such wish to print");
  if ("text" in request) return [{ filename: request.title, text: request.text }];
  // Participants get paper with their own source only.
  if (submissionOf(node.state, request.submission)?.submitter !== question.asker)
    throw new OperationError("DIKAST_NOT_YOURS", "this submission is not the asker's own");
  const { storedSource } = await import("../../archive/index.ts");
  const files = node.archived && (await storedSource(node.archived.store, request.submission));
  if (files === undefined)
    throw new OperationError("DIKAST_NO_SOURCE", "its source has not come to this machine yet; try again in a moment");
  return files.map(({ filename, source }) => ({ filename, text: new TextDecoder().decode(source) }));
}

export async function printed(node: ServiceNode, id: Hash, by: string): Promise<void> {
  const text = by === "" ? "Printed." : `Printed (${by}).`;
  await submitRequest(node, {
    type: "order",
    wish: { type: "answer", question: id, toAll: false, quote: false, text },
  });
}
