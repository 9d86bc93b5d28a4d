/** Reads the programs and input files named on the command line. */
import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { attempt, ifMissing } from "../../system/files/index.ts";
import { type GivenFile, type Language, readProgram } from "../../protocol/model/index.ts";
import { substitutionNote } from "../../protocol/model/language-table.ts";
import { expandPatterns } from "../../system/platform/index.ts";
import { CommandError } from "./output.ts";

/**
 * Reads a program, main file first. UTF-16 is converted and file names are made portable. The language comes from
 * `named`, the file extension or the source.
 * @throws CommandError if a file is missing, too large, empty or binary, or if the language is unknown.
 */
export async function readProgramFiles(
  files: readonly string[],
  named: string | undefined,
  bytesMax: number,
): Promise<{ readonly language: Language; readonly files: readonly [GivenFile, ...GivenFile[]] }> {
  const note = substitutionNote(named ?? "");
  if (note !== undefined) process.stderr.write(`note: ${note}\n`);
  const given: GivenFile[] = [];
  for (const file of expandPatterns(files))
    given.push({ filename: path.basename(file), source: await readInput(file, bytesMax) });
  const read = readProgram(given as [GivenFile, ...GivenFile[]], named);
  if (read.type === "program") return read;
  throw read.fault === "language"
    ? new CommandError("DIKAST_NO_LANGUAGE", read.reason)
    : new CommandError("DIKAST_BAD_SOURCE", read.reason);
}

/** @throws CommandError if the path is not a file, is too large, or is unreadable. */
export async function readInput(file: string, bytesMax: number): Promise<Uint8Array> {
  // Loading the asynchronous functions would take longer than reading a source.
  const info = attempt(() => statSync(file), ifMissing(undefined));
  if (info?.isDirectory() === true) throw new CommandError("DIKAST_NO_FILE", `"${file}" is a folder, not a file`);
  if (info?.isFile() !== true) throw new CommandError("DIKAST_NO_FILE", `the file "${file}" does not exist`);
  if (info.size > bytesMax) {
    const mib = bytesMax / 1024 / 1024;
    throw new CommandError("DIKAST_FILE_TOO_LARGE", `"${file}" is larger than ${mib} MiB`);
  }
  try {
    return new Uint8Array(readFileSync(file));
  } catch (error) {
    throw new CommandError("DIKAST_NO_FILE", `"${file}" cannot be read: ${(error as Error).message}`);
  }
}
