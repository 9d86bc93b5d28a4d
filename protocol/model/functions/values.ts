/** Reads arguments and results. They are written as JSON, and Python's spellings are read too. */
import { counted } from "../words.ts";
import { isText, LENGTH_BYTES, type Scalar, Value, ValueWriter } from "./encoding.ts";
import { QUOTED_CHARACTERS_MAX, shortened } from "./formatting.ts";
import {
  childOf,
  formatParameters,
  formatType,
  isNode,
  type Kind,
  kindOf,
  NotationError,
  type Parameter,
  type Signature,
  type ValueType,
} from "./signature.ts";

/** A function returned a linked list with a cycle, although it was given none. */
export class CycleError extends NotationError {}

/** @throws NotationError */
export function parseValue(text: string, type: ValueType): Value {
  return new Reader(text, "test").whole(type, 0);
}

/**
 * Reads a grader's `REPLY.described`. A set can stand for a list on the outermost `freeLevels` levels.
 * @throws NotationError
 */
export function parseReturned(text: string, type: ValueType, freeLevels: number, allowsCycles = false): Value {
  return new Reader(text, "grader", allowsCycles).whole(type, freeLevels);
}

/**
 * Reads `[3, 2, 4], 6`, the same with one argument on each line, `nums = [3, 2, 4], target = 6`, or the whole call.
 * Returns them as a tuple. @throws NotationError
 */
export function parseArguments(text: string, signature: Signature): Value {
  const { name, parameters } = signature;
  const trimmed = text.trim();
  const isCall = trimmed.startsWith(`${name}(`) && trimmed.endsWith(")");
  const allowsCycles = !parameters.some((each) => each.name === "pos");
  const reader = new Reader(isCall ? trimmed.slice(name.length + 1, -1) : trimmed, "test", allowsCycles);
  reader.output.scalar("int", parameters.length);
  const takes = `${name}(${formatParameters(signature)}) takes ${counted(parameters.length, "argument")}`;
  for (const parameter of parameters) {
    if (reader.isAtEnd()) throw new NotationError(`${takes}, but ${parameter.name} is missing`);
    reader.beginArgument(parameter);
    reader.value(parameter.type, 0);
    reader.take(",");
  }
  if (!reader.isAtEnd()) throw new NotationError(`${takes}, but there are more`);
  return Value.of({ scalar: "tuple", depth: 0, parts: parameters.map(({ type }) => type) }, reader.output.bytes());
}

const SPACE = /\s*/y;
const LABEL = /\w{1,999}(?=\s{0,99}=)/y;
/** A float needs at most 1,100 digits, even without an exponent. */
const WORD = /[\w.+-]{1,1100}/y;
/** LeetCode's notation for the node that follows the last one of a linked list. */
const POS = /\s{0,99},?\s{0,99}pos\s{0,99}=/y;
const INTEGER = /^[+-]?\d+(?:\.0+)?$/;
const FLOAT = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i;
const ESCAPE = /\\(?:u[\da-fA-F]{4}|.)/gs;
const ESCAPED: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", b: "\b", f: "\f" };

type Author = "test" | "grader";

function indexesIn(tree: Value): Map<Scalar, number> {
  const indexes = new Map<Scalar, number>();
  let index = 0;
  for (const place of tree.children())
    for (const node of place.children()) {
      indexes.set(node.scalar(), indexes.has(node.scalar()) ? -1 : index);
      index += 1;
    }
  return indexes;
}

class Reader {
  readonly output = new ValueWriter();
  readonly #text: string;
  readonly #isFromGrader: boolean;
  readonly #allowsCycles: boolean;
  #at = 0;
  #subject = "";
  /** The first argument, whose nodes the others can share. It is undefined in a result. */
  #first: { readonly type: ValueType; readonly place: number } | undefined;
  /** By their values, the indexes of its nodes if it is a tree. A value that occurs twice has -1. */
  #indexes: Map<Scalar, number> | undefined;

