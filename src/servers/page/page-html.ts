/** The page's only HTML document, and the media types of the files that it loads. */
import path from "node:path/posix";
import type { ClientFiles } from "./client-build.ts";
import { STARTUP_SCRIPT } from "../http/startup-script.ts";

const TYPES: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".gif": "image/gif",
  ".ico": "image/x-icon",
  ".jpeg": "image/jpeg",
  ".jpg": "image/jpeg",
  ".js": "text/javascript; charset=utf-8",
  ".pdf": "application/pdf",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".webp": "image/webp",
  ".woff2": "font/woff2",
};

export const HTML_TYPE = "text/html; charset=utf-8";

/** Files of any other type are saved and not displayed. */
export function typeOf(file: string): string {
  return TYPES[path.extname(file).toLowerCase()] ?? "application/octet-stream";
}

/**
 * Preloads the modules of the view at `pathname`. The editor finds the nonce for its styles with
 * `document.querySelector("script").nonce`. `base` is the page's sub-path, and `contest` the id of a guest's contest.
 * Neither needs escaping.
 */
export function pageHtml(
  files: ClientFiles,
  nonce: string,
  pathname = "/",
  isForGuests = false,
  base = "",
  contest = "",
): string {
  const { script, imports, styles, views = {} } = files;
  const [, first] = pathname.split("/");
  const view = first === "" || first === "problems" ? "problem" : (first ?? "");
  const wanted = [view, ...(isForGuests ? ["guest"] : [])];
  const early = new Set([
    ...imports,
    ...wanted.flatMap((each) => (Object.hasOwn(views, each) ? (views[each] ?? []) : [])),
  ]);
  return `<!doctype html>
<html lang="en"${isForGuests ? " data-guest" : ""}${base === "" ? "" : ` data-base="${base}"`}${contest === "" ? "" : ` data-contest="${contest}"`}>
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>dikast</title>
<script nonce="${nonce}">${STARTUP_SCRIPT}</script>
${styles.map((style) => `<link rel="stylesheet" href="${base}/assets/${style}">\n`).join("")}${Array.from(early, (file) => `<link rel="modulepreload" href="${base}/assets/${file}">\n`).join("")}<script type="module" src="${base}/assets/${script}" nonce="${nonce}"></script>
</head>
<body>
<div id="page"></div>
<noscript>This page needs JavaScript. You can also use the command line: dikast --help</noscript>
</body>
</html>
`;
}
