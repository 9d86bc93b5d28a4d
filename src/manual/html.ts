/** The manual as web pages. They need no script, and all links are relative, so they work below any path. */
import path from "node:path/posix";
import type { MarkdownIt } from "markdown-it";
import type { Manual } from "./manual.ts";
import { htmlPathOf, type Page, replaceLinks, targetOf } from "./page.ts";

export const STYLE = `:root { color-scheme: light dark; --line: #8885; --inset: #8882; --accent: #3b4fd8; }
@media (prefers-color-scheme: dark) { :root { --accent: #9dabff; } }
body { display: grid; grid-template-columns: 16rem minmax(0, 1fr); gap: 0 2.5rem; max-width: 72rem; margin: auto;
  padding: 0 1rem 3rem; font: 1rem/1.55 system-ui, sans-serif; }
header { grid-column: 1 / -1; display: flex; flex-wrap: wrap; gap: 0.5rem 2rem; align-items: center;
  justify-content: space-between; padding: 0.75rem 0; border-bottom: 1px solid var(--line); }
header > a { font-weight: 600; }
form { display: flex; flex: 0 1 28rem; gap: 0.5rem; min-width: 0; }
input { flex: 1; min-width: 0; }
input, button { padding: 0.35rem 0.7rem; font: inherit; }
a { color: var(--accent); }
main { grid-area: 2 / 2; overflow-wrap: break-word; }
nav { grid-area: 2 / 1; padding-top: 1.5rem; font-size: 0.9rem; }
nav a { display: block; padding: 0.2rem 0 0.2rem 1rem; text-decoration: none; }
nav [aria-current] { color: inherit; font-weight: 600; }
summary { padding: 0.25rem 0; cursor: pointer; font-weight: 600; }
h1, h2, h3 { line-height: 1.25; }
h2 { margin-top: 2rem; }
img { max-width: 100%; }
code { font: 0.9em ui-monospace, monospace; }
pre { overflow-x: auto; padding: 0.75rem; border-radius: 6px; background: var(--inset); }
table { display: block; overflow-x: auto; border-collapse: collapse; }
th, td { padding: 0.4rem 0.6rem; border: 1px solid var(--line); text-align: start; vertical-align: top; }
.matches p { margin: 0.2rem 0 1rem; }
@media (max-width: 50rem) { body { display: block; } }
@media print { body { display: block; } header, nav { display: none; } }
`;

export async function pageHtml(manual: Manual, page: Page): Promise<string> {
  // The terminal has no use for the parser.
  const { default: Parser } = await import("markdown-it");
  // The pages are our own, and use `<br>` in tables.
  const parser: MarkdownIt = new Parser({ html: true });
  const tokens = parser.parse(withWebLinks(manual, page), {});

  // A page has one section for each heading, in the same order.
  const headings = tokens.filter(({ type }) => type === "heading_open");
  for (const [index, token] of headings.entries()) token.attrSet("id", page.sections[index]?.anchor ?? "");
  return layout(manual, page.file, page.title, parser.renderer.render(tokens, parser.options, {}));
}

export function searchHtml(manual: Manual, query: string): string {
  const items = manual.search(query).map(({ page, section, excerpt }) => {
    const title = section.level === 1 ? page.title : `${page.title} › ${section.heading}`;
    return `<li><a href="${htmlPathOf(page.file)}#${section.anchor}">${escaped(title)}</a><p>${escaped(excerpt)}</p></li>`;
  });
  const matches =
    items.length === 0
      ? "<p>Nothing was found. Try other words, in English.</p>"
      : `<ol class="matches">${items.join("\n")}</ol>`;
  return layout(manual, "search.html", "Search", `<h1>Search</h1>\n${matches}`, query);
}

/** A link to something that this reader does not get, such as a source file, becomes plain text. */
function withWebLinks({ pages }: Manual, { file, markdown }: Page): string {
  return replaceLinks(markdown, (text, href, isPicture) => {
    const target = targetOf(file, href);
    if (isPicture || target === undefined) return `${isPicture ? "!" : ""}[${text}](${href})`;
    const sections = pages.get(target.file)?.sections ?? [];
    const exists = sections.some(({ anchor }) => target.anchor === undefined || anchor === target.anchor);
    return exists ? `[${text}](${href.replace(/\.md(?=#|$)/, ".html")})` : text;
  });
}

/** Puts the search form and the table of contents around `main`, which is HTML. `file` is the page's own path. */
function layout({ contents }: Manual, file: string, title: string, main: string, query = ""): string {
  const root = "../".repeat(file.split("/").length - 1) || "./";
  const chapters = contents.map((chapter) => {
    const links = chapter.pages.map((page) => {
      const current = page.file === file ? ' aria-current="page"' : "";
      return `<a href="${path.join(root, htmlPathOf(page.file))}"${current}>${escaped(page.title)}</a>`;
    });
    const isOpen = contents.length === 1 || chapter.pages.some((page) => page.file === file);
    return `<details${isOpen ? " open" : ""}><summary>${escaped(chapter.title)}</summary>${links.join("")}</details>`;
  });

  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(title)} · The dikast manual</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${root}style.css">
<header>
<a href="${root}">The dikast manual</a>
<form role="search" action="${root}search.html">
<input type="search" name="q" value="${escaped(query)}" aria-label="Search the manual" required><button>Search</button>
</form>
</header>
<main>
${main}
</main>
<nav aria-label="Contents">${chapters.join("\n")}</nav>
</html>
`;
}

function escaped(text: string): string {
  return text.replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