  constructor(text: string, author: Author, allowsCycles = true) {
    this.#text = text;
    this.#allowsCycles = allowsCycles;
    this.#isFromGrader = author === "grader";
  }

  whole(type: ValueType, freeLevels: number): Value {
    this.value(type, freeLevels);
    if (!this.isAtEnd()) this.expected("nothing more");
    return Value.of(type, this.output.bytes());
  }

  isAtEnd(): boolean {
    return this.#next() === undefined;
  }

  take(word: string): boolean {
    if (this.#next() !== word[0] || !this.#text.startsWith(word, this.#at)) return false;
    this.#at += word.length;
    return true;
  }

  beginArgument({ name, type }: Parameter): void {
    this.#first ??= { type, place: this.output.size };
    this.#subject = `${name}: `;
    const label = this.#peek(LABEL);
    if (label === "") return;
    if (label !== name) this.#fail(`this argument comes next, not ${label}`);
    this.#at += label.length;
    this.take("=");
  }

  value(type: ValueType, freeLevels: number): void {
    const kind = kindOf(type);
    if (kind === "TreeNode" && this.#namesNode()) this.#sharedNode(type);
    else if (kind === "list" || type.parts !== undefined || isNode(kind)) {
      const place = this.output.reserveLength();
      this.output.setLength(place, this.#children(type, freeLevels));
      if (kind === "ListNode") this.#link(place);
    } else this.output.scalar(kind, this.#scalar(kind));
  }

  expected(what: string): never {
    const [found = ""] = this.#text.slice(this.#at, this.#at + QUOTED_CHARACTERS_MAX + 1).split(/[\r\n]/);
    return this.#fail(
      `expected ${what}, but found ${found === "" ? "nothing" : shortened(found, QUOTED_CHARACTERS_MAX)}`,
    );
  }

  /** Returns their number, as do the methods that it calls. */
  #children(type: ValueType, freeLevels: number): number {
    const kind = kindOf(type);
    if (kind === "map") return this.#map(type, freeLevels);
    if (kind === "tuple") return this.#tuple(type, freeLevels);
    if (kind !== "list" && this.#takeNull()) return 0;
    const child = childOf(type);
    if (kind === "optional") {
      this.value(child, freeLevels);
      return 1;
    }
    if (this.#isFromGrader && isNode(kind) && !this.take(kind)) this.expected(`a ${kind}`);
    if (this.#isFromGrader && freeLevels > 0) this.take("Set");
    if (kind === "TreeNode") return this.#tree(type);
    return this.#items(this.#open(type), () => this.value(child, freeLevels - 1));
  }

  /** Returns the bracket that will close the list. */
  #open(type: ValueType): string {
    if (this.take("[")) return "]";
    return this.take("(") ? ")" : this.expected(`a list in brackets (${formatType(type)})`);
  }

  #items(closer: string, read: (index: number) => void): number {
    let count = 0;
    for (; !this.take(closer); count += 1) {
      read(count);
      if (!this.take(",") && this.#next() !== closer) this.expected(`a comma or ${closer}`);
    }
    return count;
  }

  #tuple(type: ValueType, freeLevels: number): number {
    const { parts = [] } = type;
    const wrongSize = (): never => this.#fail(`${formatType(type)} has ${counted(parts.length, "member")}`);
    const count = this.#items(this.#open(type), (index) => this.value(parts[index] ?? wrongSize(), freeLevels - 1));
    return count === parts.length ? count : wrongSize();
  }

  #map(type: ValueType, freeLevels: number): number {
    // JSON and JavaScript's objects have only strings as keys.
    const mayQuoteKeys = !this.#isFromGrader || this.take("Object");
    if (!this.take("{")) this.expected(`a map in braces (${formatType(type)})`);
    const kind = kindOf(childOf(type));
    const keys = new Set<Scalar>();
    return this.#items("}", () => {
      const isQuoted = mayQuoteKeys && !isText(kind) && this.take('"');
      const key = this.#scalar(kind);
      if (isQuoted && !this.take('"')) this.expected("a closing quote");
      if (keys.has(key)) this.#fail(`the key ${shortened(String(key), QUOTED_CHARACTERS_MAX)} occurs twice`);
      keys.add(key);
      this.output.scalar(kind, key);
      if (!this.take(":")) this.expected("a colon");
      this.value(childOf(type, 1), freeLevels - 1);
    });
  }

