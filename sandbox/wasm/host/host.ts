/**
 * All that the engines and the judge need of the place where they run. `node/` implements it for Node, and
 * `sandbox/browser/host.ts` for a browser's worker. Both also provide the global `Buffer`.
 */
import type { Pack } from "../../packs/format.ts";

export interface Sha256 {
  update(data: string | Uint8Array): Sha256;
  digest(): Buffer;
  digest(encoding: "hex"): string;
}

/** A file that is unpacked when it is first read: most never are. */
export interface PackedFile {
  readonly size: number;
  unpack(): Uint8Array;
}

export interface CompilerFile {
  /** SHA-256 in hexadecimal. */
  readonly hash: string;
  read(): Buffer;
}

export interface Cache {
  readOrMake(key: string, make: () => Uint8Array): Uint8Array;
  readOrMakeQuickly(key: string, make: () => Uint8Array): Uint8Array;
}

export interface Host {
  createSha256(): Sha256;
  /** Faster than a loop, where the host can be. */
  isZero(bytes: Uint8Array): boolean;

  /**
   * A file of the installation: a path below `sandbox/wasm`, or `npm:PACKAGE/PATH`. A `.br` file is decompressed.
   * @throws if it is missing.
   */
  installedFile(name: string): Buffer;
  /** The files below a folder of the installation, in order of their relative paths. */
  installedFolder(name: string): ReadonlyMap<string, Uint8Array>;
  /** The files in a zip archive of the installation, in the archive's order. */
  installedArchive(name: string): ReadonlyMap<string, PackedFile>;
  /** Compiles a script of the installation without the part that matches `omitted`. It sees only the given globals. */
  installedScript(name: string, omitted: RegExp): (globals: Readonly<Record<string, unknown>>) => void;
  /** One of clang's large files, or undefined if this installation has to build it. */
  compilerFile(name: string, cache: Cache): CompilerFile | undefined;
  /** A value that follows from the installation. A browser is given it, and so needs nothing that `make` reads. */
  derived(name: string, make: () => Uint8Array): Uint8Array;

  /** Undefined if the entry is absent or damaged. */
  readCached(directory: string, key: string): Uint8Array | undefined;
  /** A failure to store costs only time, so it is not an error. */
  writeCached(directory: string, key: string, content: Uint8Array): void;

  /** Reads a whole file of a problem package. @returns undefined if it is larger than `bytesMax`. */
  readTaskFile(directory: string, parts: readonly string[], bytesMax: number): Promise<Uint8Array | undefined>;
  /** @throws SandboxError if it cannot be read. */
  openPack(path: string): Pack;

  /** Runs work that no job waits for. With a delay, it does not keep the process alive. */
  later(work: () => void, delayMs?: number): void;

  // The controls of V8. They never change a result, and do nothing in a browser.
  setEngineFlag(flag: string): void;
  /** The flags that the process started with. */
  engineFlags(): readonly string[];
  /** What stored machine code depends on, apart from the flags. */
  engineIdentity(): readonly string[];
  /** Calls one of V8's internal functions, or returns undefined if there is no such function. */
  callEngineInternal(name: EngineInternal, ...args: unknown[]): unknown;
  /** Returns the function that collects garbage at once. */
  exposeCollector(): () => void;
  residentBytes(): number;
}

export type EngineInternal =
  | "SerializeWasmModule"
  | "DeserializeWasmModule"
  | "WasmTierUpFunction"
  | "IsTurboFanFunction";
