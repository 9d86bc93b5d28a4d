/** What a script sends: JSON, or a form as `curl --form` makes it. */
import type { IncomingMessage } from "node:http";
import { type GivenFile } from "../../../model/index.ts";
import { bodyBytes } from "../../http/index.ts";
import { ToolsError } from "../answers.ts";

/** A submission of 1 MiB in base64 and its envelope. */
export const BODY_BYTES_MAX = 2 * 1024 * 1024;
const FILES_MAX = 64;

export interface SentBody {
  readonly fields: Readonly<Record<string, unknown>>;
  readonly files: readonly GivenFile[];
}

/** @throws ToolsError */
export async function bodyOf(request: IncomingMessage): Promise<SentBody> {
  const type = request.headers["content-type"] ?? "application/json";
  const bytes = await bytesOf(request);
  if (/^multipart\/form-data\b/i.test(type)) return await formOf(bytes, type);
  if (!/^application\/json\b/i.test(type))
    throw new ToolsError(415, "the body is neither application/json nor multipart/form-data");
  return jsonOf(bytes);
}

async function bytesOf(request: IncomingMessage): Promise<Buffer> {
  const bytes = await bodyBytes(request, BODY_BYTES_MAX).catch(() => {
    throw new ToolsError(400, "the connection ended within the request");
  });
  if (bytes === undefined) throw new ToolsError(413, `the request is larger than ${BODY_BYTES_MAX / 2 ** 20} MiB`);
  return bytes;
}

function jsonOf(bytes: Buffer): SentBody {
  let value: unknown;
  try {
    value = JSON.parse(bytes.toString("utf8"));
  } catch {
    throw new ToolsError(400, "the body is no JSON");
  }
  if (typeof value !== "object" || value === null || Array.isArray(value))
    throw new ToolsError(400, "the body is no JSON object");
  const { files = [], ...fields } = value as Readonly<Record<string, unknown>>;
  if (!Array.isArray(files) || files.length > FILES_MAX) throw new ToolsError(400, "`files` is no list of files");
  return { fields, files: files.map(fileIn) };
}

function fileIn(value: unknown): GivenFile {
  const { filename, text, base64 } = (value ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof filename !== "string" || filename.length > 255) throw new ToolsError(400, "a file lacks its `filename`");
  if (typeof text === "string") return { filename, source: new TextEncoder().encode(text) };
  if (typeof base64 === "string") return { filename, source: new Uint8Array(Buffer.from(base64, "base64")) };
  throw new ToolsError(400, `"${filename}" has neither \`text\` nor \`base64\``);
}

async function formOf(bytes: Buffer, type: string): Promise<SentBody> {
  const form = await new Response(new Uint8Array(bytes), { headers: { "content-type": type } })
    .formData()
    .catch(() => undefined);
  if (form === undefined) throw new ToolsError(400, "the body is no form");
  const fields: Record<string, unknown> = {};
  const files: GivenFile[] = [];
  for (const [name, value] of form) {
    if (typeof value === "string") fields[name] = value;
    else if (files.length < FILES_MAX)
      files.push({ filename: value.name, source: new Uint8Array(await value.arrayBuffer()) });
  }
  return { fields, files };
}
