/** `GET /files/PROBLEM/PATH`: images, PDFs and attachments of an open problem. */
import type { ServerResponse } from "node:http";
import { decoded, notFound } from "../http/responses.ts";
import type { PageBackend } from "./backend.ts";
import { fileHeaders } from "../http/guard.ts";
import { typeOf } from "./page-html.ts";

export async function sendFile(
  backend: Pick<PageBackend, "file">,
  place: string,
  response: ServerResponse,
): Promise<void> {
  const [problem = "", ...rest] = place.split("/").map(decoded);
  const file = await backend.file(problem, rest.join("/"));
  if (file === undefined) throw notFound();
  const type = typeOf(file.path);
  response.writeHead(200, {
    ...fileHeaders(type),
    "content-type": type,
    "content-length": file.bytes.length,
    "cache-control": "no-cache",
  });
  response.end(file.bytes);
}
