/** How a running program reaches its input and output. Input is pulled, output is pushed; both may block the thread. */
export interface ProgramIo {
  /** 1 to `max` bytes, or none at the end of the input. */
  read(max: number): Uint8Array;
  write(fd: 1 | 2, bytes: Uint8Array): void;
  /** The program closed its standard output. */
  close?(): void;
  /** Further pipes to other programs, by absolute path. */
  readonly pipes?: ReadonlyMap<string, NamedPipe>;
}

/** A program's end of a pipe, which it either reads or writes. */
export interface NamedPipe {
  /** The descriptor under which it is open from the start, if any. */
  readonly fd?: number | undefined;
  /** The path of the pipe between the same two programs that leads the other way. */
  readonly opposite?: string;
  readonly read?: (max: number) => Uint8Array;
  readonly write?: (bytes: Uint8Array) => void;
  /** Called when the program opens it, and when it closes its last descriptor. */
  setClosed(isClosed: boolean): void;
}

/**
 * A named pipe on Linux has no direction of its own, and older tasks use each of a pair the other way round. So a
 * program that opens one for the other direction gets the opposite one.
 */
export function pipePathFor(
  path: string,
  pipe: NamedPipe,
  access: { readonly reads: boolean; readonly writes: boolean },
): string {
  return (pipe.read === undefined ? access.writes : access.reads) ? path : (pipe.opposite ?? path);
}

/**
 * Thrown by `ProgramIo` when two connected programs wait for each other: ends the submission (`trapped`, reason
 * `deadlock`).
 */
export class DeadlockError extends Error {
  override readonly name = "DeadlockError";
  constructor() {
    super("deadlock");
  }
}

/** Grows by doubling up to its limit, and truncates the rest. */
export class BoundedOutput {
  readonly #bytesMax: number;
  #buffer = new Uint8Array(4_096);
  #length = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** @returns false when not all of it fitted. */
  append(bytes: Uint8Array): boolean {
    const room = this.#bytesMax - this.#length;
    const part = bytes.length <= room ? bytes : bytes.subarray(0, room);
    const needed = this.#length + part.length;
    if (needed > this.#buffer.length) {
      const grown = new Uint8Array(Math.max(needed, this.#buffer.length * 2));
      grown.set(this.#buffer.subarray(0, this.#length));
      this.#buffer = grown;
    }
    this.#buffer.set(part, this.#length);
    this.#length = needed;
    return part.length === bytes.length;
  }

  bytes(): Uint8Array {
    return this.#buffer.slice(0, this.#length);
  }
}
