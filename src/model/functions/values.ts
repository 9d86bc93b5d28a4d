/** Arguments and results as text. They are written as JSON, and Python's spellings are read too. */
import { counted } from "../words.ts";
import { elementOf, formatParameters, formatType, NotationError, type Signature, type ValueType } from "./signature.ts";

/** A `long` is a bigint. Only a wrong result contains null. */
export type Value = number | bigint | boolean | string | null | readonly Value[];

export function isList(value: Value): value is readonly Value[] {
  return Array.isArray(value);
}

/** @throws NotationError */
export function parseValue(text: string, type: ValueType): Value {
  const reader = new Reader(text);
  const value = reader.value(type);
  if (!reader.isAtEnd()) reader.expected("nothing more");
  return value;
}

/**
 * Reads `[3, 2, 4], 6`, the same with one argument on each line, `nums = [3, 2, 4], target = 6`, or the whole call.
 * @throws NotationError
 */
export function parseArguments(text: string, signature: Signature): readonly Value[] {
  const { name, parameters } = signature;
  const trimmed = text.trim();
  const isCall = trimmed.startsWith(`${name}(`) && trimmed.endsWith(")");
  const reader = new Reader(isCall ? trimmed.slice(name.length + 1, -1) : trimmed);
  const takes = `${name}(${formatParameters(signature)}) takes ${counted(parameters.length, "argument")}`;
  const values = parameters.map((parameter) => {
    if (reader.isAtEnd()) throw new NotationError(`${takes}, but ${parameter.name} is missing`);
    reader.beginArgument(parameter.name);
    const value = reader.value(parameter.type);
    reader.take(",");
    return value;
  });
  if (!reader.isAtEnd()) throw new NotationError(`${takes}, but there are more`);
  return values;
}

const SPACE = /\s*/y;
const LABEL = /\w{1,999}(?=\s{0,99}=)/y;
/** A float needs at most 1,100 digits, even without an exponent. */
const WORD = /[\w.+-]{1,1100}/y;
const INTEGER = /^[+-]?\d+(?:\.0+)?$/;
const FLOAT = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i;
const ESCAPE = /\\(?:u[\da-fA-F]{4}|.)/gs;
const ESCAPED: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", b: "\b", f: "\f" };
const QUOTED_CHARACTERS_MAX = 20;

class Reader {
  readonly #text: string;
  #at = 0;
  #subject = "";

  constructor(text: string) {
    this.#text = text;
  }

  isAtEnd(): boolean {
    return this.#next() === undefined;
  }

  take(character: string): boolean {
    if (this.#next() !== character) return false;
    this.#at += 1;
    return true;
  }

  beginArgument(name: string): void {
    this.#subject = `${name}: `;
    const label = this.#peek(LABEL);
    if (label === "") return;
    if (label !== name) this.#fail(`this argument comes next, not ${label}`);
    this.#at += label.length;
    this.take("=");
  }

  value(type: ValueType): Value {
    if (type.depth > 0) return this.#list(type);
    if (type.scalar === "string") return this.#string();
    this.#next();
    const word = this.#peek(WORD);
    const value =
      type.scalar === "bool"
        ? this.#bool(word)
        : type.scalar === "float"
          ? this.#float(word)
          : this.#integer(word, type);
    this.#at += word.length;
    return value;
  }

  expected(what: string): never {
    const [found = ""] = this.#text.slice(this.#at, this.#at + QUOTED_CHARACTERS_MAX + 1).split(/[\r\n]/);
    return this.#fail(
      `expected ${what}, but found ${found === "" ? "nothing" : shortened(found, QUOTED_CHARACTERS_MAX)}`,
    );
  }

  #list(type: ValueType): Value {
    if (!this.take("[")) this.expected(`a list in brackets (${formatType(type)})`);
    const element = elementOf(type);
    const values: Value[] = [];
    while (!this.take("]")) {
      values.push(this.value(element));
      if (!this.take(",") && this.#next() !== "]") this.expected("a comma or ]");
    }
    return values;
  }

