/**
 * Removes what authors write into a statement's source for each other. An empty comment stays in each place, because a
 * comment can join lines or separate blocks.
 */
import { Parser } from "htmlparser2";
import type { StatementType } from "../../protocol/model/statement-files.ts";
import { withoutFormulaComments, withoutHiddenLatex } from "./formula-comments.ts";
import { withoutLatexComments } from "./latex/comments.ts";
import { TOKEN, tokenAt } from "./latex/tokens.ts";
import { isLegalNotice } from "./legal-notice.ts";
import { CHARACTERS_MAX, markdownParser } from "./markdown/read.ts";

const COMMENT_START = /<!--|^ {0,3}\[[^\]\n^]{1,100}(?=\]: *(?:#|<>))/gm;
/** `[//]: # (text)` is a link definition that people use as a comment. */
const MARKDOWN_TOKEN =
  /\\.|<!--|^( {0,3}\[[^\]\n^]{1,100}\]: *(?:#|<>)) *(?:\((?:[^()\n]|\n(?![ \t]*\n)){0,5000}\)|"(?:[^"\n]|\n(?![ \t]*\n)){0,5000}"|["'(]).*/gm;

/** YAML between `---` lines, or TOML between `+++` lines. */
export const FRONT_MATTER =
  /^(---|\+\+\+)[ \t]*\r?\n((?:#.*\r?\n){0,99}[\w-][\w -]{0,99}[:=][^]*?)\n(?:\1|\.{3})[ \t]*(?=\r?\n|$)/;
const SETTING_LINE = /^(?:$|[\s#[\]}-]|[^:=]{1,100}[:=])/;

/** Takes the sources together, because one may define a macro that another uses. */
export function withoutComments(sources: readonly { readonly text: string; readonly type: StatementType }[]): string[] {
  const latex = withoutLatexComments(sources.filter(({ type }) => type === "tex").map(({ text }) => text));
  return sources.map(({ text, type }) => {
    if (type === "tex") return latex.shift() ?? "";
    if (type === "md")
      return withoutHiddenLatex(withoutFormulaComments(withoutMarkdownComments(withoutFrontMatter(text)), type));
    return type === "html" ? withoutFormulaComments(withoutHtmlComments(text), type) : text;
  });
}

function emptied(comment: string): string {
  const notices = comment.split("\n").filter(isLegalNotice);
  return ["<!--", ...notices.map((line) => line.trim()), "-->"].join(" ");
}

/** Prose between two horizontal rules stays. */
function withoutFrontMatter(text: string): string {
  return text.replace(FRONT_MATTER, (written, _fence, settings: string) =>
    settings.split("\n").every((line) => SETTING_LINE.test(line)) ? `${emptied(settings)}\n` : written,
  );
}

function withoutHtmlComments(text: string): string {
  let kept = "";
  let from = 0;
  const parser: Parser = new Parser({
    onopentag(tag, { name = "" }) {
      if (tag !== "meta" || !/^(?:keywords|description)$/i.test(name)) return;
      kept += text.slice(from, parser.startIndex);
      from = parser.endIndex + 1;
    },
    oncomment(comment) {
      kept += text.slice(from, parser.startIndex) + emptied(comment);
      from = parser.endIndex + 1;
    },
  });
  parser.end(text);
  return kept + text.slice(from);
}

function withoutMarkdownComments(text: string): string {
  const inCode = startsInCode(text);
  const lastEnd = text.lastIndexOf("-->");
  const tokens = new RegExp(MARKDOWN_TOKEN);
  let kept = "";
  let from = 0;
  for (let token = tokens.exec(text); token !== null; token = tokens.exec(text)) {
    if (inCode.has(token.index)) continue;
    const [written, definition] = token;
    if (written === "<!--" && token.index < lastEnd) tokens.lastIndex = text.indexOf("-->", token.index) + "-->".length;
    else if (definition === undefined) continue;
    const comment = text.slice(token.index + "<!--".length, tokens.lastIndex - "-->".length);
    kept += text.slice(from, token.index) + (definition ?? emptied(comment));
    from = tokens.lastIndex;
  }
  return kept + text.slice(from);
}

/**
 * The positions where the renderer's parser reads the start of a comment as code, as in a problem about HTML. It
 * reports no positions within a line, so each start carries its own through the parser.
 */
function startsInCode(text: string): Set<number> {
  const shown = text.slice(0, CHARACTERS_MAX);
  const marked = shown.replaceAll(COMMENT_START, (start, at: number) => `${start}\uE000${at}\uE001`);
  if (marked === shown) return new Set();
  // With HTML's blocks, a comment can span paragraphs.
  const parser = markdownParser().set({ html: true }).disable("html_inline");
  const codeIn = (tokens: ReturnType<typeof parser.parse>): string[] =>
    tokens.flatMap(({ type, content, children }) => {
      if (type === "html_block") return /^ *<pre>/i.test(content) ? [content] : codeIn(parser.parseInline(content, {}));
      if (type === "latex")
        return Array.from(content.matchAll(TOKEN), ([written]) => written).filter(
          (written) => tokenAt(written, 0).type === "verbatim",
        );
      return ["fence", "code_block", "code_inline"].includes(type) ? [content] : codeIn(children ?? []);
    });
  const code = codeIn(parser.parse(marked, {})).join("\n");
  return new Set(Array.from(code.matchAll(/\uE000(\d+)\uE001/g), ([, at]) => Number(at)));
}
