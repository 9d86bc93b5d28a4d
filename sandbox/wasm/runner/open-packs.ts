/** What one thread has made of language packs: a toolchain or an engine for each. */
import type { Pack } from "../../packs/format.ts";
import { type PackReference, SandboxError } from "../../sandbox.ts";
import { PACK_LANGUAGE_TABLE } from "../pack-languages.ts";
import type { PackLanguage } from "./pack-language.ts";
import { openPack } from "../host/index.ts";

/** Each may hold hundreds of MiB. A contest has one pack for each language. */
const OPEN_PACKS_MAX = 4;

interface Entry<T> {
  readonly made: T;
  /** Nodes that share an evaluator each have a copy of the pack. Only the latest job's is sure to exist. */
  readonly source: { reference: PackReference };
}

export class OpenPacks<T> {
  readonly #make: (language: PackLanguage, pack: Pack) => T;
  /** By hash, in order of last use. */
  readonly #entries = new Map<string, Entry<T>>();

  constructor(make: (language: PackLanguage, pack: Pack) => T) {
    this.#make = make;
  }

  /** @throws SandboxError if the file is not the pack that the reference names. */
  get(reference: PackReference): T {
    const entry = this.#entries.get(reference.hash) ?? this.#open(reference);
    entry.source.reference = reference;
    this.#entries.delete(reference.hash);
    this.#entries.set(reference.hash, entry);
    for (const oldest of [...this.#entries.keys()].slice(0, -OPEN_PACKS_MAX)) this.#entries.delete(oldest);
    return entry.made;
  }

  #open(reference: PackReference): Entry<T> {
    const row = PACK_LANGUAGE_TABLE[reference.language];
    if (row === undefined)
      throw new SandboxError("DIKAST_SANDBOX_PACK", `the embedded sandbox has no ${reference.language}`);
    const source = { reference };
    const pack: Pack = { ...openChecked(reference), read: (name) => openChecked(source.reference).read(name) };
    return { made: this.#make(row, pack), source };
  }
}

function openChecked({ language, hash, path }: PackReference): Pack {
  const pack = openPack(path);
  if (pack.hash !== hash || pack.language !== language)
    throw new SandboxError("DIKAST_SANDBOX_PACK", `${path} is not the expected ${language} pack`);
  return pack;
}
