/** The standard streams: input from a file or from another program, and output up to its limit. */
import type { RunInput, RunLimits } from "../../engine.ts";
import { BoundedOutput, type NamedPipe, type ProgramIo } from "../interpreter/program-io.ts";
import type { FileNode } from "./file-tree.ts";

export interface SystemOptions {
  readonly input: RunInput;
  readonly limits: RunLimits;
  /** Where the standard streams lead, when the program talks to another one: replaces `input.stdin`. */
  readonly io: ProgramIo | undefined;
}

interface StreamOptions extends Pick<SystemOptions, "io"> {
  readonly input: Pick<RunInput, "stdin">;
  readonly limits: Pick<RunLimits, "stdoutBytesMax" | "stderrBytesMax">;
}

export class StandardStreams {
  /** Standard input as a file. Undefined if the program talks to another one, through a pipe. */
  readonly inputFile: FileNode | undefined;
  readonly pipes: ReadonlyMap<string, NamedPipe>;
  readonly #io: ProgramIo | undefined;
  readonly #stdout: BoundedOutput;
  readonly #stderr: BoundedOutput;

  constructor({ input, limits, io }: StreamOptions) {
    this.inputFile =
      io === undefined
        ? { type: "file", inode: 0, writable: false, bytes: input.stdin, size: input.stdin.length }
        : undefined;
    this.pipes = io?.pipes ?? new Map();
    this.#io = io;
    this.#stdout = new BoundedOutput(limits.stdoutBytesMax);
    this.#stderr = new BoundedOutput(limits.stderrBytesMax);
  }

  get stdout(): Uint8Array {
    return this.#stdout.bytes();
  }
  get stderr(): Uint8Array {
    return this.#stderr.bytes();
  }

  /** Nothing more will be written to standard output. */
  close(): void {
    this.#io?.close?.();
  }

  /** Fills a buffer from the pipe. It may wait for the other program only while nothing has been read. */
  read(buffer: Uint8Array, mayWait: boolean, from: Pick<NamedPipe, "read"> | undefined = this.#io): number {
    if (buffer.length === 0 || !mayWait || from?.read === undefined) return 0;
    const bytes = from.read(buffer.length);
    buffer.set(bytes);
    return bytes.length;
  }

  /**
   * False when standard output is beyond its bound. Standard error is for people only: what exceeds its bound is
   * dropped.
   */
  write(fd: 1 | 2, buffer: Uint8Array): boolean {
    if (fd === 2) {
      this.#stderr.append(buffer);
      return true;
    }
    if (!this.#stdout.append(buffer)) return false;
    this.#io?.write(1, buffer);
    return true;
  }
}
