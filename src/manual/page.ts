/** A page of the manual: its Markdown, its sections and its links. */
import path from "node:path/posix";

export interface Section {
  readonly heading: string;
  readonly level: number;
  /** As Git hosts name it, so that the same links work there. */
  readonly anchor: string;
  /** The heading's line, from 0. */
  readonly line: number;
  /** The Markdown up to the next heading of any level. */
  readonly body: string;
}

export interface Page {
  /** Such as `docs/guides/networking.md`. */
  readonly file: string;
  readonly title: string;
  readonly markdown: string;
  readonly sections: readonly Section[];
}

/** Code is matched too, so that what looks like a link inside it is left alone. */
const CODE_OR_LINK = /^ *```[\s\S]*?^ *```|`[^`\n]*`|(!?)\[([^\][]*)\]\(([^)\s]+)\)/gm;

export function parsePage(file: string, source: string): Page {
  const markdown = source.replaceAll("\r\n", "\n").replaceAll(/^<!--[\s\S]*?-->\n/gm, "");
  const lines = markdown.split("\n");

  const headings: Omit<Section, "body">[] = [];
  const uses = new Map<string, number>();
  let isCode = false;
  for (const [line, text] of lines.entries()) {
    if (text.trimStart().startsWith("```")) isCode = !isCode;
    const [, marks, heading] = /^(#{1,6}) (.+)$/.exec(text) ?? [];
    if (isCode || marks === undefined || heading === undefined) continue;
    const name = anchorOf(heading);
    const earlier = uses.get(name) ?? 0;
    uses.set(name, earlier + 1);
    headings.push({
      heading: plainText(heading),
      level: marks.length,
      anchor: earlier === 0 ? name : `${name}-${earlier}`,
      line,
    });
  }

  const sections = headings.map((heading, index) => ({
    ...heading,
    body: lines.slice(heading.line + 1, headings[index + 1]?.line).join("\n"),
  }));
  return { file, title: sections[0]?.heading ?? file, markdown, sections };
}

function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, "")
    .replaceAll(" ", "-");
}

/** The Markdown of a section with its subsections. Undefined if the page has no such section. */
export function sectionText({ markdown, sections }: Page, anchor: string): string | undefined {
  const section = sections.find((candidate) => candidate.anchor === anchor);
  if (section === undefined) return undefined;
  const next = sections.find(({ line, level }) => line > section.line && level <= section.level);
  return markdown.split("\n").slice(section.line, next?.line).join("\n");
}

export function replaceLinks(
  markdown: string,
  replace: (text: string, href: string, isPicture: boolean) => string,
): string {
  return markdown.replaceAll(CODE_OR_LINK, (match, mark: string, text: string, href: string | undefined) =>
    href === undefined ? match : replace(text, href, mark === "!"),
  );
}

export function plainText(markdown: string): string {
  return replaceLinks(markdown, (text) => text)
    .replaceAll(/^ *```.*$|<br>/gm, " ")
    .replaceAll(/`|\*\*|\\(?=[<>*|])/g, "")
    .replaceAll(/\s+/g, " ")
    .trim();
}

/** Where a link on the page `from` leads. Undefined if it leads to the web. */
export function targetOf(from: string, href: string): { readonly file: string; readonly anchor?: string } | undefined {
  if (/^\w+:/.test(href)) return undefined;
  const [relative = "", anchor] = href.split("#");
  const file = relative === "" ? from : path.join(path.dirname(from), relative);
  return anchor === undefined ? { file } : { file, anchor };
}

export function htmlPathOf(file: string): string {
  return file.replace(/\.md$/, ".html");
}
