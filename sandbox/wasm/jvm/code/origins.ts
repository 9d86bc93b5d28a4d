/** Where in a submission's sources its translated code comes from. */
import type { StackFrame } from "../../../../protocol/model/explanation.ts";
import type { Method } from "../link/model.ts";

/** A line of a method. `caller` is the origin into which that method was inlined, or 0. */
export interface Origin extends StackFrame {
  readonly caller: number;
}

/** Numbers origins from 1. The library's code has none, so where it is inlined it has that of its caller. */
export class OriginTable {
  readonly origins: Origin[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #lineCounts: ReadonlyMap<string, number>;

  /** @param lineCounts by the names of the sources. */
  constructor(lineCounts: ReadonlyMap<string, number>) {
    this.#lineCounts = lineCounts;
  }

  /** The origin of the instruction at `at`. */
  at({ owner, name, code }: Method, at: number, caller: number): number {
    const file = owner.file.sourceFile;
    if (file === undefined || code?.lines === undefined) return caller;
    // As in a JVM, the trace of an exception starts where it is created.
    if (name === "<init>" && [...owner.supertypes].some((type) => type.name === "java/lang/Throwable")) return caller;
    // Kotlin numbers the lines of inlined library functions after the file's own. The line before them is their call.
    const count = this.#lineCounts.get(file) ?? Infinity;
    const line = code.lines.findLast((entry) => entry.start <= at && entry.line <= count)?.line ?? code.lines[0]?.line;
    if (line === undefined || line > count) return caller;
    const origin = { function: `${owner.name.replaceAll("/", ".")}.${name}`, file, line, caller };
    const key = `${origin.function} ${line} ${caller}`;
    const number = this.#numbers.get(key) ?? this.origins.push(origin);
    this.#numbers.set(key, number);
    return number;
  }
}

/** From each of the ascending offsets on, code has the origin with the same index. */
export interface OriginMap {
  readonly offsets: number[];
  readonly origins: number[];
}

export function markOrigin({ offsets, origins }: OriginMap, offset: number, origin: number): void {
  if (origins.at(-1) === origin) return;
  offsets.push(offset);
  origins.push(origin);
}
