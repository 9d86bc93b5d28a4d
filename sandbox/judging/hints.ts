/** Explanations for failures whose cause a contestant cannot see in the program's own messages. */
import type { FileIo } from "../../protocol/model/problem.ts";

const MISSING_HEADER = /\b(atcoder|boost)\/[\w./]{1,99}(?:' file not found|: No such file)/;
const KNOWN_LIBRARIES: Readonly<Record<string, string>> = { atcoder: "The AtCoder Library", boost: "Boost" };

/** Puts a hint before a compiler's message about a well-known library that the contest does not offer. */
export function explainMissingLibrary(log: string): string {
  const library = KNOWN_LIBRARIES[MISSING_HEADER.exec(log)?.[1] ?? ""];
  if (library === undefined) return log;
  return `hint: ${library} is not built in. Paste the headers that you need into your source, or ask the organizer to offer it ("libraries" in contest.yaml; --library for dikast run).\n${log}`;
}

/** It does not name the file, because a program could choose the name to leak a secret test. */
export function missedFileHint({ input, output }: FileIo = {}): string {
  return `hint: the program tried to open a file that it does not have. Read from ${input ?? "standard input"} and write to ${output ?? "standard output"}.`;
}

/** Enough for the last line of a traceback. */
const TRACEBACK_END_BYTES = 400;

export function missingModuleIn(stderr: Uint8Array): string | undefined {
  const end = new TextDecoder().decode(stderr.subarray(-TRACEBACK_END_BYTES));
  return /(?:^|\n)ModuleNotFoundError: No module named '([\w.]{1,60})'.*\n?$/.exec(end)?.[1];
}

/** After a secret test, `name` must be undefined, because a program could choose it to leak that test. */
export function missingModuleHint(name: string | undefined): string {
  const what = name === undefined ? "a Python module that the program imports" : `the Python module "${name}"`;
  return `hint: ${what} is not built in. Paste the code that you need into your source, or ask the organizer to offer it ("libraries" in contest.yaml; --library for dikast run).`;
}
