/** A write as LevelDB stores it. Of two writes of a key, the one with the higher sequence number counts. */
export interface Write {
  readonly key: string;
  readonly value: Buffer | undefined;
  readonly sequence: number;
}

/** What reading a file found. `corrected` means that LevelDB would misread it, but nothing is lost. */
export type Condition = "intact" | "corrected" | "lossy";

/** Reads LevelDB's encodings (util/coding.h). Every method throws a RangeError at the end of the bytes. */
export class Cursor {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get isDone(): boolean {
    return this.#at >= this.#bytes.length;
  }

  take(length: number): Buffer {
    if (!(this.#at + length <= this.#bytes.length)) throw new RangeError("the record is cut short");
    this.#at += length;
    return this.#bytes.subarray(this.#at - length, this.#at);
  }

  fixed(length: number): number {
    this.#at += length;
    return this.#bytes.readUIntLE(this.#at - length, Math.min(length, 6));
  }

  varint(): number {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = this.fixed(1);
      value += (byte & 127) * scale;
      if (byte < 128) return value;
    }
  }

  prefixed(): Buffer {
    return this.take(this.varint());
  }
}

/** Undefined if the bytes are not what `parse` expects. */
export function parsed<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
