/** Comments in Markdown. Rendering and handing out a statement both begin with `emptyComments`, on the same parser. */
import type { MarkdownIt } from "markdown-it";
import { Budget } from "../budget.ts";
import { TOKEN, tokenAt } from "../latex/tokens.ts";
import { isLegalNotice } from "../legal-notice.ts";
import { protectTableCells } from "./tables.ts";

const OPENING = "<!--";
const CLOSING = "-->";
/** `[//]: # (text)` is a link definition that people use as a comment. */
const START = /<!--|^(?: {0,3}>){0,9} {0,3}\[[^\]\n^]{1,100}(?=\]: *(?:#|<>))/gm;
const DEFINITION =
  /([^\]]*\]: *(?:#|<>)) *(?:\((?:[^()\n]|\n(?![ \t]*\n)){0,5000}\)|"(?:[^"\n]|\n(?![ \t]*\n)){0,5000}"|["'(]).*/y;

interface Source {
  readonly src: string;
}

/** Without the result of the last search, many openings would take quadratic time. */
const searches = new WeakMap<Source, { readonly from: number; readonly found: number }>();

/** The position after the comment that begins at `from`, if one does. */
function commentEnd(source: Source, from: number): number | undefined {
  if (!source.src.startsWith(OPENING, from)) return undefined;
  let search = searches.get(source);
  if (search === undefined || from < search.from || from > search.found) {
    const found = source.src.indexOf(CLOSING, from);
    search = { from, found: found < 0 ? Infinity : found };
    searches.set(source, search);
  }
  return search.found === Infinity ? undefined : search.found + CLOSING.length;
}

export function comments(markdown: MarkdownIt): void {
  markdown.inline.ruler.before("autolink", "comment", (state, silent) => {
    const end = commentEnd(state, state.pos);
    if (end === undefined || end > state.posMax) return false;
    if (!silent) state.push("html_inline", "", 0).content = emptied("");
    state.pos = end;
    return true;
  });
  markdown.block.ruler.before(
    "table",
    "comment",
    (state, startLine, endLine, silent) => {
      if ((state.sCount[startLine] ?? 0) - state.blkIndent >= 4) return false;
      const end = commentEnd(state, (state.bMarks[startLine] ?? 0) + (state.tShift[startLine] ?? 0));
      if (end === undefined || end > (state.eMarks[endLine - 1] ?? 0)) return false;
      // A comment on one line is a part of its paragraph.
      if (end <= (state.eMarks[startLine] ?? 0)) return false;
      if (silent) return true;
      let line = startLine;
      while ((state.eMarks[line] ?? end) < end) line += 1;
      Object.assign(state.push("inline", "", 0), { content: state.src.slice(end, state.eMarks[line]), children: [] });
      state.line = line + 1;
      return true;
    },
    { alt: ["paragraph", "reference", "blockquote"] },
  );
}

export function emptied(comment: string): string {
  const notices = comment.split("\n").filter(isLegalNotice);
  return [OPENING, ...notices.map((line) => line.trim()), CLOSING].join(" ");
}

/**
 * Empties every comment that `parser` does not show literally. That includes those that it never reads: in an unused
 * footnote, or after the first `parsedMax` characters.
 */
export function emptyComments(text: string, parser: MarkdownIt, parsedMax: number): string {
  const literal = literalStarts(text.slice(0, parsedMax), parser);
  const source = { src: text };
  let kept = "";
  let from = 0;
  for (const { 0: start, index } of text.matchAll(START)) {
    if (index < from || literal.has(index)) continue;
    DEFINITION.lastIndex = index;
    const definition = start === OPENING ? null : DEFINITION.exec(text);
    const end = definition === null ? commentEnd(source, index) : DEFINITION.lastIndex;
    if (end === undefined) continue;
    kept += text.slice(from, index);
    kept += definition?.[1] ?? emptied(text.slice(index + OPENING.length, end - CLOSING.length));
    from = end;
  }
  return kept + text.slice(from);
}

/**
 * The positions where the start of a comment is code or is escaped, as in a problem about HTML. The parser reports no
 * positions within a line, so each start carries its own through it.
 */
function literalStarts(text: string, parser: MarkdownIt): Set<number> {
  const marked = text.replaceAll(START, (start, at: number) => `${start}\uE000${at}\uE001`);
  if (marked === text) return new Set();
  const literalIn = (tokens: ReturnType<MarkdownIt["parse"]>): string[] =>
    tokens.flatMap(({ type, content, children }, index) => {
      if (type === "text" && tokens[index - 1]?.markup === "\\<") return /^!--\uE000\d+\uE001/.exec(content) ?? [];
      if (type === "latex")
        return Array.from(content.matchAll(TOKEN), ([written]) => written).filter(
          (written) => tokenAt(written, 0).type === "verbatim",
        );
      return ["fence", "code_block", "code_inline", "html_block"].includes(type)
        ? [content]
        : literalIn(children ?? []);
    });
  // This keeps an escaped character as a token of its own.
  parser.disable("text_join");
  const literal = literalIn(parser.parse(protectTableCells(marked, new Budget()), {})).join("\n");
  return new Set(Array.from(literal.matchAll(/\uE000(\d+)\uE001/g), ([, at]) => Number(at)));
}
