/**
 * Gives each name of a backup a place in a folder. The drive decides which names it can hold: exFAT refuses
 * `Why sort?.md`, and most drives on Windows and macOS take `Sum.java` and `sum.java` for one file.
 */
import { hash, randomUUID } from "node:crypto";
import { mkdir, readdir } from "node:fs/promises";
import path from "node:path";
import { ApiError } from "../../api/client/index.ts";
import { exists, move } from "../../../system/files/index.ts";
import { isForbiddenName } from "../../../system/platform/index.ts";
import { FOLDER_DEPTH_MAX } from "./files.ts";
import { damaged, overBudget } from "./format.ts";
import { codeOf } from "./unreadable.ts";

/** Drives differ in how they refuse a name. */
const REFUSALS: ReadonlySet<string> = new Set(["EEXIST", "EINVAL", "ENOENT", "ENAMETOOLONG", "EILSEQ", "EPERM"]);
/** With its extension and a hash, a substitute fits in 255 bytes. */
const STEM_CHARACTERS_MAX = 50;
const EXTENSION = /\.\w{1,20}$/;
/** Each costs a listing of the folder. */
const DISPLACEMENTS_MAX = 1_000;
/** The folders stay in memory, and one name can bring a hundred of them. */
const FOLDERS_MAX = 300_000;

export interface Renamed {
  /** Both are relative, and separated by slashes. */
  readonly name: string;
  readonly restoredAs: string;
}

/** A folder of the backup. */
interface Folder {
  readonly parent: Folder | undefined;
  readonly name: string;
  folders?: Map<string, Folder>;
  /** The names in this folder that had to change. */
  substitutes?: Map<string, string>;
}

export class Places {
  readonly #root: string;
  readonly #platform: string | undefined;
  readonly #top: Folder = { parent: undefined, name: "" };
  readonly #withSubstitutes = new Set<Folder>();
  #folders = 0;
  #displacements = 0;

  /** `root` must exist. */
  constructor(root: string, platform?: string) {
    this.#root = root;
    this.#platform = platform;
  }

  /** `make` creates the file or folder, and fails if it exists. No name can lead out of the root. @throws ApiError */
  async create<T>(name: string, make: (place: string) => Promise<T>): Promise<T> {
    const steps = name.split("/");
    if (steps.length > FOLDER_DEPTH_MAX || steps.some((step) => /^\.{0,2}$/.test(step)) || name.includes("\0"))
      throw damaged();
    const last = steps.pop() as string;
    try {
      let folder = this.#top;
      for (const step of steps) folder = folder.folders?.get(step) ?? (await this.#addFolder(folder, step));
      return await this.#add(folder, last, make);
    } catch (error) {
      if (!REFUSALS.has(codeOf(error))) throw error;
      const shown = JSON.stringify(name.slice(-100));
      const message = `this drive cannot hold ${shown} under any name (${codeOf(error)}); nothing was restored`;
      throw new ApiError("DIKAST_BACKUP", message);
    }
  }

  get renamed(): readonly Renamed[] {
    return [...this.#withSubstitutes].flatMap((folder) =>
      Array.from(folder.substitutes ?? [], ([name, substitute]) => ({
        name: [...originalSteps(folder), name].join("/"),
        restoredAs: [...actualSteps(folder), substitute].join("/"),
      })),
    );
  }

  async #addFolder(parent: Folder, name: string): Promise<Folder> {
    this.#folders += 1;
    if (this.#folders > FOLDERS_MAX) throw overBudget();
    await this.#add(parent, name, async (place) => await mkdir(place, { mode: 0o700 }));
    const folder = { parent, name };
    parent.folders ??= new Map();
    parent.folders.set(name, folder);
    return folder;
  }

  async #add<T>(folder: Folder, name: string, make: (place: string) => Promise<T>): Promise<T> {
    const at = (each: string): string => path.join(this.#root, ...actualSteps(folder), each);
    try {
      if (!isForbiddenName(name, this.#platform)) return await make(at(name));
    } catch (error) {
      if (!REFUSALS.has(codeOf(error))) throw error;
      if (codeOf(error) === "EEXIST" && (await this.#displace(folder, name, at))) return await make(at(name));
    }
    const substitute = await freeSubstitute(name, at);
    const made = await make(at(substitute));
    this.#noteSubstitute(folder, name, substitute);
    return made;
  }

  /** dikast's own names are in lower case, so a user's `Key` or `Contest.yaml` must make way for them. */
  async #displace(folder: Folder, name: string, at: (name: string) => string): Promise<boolean> {
    if (name !== name.toLowerCase() || this.#displacements >= DISPLACEMENTS_MAX) return false;
    this.#displacements += 1;
    const other = (await readdir(at(""))).find((each) => each !== name && each.toLowerCase() === name);
    if (other === undefined) return false;
    const substitute = await freeSubstitute(other, at);
    await move(at(other), at(substitute));
    this.#noteSubstitute(folder, other, substitute);
    return true;
  }

  #noteSubstitute(folder: Folder, name: string, substitute: string): void {
    folder.substitutes ??= new Map();
    folder.substitutes.set(name, substitute);
    this.#withSubstitutes.add(folder);
  }
}

function originalSteps({ parent, name }: Folder): readonly string[] {
  return parent === undefined ? [] : [...originalSteps(parent), name];
}

function actualSteps({ parent, name }: Folder): readonly string[] {
  return parent === undefined ? [] : [...actualSteps(parent), parent.substitutes?.get(name) ?? name];
}

/** The backup may have a substitute from an earlier restore beside its original. */
async function freeSubstitute(name: string, at: (name: string) => string): Promise<string> {
  let substitute = substituteFor(name, name);
  while (await exists(at(substitute))) substitute = substituteFor(name, randomUUID());
  return substitute;
}

/** A name that every drive can hold. It keeps the extension, so that the file still opens. */
function substituteFor(name: string, seed: string): string {
  const extension = EXTENSION.exec(name)?.[0] ?? "";
  const stem = name.slice(0, name.length - extension.length).replaceAll(/[^\p{L}\p{N} _()-]/gu, "_");
  // Without the hash, `a?` would take the place of a later `a_`.
  return `${Array.from(stem).slice(0, STEM_CHARACTERS_MAX).join("")}~${hash("sha256", seed).slice(0, 6)}${extension}`;
}

/** Where a name of the backup has ended up. */
export function restoredName(name: string, renamed: readonly Renamed[]): string {
  const [nearest] = renamed
    .filter((each) => `${name}/`.startsWith(`${each.name}/`))
    .sort((a, b) => b.name.length - a.name.length);
  return nearest === undefined ? name : nearest.restoredAs + name.slice(nearest.name.length);
}
