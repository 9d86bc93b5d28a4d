/** Error responses of the servers that browsers open. A navigation gets a page, and a script gets JSON. */
import { randomBytes } from "node:crypto";
import type { ServerResponse } from "node:http";
import { escapeHtml } from "../../../protocol/model/index.ts";
import { ApiError, errorBody } from "../../api/client/index.ts";
import { pageHeaders } from "../http/headers.ts";
import { send, sendError } from "../http/responses.ts";
import { HTML_TYPE } from "./page-html.ts";

const TITLES: Readonly<Record<string, string>> = {
  DIKAST_FOREIGN_HOST: "This address is not accepted",
  DIKAST_FOREIGN_ORIGIN: "This link cannot be opened from another site",
  DIKAST_PRIVATE_PAGE: "This page is private",
  DIKAST_UNKNOWN_BROWSER: "This browser is not signed in",
  DIKAST_NOT_FOUND: "Not found",
  DIKAST_GUEST_PACE: "Too many requests",
};

export const NOTICE_STYLE =
  "body{max-width:36rem;margin:15vh auto;padding:0 1rem;font:1.1rem/1.5 system-ui,sans-serif}";

export function sendErrorOrPage(response: ServerResponse, error: unknown): void {
  const { method, headers: sent } = response.req;
  if (response.headersSent || method !== "GET" || sent.accept?.includes("text/html") !== true)
    return sendError(response, error);
  sendErrorPage(response, error);
}

export function sendErrorPage(response: ServerResponse, error: unknown): void {
  const { code, message } = errorBody(error);
  const { status = 500, headers = {} } = error instanceof ApiError ? error : {};
  const title = TITLES[code] ?? "This page cannot be shown";
  const nonce = randomBytes(16).toString("base64url");
  const sentence = escapeHtml(message.charAt(0).toUpperCase() + message.slice(1)).replaceAll(
    /`([^`]+)`/g,
    "<code>$1</code>",
  );
  const html = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title} · dikast</title>
<style nonce="${nonce}">${NOTICE_STYLE}</style>
<main><h1>${title}</h1><p>${sentence}.</p><p><small>${escapeHtml(code)}</small></p></main>
</html>
`;
  send(response, status, HTML_TYPE, html, { ...pageHeaders(nonce), ...headers });
}
