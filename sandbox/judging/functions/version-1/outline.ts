/** Finds functions and classes in a submission without parsing it. Patterns are bounded, since sources are hostile. */
import type { Language } from "../../../../protocol/model/language.ts";

const COMMENTS = String.raw`//[^\n]*|/\*[^]*?(?:\*/|$)`;
const QUOTED = String.raw`"(?:\\[^]|[^"\\\n])*"?|'(?:\\[^]|[^'\\\n])*'?`;
const textBlock = (quotes: string): string => String.raw`${quotes}(?:\\[^]?|[^\\])*?(?:${quotes}|$)`;
/** The second alternative is a number with digit separators, as in 1'000. */
const OF_C = [COMMENTS, String.raw`\b\d[\w']*`, String.raw`R"([^(\s"]{0,16})\([^]*?(?:\)\1"|$)`, QUOTED];
const REGULAR_EXPRESSION = String.raw`/(?<=(?:[(,=:[!&|?;>]|return)\s{0,9}/)(?:\\.|\[(?:\\.|[^\]\\\n]){0,99}\]|[^/\\\n[]){1,200}/`;
const OF_JAVASCRIPT = [COMMENTS, textBlock("`"), REGULAR_EXPRESSION, QUOTED];

const NOT_CODE: Readonly<Partial<Record<Language, readonly string[]>>> = {
  c: OF_C,
  cpp: OF_C,
  python3: ["#[^\\n]*", textBlock('"""'), textBlock("'''"), QUOTED],
  javascript: OF_JAVASCRIPT,
  typescript: OF_JAVASCRIPT,
  java: [COMMENTS, textBlock('"""'), QUOTED],
  kotlin: [COMMENTS, '"""[^]*?(?:"{3,}|$)', QUOTED],
  go: [COMMENTS, "`[^`]*`?", QUOTED],
};

/** More than any declaration takes. */
const HEAD_CHARACTERS_MAX = 300;
const OVERLOADS_MAX = 20;
const NESTING_MAX = 5;
const SCOPE = /\b(companion object|class|struct|object|namespace|interface|enum|record)\b\s*([\w$\x80-\xff]*)[^=]*$/;
/** What stands between the parameters and the body: `const`, `throws X`, or the result's type. */
const BEFORE_BODY = /^[\w\s:<>[\],.?*&-]*(?:\([\w\s[\]]*\)\s*)?([{=])/;

export interface Scope {
  /** `class`, `object`, `namespace` and so on. */
  readonly keyword: string;
  readonly name: string;
}

export interface Definition {
  /** Where the name is. */
  readonly at: number;
  /** The modifiers and the type before the name. */
  readonly head: string;
  /** The outermost first. */
  readonly scopes: readonly Scope[];
  /** The places of its braces. Undefined for Kotlin's `fun f() = …`. */
  readonly body: { readonly start: number; readonly end: number } | undefined;
}

export class Outline {
  /** The source with spaces in place of comments and literals, so that positions are the same. */
  readonly code: string;
  readonly #language: Language;
  /** For each position, that of the innermost open bracket, or -1. */
  readonly #parents: Int32Array;
  readonly #closers = new Map<number, number>();

  constructor(text: string, language: Language) {
    const notCode = new RegExp((NOT_CODE[language] ?? OF_C).join("|"), "g");
    this.code = text.replaceAll(notCode, (found) => found.replaceAll(/[^\n]/g, " "));
    this.#language = language;
    this.#parents = new Int32Array(text.length);
    const open: number[] = [];
    for (let at = 0; at < text.length; at += 1) {
      this.#parents[at] = open.at(-1) ?? -1;
      const character = this.code.charAt(at);
      if ("([{".includes(character)) open.push(at);
      else if (")]}".includes(character)) this.#closers.set(open.pop() ?? -1, at);
    }
  }

  mentions(name: string): boolean {
    return new RegExp(`\\b${name}\\b`).test(this.code);
  }

  isTopLevel(at: number): boolean {
    return this.#parents[at] === -1;
  }

  /** The start of the block or statement after the parenthesis that opens at `open`. */
  bodyAfter(open: number): string {
    const after = (this.#closers.get(open) ?? this.code.length) + 1;
    const rest = this.code.slice(after, after + HEAD_CHARACTERS_MAX);
    const end = this.#closers.get(after + rest.search(/\S/));
    return end === undefined ? (rest.trimStart().split(/[;\n]/)[0] ?? "") : rest.slice(0, end - after);
  }

  /** The names that look like those of functions being defined. */
  functionNames(): readonly string[] {
    const found = this.code.matchAll(/\b(?!return |new )\w{1,99}[\]>*& ]{1,9}(\w{1,99}) ?(?:\(|= ?(?:\(|function))/g);
    return [...new Set(Array.from(found, ([, name = ""]) => name))];
  }

  /** The functions and methods of this name, in a language with braces. The least nested come first. */
  definitions(name: string): readonly Definition[] {
    const found: Definition[] = [];
    for (const { index: at, 0: opening } of this.code.matchAll(new RegExp(`\\b${name}\\s{0,99}\\(`, "g"))) {
      const after = (this.#closers.get(at + opening.length - 1) ?? this.code.length) + 1;
      const [between, sign] = BEFORE_BODY.exec(this.code.slice(after, after + HEAD_CHARACTERS_MAX)) ?? [];
      if (between === undefined) continue;
      const head = this.#headBefore(at);
      const scopes = this.#scopesAround(at);
      if (scopes === undefined || !(this.#language === "kotlin" ? /\bfun\s+$/.test(head) : sign === "{")) continue;
      const start = after + between.length - 1;
      const end = this.#closers.get(start);
      if (found.push({ at, head, scopes, body: end === undefined ? undefined : { start, end } }) === OVERLOADS_MAX)
        break;
    }
    return found.sort((a, b) => a.scopes.length - b.scopes.length);
  }

  #headBefore(at: number): string {
    return (
      this.code
        .slice(Math.max(0, at - HEAD_CHARACTERS_MAX), at)
        .split(/[;{}]|\n(?=class |object )/)
        .at(-1) ?? ""
    );
  }

  /** Undefined inside a function or an expression. */
  #scopesAround(at: number): Scope[] | undefined {
    const scopes: Scope[] = [];
    for (let open = this.#parents[at] ?? -1; open >= 0; open = this.#parents[open] ?? -1) {
      const [, keyword, name = ""] = SCOPE.exec(this.#headBefore(open)) ?? [];
      if (keyword === undefined || this.code[open] !== "{" || scopes.length === NESTING_MAX) return undefined;
      scopes.unshift({ keyword, name });
    }
    return scopes;
  }
}
