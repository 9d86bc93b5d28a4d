/** Reads a LaTeX statement character by character. Macro expansions are read before the text that follows them. */
import type { Budget } from "../budget.ts";

const LETTER = /^[A-Za-z@]$/;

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

  /** The rest of the line, its end and the next line's indentation. */
  comment(): void {
    while (this.peek() !== "" && this.peek() !== "\n") this.next();
    this.next();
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

  /** Reads the name after a backslash. A name of letters does not continue past the end of an expansion. */
  commandName(): string {
    const first = this.next();
    const frame = this.#frames.at(-1);
    if (frame === undefined || !LETTER.test(first)) return first;
    const start = frame.position;
    while (LETTER.test(frame.text[frame.position] ?? "")) frame.position += 1;
    return first + frame.text.slice(start, frame.position);
  }

  /** `{…}` as it is written, without the braces; or the next character or command. */
  argument(): string {
    this.spaces();
    if (this.peek() === "{") {
      this.next();
      return this.#balanced("}");
    }
    const character = this.next();
    return character === "\\" ? `\\${this.commandName()}` : character;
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
      const character = this.next();
      if (character === end && depth === 0) break;
      if (character === "%") {
        this.comment();
        continue;
      }
      if (character === "{") depth += 1;
      if (character === "}") depth -= 1;
      parts.push(character === "\\" ? `\\${this.next()}` : character);
    }
    return parts.join("");
  }
}
