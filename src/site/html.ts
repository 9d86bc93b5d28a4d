/** The site's HTML documents. All addresses are relative, so the site works under any path. */
import { createHash } from "node:crypto";
import { escapeHtml } from "../../protocol/model/index.ts";
import { pageHeaders } from "../servers/http/index.ts";
import type { ClientFiles } from "../servers/page/index.ts";
import type { DataName, SiteIndex, SiteKind } from "./format.ts";

/** The editor needs one for its styles. A static file cannot keep it secret, and scripts do not depend on it. */
const NONCE = "static";

/** Browsers load no modules from a folder, so the page would stay blank without a word. */
const FROM_DISK = `if(location.protocol=="file:")document.getElementById("page").textContent="This website needs a web server. Upload this folder to one, or run 'python3 -m http.server' in it."`;

export function indexHtml(files: ClientFiles, index: SiteIndex): string {
  return html(files, "dikast", "", `data-site="list" data-contests="${escapeHtml(JSON.stringify(index))}"`);
}

export function contestHtml(files: ClientFiles, name: string, kind: SiteKind, data: DataName): string {
  return html(files, name, "../", `data-site="${kind}" data-file="${data}"`);
}

/** Static hosts do not list folders. */
export function licensesHtml(names: readonly string[]): string {
  const items = names.map((name) => `<li><a href="${escapeHtml(name)}">${escapeHtml(name)}</a></li>`);
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Software licences</title>
<h1>Software licences</h1>
<p>These cover the software of this website, and not its problems or solutions. <a href="README.txt">README.txt</a> explains each file.</p>
<ul>
${items.join("\n")}
</ul>
</html>
`;
}

function html({ script, imports, styles }: ClientFiles, title: string, root: string, attributes: string): string {
  const hash = createHash("sha256").update(FROM_DISK).digest("base64");
  const policy = (pageHeaders(NONCE)["content-security-policy"] ?? "")
    .replace("script-src ", `script-src 'sha256-${hash}' `)
    // Only a header can set this one.
    .replace(/frame-ancestors [^;]*; /, "");
  return `<!doctype html>
<html lang="en" ${attributes}>
<head>
<meta charset="utf-8">
<meta http-equiv="content-security-policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeHtml(title)}</title>
${styles.map((style) => `<link rel="stylesheet" href="${root}assets/${style}">\n`).join("")}${imports.map((file) => `<link rel="modulepreload" href="${root}assets/${file}">\n`).join("")}<script type="module" src="${root}assets/${script}" nonce="${NONCE}"></script>
</head>
<body>
<div id="page"></div>
<script>${FROM_DISK}</script>
<noscript>This page needs JavaScript.</noscript>
</body>
</html>
`;
}