  /** A tree is written level by level. Nulls at the end are dropped, so that equal trees have equal encodings. */
  #tree(type: ValueType): number {
    let places = 1;
    let count = 0;
    let size = this.output.size;
    this.#items(this.#open(type), (index) => {
      if (this.#takeNull()) return this.output.scalar("int", 0);
      if (index >= places) this.#fail(`element ${index} of the tree has no parent`);
      this.value(childOf(type), 0);
      [places, count, size] = [places + 2, index + 1, this.output.size];
    });
    this.output.size = size;
    return count;
  }

  #namesNode(): boolean {
    const first = this.#first;
    if (first === undefined || kindOf(first.type) !== "TreeNode" || first.place === this.output.size) return false;
    return /[\d-]/.test(this.#next() ?? "");
  }

  /** As in `root = [3, 5, 1], p = 5`. */
  #sharedNode(type: ValueType): void {
    this.#indexes ??= indexesIn(Value.of(type, this.output.bytes().subarray(this.#first?.place)));
    const value = this.#scalar("int");
    const index = this.#indexes.get(value) ?? this.#fail(`the first argument has no node ${value}`);
    if (index < 0) this.#fail(`the first argument has several nodes ${value}`);
    for (const word of [~1, 1, value, index]) this.output.scalar("int", word);
  }

  /** Reads the `pos` of the linked list that was just written at `place`. */
  #link(place: number): void {
    const label = this.#peek(POS);
    if (label !== "" && !this.#allowsCycles && this.#isFromGrader) throw new CycleError("the list has a cycle");
    if (label === "" || !this.#allowsCycles) return;
    this.#at += label.length;
    let pos = Number(this.#scalar("int"));
    if (pos === -1) return;
    const first = this.#first;
    const output = this.output;
    if (first !== undefined && kindOf(first.type) !== "ListNode")
      this.#fail("pos needs a linked list as the first argument");
    const length = output.intAt(first?.place ?? place);
    if (pos < 0 || pos >= (length < 0 ? ~length : length)) this.#fail(`there is no node at pos = ${pos}`);
    let count = output.intAt(place);
    const valueAt = (index: number): number => output.intAt(place + LENGTH_BYTES * (index + 1));
    // A grader notices a cycle only after its start, so results are compared in their shortest form.
    if (first === undefined) for (; pos > 0 && valueAt(pos - 1) === valueAt(count - 1); pos -= 1) count -= 1;
    output.size = place + LENGTH_BYTES * (count + 1);
    output.setLength(place, ~count);
    output.scalar("int", pos);
  }

  #takeNull(): boolean {
    return this.take("null") || this.take("None");
  }

  #scalar(kind: Kind): Scalar {
    if (kind === "string") return this.#string();
    if (kind === "char") return this.#character();
    this.#next();
    const word = this.#peek(WORD);
    const value = kind === "bool" ? this.#bool(word) : kind === "float" ? this.#float(word) : this.#integer(word, kind);
    this.#at += word.length;
    return value;
  }

  #character(): string {
    const text = this.#string();
    return text.length === 1 && text < "\x80"
      ? text
      : this.#fail("a char is one ASCII character; use string for others");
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
  #integer(word: string, kind: Kind): number | bigint {
    if (!INTEGER.test(word)) {
      // A grader writes a large float with an exponent, and with just enough digits to identify it.
      const isLargeFloat = this.#isFromGrader && FLOAT.test(word) && /e\+?\d/i.test(word);
      const isWholeFloat = isLargeFloat && Number.isInteger(Number(word));
      return isWholeFloat ? this.#integer(String(BigInt(Number(word))), kind) : this.expected("an integer");
    }
    if (kind === "int") {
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
