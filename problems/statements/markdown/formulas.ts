/** Formulas in Markdown. */
import type { MarkdownIt } from "markdown-it";
import { FormulaFinder } from "../delimiters.ts";

export type WriteFormula = (source: string, display: boolean) => string;

export function formulas(markdown: MarkdownIt, write: WriteFormula): void {
  const finders = new WeakMap<object, FormulaFinder>();
  const finderOf = (state: { readonly src: string }): FormulaFinder => {
    const finder = finders.get(state) ?? new FormulaFinder(state.src);
    finders.set(state, finder);
    return finder;
  };
  markdown.inline.ruler.before("escape", "formula", (state, silent) => {
    const found = finderOf(state).at(state.pos, state.posMax);
    if (found === undefined) return false;
    if (!silent)
      Object.assign(state.push("formula", "", 0), { content: found.tex, info: found.display ? "display" : "" });
    state.pos = found.end;
    return true;
  });
  // This runs before the other block rules, so that an empty line or a line that starts with `-` does not end a
  // formula.
  markdown.block.ruler.before(
    "table",
    "formula",
    (state, startLine, endLine, silent) => {
      if ((state.sCount[startLine] ?? 0) - state.blkIndent >= 4) return false;
      const first = (state.bMarks[startLine] ?? 0) + (state.tShift[startLine] ?? 0);
      const found = finderOf(state).at(first, state.eMarks[endLine - 1]);
      if (found?.display !== true) return false;
      // If text follows, this is an ordinary paragraph, which the inline rule reads.
      if (!/^[ \t]*(?:\n|$)/.test(state.src.slice(found.end, found.end + 200))) return false;
      if (silent) return true;
      let line = startLine;
      while ((state.eMarks[line] ?? found.end) < found.end) line += 1;
      // Inside a block quote, the lines have to be read without their `>`.
      const content = new FormulaFinder(state.getLines(startLine, line + 1, state.blkIndent, false).trim()).at(0)?.tex;
      Object.assign(state.push("formula", "", 0), { block: true, content: content ?? found.tex, info: "display" });
      state.line = line + 1;
      return true;
    },
    { alt: ["paragraph", "reference", "blockquote", "list"] },
  );
  markdown.renderer.rules["formula"] = (tokens, index) => {
    const token = tokens[index];
    if (token === undefined) return "";
    const html = write(token.content, token.info === "display");
    return token.block ? `<p>${html}</p>\n` : html;
  };
}
