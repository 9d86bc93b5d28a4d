/** The class files of a library, with its patches merged in. They never change, so translations can share them. */
import { type ClassFile, readClassFile } from "../classes/class-file.ts";
import { PATCH_SUFFIX } from "../classes/constant-pool.ts";
import { applyPatch } from "../classes/patches.ts";

/** Finds a class file by the class's internal name, such as `java/lang/String`. */
export type ClassSource = (name: string) => Uint8Array | undefined;

export class Library {
  /** The names of the files that were read. */
  readonly used: string[] = [];
  readonly #source: ClassSource;
  readonly #files = new Map<string, ClassFile>();

  constructor(source: ClassSource) {
    this.#source = source;
  }

  file(name: string): ClassFile | undefined {
    let file = this.#files.get(name);
    if (file !== undefined || name.endsWith(PATCH_SUFFIX)) return file;
    const bytes = this.#read(name);
    if (bytes === undefined) return undefined;
    file = readClassFile(bytes, "library");
    const patch = this.#read(name + PATCH_SUFFIX);
    if (patch !== undefined) file = applyPatch(file, readClassFile(patch, "patch"));
    this.#files.set(name, file);
    return file;
  }

  #read(name: string): Uint8Array | undefined {
    const bytes = this.#source(name);
    if (bytes !== undefined) this.used.push(name);
    return bytes;
  }
}
