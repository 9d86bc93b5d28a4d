/**
 * The few files that a JavaScript program sees: its sources; for validators also what they were given and what they
 * write.
 */
import type { RunInput } from "../../engine.ts";
import type { SourceFile } from "../../sandbox.ts";
import { MissedFiles } from "../interpreter/missed-files.ts";
import { BoundedOutput } from "../interpreter/program-io.ts";

/** The size charged for an entry besides its content, which also bounds the number of empty ones. */
const ENTRY_BYTES = 256;

export class Files {
  readonly missed: MissedFiles;
  readonly #directory: string;
  readonly #readable = new Map<string, Uint8Array>();
  readonly #written = new Map<string, BoundedOutput>();
  readonly #writableDirectory: string | undefined;
  readonly #bytesMax: number;
  #bytes = 0;

  constructor(sources: readonly SourceFile[], directory: string, input: RunInput, bytesMax: number) {
    this.#directory = directory;
    this.missed = new MissedFiles(`${directory}/`);
    for (const { name, bytes } of sources) this.#readable.set(`${directory}/${name}`, bytes);
    for (const [path, bytes] of Object.entries(input.files ?? {})) this.#readable.set(path, bytes);
    this.#writableDirectory = input.writableDirectory?.replace(/\/*$/, "/");
    this.#bytesMax = bytesMax;
    for (const [path, bytes] of Object.entries(input.writtenFiles ?? {})) this.store(path, bytes, false);
  }

  read(name: string): Uint8Array | undefined {
    const path = this.#pathOf(name);
    const bytes = this.#written.get(path)?.bytes() ?? this.#readable.get(path);
    if (bytes === undefined) this.missed.add(path);
    return bytes;
  }

  /** @returns false if the file is not writable or the limit is reached. */
  store(name: string, bytes: Uint8Array, append: boolean): boolean {
    const path = this.#pathOf(name);
    if (this.#writableDirectory === undefined || !path.startsWith(this.#writableDirectory) || path.includes("..")) {
      this.missed.add(path);
      return false;
    }
    const before = append ? this.#written.get(path) : undefined;
    this.#bytes += bytes.length + (before === undefined ? ENTRY_BYTES : 0);
    if (this.#bytes > this.#bytesMax) return false;
    const file = before ?? new BoundedOutput(this.#bytesMax);
    this.#written.set(path, file);
    return file.append(bytes);
  }

  /** By absolute path, in order of path. */
  written(): Readonly<Record<string, Uint8Array>> {
    const sorted = [...this.#written].sort(([a], [b]) => (a < b ? -1 : 1));
    return Object.fromEntries(sorted.map(([path, file]) => [path, file.bytes()]));
  }

  #pathOf(name: string): string {
    return name.startsWith("/") ? name : `${this.#directory}/${name.replace(/^(?:\.\/)+/, "")}`;
  }
}
