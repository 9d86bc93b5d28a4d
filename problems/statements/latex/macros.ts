/** A statement's macros, in text and in formulas: `\newcommand`, `\def` and similar. */
import type { Budget } from "../budget.ts";
import { Reader } from "./reader.ts";

interface Macro {
  readonly parameters: number;
  /** Default of the first parameter, where it is optional. */
  readonly preset: string | undefined;
  readonly body: string;
}

/** Macros of siunitx, as far as statements go; and plain TeX's way to write tables in formulas. */
const PRESETS: readonly (readonly [string, number, string])[] = [
  ["num", 1, "\\ensuremath{#1}"],
  ["si", 1, "\\ensuremath{\\mathrm{#1}}"],
  ["unit", 1, "\\ensuremath{\\mathrm{#1}}"],
  ["SI", 2, "\\ensuremath{#1\\,\\mathrm{#2}}"],
  ["qty", 2, "\\ensuremath{#1\\,\\mathrm{#2}}"],
  ...["mm", "cm", "km", "kg", "ms"].map((unit) => [unit, 0, unit] as const),
  ["meter", 0, "m"],
  ["metre", 0, "m"],
  ["second", 0, "s"],
  ["gram", 0, "g"],
  ["kilo", 0, "k"],
  ["centi", 0, "c"],
  ["milli", 0, "m"],
  ...["cases", "matrix", "pmatrix"].map((name) => [name, 1, `\\begin{${name}}#1\\end{${name}}`] as const),
  ["displaylines", 1, "\\begin{gathered}#1\\end{gathered}"],
  ["nicefrac", 2, "\\ensuremath{{}^{#1}\\!/\\!{}_{#2}}"],
  ["cr", 0, "\\\\"],
];

const MACROS_MAX = 1_000;
const PARAMETERS_MAX = 9;

export class Macros {
  readonly #macros = new Map<string, Macro>();
  readonly #budget: Budget;
  /** For each open group of a drawing, the meanings that its definitions have replaced. */
  readonly #groups: Map<string, Macro | undefined>[] = [];

  constructor(budget: Budget) {
    this.#budget = budget;
    for (const [name, parameters, body] of PRESETS) this.set(name, body, parameters);
  }

  has(name: string): boolean {
    return this.#macros.has(name);
  }

  /** The text of a macro without parameters. */
  text(name: string): string | undefined {
    return this.#macros.get(name)?.body;
  }

  /** LaTeX that defines a macro again, or the environment `begin NAME`. */
  definitionOf(name: string): string | undefined {
    const macro = this.#macros.get(name);
    if (macro === undefined || name.startsWith("end ")) return undefined;
    const { parameters, preset, body } = macro;
    const rest = `${parameters === 0 ? "" : `[${parameters}]`}${preset === undefined ? "" : `[${preset}]`}{${body}}`;
    if (!name.startsWith("begin ")) return `\\newcommand{\\${name}}${rest}`;
    const environment = name.slice("begin ".length);
    return `\\newenvironment{${environment}}${rest}{${this.text(`end ${environment}`) ?? ""}}`;
  }

