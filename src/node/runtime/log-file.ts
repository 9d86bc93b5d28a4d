/**
 * The log's destination. A full or missing disk loses log lines and nothing else. Pino's own destination would throw an
 * uncaught error, and its flush would block the process forever.
 */
import { openSync, write, writeSync } from "node:fs";

/** The limit on lines that are waiting to be written. Older ones are dropped. */
const WAITING_CHARACTERS_MAX = 1024 * 1024;
/** The pause after a write, so that a busy node writes many lines at once. */
const GATHER_MS = 100;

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

  /** Makes one attempt to write. Safe to call from any exit handler. */
  flushSync(): void {
    const text = this.#waiting;
    this.#waiting = "";
    if (text === "") return;
    try {
      writeSync(this.#fd, text);
    } catch {
      // The text is lost.
    }
  }

  #writeNext(): void {
    const text = this.#waiting;
    this.#waiting = "";
    if (text === "") return;
    this.#writing = true;
    const next = (): void => {
      this.#writing = false;
      this.#writeNext();
    };
    // After an error this text is lost, but the next write may succeed.
    write(this.#fd, text, () => void setTimeout(next, GATHER_MS));
  }
}
