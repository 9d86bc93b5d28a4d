/** Reads a program for `test`, `run`, `stress`, `submit`, the screen and the hook, so that all get the same bytes. */
import path from "node:path";
import { type GivenFile, type Language, readProgram } from "../../protocol/model/index.ts";
import { COMPANIONS_MAX } from "../../protocol/model/limits.ts";
import { substitutionNote } from "../../protocol/model/language-table.ts";
import { expandPatterns } from "../../system/platform/index.ts";
import { DISK, type Files } from "../solution/files.ts";
import { flattened } from "../solution/flatten.ts";
import { partsOf } from "../solution/imports.ts";
import { CommandError } from "./output.ts";

export { readInput } from "../solution/files.ts";

export interface ProgramFiles {
  readonly language: Language;
  /** As they are run and submitted, the main one first. */
  readonly files: readonly [GivenFile, ...GivenFile[]];
  /** The files that were read. */
  readonly paths: readonly string[];
}

/**
 * Reads the given files, main file first, and those that they import. UTF-16 is converted and file names are made
 * portable. The language comes from `named`, the file extension or the source.
 * @throws CommandError if a file is missing, too large, empty or binary, or if the language is unknown.
 */
export async function readProgramFiles(
  patterns: readonly string[],
  named: string | undefined,
  bytesMax: number,
  from: Files = DISK,
): Promise<ProgramFiles> {
  const note = substitutionNote(named ?? "");
  if (note !== undefined) process.stderr.write(`note: ${note}\n`);
  const paths = new Map(expandPatterns(patterns).map((file) => [path.resolve(file), file]));
  const given = new Map<string, GivenFile>();
  for (const file of paths.values()) {
    const [filename, source] = [path.basename(file), await from.read(file, bytesMax)];
    // An empty `__init__.py` was not left unsaved. It comes back below if its package is imported.
    if (given.size === 0 || filename !== "__init__.py") given.set(file, { filename, source });
  }
  const program = readProgram([...given.values()] as [GivenFile, ...GivenFile[]], named);
  if (program.type === "refused")
    throw new CommandError(program.fault === "language" ? "DIKAST_NO_LANGUAGE" : "DIKAST_BAD_SOURCE", program.reason);
  const { language } = program;
  // An editor may save in between, so each file is read only once.
  const read = async (file: string): Promise<Uint8Array> =>
    given.get(file)?.source ?? (await from.read(file, bytesMax));
  const parts = await partsOf([...given.keys()], { ...from, read }, bytesMax, language);
  const files = flattened(
    parts,
    program.files.map(({ filename }) => filename),
    language,
  );
  if (files.length > Math.max(COMPANIONS_MAX + 1, given.size))
    throw new CommandError(
      "DIKAST_BAD_SOURCE",
      `"${parts[0]?.file}" and what it imports are more than ${COMPANIONS_MAX + 1} files, which is too many to submit; import only what you use`,
    );
  return { language, files: files as ProgramFiles["files"], paths: parts.map(({ file }) => file) };
}

type EncodedFile = Readonly<Record<"filename" | "source", string>>;

/** The files as the operation `submit` takes them. */
export function encodedFiles(files: readonly GivenFile[]): EncodedFile & { readonly companions: EncodedFile[] } {
  const [main, ...companions] = files.map(({ filename, source }) => ({
    filename,
    source: Buffer.from(source).toString("base64"),
  }));
  return { ...(main as EncodedFile), companions };
}