  set(name: string, body: string, parameters = 0, preset?: string): void {
    if (this.#macros.size >= MACROS_MAX && !this.#macros.has(name)) {
      this.#budget.warn(`only ${MACROS_MAX} macros are supported`);
      return;
    }
    const replaced = this.#groups.at(-1);
    if (replaced?.has(name) === false) replaced.set(name, this.#macros.get(name));
    this.#macros.set(name, { parameters: Math.min(parameters, PARAMETERS_MAX), preset, body });
  }

  /** Reads the definition that follows `\command`. Returns false if the command does not define anything. */
  define(command: string, reader: Reader): boolean {
    switch (command) {
      case "newcommand":
      case "renewcommand":
      case "providecommand":
      case "DeclareRobustCommand": {
        reader.take("*");
        const name = reader.argument().trim().replace(/^\\/, "");
        const count = Number(reader.option() ?? 0);
        const preset = reader.option();
        const body = reader.argument();
        if (command !== "providecommand" || !this.has(name))
          this.set(name, body, Number.isInteger(count) ? count : 0, preset);
        return true;
      }
      case "newenvironment":
      case "renewenvironment": {
        const name = reader.argument().trim();
        const count = Number(reader.option() ?? 0);
        const preset = reader.option();
        this.set(`begin ${name}`, reader.argument(), Number.isInteger(count) ? count : 0, preset);
        this.set(`end ${name}`, reader.argument());
        return true;
      }
      case "DeclareMathOperator": {
        const star = reader.take("*") ? "*" : "";
        const name = reader.argument().trim().replace(/^\\/, "");
        this.set(name, `\\operatorname${star}{${reader.argument()}}`);
        return true;
      }
      case "def":
      case "gdef":
      case "edef":
      case "xdef": {
        reader.spaces();
        const name = reader.argument().replace(/^\\/, "");
        let pattern = "";
        while (reader.peek() !== "{" && reader.peek() !== "") pattern += reader.next();
        const count = pattern.match(/#\d/g)?.length ?? 0;
        if (pattern.replaceAll(/#\d/g, "").trim() !== "")
          this.#budget.warn(`\\${name} is defined with separators between its parameters, which are not supported`);
        this.set(name, reader.argument(), count);
        return true;
      }
      case "let": {
        const name = reader.argument().replace(/^\\/, "");
        reader.spaces();
        reader.take("=");
        const meaning = reader.argument();
        const known = this.#macros.get(meaning.replace(/^\\/, ""));
        // Copies the current meaning, which later redefinitions do not affect.
        if (known === undefined) this.set(name, meaning);
        else this.set(name, known.body, known.parameters, known.preset);
        return true;
      }
      default:
        return false;
    }
  }

  /** Reads the macro's arguments, and pushes its expansion in front of the input. */
  expand(name: string, reader: Reader): void {
    const macro = this.#macros.get(name);
    if (macro === undefined) return;
    const values: string[] = [];
    if (macro.preset !== undefined) values.push(reader.option() ?? macro.preset);
    while (values.length < macro.parameters) values.push(reader.argument());
    let length = macro.body.length;
    for (const [, digit] of macro.body.matchAll(/#(\d)/g)) length += values[Number(digit) - 1]?.length ?? 0;
    // Counted before the text is made: it may be a thousand times as long as the statement.
    if (!this.#budget.expand(name, length)) return;
    reader.push(
      macro.body.replaceAll(/(\\[A-Za-z]+)?#([#\d])/g, (_, command: string | undefined, digit: string) => {
        const value = digit === "#" ? "#" : (values[Number(digit) - 1] ?? "");
        return command === undefined ? value : `${command} ${value}`;
      }),
    );
  }

  /** A formula with its macros replaced; definitions inside it count from there on. */
  inFormula(source: string): string {
    const reader = new Reader(source, this.#budget);
    const parts: string[] = [];
    while (reader.peek() !== "") {
      if (reader.peek() === "%") {
        reader.comment();
        continue;
      }
      const token = reader.token();
      if (this.#groups.length > 0) this.#followGroups(token.type === "command" ? `\\${token.name}` : token.written);
      if (token.type !== "command") parts.push(token.written);
      else {
        const { name, operands } = token;
        reader.push(operands);
        // The text is already in math mode.
        if (name === "ensuremath") continue;
        if (this.has(name)) {
          this.expand(name, reader);
        } else if (!this.define(name, reader)) {
          const glued = /[A-Za-z]$/.test(name) && /^[A-Za-z]$/.test(reader.peek());
          parts.push(`\\${name}${glued ? " " : ""}`);
        }
      }
    }
    return parts.join("");
  }

  /** Drawings reuse short names such as `\n`, so here a definition ends with its group, as in TeX. */
  inDrawing(source: string): string {
    this.#groups.push(new Map());
    const expanded = this.inFormula(source);
    while (this.#groups.length > 0) this.#closeGroup();
    return expanded;
  }

  #followGroups(token: string): void {
    if (token === "{" || token === "\\begin") this.#groups.push(new Map());
    else if ((token === "}" || token === "\\end") && this.#groups.length > 1) this.#closeGroup();
  }

  #closeGroup(): void {
    for (const [name, macro] of this.#groups.pop() ?? []) {
      if (macro === undefined) this.#macros.delete(name);
      else this.#macros.set(name, macro);
    }
  }
}
