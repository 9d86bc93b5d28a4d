/**
 * Removes what authors write into a statement's source for each other. An empty comment stays in each place, because a
 * comment can join lines or separate blocks.
 */
import { Parser } from "htmlparser2";
import type { StatementType } from "../../protocol/model/statement-files.ts";
import { withoutFormulaComments, withoutHiddenLatex } from "./formula-comments.ts";
import { withoutLatexComments } from "./latex/comments.ts";
import { emptied } from "./markdown/comments.ts";
import { withoutMarkdownComments } from "./markdown/read.ts";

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
