/**
 * The log's destination. A full or missing disk loses log lines and nothing else. Pino's own destination would throw an
 * uncaught error, and its flush would block the process forever.
 */
import { closeSync, existsSync, fstatSync, openSync, write, writeSync } from "node:fs";
import { setTimeout } from "../../../system/clock/index.ts";
import { attempt, ifUnreadable, replaceFileNow } from "../../../system/files/index.ts";
import { expectSystemError } from "../../../system/errors/index.ts";

/** The limit on lines that are waiting to be written. Older ones are dropped. */
const WAITING_CHARACTERS_MAX = 1024 * 1024;
/** The pause after a write, so that a busy node writes many lines at once. */
const GATHER_MS = 100;
/** Beyond this size the file is moved aside, and replaces the one before it. */
const LOG_BYTES_MAX = 32 * 1024 * 1024;

export class LogFile {
  readonly #file: string;
  readonly #bytesMax: number;
  #fd: number;
  #waiting = "";
  #writing = false;
  #isClosed = false;

  /** @throws when the file cannot be opened. */
  constructor(file: string, bytesMax: number = LOG_BYTES_MAX) {
    this.#file = file;
    this.#bytesMax = bytesMax;
    this.#fd = openSync(file, "a", 0o600);
    this.#rotateIfFull();
  }

  write(line: string): void {
    if (this.#isClosed) return;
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
    } catch (error) {
      // The text is lost.
      expectSystemError(error);
    }
  }

  /** Writes what is waiting. Later lines are dropped. */
  close(): void {
    if (this.#isClosed) return;
    this.flushSync();
    this.#isClosed = true;
    // A write that is under way must finish first, or it could land in the next file that gets this descriptor.
    if (!this.#writing) this.#release();
  }

  #release(): void {
    attempt(() => closeSync(this.#fd), ifUnreadable(undefined));
  }

  #rotateIfFull(): void {
    const rotate = (): void => {
      const full = this.#fd;
      if (fstatSync(full).size <= this.#bytesMax) return;
      // It is gone if the last attempt failed halfway, or if someone has deleted it.
      if (existsSync(this.#file)) replaceFileNow(this.#file, `${this.#file}.1`);
      this.#fd = openSync(this.#file, "a", 0o600);
      closeSync(full);
    };
    // On Windows, a viewer may hold the file. The next write tries again.
    attempt(rotate, ifUnreadable(undefined));
  }

  #writeNext(): void {
    const text = this.#waiting;
    this.#waiting = "";
    if (text === "") return;
    this.#rotateIfFull();
    this.#writing = true;
    const next = (): void => {
      this.#writing = false;
      if (this.#isClosed) this.#release();
      else this.#writeNext();
    };
    // After an error this text is lost, but the next write may succeed.
    write(this.#fd, text, () => void setTimeout(next, GATHER_MS));
  }
}
