/**
 * HTML inside Markdown. Known tags are passed on to the sanitizer, and the Markdown between them is still read. Any
 * other tag stays text.
 */
import type { MarkdownIt } from "markdown-it";
import { isKnownTag } from "../sanitize.ts";

const TAG =
  /^<\/?([a-z][a-z0-9]{0,9})(?:\s+[a-z-]{1,20}(?:\s*=\s*(?:"[^"<>]*"|'[^'<>]*'|[^\s"'=<>`]{1,500}))?){0,12}\s*\/?>/i;
const BLOCK = /^<\/?(?:table|thead|tbody|tfoot|tr|td|th|caption|div|center|p|pre|[uod]l|li|d[td]|details|figure)\b/i;
/** Pandoc's `![map](map.png){width=50%}`. */
const ATTRIBUTES = /^\{([^{}]{1,200})\}/;

export function tags(markdown: MarkdownIt): void {
  markdown.inline.ruler.before("autolink", "tag", (state, silent) => {
    if (state.src[state.pos] !== "<") return false;
    const rest = state.src.slice(state.pos, state.posMax);
    const [tag, name = ""] = TAG.exec(rest) ?? [];
    if (tag === undefined || !isKnownTag(name.toLowerCase())) return false;
    if (!silent) state.push("html_inline", "", 0).content = tag;
    state.pos += tag.length;
    return true;
  });
  // The content of `<pre>` is not Markdown.
  markdown.block.ruler.before("paragraph", "pre", (state, startLine, endLine) => {
    const lineAt = (line: number): string => state.src.slice(state.bMarks[line], state.eMarks[line]);
    if (!/^ {0,3}<pre>/i.test(lineAt(startLine))) return false;
    let last = startLine;
    while (last < endLine - 1 && !/<\/pre>/i.test(lineAt(last))) last += 1;
    const text = state.getLines(startLine, last + 1, state.blkIndent, true);
    state.push("html_block", "", 0).content = text.replaceAll(/<(?!\/?(?:pre|code|b|i|sub|sup)>)/gi, "&lt;");
    state.line = last + 1;
    return true;
  });
  // An HTML table with empty lines spans several paragraphs, whose own tags would close its cells.
  markdown.core.ruler.push("html-blocks", ({ tokens }) => {
    for (const [index, { type, content }] of tokens.entries()) {
      if (type !== "inline" || tokens[index - 1]?.type !== "paragraph_open") continue;
      if (!BLOCK.test(content) && !BLOCK.test(/<[^<>]*>$/.exec(content)?.[0] ?? "")) continue;
      for (const paragraph of [tokens[index - 1], tokens[index + 1]]) if (paragraph) paragraph.hidden = true;
    }
  });
}

/** Moves the width in the braces after an image to the image. */
export function imageWidths(markdown: MarkdownIt): void {
  markdown.core.ruler.push("image-widths", ({ tokens }) => {
    for (const { children } of tokens) {
      for (const [index, image] of (children ?? []).entries()) {
        const next = children?.[index + 1];
        const braces = image.type === "image" && next?.type === "text" ? ATTRIBUTES.exec(next.content) : null;
        if (next === undefined || braces === null) continue;
        image.attrSet("width", /\bwidth ?= ?["']?([^\s"']+)/i.exec(braces[1] ?? "")?.[1] ?? "");
        next.content = next.content.slice(braces[0].length);
      }
    }
  });
}