  #bool(word: string): boolean {
    return /^(?:true|false)$/i.test(word) ? word.toLowerCase() === "true" : this.expected("true or false");
  }

  #float(word: string): number {
    if (word === "Infinity" || word === "-Infinity" || word === "NaN") return Number(word);
    const value = FLOAT.test(word) ? Number(word) : this.expected("a number");
    return Number.isFinite(value) ? value : this.expected("a number that fits a float");
  }

  /** `6.0` counts as 6, as it does in Python and JavaScript. */
  #integer(word: string, { scalar }: ValueType): number | bigint {
    if (!INTEGER.test(word)) this.expected("an integer");
    if (scalar === "int") {
      const value = Number(word);
      return (value | 0) === value ? value | 0 : this.expected("an int, which has 32 bits (a long has 64)");
    }
    const value = BigInt(word.replace(/\.0+$/, ""));
    return BigInt.asIntN(64, value) === value ? value : this.expected("a long, which has 64 bits");
  }

  #string(): string {
    const quote = this.#next();
    if (quote !== '"' && quote !== "'") this.expected('a string in "straight quotes"');
    const text = this.#text;
    let end = this.#at + 1;
    for (; text[end] !== quote; end += text[end] === "\\" ? 2 : 1)
      if (end >= text.length || text[end] === "\n") this.#fail("a string has no closing quote on its line");
    const value = text.slice(this.#at + 1, end).replaceAll(ESCAPE, (escape) => this.#unescape(escape.slice(1)));
    if (value.includes("\0")) this.#fail("a string cannot contain U+0000, which ends a string in C");
    if (!value.isWellFormed()) this.#fail("a string contains half of a surrogate pair");
    this.#at = end + 1;
    return value;
  }

  #unescape(code: string): string {
    if (code.length > 1) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
    if (`"'/\\`.includes(code)) return code;
    return ESCAPED[code] ?? this.#fail(`\\${code.toWellFormed()} is not an escape; write \\\\ for a backslash`);
  }

  /** Skips white space, and returns the character after it. */
  #next(): string | undefined {
    if (this.#text[this.#at] === " ") this.#at += 1;
    const code = this.#text.charCodeAt(this.#at);
    if (code <= 0x20 || code >= 0x80) this.#at += this.#peek(SPACE).length;
    return this.#text[this.#at];
  }

  #peek(pattern: RegExp): string {
    pattern.lastIndex = this.#at;
    return pattern.test(this.#text) ? this.#text.slice(this.#at, pattern.lastIndex) : "";
  }

  #fail(reason: string): never {
    throw new NotationError(this.#subject + reason);
  }
}

export function formatValue(value: Value, type: ValueType): string {
  if (isList(value)) return `[${value.map((each) => formatValue(each, type)).join(", ")}]`;
  if (typeof value === "string") return JSON.stringify(value);
  const text = Object.is(value, -0) ? "-0" : String(value);
  return type.scalar === "float" && INTEGER.test(text) ? `${text}.0` : text;
}

/** About one line. */
const BRIEF_CHARACTERS_MAX = 100;

/** For a message. The end of a long list or string is left out. */
export function formatBriefly(value: Value, type: ValueType, room = BRIEF_CHARACTERS_MAX): string {
  if (typeof value === "string") return JSON.stringify(shortened(value, Math.max(room, QUOTED_CHARACTERS_MAX)));
  if (!isList(value)) return formatValue(value, type);
  let text = "";
  for (const each of value) {
    if (text !== "" && text.length >= room) return `[${text}, …]`;
    text += (text === "" ? "" : ", ") + formatBriefly(each, type, room - text.length);
  }
  return `[${text}]`;
}

export function shortened(text: string, length = BRIEF_CHARACTERS_MAX): string {
  return text.length <= length ? text : `${text.slice(0, length).replace(/[\uD800-\uDBFF]$/, "")}…`;
}

/** As in `twoSum([3, 2, 4], 6)`. */
export function formatCall({ name, parameters }: Signature, values: readonly Value[]): string {
  return `${name}(${parameters.map(({ type }, index) => formatBriefly(values[index] ?? null, type)).join(", ")})`;
}

/** What a checker reads: one argument on each line. */
export function formatArguments({ parameters }: Signature, values: readonly Value[]): string {
  return parameters.map(({ type }, index) => `${formatValue(values[index] ?? null, type)}\n`).join("");
}
