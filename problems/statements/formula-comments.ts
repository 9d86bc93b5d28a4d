/** Removes `%` comments from the formulas of Markdown and HTML. Anywhere else, a percent sign is text. */
import { Parser } from "htmlparser2";
import { Budget } from "./budget.ts";
import { FormulaFinder } from "./delimiters.ts";
import { isLegalNotice } from "./legal-notice.ts";
import { withoutLatexComments } from "./latex/comments.ts";
import { TOKEN } from "./latex/tokens.ts";
import { CHARACTERS_MAX, markdownParser } from "./markdown/read.ts";
import { formula } from "./math.ts";

/** markdown-it reports no positions within a line, so each percent sign carries its own through the parser. */
const MARK = /\uE000\d+\uE001/g;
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

/** Removes what the LaTeX inside Markdown hides in other ways, such as the argument of an empty macro. */
export function withoutHiddenLatex(text: string): string {
  if (!text.includes("\\")) return text;
  const tokens = markdownParser()
    .parse(text.slice(0, CHARACTERS_MAX), {})
    .flatMap((token) => token.children ?? [token]);
  const pieces = tokens.filter(({ type }) => type === "latex").map(({ content }) => content);
  const cleaned = withoutLatexComments(pieces);
  let kept = text;
  for (const [index, piece] of pieces.entries())
    if (cleaned[index] !== piece) kept = kept.replaceAll(piece, () => cleaned[index] ?? "");
  return kept;
}

function commentsIn(tex: string, budget: Budget): { readonly at: number; readonly comment: string }[] {
  return [...tex.matchAll(TOKEN)].flatMap((match) => {
    const [written] = match;
    const at = /^%\uE000(\d+)/.exec(written)?.[1];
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
  return markdownParser()
    .parse(text, {})
    .flatMap((token) => token.children ?? [token])
    .filter(({ type, info }) => type === "formula" || type === "latex" || (type === "fence" && info.trim() === "math"))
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
