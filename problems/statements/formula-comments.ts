/** Removes `%` comments from the formulas of Markdown and HTML. Anywhere else, a percent sign is text. */
import { Parser } from "htmlparser2";
import MarkdownIt from "markdown-it";
import footnote from "markdown-it-footnote";
import { Budget } from "./budget.ts";
import { FormulaFinder } from "./delimiters.ts";
import { isLegalNotice } from "./legal-notice.ts";
import { formulas } from "./markdown/formulas.ts";
import { CHARACTERS_MAX, NESTING_MAX } from "./markdown/read.ts";
import { tags } from "./markdown/tags.ts";
import { formula } from "./math.ts";

/** markdown-it reports no positions within a line, so each percent sign carries its own through the parser. */
const MARK = /\uE000\d+\uE001/g;
const TOKEN = /\\verb\*?([^A-Za-z\n]).{0,200}?\1|\\.|%\uE000(\d+)\uE001.*/g;
const CODE_TAG = /^(?:pre|code|tt|kbd|samp|script|style)$/;

export function withoutFormulaComments(text: string, type: "md" | "html"): string {
  if (!text.includes("%")) return text;
  const shown = type === "md" ? text.slice(0, CHARACTERS_MAX) : text;
  const marked = shown.replaceAll("%", (_, at: number) => `%\uE000${at}\uE001`);
  const budget = new Budget();
  const found = type === "md" ? markdownFormulas(marked) : htmlFormulas(marked);
  let kept = "";
  let from = 0;
  for (const { at, comment } of found.flatMap((tex) => commentsIn(tex, budget)).toSorted((a, b) => a.at - b.at)) {
    if (at < from || !text.startsWith(comment, at) || isLegalNotice(comment)) continue;
    kept += text.slice(from, at + 1);
    from = at + comment.length;
  }
  return kept + text.slice(from);
}

function commentsIn(tex: string, budget: Budget): { readonly at: number; readonly comment: string }[] {
  return [...tex.matchAll(TOKEN)].flatMap((match) => {
    const [written, , at] = match;
    if (at === undefined) return [];
    // `$\text{50%}$` cannot be typeset, so contestants read its source and need all of it.
    if (match.index + written.length === tex.length && !isTypeset(tex, budget)) return [];
    return [{ at: Number(at), comment: written.replaceAll(MARK, "").trimEnd() }];
  });
}

function isTypeset(tex: string, budget: Budget): boolean {
  // HTML's entities are still encoded here.
  const node = formula(tex.replaceAll(MARK, "").replaceAll(/&#?\w+;/g, " "), true, budget);
  return typeof node === "object" && node.type === "markup";
}

function markdownFormulas(text: string): string[] {
  const markdown = new MarkdownIt({ maxNesting: NESTING_MAX });
  markdown.use(footnote);
  formulas(markdown, () => "");
  tags(markdown);
  return markdown
    .parse(text, {})
    .flatMap((token) => token.children ?? [token])
    .filter(({ type, info }) => type === "formula" || (type === "fence" && info.trim() === "math"))
    .map(({ content }) => content);
}

function htmlFormulas(text: string): string[] {
  const found: string[] = [];
  let codeDepth = 0;
  const parser = new Parser(
    {
      onopentag(tag) {
        if (CODE_TAG.test(tag)) codeDepth += 1;
      },
      onclosetag(tag) {
        if (CODE_TAG.test(tag)) codeDepth -= 1;
      },
      ontext(run) {
        if (codeDepth === 0) for (const { tex } of new FormulaFinder(run).all()) found.push(tex);
      },
    },
    { decodeEntities: false },
  );
  parser.end(text);
  return found;
}
