/**
 * Converts a LaTeX statement into an HTML tree. Like TeX, it interprets characters as it reads them, in one pass.
 * Macros push their text in front of the input, and whatever ends a group, cell or item is left for the code that
 * opened it.
 */
import type { Budget } from "../budget.ts";
import { Equations } from "../equations.ts";
import { BREAK, element, type Html, paragraphs, plainText } from "../html.ts";
import type { Images } from "../images.ts";
import type { SamplePlaces } from "../sample-places.ts";
import type { Words } from "../words.ts";
import { commands, IGNORED } from "./commands.ts";
import { environments } from "./environments.ts";
import { Macros } from "./macros.ts";
import type { LatexParser, Terminators } from "./parser.ts";
import { Reader } from "./reader.ts";
import { ACCENTS, accented, SYMBOLS } from "./symbols.ts";
import type { Token } from "./tokens.ts";
import { verbatim } from "./verbatim.ts";
import { beginsInPreamble } from "./comments.ts";

/** A warning names at most this many commands of a preamble. */
const UNSHOWN_NAMED_MAX = 20;

/** At the start of a table's row, or its end. */
const ROW_COMMANDS = new Set(
  "\\ tabularnewline hline toprule midrule bottomrule cline cmidrule noalign addlinespace specialrule rowcolor hhline endhead endfirsthead endfoot endlastfoot".split(
    " ",
  ),
);
const LIGATURES: readonly (readonly [string, string])[] = [
  ['"---', "—"],
  ["---", "—"],
  ["--", "–"],
  ["``", "“"],
  ["''", "”"],
  ["`", "‘"],
  ["'", "’"],
  ["<<", "«"],
  [">>", "»"],
  [",,", "„"],
];
const LIGATURE_STARTS = new Set(LIGATURES.map(([written]) => written[0]));

export interface Surroundings {
  /** The problem's, as problem.yaml has it. */
  readonly name: string;
  readonly images: Images;
  readonly samples: SamplePlaces;
  readonly words: Words;
  readonly budget: Budget;
}

export class Latex implements LatexParser {
  readonly reader: Reader;
  readonly macros: Macros;
  readonly images: Images;
  readonly samples: SamplePlaces;
  readonly words: Words;
  readonly budget: Budget;
  readonly equations: Equations;
  readonly notes: (readonly Html[])[] = [];
  readonly marks: number[] = [];
  item: number | undefined;
  lastItem = 0;
  drawingKeys = "";
  title: readonly Html[] = [];
  /** Labels that wait for the number of the figure around them. */
  labels: string[] = [];
  /** What `\multicolumn` and `\multirow` say about the cell that is being read. */
  cell: { columns?: number; rows?: number; align?: string } = {};
  /** In a typewriter font quotes and dashes stay as they are typed: people copy them. */
  #typewriter = false;
  /** A command that ended the text before it. */
  #held: string | undefined;
  /** While a preamble is read: its unsupported commands. */
  #unshown: Set<string> | undefined;
  readonly #beginsInPreamble: boolean;
  readonly #floats = { figure: 0, table: 0 };

