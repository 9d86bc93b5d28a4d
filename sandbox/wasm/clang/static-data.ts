/**
 * Handles static arrays that are larger than any memory. As with g++, they compile, and the run then exceeds the memory
 * limit.
 */

/** Above this size, the arrays may be why the compiler failed. */
export const STATIC_BYTES_MANY = 512 * 1024 * 1024;

/** A module that declares the largest possible memory, so it exceeds any limit before it starts. */
export const MODULE_WITHOUT_ROOM: Uint8Array = Buffer.concat([
  Buffer.from("0061736d01000000", "hex"),
  // One function without parameters and results, and a memory of 65,536 pages.
  Buffer.from("0104016000000302010005050100808004", "hex"),
  Buffer.from("07130206", "hex"),
  Buffer.from("memory\x02\x00\x06_start\x00\x00", "latin1"),
  Buffer.from("0a040102000b", "hex"),
]);

const SIZES: ReadonlyMap<string, number> = new Map(Object.entries({ half: 2, float: 4, double: 8, fp128: 16, ptr: 4 }));
const DEPTH_MAX = 50;

/** A variable up to its type. What follows may be text of the program, which is not searched. */
const VARIABLE = /^@(?:"[^"\n]*"|[^\s"]+) = (?:[\w()]+ )*?global (?=[^\n])/gm;
const NAMED_TYPE = /^(%"[^"\n]+"|%[^\s"]+) = type (.*)$/gm;

/** The total size of a module's variables, from its LLVM IR. The text is untrusted. */
export function staticBytes(text: string): number {
  const types = new Map<string, string>();
  for (const [, name = "", type = ""] of text.matchAll(NAMED_TYPE)) types.set(name, type);
  const known = new Map<string, number>();
  let bytes = 0;
  for (const { 0: head, index } of text.matchAll(VARIABLE)) {
    bytes += new Sizes(types, known, text, index + head.length).next(0);
  }
  return bytes;
}

/** Computes a type's size from its text. Padding is ignored, so the result is slightly low. */
class Sizes {
  readonly #types: ReadonlyMap<string, string>;
  /** Sizes of named types: each is read once, however often others hold it. */
  readonly #known: Map<string, number>;
  readonly #text: string;
  #at: number;

  constructor(types: ReadonlyMap<string, string>, known: Map<string, number>, text: string, at: number) {
    this.#types = types;
    this.#known = known;
    this.#text = text;
    this.#at = at;
  }

  next(depth: number): number {
    if (depth > DEPTH_MAX) return 0;
    const array = this.#take(/ ?\[(\d+) x /y);
    if (array !== undefined) {
      const bytes = Number(array) * this.next(depth + 1);
      this.#take(/(\])/y);
      return bytes;
    }
    if (this.#take(/ ?(<?\{)/y) !== undefined) {
      let bytes = 0;
      do bytes += this.next(depth + 1);
      while (this.#take(/(,)/y) !== undefined);
      this.#take(/( ?\}>?)/y);
      return bytes;
    }
    const name = this.#take(/ ?(%"[^"\n]+"|[^\s,\]}]+)/y) ?? "";
    const bits = /^i(\d+)$/.exec(name)?.[1];
    return bits === undefined ? (SIZES.get(name) ?? this.#sizeOf(name, depth)) : Math.ceil(Number(bits) / 8);
  }

  #sizeOf(name: string, depth: number): number {
    const type = this.#types.get(name);
    if (type === undefined) return 0;
    const before = this.#known.get(name);
    if (before !== undefined) return before;
    const bytes = new Sizes(this.#types, this.#known, type, 0).next(depth + 1);
    this.#known.set(name, bytes);
    return bytes;
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    const [whole, part] = pattern.exec(this.#text) ?? [];
    if (whole === undefined) return undefined;
    this.#at += whole.length;
    return part;
  }
}
