/**
 * `GET /manual/…`: the manual's pages, pictures and search. It is the same on every machine, and knows no contest.
 * `/manual/?role=organizer&screen=people` redirects to the part for that screen.
 */
import type { ServerResponse } from "node:http";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { whenRejected } from "../../../system/errors/index.ts";
import type { Audience, Manual, Page } from "../../manual/index.ts";
import { fileHeaders, MANUAL_HEADERS } from "../http/headers.ts";
import { acceptsGzip, notFound, send } from "../http/responses.ts";
import { HTML_TYPE, typeOf } from "./page-html.ts";

/** Nothing is read until someone asks for it, and then only once. */
const manuals = new Map<Audience, Promise<Manual>>();
const rendered = new WeakMap<Page, Promise<string>>();

/** `name` is the path below `/manual/`. @throws ApiError */
export async function sendManual(audience: Audience, name: string, response: ServerResponse): Promise<void> {
  const { htmlPathOf, loadManual, pageHtml, partFor, readPicture, searchHtml, STYLE } = await import(
    "../../manual/index.ts"
  );
  const loading = manuals.get(audience) ?? loadManual(audience);
  if (!manuals.has(audience)) whenRejected(loading, () => manuals.delete(audience));
  manuals.set(audience, loading);
  const manual = await loading;
  const query = new URLSearchParams(/\?(.*)/.exec(response.req.url ?? "")?.[1]);

  if (name === "") {
    const role = audience === "contestants" ? "contestant" : (query.get("role") ?? "first-page");
    const [file = "", anchor] = partFor(role, query.get("screen") ?? "").split("#");
    const location = htmlPathOf(file) + (anchor === undefined ? "" : `#${anchor}`);
    return void response.writeHead(302, { ...MANUAL_HEADERS, "cache-control": "no-store", location }).end();
  }
  if (name === "style.css") return await sendText(response, typeOf(name), STYLE);
  if (name === "search.html") return await sendText(response, HTML_TYPE, searchHtml(manual, query.get("q") ?? ""));

  const page = name.endsWith(".html") ? manual.pages.get(name.replace(/\.html$/, ".md")) : undefined;
  if (page !== undefined) {
    const html = rendered.get(page) ?? pageHtml(manual, page);
    rendered.set(page, html);
    return await sendText(response, HTML_TYPE, await html);
  }

  const picture = await readPicture(manual, name);
  if (picture === undefined) throw notFound("the manual has no such page");
  send(response, 200, typeOf(name), picture, {
    ...fileHeaders(typeOf(name)),
    "cache-control": "private, max-age=3600",
  });
}

async function sendText(response: ServerResponse, type: string, text: string): Promise<void> {
  if (!acceptsGzip(response)) return send(response, 200, type, text, MANUAL_HEADERS);
  send(response, 200, type, await promisify(gzip)(text), { ...MANUAL_HEADERS, "content-encoding": "gzip" });
}
