/** The page's one HTML document, and the types of what it loads. */
import path from "node:path/posix";
import type { ClientFiles } from "./client-build.ts";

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

/** What is none of these is saved, not shown. */
export function typeOf(file: string): string {
  return TYPES[path.extname(file).toLowerCase()] ?? "application/octet-stream";
}

/** `isGuests`: for `web/guest`, which asks a host. `place`: the address's path. What its view loads is on its way before the page's own script has run. The editor finds the nonce at the script: `document.querySelector("script").nonce`. */
export function pageHtml(files: ClientFiles, nonce: string, place = "/", isGuests = false): string {
  const { script, imports, styles, views = {} } = files;
  const [, first] = place.split("/");
  const view = first === "" || first === "problems" ? "problem" : (first ?? "");
  const wanted = [view, ...(isGuests ? ["guest"] : [])];
  const early = new Set([
    ...imports,
    ...wanted.flatMap((each) => (Object.hasOwn(views, each) ? (views[each] ?? []) : [])),
  ]);
  return `<!doctype html>
<html lang="en"${isGuests ? " data-guest" : ""}>
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>dikast</title>
${styles.map((style) => `<link rel="stylesheet" href="/assets/${style}">\n`).join("")}${Array.from(early, (file) => `<link rel="modulepreload" href="/assets/${file}">\n`).join("")}<script type="module" src="/assets/${script}" nonce="${nonce}"></script>
</head>
<body>
<div id="page"></div>
<noscript>This page needs JavaScript. The commands do not: dikast --help</noscript>
</body>
</html>
`;
}