  constructor(source: string, { name, images, samples, words, budget }: Surroundings) {
    this.budget = budget;
    this.#beginsInPreamble = beginsInPreamble(source);
    this.equations = new Equations(budget);
    this.reader = new Reader(source, budget);
    this.macros = new Macros(budget);
    // BAPCtools: `\problemname{\problemyamlname}`.
    this.macros.set("problemyamlname", name.replaceAll(/[\\{}$%&#_~^]/g, " "));
    this.images = images;
    this.samples = samples;
    this.words = words;
  }

  /** The whole statement. */
  document(): Html[] {
    const nodes = paragraphs([...(this.#beginsInPreamble ? this.#preamble({}) : []), ...this.content({})]);
    return [...nodes, ...this.footnotes()];
  }

  /** A piece of LaTeX inside another language. Its macros and labels stay defined for later pieces. */
  fragment(source: string): Html[] {
    this.reader.push(source);
    return this.content({});
  }

  footnotes(): Html[] {
    if (this.notes.length === 0) return [];
    const notes = this.notes.map((note) => element("li", paragraphs(note, true)));
    return [element("section", [element("ol", notes)], { class: "notes" })];
  }

  /** Everything up to the first of these terminators, which stays unread. */
  content(until: Terminators): Html[] {
    return this.budget.nested(() => this.#content(until), []);
  }

  /** `{…}` or one character or command, as text with its commands. */
  argument(): Html[] {
    this.reader.spaces();
    if (this.reader.peek() !== "{") this.reader.push(`{${this.reader.argument()}}`);
    return this.#group({});
  }

  typewriter(read: () => Html[]): Html[] {
    const before = this.#typewriter;
    this.#typewriter = true;
    const nodes = read();
    this.#typewriter = before;
    return nodes;
  }

  /** The command that ended the last text; it counts as read. */
  takeHeld(): string | undefined {
    const held = this.#held;
    this.#held = undefined;
    return held;
  }

  /** A command that belongs to whatever is read next. */
  hold(command: string): void {
    this.#held = command;
  }

  /** Text up to `\end{…}`, which is read. */
  body(until: Terminators = {}): Html[] {
    const nodes = this.content({ ...until, environment: true });
    if (this.takeHeld() === "end") this.reader.argument();
    return nodes;
  }

  figureNumber(kind: "figure" | "table"): string {
    this.#floats[kind] += 1;
    return String(this.#floats[kind]);
  }

  formula(source: string, display: boolean): Html {
    return this.equations.formula(this.macros.inFormula(source), display);
  }

  #content(until: Terminators): Html[] {
    const nodes: Html[] = [];
    let text = "";
    const flush = (): void => {
      if (text !== "") nodes.push(text);
      text = "";
    };
    while (true) {
      const character = this.reader.peek();
      if (this.#held !== undefined || character === "\\") {
        const token: Token =
          this.#held === undefined
            ? this.reader.token()
            : { type: "command", name: this.#held, operands: "", written: "" };
        if (token.type !== "command") {
          flush();
          nodes.push(...this.#literal(token));
          continue;
        }
        const { name, operands } = token;
        this.reader.push(operands);
        this.#held = undefined;
        if (name === "end" && this.#endsOwnEnvironment()) continue;
        if (this.#ends(until, name)) {
          this.#held = name;
          break;
        }
        flush();
        for (const node of this.#command(name, until)) nodes.push(node);
      } else if (character === "") break;
      else if (character === "}" && until.group === true) break;
      else if (character === "&" && until.row === true) break;
      else if (character === "%") this.reader.comment();
      else if (character === "{") {
        flush();
        for (const node of this.#group(until)) nodes.push(node);
      } else if (character === "$") {
        flush();
        nodes.push(this.#dollars());
      } else if (/\s/.test(character)) {
        if (this.#space()) {
          flush();
          nodes.push(BREAK);
        } else text += " ";
      } else text += this.#letter(character);
    }
    flush();
    return nodes;
  }

  #literal(token: Token): Html[] {
    if (token.type === "verbatim") return [verbatim(token.text, token.environment, this.budget)];
    if (token.type === "hidden" && token.environment !== "comment")
      this.budget.warn(`\\begin{${token.environment}} is taken to be for the jury, and its text is not shown`);
    return [];
  }

  /** TeX typesets nothing before `\begin{document}`, where `\keywords{dp}` would give the solution away. */
  #preamble(until: Terminators): Html[] {
    const unshown = (this.#unshown = new Set<string>());
    const nodes = this.content({ ...until, preamble: true });
    this.#unshown = undefined;
    if (this.#held !== "begin") {
      this.budget.warn("the preamble is not followed by \\begin{document}, so its text is shown");
      return nodes;
    }
    if (unshown.size > 0) this.budget.warn(`the preamble is not shown, including ${[...unshown].join(", ")}`);
    else if (plainText(nodes).trim() !== "") this.budget.warn("the text before \\begin{document} is not shown");
    return [];
  }

  #isDocumentNext(): boolean {
    const name = this.reader.argument();
    this.reader.push(`{${name}}`);
    return name.trim() === "document";
  }

  /** Expands the end of an environment that the statement defined, which may close other environments. */
  #endsOwnEnvironment(): boolean {
    const name = this.reader.argument().trim();
    const isOwn = this.macros.has(`end ${name}`) && !Object.hasOwn(environments, name.replace(/\*$/, ""));
    this.reader.push(isOwn ? "}" : `{${name}}`);
    if (isOwn) this.macros.expand(`end ${name}`, this.reader);
    return isOwn;
  }

  #ends(until: Terminators, name: string): boolean {
    if (name === "end") return until.environment === true;
    if (name === "begin") return until.preamble === true && this.#isDocumentNext();
    if (name === "item") return until.list === true;
    return until.row === true && ROW_COMMANDS.has(name);
  }

  #group(until: Terminators): Html[] {
    this.reader.next();
    const nodes = this.content({ group: true, environment: until.environment ?? false });
    if (this.reader.peek() === "}") this.reader.next();
    return nodes;
  }

  /** Returns whether an empty line was among it. */
  #space(): boolean {
    let lines = 0;
    while (/^\s$/.test(this.reader.peek())) if (this.reader.next() === "\n") lines += 1;
    return lines > 1;
  }

  #letter(character: string): string {
    if (character === "~") {
      this.reader.next();
      return "\u00a0";
    }
    if (!this.#typewriter && LIGATURE_STARTS.has(character))
      for (const [written, meant] of LIGATURES) if (this.reader.take(written)) return meant;
    return this.reader.next();
  }

  /** `$…$` and `$$…$$`. */
  #dollars(): Html {
    this.reader.next();
    const display = this.reader.take("$");
    const parts: string[] = [];
    for (let depth = 0, lines = 0; ; ) {
      const character = this.reader.token().written;
      if (character === "") break;
      if (character === "$" && depth <= 0) {
        if (display) this.reader.take("$");
        break;
      }
      lines = character === "\n" ? lines + 1 : /^\s/.test(character) ? lines : 0;
      if (lines > 1 && !display) {
        this.budget.warn("a formula is not closed with $ before its paragraph ends");
        this.reader.push("\n\n");
        break;
      }
      if (character === "{") depth += 1;
      if (character === "}") depth -= 1;
      parts.push(character);
    }
    return this.formula(parts.join(""), display);
  }

  #command(name: string, until: Terminators): Html[] {
    if (this.macros.has(name)) {
      this.reader.spaces();
      this.macros.expand(name, this.reader);
      return [];
    }
    if (/^[A-Za-z@]/.test(name)) this.reader.spaces();
    const symbol = Object.hasOwn(SYMBOLS, name) ? SYMBOLS[name] : undefined;
    if (symbol !== undefined) {
      this.reader.take("{}");
      return [symbol];
    }
    if (Object.hasOwn(ACCENTS, name)) return [accented(name, this.reader)];
    if (this.macros.define(name, this.reader)) return [];
    if (name === "documentclass") {
      this.reader.option();
      this.reader.argument();
      return this.#unshown === undefined ? this.#preamble(until) : [];
    }
    if (name === "begin") return this.#environment(this.reader.argument().trim(), until);
    if (name === "end") {
      this.reader.argument();
      return [];
    }
    const ignored = Object.hasOwn(IGNORED, name) ? IGNORED[name] : undefined;
    if (ignored !== undefined) {
      this.reader.take("*");
      // Most commands without arguments take no option, so a bracket after them is text: `\noindent [1, 5]`.
      if (ignored > 0 || name.endsWith("break")) this.reader.option();
      for (let count = 0; count < ignored; count += 1) this.reader.argument();
      return [];
    }
    const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
    if (command !== undefined) return command(this, until);
    if (this.#unshown === undefined) this.budget.warn(`\\${name} is not supported; only its text is shown`);
    else if (this.#unshown.size < UNSHOWN_NAMED_MAX) this.#unshown.add(`\\${name}`);
    return [];
  }

  #environment(name: string, until: Terminators): Html[] {
    const bare = name.replace(/\*$/, "");
    const read = Object.hasOwn(environments, bare) ? environments[bare] : undefined;
    if (read !== undefined) {
      // A figure's styles end with the figure.
      const { drawingKeys } = this;
      const nodes = read(this, name, until);
      this.drawingKeys = drawingKeys;
      return nodes;
    }
    if (this.macros.has(`begin ${name}`)) {
      this.macros.expand(`begin ${name}`, this.reader);
      // The group keeps a font that the environment selects inside it.
      this.reader.push("{");
      return [];
    }
    this.budget.warn(`\\begin{${name}} is not supported; only its text is shown`);
    return this.body();
  }
}
