/**
 * The log's destination. A full or missing disk loses log lines and nothing else. Pino's own destination would throw an
 * uncaught error, and its flush would block the process forever.
 */
import { openSync, write, writeSync } from "node:fs";

/** Lines that wait for the disk; older ones are dropped. */
const WAITING_CHARACTERS_MAX = 1024 * 1024;

export class LogFile {
  readonly #fd: number;
  #waiting = "";
  #writing = false;

  /** @throws when the file cannot be opened. */
  constructor(file: string) {
    this.#fd = openSync(file, "a", 0o600);
  }

  write(line: string): void {
    this.#waiting = this.#waiting.length + line.length > WAITING_CHARACTERS_MAX ? line : this.#waiting + line;
    if (!this.#writing) this.#writeNext();
  }

  /** Tries once; for every way a process can end. */
  flushSync(): void {
    const text = this.#waiting;
    this.#waiting = "";
    if (text === "") return;
    try {
      writeSync(this.#fd, text);
    } catch {
      // Lost.
    }
  }

  #writeNext(): void {
    const text = this.#waiting;
    this.#waiting = "";
    if (text === "") return;
    this.#writing = true;
    write(this.#fd, text, () => {
      // With an error the text is lost; the next one may have more luck.
      this.#writing = false;
      this.#writeNext();
    });
  }
}
