/** Messages to and from the runner in a container are lists of byte strings. `runner.c` describes the layout. */
import { SandboxError } from "../sandbox.ts";

/** More than a submission's files and output need. A container that sends more is abandoned. */
const PARTS_MAX = 4_096;

export type Part = string | number | Uint8Array;

export function encodeMessage(parts: readonly Part[]): Uint8Array {
  const encoded = parts.map((part) => (typeof part === "object" ? Buffer.from(part) : Buffer.from(String(part))));
  const head = Buffer.alloc(4);
  head.writeUInt32BE(encoded.length);
  return Buffer.concat([
    head,
    ...encoded.flatMap((part) => {
      const length = Buffer.alloc(4);
      length.writeUInt32BE(part.length);
      return [length, part];
    }),
  ]);
}

/** Reassembles one message at a time from a stream. It is bounded, and copies each byte once. */
export class MessageReader {
  readonly #bytesMax: number;
  #pieces: Buffer[] = [];
  /** Length of `#pieces`. */
  #waiting = 0;
  #size = 0;
  #count: number | undefined;
  #partLength: number | undefined;
  #parts: Buffer[] = [];

  /** @param bytesMax of one message; a longer one is an error. */
  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** @returns the message if this piece completes it. @throws SandboxError if the data is malformed. */
  add(piece: Buffer): readonly Buffer[] | undefined {
    this.#pieces.push(piece);
    this.#waiting += piece.length;
    this.#size += piece.length;
    if (this.#size > this.#bytesMax) throw damaged("says more than its limits allow");
    this.#count ??= this.#takeNumber();
    if (this.#count === undefined) return undefined;
    if (this.#count > PARTS_MAX) throw damaged("speaks another language");
    while (this.#parts.length < this.#count) {
      this.#partLength ??= this.#takeNumber();
      if (this.#partLength === undefined) return undefined;
      const part = this.#take(this.#partLength);
      if (part === undefined) return undefined;
      this.#parts.push(part);
      this.#partLength = undefined;
    }
    if (this.#waiting > 0) throw damaged("says more than it was asked");
    const parts = this.#parts;
    this.#parts = [];
    this.#pieces = [];
    this.#count = undefined;
    this.#size = 0;
    return parts;
  }

  #takeNumber(): number | undefined {
    return this.#take(4)?.readUInt32BE();
  }

  /** The next `length` bytes, once they are all there. */
  #take(length: number): Buffer | undefined {
    if (this.#waiting < length) return undefined;
    const [first] = this.#pieces;
    const all = first !== undefined && first.length >= length ? first : Buffer.concat(this.#pieces);
    this.#pieces = first === all ? this.#pieces.with(0, all.subarray(length)) : [all.subarray(length)];
    if (this.#pieces[0]?.length === 0) this.#pieces.shift();
    this.#waiting -= length;
    return all.subarray(0, length);
  }
}

/** The header of a frame in an attached container's stream: the output's number, three zero bytes, and the length. */
const HEAD_BYTES = 8;
const OUTPUTS = ["stdin", "stdout", "stderr"] as const;

/**
 * Demultiplexes an attached container's outputs. The client's own version recurses for each frame, so the thousands of
 * small frames from a program with many files would overflow the stack.
 */
export class OutputReader {
  readonly #take: (from: (typeof OUTPUTS)[number], piece: Buffer) => void;
  readonly #head = Buffer.alloc(HEAD_BYTES);
  #headLength = 0;
  /** Bytes left in the current frame. */
  #left = 0;

  constructor(take: (from: (typeof OUTPUTS)[number], piece: Buffer) => void) {
    this.#take = take;
  }

  /** @throws SandboxError if the data is malformed */
  add(piece: Buffer): void {
    let rest = piece;
    while (rest.length > 0) {
      if (this.#left === 0) {
        const copied = rest.copy(this.#head, this.#headLength);
        this.#headLength += copied;
        rest = rest.subarray(copied);
        if (this.#headLength < HEAD_BYTES) return;
        this.#headLength = 0;
        this.#left = this.#head.readUInt32BE(4);
      } else {
        const from = OUTPUTS[this.#head[0] ?? OUTPUTS.length];
        if (from === undefined) throw damaged("is not attached as it should be");
        const part = rest.subarray(0, this.#left);
        this.#left -= part.length;
        rest = rest.subarray(part.length);
        this.#take(from, part);
      }
    }
  }
}

function damaged(how: string): SandboxError {
  return new SandboxError("DIKAST_SANDBOX_RUNNER", `the runner in a container ${how}`);
}
