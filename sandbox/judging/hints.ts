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
