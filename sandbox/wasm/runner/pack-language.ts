/** What the host needs in order to compile and run a language whose compiler and library come in a pack. */
import type { Toolchain } from "../../engine.ts";
import type { Pack } from "../../packs/format.ts";
import type { SourceFile } from "../../sandbox.ts";
import type { ProgramEngine, ProgramOf } from "./program-engine.ts";

export interface PackLanguageOptions {
  readonly cacheDirectory: string;
}

export type PackToolchain = Pick<Toolchain, "compile" | "warm">;

export interface PackLanguage {
  /** The versions of the host's code that decides a verdict. With the pack's hash they make the language's profile. */
  readonly parts: Readonly<Record<string, string>>;
  /** A small program, which is compiled and run in order to warm up. */
  readonly sample: SourceFile;
  /** Called once for each pack in the thread that compiles. */
  createToolchain(pack: Pack, options: PackLanguageOptions): PackToolchain;
  /** Called once for each pack in every thread that runs programs. */
  createEngine(pack: Pack, options: PackLanguageOptions): ProgramEngine<ProgramOf<"pack">>;
}
