/** The host's side of `dikast.vm.Host`: the files that a translated compiler reads and writes. */
import type { ClassArchive } from "./class-archive.ts";

/** Bounds what a compiler can make the host keep. A source of 1 MiB gives far less. */
const RESULT_BYTES_MAX = 64 * 1024 * 1024;
const RESULTS_MAX = 20_000;
const NAME_BYTES_MAX = 4096;
const MISSING = -1;

/** Files by name. The name of a folder, with its final slash, gives the names of its files, one on each line. */
export class Resources {
  readonly #files: ClassArchive;
  #folders: Map<string, string[]> | undefined;

  constructor(files: ClassArchive) {
    this.#files = files;
  }

  read(name: string): Uint8Array | undefined {
    if (!name.endsWith("/")) return this.#files.get(name);
    this.#folders ??= Map.groupBy(this.#files.keys(), (file) => file.slice(0, file.lastIndexOf("/") + 1));
    const files = this.#folders.get(name);
    return files && Buffer.from(files.map((file) => file.slice(name.length)).join("\n"));
  }
}

export interface ResourceHost {
  readonly functions: Readonly<Record<string, (memory: Uint8Array, ...args: number[]) => number>>;
  /** In the order in which they were written. */
  readonly results: ReadonlyMap<string, Uint8Array>;
  /** Some results were dropped. */
  readonly isOverfull: boolean;
}

/** @param layers of files with the same name, the one in the first layer counts. */
export function createResourceHost(...layers: readonly Resources[]): ResourceHost {
  const results = new Map<string, Uint8Array>();
  let resultBytes = 0;
  const host = {
    results,
    isOverfull: false,
    functions: {
      resource(memory: Uint8Array, name = 0, nameLength = 0, target = 0): number {
        const wanted = nameAt(memory, name, nameLength);
        for (const layer of layers) {
          const bytes = layer.read(wanted);
          if (bytes === undefined) continue;
          if (target !== 0 && (target >>> 0) + bytes.length <= memory.length) memory.set(bytes, target >>> 0);
          return bytes.length;
        }
        return MISSING;
      },
      result(memory: Uint8Array, name = 0, nameLength = 0, data = 0, dataLength = 0): number {
        const bytes = slice(memory, data, dataLength);
        resultBytes += bytes.length + NAME_BYTES_MAX / 4;
        host.isOverfull ||= resultBytes > RESULT_BYTES_MAX || results.size === RESULTS_MAX;
        if (!host.isOverfull) results.set(nameAt(memory, name, nameLength), Uint8Array.from(bytes));
        return 0;
      },
    },
  };
  return host;
}

/** For submissions, which can neither read nor leave anything. */
export const NO_RESOURCES: ResourceHost["functions"] = { resource: () => MISSING, result: () => 0 };

export function inFolder(folder: string, files: Iterable<readonly [string, Uint8Array]>): ClassArchive {
  return new Map([...files].map(([name, bytes]) => [`${folder}/${name}`, bytes]));
}

function nameAt(memory: Uint8Array, address: number, length: number): string {
  return Buffer.from(slice(memory, address, Math.min(length >>> 0, NAME_BYTES_MAX))).toString();
}

function slice(memory: Uint8Array, address: number, length: number): Uint8Array {
  return memory.subarray(address >>> 0, (address >>> 0) + (length >>> 0));
}
