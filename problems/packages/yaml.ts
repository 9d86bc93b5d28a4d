/** Typed access to YAML values. A value that does not fit is passed to the reader's `Fail` with its file and line. */
import { isAlias, isMap, isScalar, isSeq, type LineCounter } from "yaml";
import { parseDurationMs } from "../../protocol/model/duration-text.ts";
import { bareWord, nearestOf } from "../../protocol/model/index.ts";
import { parseYamlText } from "../../system/yaml/index.ts";
import { YAML_BYTES_MAX } from "./bounds.ts";
import type { Fail, Position, Warn } from "./errors.ts";

const NUMBER = /^[+-]?(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)(?:[eE][+-]?[0-9]+)?$/;

/** Judges write MB for MiB, so both mean the same here. */
const SIZE = /^(\d{1,12}(?:\.\d{1,6})?) ?([kmg])(?:i?b|(?:ilo|ega|iga)bytes?)?$/i;
/** Each unknown key is compared with every known key, so their number is bounded. */
const UNKNOWN_KEYS_MAX = 100;

export type AmountUnit = "seconds" | "MiB" | "KiB";

interface Bounds {
  readonly min?: number;
  readonly max?: number;
  readonly above?: number;
}

/** A terminal's escape sequence for a colour. */
// oxlint-disable-next-line no-control-regex -- the sequence begins with a control character.
const COLOUR_CODE = /\u001B\[[0-9;]*m/g;

interface Context {
  readonly file: string;
  readonly lines: LineCounter;
  readonly fail: Fail;
}

interface NodeLike {
  readonly range?: readonly number[] | null | undefined;
}

/** A value and its position in the file. */
export class YamlValue {
  readonly #context: Context;
  readonly #node: unknown;
  /** The key path, for messages: `limits.memory`. */
  readonly path: string;

  constructor(context: Context, node: unknown, path: string) {
    this.#context = context;
    this.#node = node;
    this.path = path;
  }

  get position(): Position {
    const offset = (this.#node as NodeLike | null | undefined)?.range?.[0];
    return {
      file: this.#context.file,
      line: offset === undefined ? undefined : this.#context.lines.linePos(offset).line,
    };
  }

  fail(message: string): never {
    return this.#context.fail(message, this.position);
  }

  /** Fails with "KEY must be WHAT, not VALUE: CAUSE". */
  expected(what: string, cause?: string): never {
    return this.fail(
      `"${this.path}" must be ${what}, not ${this.#describe()}${cause === undefined ? "" : `: ${cause}`}`,
    );
  }

  get isMap(): boolean {
    return isMap(this.#node);
  }

  get isList(): boolean {
    return isSeq(this.#node);
  }

  get isString(): boolean {
    return typeof this.#scalar() === "string";
  }

  /** A number, or the digits of one in quotes. */
  get isNumber(): boolean {
    const value = this.#scalar();
    return typeof value === "number" || (typeof value === "string" && NUMBER.test(value.trim()));
  }

  /** Absent, `~`, or nothing after the colon. */
  get isNull(): boolean {
    return this.#node === null || this.#node === undefined || (isScalar(this.#node) && this.#node.value === null);
  }

  /** A string; a number or date written without quotes is taken as it was written. */
  string(): string {
    const value = this.#scalar();
    if (typeof value === "string") return value;
    if ((typeof value === "number" || typeof value === "boolean") && isScalar(this.#node)) {
      return this.#node.source ?? String(value);
    }
    return this.expected("a string");
  }

  /** A name on one line, without the control characters that some exports contain. Undefined if nothing is left. */
  name(): string | undefined {
    const text = this.string()
      .replaceAll(COLOUR_CODE, "")
      .replaceAll(/[\s\p{Cc}]+/gu, (blank) => (/\p{Cc}/u.test(blank) ? " " : blank))
      .trim();
    return text === "" ? undefined : text;
  }

  oneOf<const T extends string>(choices: readonly T[]): T {
    const text = this.string().trim();
    const found =
      choices.find((choice) => choice === text) ?? choices.find((choice) => bareWord(choice) === bareWord(text));
    return found ?? this.expected(`one of ${choices.map((choice) => `"${choice}"`).join(", ")}`);
  }

  /** A finite number; digits in quotes are accepted. */
  number(bounds: Bounds = {}): number {
    const value = this.#scalar();
    const number = typeof value === "string" && NUMBER.test(value.trim()) ? Number(value) : value;
    if (typeof number !== "number" || !Number.isFinite(number)) return this.expected("a number");
    return this.#within(number, bounds);
  }

  /** A number in `unit`, or a text with its own unit such as `500 ms` or `1 GB`. */
  amount(unit: AmountUnit, bounds: Bounds = {}): number {
    if (!this.isString || this.isNumber) return this.number(bounds);
    if (unit === "seconds")
      return this.#within((parseDurationMs(this.string()) ?? this.expected("a number of seconds")) / 1000, bounds);
    const [, digits, prefix = ""] = SIZE.exec(this.string().trim()) ?? this.expected(`a number of ${unit}`);
    return this.#within(
      Number(digits) * 1024 ** ("kmg".indexOf(prefix.toLowerCase()) - (unit === "MiB" ? 1 : 0)),
      bounds,
    );
  }

  #within(number: number, bounds: Bounds): number {
    if (bounds.above !== undefined && number <= bounds.above) return this.expected(`greater than ${bounds.above}`);
    if (bounds.min !== undefined && number < bounds.min) return this.expected(`at least ${bounds.min}`);
    if (bounds.max !== undefined && number > bounds.max) return this.expected(`at most ${bounds.max}`);
    return number;
  }

  integer(bounds: { readonly min?: number; readonly max?: number } = {}): number {
    const number = this.number(bounds);
    return Number.isSafeInteger(number) ? number : this.expected("a whole number");
  }

  /** Also accepts YAML 1.1's `yes`, `no`, `on` and `off`, which other tools write. */
  boolean(): boolean {
    const value = this.#scalar();
    if (typeof value === "boolean") return value;
    const word = typeof value === "string" ? value.trim().toLowerCase() : "";
    if (word === "true" || word === "yes" || word === "on") return true;
    return word === "false" || word === "no" || word === "off" ? false : this.expected("true or false");
  }

  list(): readonly YamlValue[] {
    if (!isSeq(this.#node)) return this.expected("a list");
    return this.#node.items.map((item, index) => this.#child(item, `${this.path}[${index}]`));
  }

  /** A list of strings, or a single string. */
  strings(): readonly string[] {
    return this.isList ? this.list().map((item) => item.string()) : [this.string()];
  }

  map(): YamlMap {
    if (!isMap(this.#node)) return this.expected("a map");
    const entries = new Map<string, { readonly key: YamlValue; readonly value: YamlValue }>();
    for (const pair of this.#node.items) {
      const key = this.#child(pair.key, this.path);
      if (!isScalar(pair.key)) return key.fail("a key must be plain text");
      const name = key.string();
      const path = this.path === "" ? name : `${this.path}.${name}`;
      entries.set(name, { key, value: this.#child(pair.value, path) });
    }
    return new YamlMap(this, entries);
  }

  #child(node: unknown, path: string): YamlValue {
    const value = new YamlValue(this.#context, node, path);
    return isAlias(node) ? value.fail(`"${path}": anchors and aliases are not accepted`) : value;
  }

  #scalar(): unknown {
    return isScalar(this.#node) ? this.#node.value : undefined;
  }

  #describe(): string {
    if (this.isMap) return "a map";
    if (this.isList) return "a list";
    const value = this.#scalar();
    if (value === undefined || value === null) return "empty";
    const text = isScalar(this.#node) ? (this.#node.source ?? JSON.stringify(value)) : "";
    return text.length <= 60 ? `"${text}"` : `"${text.slice(0, 60)}…"`;
  }
}

export class YamlMap {
  readonly #self: YamlValue;
  readonly #entries: ReadonlyMap<string, { readonly key: YamlValue; readonly value: YamlValue }>;

  constructor(self: YamlValue, entries: ReadonlyMap<string, { readonly key: YamlValue; readonly value: YamlValue }>) {
    this.#self = self;
    this.#entries = entries;
  }

  get position(): Position {
    return this.#self.position;
  }

  /** The value of the first of these alternative keys that is present and not empty. */
  get(...keys: readonly string[]): YamlValue | undefined {
    for (const key of keys) {
      const value = (this.#entries.get(key) ?? this.#entries.get(this.#spelt(key)))?.value;
      if (value !== undefined && !value.isNull) return value;
    }
    return undefined;
  }

  /** The file's own spelling of a key, such as `Time-Limit` for `time_limit`. */
  #spelt(key: string): string {
    const wanted = bareWord(key);
    return [...this.#entries.keys()].find((name) => bareWord(name) === wanted) ?? key;
  }

  entries(): readonly { readonly name: string; readonly value: YamlValue }[] {
    return [...this.#entries].map(([name, entry]) => ({ name, value: entry.value }));
  }

  /** Keys outside `known`, each with a sentence that suggests the nearest known one. */
  unknown(
    known: readonly string[],
  ): readonly { readonly name: string; readonly message: string; readonly position: Position }[] {
    const strange = [...this.#entries].filter(([name]) => {
      if (known.includes(name)) return false;
      const meant = known.find((each) => bareWord(each) === bareWord(name));
      // If a key appears in two spellings, only the standard one is used.
      return meant === undefined || this.#entries.has(meant);
    });
    return strange.slice(0, UNKNOWN_KEYS_MAX).map(([name, { key }]) => {
      const nearest = nearestOf(name, known);
      const hint = nearest === undefined ? "" : `; did you mean "${nearest}"?`;
      const path = this.#self.path === "" ? name : `${this.#self.path}.${name}`;
      return { name, message: `unknown key "${path}"${hint}`, position: key.position };
    });
  }
}

/**
 * Parses a document whose top level is a map; an empty document is an empty map. Aliases are refused, because no format
 * needs them and they let a small file expand into a large one.
 */
export function parseYaml(text: string, file: string, fail: Fail, warn?: Warn): YamlMap {
  const top = parseYamlValue(text, file, fail, warn);
  if (top.isNull) return new YamlMap(top, new Map());
  if (!top.isMap) return fail('must consist of "key: value" lines, with a space after each colon', top.position);
  return top.map();
}

/** Like `parseYaml`, for a document that may be a list. */
export function parseYamlValue(text: string, file: string, fail: Fail, warn?: Warn): YamlValue {
  if (text.length > YAML_BYTES_MAX) return fail(`is larger than ${YAML_BYTES_MAX} bytes`, { file });
  const { document, lines, errors, warnings } = parseYamlText(text);
  for (const { message, line } of errors) fail(message, { file, line });
  for (const { message, line } of warnings) warn?.({ file, line, message });
  return new YamlValue({ file, lines, fail }, document.contents, "");
}
