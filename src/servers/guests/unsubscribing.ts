/**
 * The page behind the link in an announcement. Its button and a mail program's (RFC 8058) both POST to it.
 *
 * An announcement is a mail to the contestants, and `token` identifies its recipient. A GET only shows the button.
 */
import { randomBytes } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { escapeHtml } from "../../../protocol/model/index.ts";
import { pageHeaders } from "../http/headers.ts";
import { methodNotAllowed, notFound, send } from "../http/responses.ts";
import { NOTICE_STYLE } from "../page/error-page.ts";
import { HTML_TYPE } from "../page/page-html.ts";
import type { ContestService } from "./contests.ts";

export async function answerUnsubscribing(
  service: ContestService | undefined,
  token: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (!["GET", "HEAD", "POST"].includes(request.method ?? "")) throw methodNotAllowed("GET, HEAD, POST");
  const page = await service?.declineAnnouncements?.(token, request.method === "POST");
  if (page === undefined) throw notFound("this link is incomplete, or its contest is not open on this machine");

  const nonce = randomBytes(16).toString("base64url");
  const form =
    page.button === undefined ? "" : `<form method="post"><button>${escapeHtml(page.button)}</button></form>`;
  const html = `<!doctype html>
<html lang="${escapeHtml(page.language)}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeHtml(page.text)}</title>
<style nonce="${nonce}">${NOTICE_STYLE}button{font:inherit;padding:.5rem 1rem}</style>
<main><p>${escapeHtml(page.text)}</p>${form}</main>
</html>
`;
  const policy = `default-src 'none'; style-src 'nonce-${nonce}'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'`;
  send(response, 200, HTML_TYPE, html, { ...pageHeaders(nonce), "content-security-policy": policy });
}
