/** What one thread has made of language packs: a toolchain or an engine for each. */
import { openPack, type Pack } from "../../packs/format.ts";
import { type PackReference, SandboxError } from "../../sandbox.ts";
import { PACK_LANGUAGE_TABLE } from "../pack-languages.ts";
import type { PackLanguage } from "./pack-language.ts";

/** Each may hold hundreds of MiB. A contest has one pack for each language. */
const OPEN_PACKS_MAX = 4;

export class OpenPacks<T> {
  readonly #make: (language: PackLanguage, pack: Pack) => T;
  /** In order of last use. The path is part of the key, because a pack reads from its file for as long as it lives. */
  readonly #made = new Map<string, T>();

  constructor(make: (language: PackLanguage, pack: Pack) => T) {
    this.#make = make;
  }

  /** @throws SandboxError if the file is not the pack that the reference names. */
  get(reference: PackReference): T {
    const key = `${reference.hash} ${reference.path}`;
    const made = this.#made.get(key) ?? this.#open(reference);
    this.#made.delete(key);
    this.#made.set(key, made);
    for (const oldest of [...this.#made.keys()].slice(0, -OPEN_PACKS_MAX)) this.#made.delete(oldest);
    return made;
  }

  #open({ language, hash, path }: PackReference): T {
    const row = PACK_LANGUAGE_TABLE[language];
    if (row === undefined)
      throw new SandboxError("DIKAST_SANDBOX_PACK", `the embedded sandbox does not support ${language}`);
    const pack = openPack(path);
    if (pack.hash !== hash || pack.language !== language)
      throw new SandboxError("DIKAST_SANDBOX_PACK", `${path} is not the expected ${language} pack`);
    return this.#make(row, pack);
  }
}
