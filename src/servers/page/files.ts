/** `GET /files/PROBLEM/PATH`: images, PDFs and attachments of an open problem. */
import type { ServerResponse } from "node:http";
import { decoded, notFound, send } from "../http/responses.ts";
import type { PageBackend } from "./backend.ts";
import { fileHeaders } from "../http/headers.ts";
import { typeOf } from "./page-html.ts";

export async function sendFile(
  backend: Pick<PageBackend, "file">,
  pathname: string,
  response: ServerResponse,
): Promise<void> {
  const [problem = "", ...rest] = pathname.split("/").map(decoded);
  const file = await backend.file(problem, rest.join("/"));
  if (file === undefined) throw notFound();
  const type = typeOf(file.path);
  send(response, 200, type, file.bytes, { ...fileHeaders(type), "cache-control": "no-cache" });
}
