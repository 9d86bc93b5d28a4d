/** What a browser downloads to run one language. */
import type { Language } from "../../protocol/model/language.ts";
import type { JudgeProfile } from "../sandbox.ts";

export interface ToolchainFile {
  /** It changes with the content. */
  readonly name: string;
  /** The hash and the size are those of the compressed file. */
  readonly sha256: string;
  readonly sizeBytes: number;
  /** `script` is the worker's code. Only the worker that compiles needs `compile`, and both need `run`. */
  readonly use: "script" | "run" | "compile";
}

export interface ToolchainManifest {
  readonly language: Language;
  /** `packs` has this language's pack, if it needs one. A pack's `path` is its hash. */
  readonly profile: JudgeProfile;
  readonly files: readonly ToolchainFile[];
}

/** Not `.gz`, which some servers would decompress on the way. */
export const TOOLCHAIN_FILE_NAME = /^[0-9a-f]{16}-[0-9a-f]{64}\.bin$/;
