/** A scenario's YAML with the position of every node, and the mistakes found in it. */
import { isMap, isScalar, LineCounter, type Node, type YAMLMap } from "yaml";
import { parseYamlText } from "../../../system/yaml/index.ts";

export interface Problem {
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

export interface Entry {
  readonly name: string;
  readonly key: Node;
  readonly value: Node | null;
}

const PROBLEMS_MAX = 20;
const FILE_CHARACTERS_MAX = 1_000_000;
/** This is enough for a list with a value for each of the 10,000 points that a study may have. */
const TOKENS_MAX = 100_000;
const MESSAGE_CHARACTERS_MAX = 400;

export class YamlText {
  readonly problems: Problem[] = [];
  readonly #text: string;
  #lines = new LineCounter();

  constructor(text: string) {
    this.#text = text;
  }

  /** Returns undefined if the text is not a map; `problems` says why. */
  top(): YAMLMap | undefined {
    if (this.#text.length > FILE_CHARACTERS_MAX) {
      this.problems.push({ line: 1, column: 1, message: "the file is longer than a million characters" });
      return undefined;
    }
    const { document, lines, errors } = parseYamlText(this.#text, { tokensMax: TOKENS_MAX });
    this.#lines = lines;
    this.problems.push(...errors);
    if (this.problems.length > 0) return undefined;
    if (isMap(document.contents)) return document.contents;
    this.problems.push({ line: 1, column: 1, message: 'a scenario consists of "key: value" lines' });
    return undefined;
  }

  /** Further mistakes are not reported, so there is no need to explain them. */
  get isFull(): boolean {
    return this.problems.length >= PROBLEMS_MAX;
  }

  fail(at: Node | null | undefined, message: string): void {
    const { line, col } = this.#lines.linePos(at?.range?.[0] ?? 0);
    // A message quotes the file, where a word can be of any length.
    const shown = message.length > MESSAGE_CHARACTERS_MAX ? `${message.slice(0, MESSAGE_CHARACTERS_MAX)}…` : message;
    if (!this.isFull) this.problems.push({ line, column: col, message: shown });
  }

  entries(map: YAMLMap): readonly Entry[] {
    return map.items.flatMap((pair) => {
      const key = pair.key as Node;
      if (isScalar(key)) return [{ name: String(key.value), key, value: pair.value as Node | null }];
      this.fail(key, "a key must be a word");
      return [];
    });
  }

  /** A key without a value counts as omitted. */
  map(entry: Entry): readonly Entry[] {
    const { value } = entry;
    if (value === null || (isScalar(value) && value.value === null)) return [];
    if (isMap(value)) return this.entries(value);
    this.fail(value, `"${entry.name}" must contain keys of its own, one per line`);
    return [];
  }

  scalarText(node: Node | null | undefined): string | undefined {
    if (!isScalar(node) || node.value === null) return undefined;
    return typeof node.value === "string" ? node.value : node.source;
  }

  string(entry: Entry | undefined): string | undefined {
    if (entry === undefined) return undefined;
    const text = this.scalarText(entry.value)?.trim();
    if (text === undefined) this.fail(entry.value ?? entry.key, `"${entry.name}" must be text`);
    return text;
  }
}
