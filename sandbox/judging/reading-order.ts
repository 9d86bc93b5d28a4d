/** Follows a program through its calls, taking every branch and loop once, to see which texts come before a read. */
import type { Outline } from "./outline.ts";

/** The names of the libraries' streams and functions for input. A program's own function is followed instead. */
const STREAMS = ["cin", "stdin"];
const READER = /^(?:input|prompt|question|f?gets|getchar|getline|f?scan(?:f|ln|f_s)?|next\w*|read\w*)$/i;

/** The walk is not metered. Beginners' programs are far below these bounds. */
const STEPS_MAX = 20_000;
const CALL_DEPTH_MAX = 8;
const TEXTS_MAX = 20;

/** The texts of one call or statement. */
type Texts = readonly string[];

export function textsBeforeReads(program: Outline): readonly Texts[] {
  return new Walk(program).run();
}

class Walk {
  readonly #program: Outline;
  readonly #functions = new Map<string, Outline[]>();
  readonly #variables = new Map<string, Texts>();
  /** As in `ask = input`. */
  readonly #aliases = new Set<string>();
  readonly #active: string[] = [];
  readonly #entered = new Set<string>();
  readonly #prompts: Texts[] = [];
  /** The texts that were used since the last read. */
  #pending: Texts[] = [];
  #steps = 0;

  constructor(program: Outline) {
    this.#program = program;
    this.#define(program);
  }

  run(): readonly Texts[] {
    this.#evaluate(this.#program);
    // The runtime calls some functions itself, such as constructors.
    for (const name of ["main", ...this.#functions.keys()]) {
      this.#pending = [];
      if (!this.#entered.has(name)) this.#enter(name);
    }
    return this.#prompts;
  }

  #define(node: Outline): void {
    if (node.type === "function" && node.name !== "")
      this.#functions.set(node.name, [...(this.#functions.get(node.name) ?? []), ...node.parts]);
    for (const part of node.parts) this.#define(part);
  }

  /** Returns the texts that the value is made of. */
  #evaluate(node: Outline): Texts {
    if (++this.#steps > STEPS_MAX) return [];
    switch (node.type) {
      case "text":
        return [node.text, ...this.#combine(node.parts)];
      case "expression":
        return this.#combine(node.parts);
      case "name":
        if (STREAMS.includes(node.name)) this.#read();
        // It may be a macro or a callback.
        else this.#enter(node.name);
        return this.#variables.get(node.name) ?? [];
      case "assignment":
        if (node.parts.some((part) => part.type === "name" && part.name === "input")) this.#aliases.add(node.name);
        this.#variables.set(node.name, this.#combine(node.parts));
        break;
      case "call":
        this.#call(node.name, node.parts);
        break;
      case "function":
        if (node.name === "") this.#execute(node.parts);
        break;
      case "statements":
        this.#execute(node.parts);
    }
    return [];
  }

  #combine(parts: readonly Outline[]): Texts {
    return parts.flatMap((part) => this.#evaluate(part)).slice(0, TEXTS_MAX);
  }

  #execute(statements: readonly Outline[]): void {
    for (const statement of statements) this.#use(this.#evaluate(statement));
  }

  /** In `print("Result:", input())`, the text is used after the read. Callbacks run later still. */
  #call(name: string, parts: readonly Outline[]): void {
    this.#use(this.#combine(parts.filter(({ type }) => type !== "function")));
    // As in `map(input, prompts)`.
    const passesInput = name === "map" && parts[0]?.type === "name" && parts[0].name === "input";
    if (!this.#enter(name) && (READER.test(name) || this.#aliases.has(name) || passesInput)) this.#read();
    this.#execute(parts.filter(({ type }) => type === "function"));
  }

  /** Returns whether the program has such a function, and it was followed. */
  #enter(name: string): boolean {
    const body = this.#functions.get(name);
    if (body === undefined || this.#active.includes(name) || this.#active.length === CALL_DEPTH_MAX) return false;
    this.#entered.add(name);
    this.#active.push(name);
    this.#execute(body);
    this.#active.pop();
    return true;
  }

  #use(texts: Texts): void {
    if (texts.length > 0) this.#pending.push(texts);
  }

  #read(): void {
    this.#prompts.push(...this.#pending.splice(0));
  }
}
