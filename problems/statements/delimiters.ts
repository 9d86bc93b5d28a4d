/** Finds formulas in Markdown and HTML text: `$…$`, `$$…$$`, `\(…\)`, `\[…\]`, and Codeforces' `$$$…$$$`. */

export interface FoundFormula {
  readonly tex: string;
  readonly display: boolean;
  /** The index after the closing delimiter. */
  readonly end: number;
}

const OPENING = /\${6}|\${1,3}|\\[([]|\\begin\{((?:align|alignat|gather|multline|equation|eqnarray|flalign)\*?)\}/y;
const CLOSING: Readonly<Record<string, string>> = { "\\(": "\\)", "\\[": "\\]" };

export class FormulaFinder {
  readonly #text: string;
  /** The result of the last search for each closing delimiter, so that no text is searched twice. */
  readonly #searches = new Map<string, { readonly from: number; readonly at: number }>();

  constructor(text: string) {
    this.#text = text;
  }

  /** The formula that starts at `position` and ends by `limit`, if there is one. */
  at(position: number, limit = this.#text.length): FoundFormula | undefined {
    OPENING.lastIndex = position;
    const [opening, environment] = OPENING.exec(this.#text) ?? [];
    if (opening === undefined) return undefined;
    const start = position + opening.length;
    const closing = environment === undefined ? (CLOSING[opening] ?? opening) : `\\end{${environment}}`;
    const at = (opening === "$" ? this.#findUneven(start) : undefined) ?? this.#find(closing, start);
    const end = at + closing.length;
    if (end > limit) return undefined;
    if (environment !== undefined) return { tex: this.#text.slice(position, end), display: true, end };
    const tex = this.#text.slice(start, at);
    // `\[1\]` is how Markdown escapes brackets.
    if (opening === "\\[" && !/^\s|[\\^_=<>+]/.test(tex.slice(0, 200))) return undefined;
    // GitHub writes $`x`$.
    const bare = tex.length > 2 && tex.startsWith("`") && tex.endsWith("`") ? tex.slice(1, -1) : tex;
    return { tex: bare, display: ["$$", "$$$$$$", "\\["].includes(opening), end };
  }

  /** Every formula of the text with its start. */
  *all(): Generator<FoundFormula & { readonly start: number }> {
    for (let start = 0; start < this.#text.length; start += 1) {
      const found = this.at(start);
      if (found !== undefined) yield { ...found, start };
      if (found !== undefined) start = found.end - 1;
      else if (this.#text[start] === "\\") start += 1;
    }
  }

  /** `$a*b $` has a space on one side only. Unlike "$5 or $x$", it has an operator and no words, or is one letter. */
  #findUneven(start: number): number | undefined {
    const tex = /^(?:\\.|[^\\$\n`])+(?=\$(?![\w\\]))/.exec(this.#text.slice(start, start + 300))?.[0];
    if (tex === undefined || tex.startsWith(" ") === tex.endsWith(" ")) return undefined;
    if (/\d/.test(this.#text[start - 2] ?? "")) return undefined;
    const hasWords = /(?<![\\{\p{L}])\p{L}{3}/u.test(tex);
    return !hasWords && /[\\^_*=<>+]|^ ?[A-Za-z] ?$/.test(tex) ? start + tex.length : undefined;
  }

  /** Returns Infinity if the formula is not closed. */
  #find(closing: string, from: number): number {
    const text = this.#text;
    const isSpaced = /\s/.test(text[from] ?? " ");
    const key = `${closing}${isSpaced}`;
    const last = this.#searches.get(key);
    if (last !== undefined && last.from <= from && from < last.at) return last.at;
    let at = from;
    for (; at < text.length; at += 1) {
      // Pandoc's rule keeps "$5 and $6" as text. `$ x $` with spaces on both sides is a formula too.
      const fits = (): boolean => /\s/.test(text[at - 1] ?? "") === isSpaced && !/\d/.test(text[at + 1] ?? "");
      if (at > from && text.startsWith(closing, at) && (closing !== "$" || fits())) break;
      if (text[at] === "\\") at += 1;
    }
    if (at >= text.length) at = Number.POSITIVE_INFINITY;
    this.#searches.set(key, { from, at });
    return at;
  }
}
