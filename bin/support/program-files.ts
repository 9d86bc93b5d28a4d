/** Reads a program for `test`, `run`, `stress`, `submit`, the screen and the hook, so that all get the same bytes. */
import path from "node:path";
import { type GivenFile, type Language, readProgram } from "../../protocol/model/index.ts";
import { COMPANIONS_MAX } from "../../protocol/model/limits.ts";
import { substitutionNote } from "../../protocol/model/language-table.ts";
import { expandPatterns } from "../../system/platform/index.ts";
import { DISK, type Files } from "../solution/files.ts";
import { flattened } from "../solution/flatten.ts";
import { type Part, partsOf } from "../solution/imports.ts";
import type { MacroOptions } from "../solution/macros.ts";
import { neededSiblings, selectParts, validModules } from "../solution/selection.ts";
import { usesSiblings } from "../solution/siblings.ts";
import { CommandError, printable, printNote } from "./output.ts";

export { readInput } from "../solution/files.ts";

export interface ProgramFiles {
  readonly language: Language;
  /** As they are run and submitted, the main one first. */
  readonly files: readonly [GivenFile, ...GivenFile[]];
  /** The files that were read. */
  readonly paths: readonly string[];
}

export interface ReadOptions {
  /** For a local run. A submission has none. */
  readonly macros?: MacroOptions;
  /** The problem's limit on all files together. It is asked for only if files were added. */
  readonly sourceLimit?: () => Promise<number | undefined>;
  /** Hears which files were left out, and why. The default prints it. */
  readonly onNote?: (note: string) => void;
  /** The default asks the judges' compiler, and says no if this machine lacks it. */
  readonly compiles?: (language: Language, files: readonly GivenFile[]) => Promise<boolean>;
}

/**
 * Reads the given files, main file first, and those that they import. UTF-16 is converted and file names are made
 * portable. The language comes from `named`, the file extension or the source.
 * @throws CommandError if a given file is missing, too large, empty or binary, or if the language is unknown.
 */
export async function readProgramFiles(
  patterns: readonly string[],
  named: string | undefined,
  bytesMax: number,
  from: Files = DISK,
  options: ReadOptions = {},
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
  const names = program.files.map(({ filename }) => filename);
  const programOf = (chosen: readonly Part[]): ProgramFiles => {
    const readable = chosen.filter(({ fault }) => fault === undefined);
    const files = flattened(readable, names, language) as ProgramFiles["files"];
    return { language, files, paths: readable.map(({ file }) => file) };
  };
  const { macros = {}, sourceLimit, onNote = printAsNote, compiles = compilesHere } = options;
  const selected = selectParts(parts, given.size, language, macros);
  const isValid = async (chosen: readonly Part[]): Promise<boolean> =>
    await compiles(language, programOf(chosen).files);
  let wanted = selected.possible;
  if (usesSiblings(names[0] ?? "")) wanted = await neededSiblings(selected, isValid);
  else if (language === "python3") wanted = await validModules(selected, isValid);
  for (const { fault } of wanted) if (fault !== undefined) onNote(`${fault}, so it is left out`);
  const unused = selected.unlikely.filter((part) => !wanted.includes(part));
  if (unused.length > 0) onNote(`left out ${listOf(unused)}; to include a file, name it after the main file`);
  if (wanted.length === given.size) return programOf(wanted);

  // The judges may not need the added files, or may have their own copies, so a limit never refuses the program.
  const totalMax = (await sourceLimit?.()) ?? bytesMax;
  const excess = excessOf(programOf(wanted), totalMax);
  if (excess === undefined) return programOf(wanted);
  const kept =
    excessOf(programOf(selected.certain), totalMax) === undefined ? selected.certain : parts.slice(0, given.size);
  onNote(
    `left out ${listOf(wanted.filter((part) => !kept.includes(part)))}, because a submission cannot have ${excess}`,
  );
  return programOf(kept);
}

async function compilesHere(language: Language, files: readonly GivenFile[]): Promise<boolean> {
  return await (await import("../solution/trial-compilation.ts")).compiles(language, files);
}

function excessOf({ files }: ProgramFiles, totalMax: number): string | undefined {
  if (files.length > COMPANIONS_MAX + 1) return `more than ${COMPANIONS_MAX + 1} files`;
  if (files.reduce((sum, { source }) => sum + source.length, 0) > totalMax) return `more than ${totalMax} bytes`;
  if (new Set(files.map(({ filename }) => filename)).size < files.length) return "two files with the same name";
  return undefined;
}

function listOf(parts: readonly Part[]): string {
  const shown = parts.slice(0, 3).map(({ file }) => file);
  return shown.join(", ") + (parts.length > shown.length ? ` and ${parts.length - shown.length} more` : "");
}

function printAsNote(note: string): void {
  printNote(`note: ${printable(note)}\n`);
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
