/** LaTeX inside Markdown, as Pandoc allows it. This finds each piece, and the LaTeX reader renders it. */
import type { MarkdownIt } from "markdown-it";
import type { Html } from "../html.ts";
import { commands, IGNORED, SIZES } from "../latex/commands.ts";
import type { Latex } from "../latex/latex.ts";
import { ACCENTS, SYMBOLS } from "../latex/symbols.ts";
import { tokenAt } from "../latex/tokens.ts";

/** A single letter without an argument is prose, as in "ends with \n". */
const START = /\\(?:[A-Za-z]{2,}|[A-Za-z](?=\{))/y;
const DEFINES = /^(?:(?:re)?new(?:command|environment)|providecommand|DeclareMathOperator|def)$/;
const DEFINED_NAME = / ?\\[A-Za-z]+(?:#\d)*/y;
const OPTIONS = /\*?(?:\[[^\]\n]{0,500}\]){0,3}(?=\{)/y;
const WITHOUT_ARGUMENTS = new Set([...SIZES, "normalsize", "centering", "newline", "par", "hrule"]);
/** Each group that is never closed is searched to the end of the text. */
const SEARCHED_CHARACTERS_MAX = 2_000_000;

export function latexPieces(markdown: MarkdownIt): void {
  const finder = new PieceFinder();
  markdown.inline.ruler.before("escape", "latex", (state, silent) => {
    const end = finder.endOf(state.src, state.pos, state.posMax);
    if (end === undefined) return false;
    if (!silent) state.push("latex", "", 0).content = state.src.slice(state.pos, end);
    state.pos = end;
    return true;
  });
  markdown.block.ruler.before(
    "table",
    "latex",
    (state, startLine, endLine, silent) => {
      if ((state.sCount[startLine] ?? 0) - state.blkIndent >= 4) return false;
      const start = (state.bMarks[startLine] ?? 0) + (state.tShift[startLine] ?? 0);
      const end = finder.endOf(state.src, start, state.eMarks[endLine - 1] ?? 0);
      if (end === undefined) return false;
      let line = startLine;
      while ((state.eMarks[line] ?? end) < end) line += 1;
      if (state.src.slice(end, state.eMarks[line]).trim() !== "") return false;
      // A command beside other lines of text is a part of their paragraph.
      const isEnvironment = state.src.startsWith("\\begin{", start);
      if (silent) return isEnvironment;
      const isAlone = line + 1 >= endLine || state.isEmpty(line + 1);
      if (!isEnvironment && !isAlone) return false;
      const content = state.getLines(startLine, line + 1, state.blkIndent, false).trim();
      Object.assign(state.push("latex", "", 0), { block: true, content });
      state.line = line + 1;
      return true;
    },
    { alt: ["paragraph", "reference", "blockquote", "list"] },
  );
}

/** A command that the reader does not know may be no LaTeX at all, such as a Windows path, so it stays as written. */
export function readPiece(source: string, latex: Latex): Html[] {
  const name = /^\\([A-Za-z]+)/.exec(source)?.[1] ?? "";
  if (isUnderstood(source, name, latex)) return latex.fragment(source);
  latex.budget.warn(`\\${name} is not supported here, and is shown as source text`);
  return [source];
}

function isUnderstood(source: string, name: string, { macros }: Latex): boolean {
  if (macros.has(name) || Object.hasOwn(SYMBOLS, name)) return true;
  if (source === `\\${name}`) return IGNORED[name] === 0 || WITHOUT_ARGUMENTS.has(name);
  if (name === "begin" || DEFINES.test(name) || tokenAt(source, 0).type === "verbatim") return true;
  return [commands, IGNORED, ACCENTS].some((table) => Object.hasOwn(table, name));
}

class PieceFinder {
  #searched = 0;

  /** The end of the environment, or of the command with its arguments, that begins at `start`. */
  endOf(text: string, start: number, limit: number): number | undefined {
    const nameEnd = after(START, text, start);
    if (nameEnd === undefined) return undefined;
    if (this.#searched > SEARCHED_CHARACTERS_MAX) return nameEnd;
    const token = tokenAt(text, start);
    this.#searched += token.written.length;
    let end = start + token.written.length;
    if (end > limit) return nameEnd;
    if (token.type !== "command") return end;
    if (token.name === "begin") {
      const last = this.#closed(text, start, limit, "\\begin", "\\end");
      if (last === undefined) return nameEnd;
      end = last;
    }
    if (DEFINES.test(token.name)) end = after(DEFINED_NAME, text, end) ?? end;
    while (true) {
      const group = after(OPTIONS, text, end);
      const next = group === undefined ? undefined : this.#closed(text, group, limit, "{", "}");
      if (next === undefined) return end;
      end = next;
    }
  }

  #closed(text: string, start: number, limit: number, opening: string, closing: string): number | undefined {
    for (let at = start, depth = 0; at < limit; ) {
      const { written } = tokenAt(text, at);
      at += written.length;
      this.#searched += written.length;
      if (written === opening) depth += 1;
      if (written === closing) depth -= 1;
      if (depth === 0) return at;
    }
    return undefined;
  }
}

function after(pattern: RegExp, text: string, position: number): number | undefined {
  pattern.lastIndex = position;
  return pattern.test(text) ? pattern.lastIndex : undefined;
}
