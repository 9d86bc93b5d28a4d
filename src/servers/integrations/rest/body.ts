/** Reads a request body: JSON, or a form as `curl --form` sends it. */
import type { IncomingMessage } from "node:http";
import { ANSWERS_REQUEST_BYTES_MAX, parseJson, readBody } from "../../http/request-body.ts";
import { httpError } from "../../http/responses.ts";
import type { ToolsBackend } from "../backend.ts";

/** A form's files are returned like those of a JSON body: `files: [{ filename, base64 }]`. @throws ApiError */
export async function bodyOf(request: IncomingMessage, bytesMax?: number): Promise<object> {
  const type = request.headers["content-type"] ?? "application/json";
  const bytes = await readBody(request, bytesMax);
  if (/^multipart\/form-data\b/i.test(type)) return await formOf(bytes, type);
  if (!/^application\/json\b/i.test(type))
    throw httpError(415, "the body must be application/json or multipart/form-data");
  const value = parseJson(bytes);
  if (typeof value !== "object" || value === null || Array.isArray(value))
    throw httpError(400, "the body must be a JSON object");
  return value;
}

async function formOf(bytes: Buffer, type: string): Promise<object> {
  const form = await new Response(new Uint8Array(bytes), { headers: { "content-type": type } }).formData().catch(() => {
    throw httpError(400, "the body is not a valid form");
  });
  const fields = [...form].filter(([, value]) => typeof value === "string");
  const files = [];
  for (const value of form.values())
    if (typeof value !== "string")
      files.push({ filename: value.name, base64: Buffer.from(await value.arrayBuffer()).toString("base64") });
  return { ...Object.fromEntries(fields), files };
}

/** Answers to an output-only problem are larger than anything else that a tool sends. */
export function bodyBytesMaxOf(backend: ToolsBackend): number | undefined {
  const takesAnswers = backend.contest()?.ledger.basis.manifest.problems.some(({ outputOnly }) => outputOnly);
  return takesAnswers === true ? ANSWERS_REQUEST_BYTES_MAX : undefined;
}
