/** Shell commands around a language's own, for libraries and for problems that name their input and output files. */
import type { FileIo } from "../../protocol/model/problem.ts";
import { LIBRARY_FOLDER } from "../judging/index.ts";
import type { SourceFile } from "../sandbox.ts";

export const shell = (script: string, ...args: readonly string[]): readonly string[] => [
  "/bin/sh",
  "-c",
  script,
  "sh",
  ...args,
];

/** The runner takes only plain file names, so a library arrives as one archive. Python imports from a zip of it. */
export const LIBRARY_TAR = ".library.tar";
export const LIBRARY_ZIP = ".library.zip";

export function compilingWithLibrary(command: readonly string[], isPython: boolean): readonly string[] {
  const use = isPython
    ? `(cd ${LIBRARY_FOLDER} && python3 -m zipfile -c ../${LIBRARY_ZIP} *)`
    : `export C_INCLUDE_PATH=${LIBRARY_FOLDER} CPLUS_INCLUDE_PATH=${LIBRARY_FOLDER}`;
  return shell(`tar xf ${LIBRARY_TAR} && rm ${LIBRARY_TAR} && ${use} && exec "$@"`, ...command);
}

export function runningWithLibrary(command: readonly string[]): readonly string[] {
  return ["env", `PYTHONPATH=${LIBRARY_ZIP}`, ...command];
}

/**
 * Runs in a writable directory with links to the program's files. The input file is a link to standard input. The
 * output is the output file if the program created it, and otherwise what the program printed.
 */
export function runningWithFileIo(command: readonly string[], files: FileIo, scratch: string): readonly string[] {
  const script = `input=$1 output=$2 program=$PWD; cd "$3" || exit; shift 3
ln -s "$program"/* .
[ ! -e "$program/${LIBRARY_ZIP}" ] || ln -s "$program/${LIBRARY_ZIP}" .
[ -z "$input" ] || ln -sf /proc/$$/fd/0 "./$input"
"$@" >.stdout; code=$?
[ -f "./$output" ] || output=.stdout
cat "./$output"; exit $code`;
  return shell(script, files.input ?? "", files.output ?? "", scratch, ...command);
}

const BLOCK_BYTES = 512;

/** A tar archive in GNU's format, which allows long names. */
export function tarOf(files: readonly SourceFile[]): Uint8Array {
  const entries = files.flatMap(({ name, bytes }) => [
    ...entry("././@LongLink", "L", Buffer.from(`${name}\0`)),
    ...entry("file", "0", bytes),
  ]);
  return Buffer.concat([...entries, Buffer.alloc(2 * BLOCK_BYTES)]);
}

const octal = (value: number, digits: number): string => value.toString(8).padStart(digits, "0");

function entry(name: string, type: string, content: Uint8Array): readonly Uint8Array[] {
  const header = Buffer.alloc(BLOCK_BYTES);
  header.write(name, 0);
  header.write("0000644", 100);
  header.write(octal(content.length, 11), 124);
  // Zip files cannot hold dates before 1980.
  header.write(octal(Date.UTC(2000, 0) / 1000, 11), 136);
  header.write(`        ${type}`, 148);
  header.write("ustar  ", 257);
  const checksum = header.reduce((sum, byte) => sum + byte, 0);
  header.write(`${octal(checksum, 6)}\0`, 148);
  return [header, content, Buffer.alloc((BLOCK_BYTES - (content.length % BLOCK_BYTES)) % BLOCK_BYTES)];
}
