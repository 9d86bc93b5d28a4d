/**
 * Numbers equations and resolves references. Temml leaves both to style sheets and scripts, so every numbered line gets
 * an explicit `\tag` here instead.
 */
import type { Budget } from "./budget.ts";
import type { Html } from "./html.ts";
import { formula } from "./math.ts";

const ENVIRONMENT = /^\\begin\{(align|alignat|flalign|gather|multline|equation|eqnarray)(\*?)\}([\s\S]*)\\end\{\1\2\}$/;
const LABEL = /\\label ?\{([^{}]{0,200})\}/g;
const REFERENCE = /\\(eq)?ref ?\{([^{}]{0,200})\}/g;
const TAG = /\\tag\*? ?\{([^{}]{0,200})\}/;
const NO_NUMBER = /\\(?:nonumber|notag)(?![A-Za-z])/g;
const ROW_TOKEN = /\\begin\b|\\end\b|\\[^a-z]|[{}&]/g;

export class Equations {
  /** The number of each label: of equations, and of figures, tables and list items too. */
  readonly numbers = new Map<string, string>();
  count = 0;
  readonly #budget: Budget;

  constructor(budget: Budget) {
    this.#budget = budget;
  }

  formula(source: string, display: boolean): Html {
    if (/(?<!\\)%/.test(source.slice(source.lastIndexOf("\n") + 1)))
      this.#budget.warn("a % hides the rest of a formula; a percent sign is written \\%");
    const tex = this.#numbered(source.trim());
    const isDisplay = display || ENVIRONMENT.test(source.trim());
    if (tex.search(REFERENCE) < 0) return formula(tex, isDisplay, this.#budget);
    const resolved = (): string =>
      tex.replaceAll(REFERENCE, (_, eq: string | undefined, label: string) => `\\text{${this.#text(label, eq)}}`);
    return { type: "deferred", resolve: () => formula(resolved(), isDisplay, this.#budget) };
  }

  /** The label may be defined later in the text. */
  reference(label: string, command: string): Html {
    return { type: "deferred", resolve: () => this.#text(label, command === "eqref" ? "eq" : undefined) };
  }

  #text(label: string, eq: string | undefined): string {
    const number = this.numbers.get(label.trim());
    if (number === undefined) this.#budget.warn(`the label "${label}" is not defined or has no number; "?" is shown`);
    return eq === undefined ? (number ?? "?") : `(${number ?? "?"})`;
  }

  #numbered(tex: string): string {
    const [, name, star, body = ""] = ENVIRONMENT.exec(tex) ?? [];
    if (name === undefined) return this.#line(tex, false);
    if (name === "equation") return this.#line(body, star === "");
    const rows = name === "multline" ? [body] : rowsOf(body, name === "eqnarray");
    const starred = `${name === "eqnarray" || name === "flalign" ? "align" : name}*`;
    return `\\begin{${starred}}${rows.map((row) => this.#line(row, star === "")).join("\\\\")}\\end{${starred}}`;
  }

  #line(tex: string, isNumbered: boolean): string {
    const own = TAG.exec(tex)?.[1];
    const isCounted = isNumbered && own === undefined && tex.search(NO_NUMBER) < 0;
    if (isCounted) this.count += 1;
    const number = isCounted ? String(this.count) : own;
    if (number !== undefined) for (const [, label = ""] of tex.matchAll(LABEL)) this.numbers.set(label.trim(), number);
    const bare = tex.replaceAll(LABEL, "").replaceAll(NO_NUMBER, "");
    return isCounted ? `${bare} \\tag{${number}}` : bare;
  }
}

/** Splits at each `\\` outside braces and inner environments. `eqnarray` has one `&` more per row than `align`. */
function rowsOf(body: string, isEqnarray: boolean): string[] {
  const rows: string[] = [];
  let [row, from, depth, columns] = ["", 0, 0, 0];
  for (const { 0: token, index } of body.matchAll(ROW_TOKEN)) {
    if (token === "{" || token === "\\begin") depth += 1;
    else if (token === "}" || token === "\\end") depth -= 1;
    const isRowEnd = depth === 0 && token === "\\\\";
    if (!isRowEnd && !(depth === 0 && token === "&" && (columns += 1) === 2 && isEqnarray)) continue;
    row += `${body.slice(from, index)} `;
    from = index + token.length;
    if (!isRowEnd) continue;
    rows.push(row);
    [row, columns] = ["", 0];
  }
  row += body.slice(from);
  return row.trim() === "" ? rows : [...rows, row];
}
