/** Reads a LaTeX statement character by character. Macro expansions are read before the text that follows them. */
import type { Budget } from "../budget.ts";
import { type Token, tokenAt } from "./tokens.ts";

interface Frame {
  readonly text: string;
  position: number;
}

export class Reader {
  readonly #budget: Budget;
  readonly #frames: Frame[] = [];

  constructor(text: string, budget: Budget) {
    this.#budget = budget;
    this.push(text);
  }

  /** "" at the end. */
  peek(): string {
    if (this.#budget.stopped) return "";
    for (let frame = this.#frames.at(-1); frame !== undefined; frame = this.#frames.at(-1)) {
      if (frame.position < frame.text.length) return frame.text[frame.position] ?? "";
      this.#frames.pop();
    }
    return "";
  }

  next(): string {
    const character = this.peek();
    const frame = this.#frames.at(-1);
    if (character === "" || frame === undefined) return "";
    frame.position += 1;
    this.#budget.read();
    return character;
  }

  /** A token does not continue past the end of an expansion. */
  token(): Token {
    const frame = this.peek() === "" ? undefined : this.#frames.at(-1);
    if (frame === undefined) return { type: "character", written: "" };
    const token = tokenAt(frame.text, frame.position);
    frame.position += token.written.length;
    this.#budget.read(token.written.length);
    return token;
  }

  /** Consumes and returns what a sticky pattern matches next, within the current expansion. */
  match(pattern: RegExp): string | undefined {
    const frame = this.peek() === "" ? undefined : this.#frames.at(-1);
    if (frame === undefined) return undefined;
    pattern.lastIndex = frame.position;
    const found = pattern.exec(frame.text)?.[0];
    frame.position += found?.length ?? 0;
    return found;
  }

  /** Pushes text in front of the input. */
  push(text: string): void {
    if (text !== "") this.#frames.push({ text, position: 0 });
  }

  /** Consumes this text if it comes next, within the current expansion, and returns whether it did. */
  take(text: string): boolean {
    if (this.peek() !== text[0]) return false;
    const frame = this.#frames.at(-1);
    if (frame === undefined || !frame.text.startsWith(text, frame.position)) return false;
    frame.position += text.length;
    return true;
  }

  /** Everything up to `end`, which is read too. */
  until(end: string): string {
    const parts: string[] = [];
    const last = end.at(-1);
    let tail = "";
    while (this.peek() !== "") {
      const character = this.next();
      parts.push(character);
      tail = (tail + character).slice(-end.length);
      if (character === last && tail === end) return parts.join("").slice(0, -end.length);
    }
    return parts.join("");
  }

  /** The comment that comes next, its line's end and the next line's indentation. */
  comment(): void {
    this.token();
    this.take("\n");
    while (this.peek() === " " || this.peek() === "\t") this.next();
  }

  /** Spaces and comments, and one line's end, but no empty line. */
  spaces(): void {
    let lines = 0;
    let skipped = "";
    for (let character = this.peek(); ; character = this.peek()) {
      if (character === "%") {
        this.comment();
        continue;
      }
      if (!/^\s$/.test(character)) return;
      if (character === "\n" && (lines += 1) > 1) {
        // The first line break is part of the empty line.
        this.push("\n");
        return;
      }
      skipped += this.next();
    }
  }

  /** `{…}` as it is written, without the braces; or the next character or command. */
  argument(): string {
    this.spaces();
    if (this.peek() === "{") {
      this.next();
      return this.#balanced("}");
    }
    const token = this.token();
    if (token.type !== "command") return token.written;
    this.push(token.operands);
    return `\\${token.name}`;
  }

  /** `[…]`, if it comes next. */
  option(): string | undefined {
    this.spaces();
    if (this.peek() !== "[") return undefined;
    this.next();
    return this.#balanced("]");
  }

  #balanced(end: string): string {
    const parts: string[] = [];
    for (let depth = 0; this.peek() !== ""; ) {
      if (this.peek() === "%") {
        this.comment();
        continue;
      }
      const { written } = this.token();
      if (written === end && depth === 0) break;
      if (written === "{") depth += 1;
      if (written === "}") depth -= 1;
      parts.push(written);
    }
    return parts.join("");
  }
}
