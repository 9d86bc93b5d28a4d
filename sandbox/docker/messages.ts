/** What goes to the runner in a container and back: lists of byte strings (`runner.c` tells the layout). */
import { SandboxError } from "../sandbox.ts";

/** More than a submission's files and output; a container that says more is given up. */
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

/** Puts one message at a time together from pieces of a stream; bounded, and each byte is copied once. */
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

  /**
   * @returns the message, when this piece completes it.
   * @throws SandboxError for what no runner says.
   */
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

/** Frames of an attached container's stream begin so: which of its outputs, three bytes of nothing, the length. */
const HEAD_BYTES = 8;
const OUTPUTS = ["stdin", "stdout", "stderr"] as const;

/**
 * Parts the outputs of an attached container. (The engine client's own way calls itself for each frame: a few thousand
 * small ones in one piece, as a program with many files makes them, exhaust the stack and end the process.)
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

  /** @throws SandboxError for what no engine says */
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
