/**
 * Removes what authors write into a statement's source for each other. An empty comment stays in each place, because a
 * comment can join lines or separate blocks.
 */
import { Parser } from "htmlparser2";
import MarkdownIt from "markdown-it";
import type { StatementType } from "../../protocol/model/statement-files.ts";
import { withoutFormulaComments, withoutHiddenLatex } from "./formula-comments.ts";
import { withoutLatexComments } from "./latex/comments.ts";
import { isLegalNotice } from "./legal-notice.ts";

/** A code span ends with its paragraph. `[//]: # (text)` is a link definition that people use as a comment. */
const MARKDOWN_TOKEN =
  /\\.|(`+)(?!`)(?:(?:[^\n]|\n(?![ \t]*(?:\n|<!--))){0,2000}?(?<!`)\1(?!`))?|<!--|^( {0,3}\[[^\]\n^]{1,100}\]: *(?:#|<>)) *(?:\((?:[^()\n]|\n(?![ \t]*\n)){0,5000}\)|"(?:[^"\n]|\n(?![ \t]*\n)){0,5000}"|["'(]).*/gm;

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
  const prose = withBlankCodeBlocks(text);
  const lastEnd = text.lastIndexOf("-->");
  const tokens = new RegExp(MARKDOWN_TOKEN);
  let kept = "";
  let from = 0;
  for (let token = tokens.exec(prose); token !== null; token = tokens.exec(prose)) {
    const [written, , definition] = token;
    if (written === "<!--" && token.index < lastEnd) tokens.lastIndex = text.indexOf("-->", token.index) + "-->".length;
    else if (definition === undefined) continue;
    const comment = text.slice(token.index + "<!--".length, tokens.lastIndex - "-->".length);
    kept += text.slice(from, token.index) + (definition ?? emptied(comment));
    from = tokens.lastIndex;
  }
  return kept + text.slice(from);
}

/** A problem about HTML may show a comment as an example. Every position in the text stays the same. */
function withBlankCodeBlocks(text: string): string {
  const lines = text.split("\n");
  for (const { type, map, content } of new MarkdownIt({ html: true }).disable("inline").parse(text, {})) {
    const isCode = type === "fence" || type === "code_block" || (type === "html_block" && /^ *<pre>/i.test(content));
    if (!isCode || map === null) continue;
    for (let line = map[0]; line < map[1]; line += 1) lines[line] = " ".repeat(lines[line]?.length ?? 0);
  }
  return lines.join("\n");
}
