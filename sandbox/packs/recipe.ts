/** What a recipe is: the steps that make a language pack from pinned packages. */
import type { PackLanguageId } from "../../protocol/model/language-table.ts";
import type { Pack } from "./format.ts";

export interface Download {
  readonly url: string;
  readonly sha256: string;
  readonly bytes: number;
}

export const CONDA_FORGE = "https://conda.anaconda.org/conda-forge";

/** @param file such as `linux-64/go-1.26.3-h1a1113d_0.conda`. */
export function conda(file: string, sha256: string, bytes: number): Download {
  return { url: `${CONDA_FORGE}/${file}`, sha256, bytes };
}

/** @param file such as `pool/main/e/ecj/ecj_3.32.0-1_all.deb`. */
export function debian(file: string, sha256: string, bytes: number): Download {
  return { url: `https://deb.debian.org/debian/${file}`, sha256, bytes };
}

export function npm(name: string, version: string, sha256: string, bytes: number): Download {
  return { url: `https://registry.npmjs.org/${name}/-/${name.split("/").at(-1)}-${version}.tgz`, sha256, bytes };
}

export type Host = "linux-x64" | "linux-arm64" | "darwin-x64" | "darwin-arm64" | "win32-x64";

export interface RunOptions {
  readonly cwd?: string;
  /** Added to a minimal environment, so that the user's settings do not reach the build. */
  readonly env?: Readonly<Record<string, string>>;
}

export interface RecipeContext {
  /** Empty at the start, and removed at the end. */
  readonly workDirectory: string;
  /** Kept between builds of this language. */
  readonly cacheDirectory: string;
  /**
   * Downloads a package once, checks its hash, and unpacks it into a new directory. The pack names the package among
   * its sources, unless it came from `forHost`.
   * @param keep gets each path inside the package, with forward slashes.
   */
  unpack(download: Download, keep?: (path: string) => boolean): Promise<string>;
  /** Chooses a native build tool. @throws SandboxError if there is none for this machine. */
  forHost<T>(choices: Partial<Record<Host, T>>): T;
  /** Runs a build tool and returns its standard output. @throws SandboxError if it fails. */
  run(command: string, args: readonly string[], options?: RunOptions): Promise<string>;
  /** Keeps the result of a slow step on disk. `key` must cover everything that decides the result. */
  cached(name: string, key: readonly (string | Uint8Array)[], make: () => Promise<Uint8Array>): Promise<Uint8Array>;
  /** The pack of another recipe, to copy files from. Its sources become this pack's too. */
  pack(language: PackLanguageId): Promise<Pack>;
  /** @param share how much of the whole build is done when this step begins, from 0 to 1. */
  step(text: string, share: number): void;
}

export interface Recipe {
  readonly language: PackLanguageId;
  /** For people, such as "Go 1.26.3". */
  readonly version: string;
  /** Our files and folders that decide the output. A pack is built again when their contents change. */
  readonly inputs: readonly URL[];
  /** Where the source code of the third-party parts is published. */
  readonly sources?: readonly string[];
  /** Roughly how long a first build takes on a laptop. */
  readonly seconds: number;
  /** The pack's files, with its licences under `licenses/`. They must not depend on the time or on the machine. */
  build(context: RecipeContext): Promise<ReadonlyMap<string, Uint8Array>>;
}
