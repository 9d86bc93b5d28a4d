/** Reads the answers to an output-only problem from the command line: files, folders and zip archives. */
import { statSync } from "node:fs";
import { readdir } from "node:fs/promises";
import path from "node:path";
import { deflateRawSync } from "node:zlib";
import {
  ANSWERS_FILENAME,
  describeAnswersFault,
  matchAnswers,
  UNPACKED_BYTES_MAX,
} from "../../protocol/model/answers.ts";
import { formatBytes } from "../../protocol/model/format.ts";
import { zipOf } from "../../protocol/model/zip.ts";
import { expandPatterns } from "../../system/platform/index.ts";
import { CommandError, EXIT_USAGE } from "./output.ts";
import { readInput } from "./program-files.ts";

const ANSWER_FILE = /\.(?:zip|out|ans|txt|output)$/i;

function isFolder(file: string): boolean {
  return statSync(file, { throwIfNoEntry: false })?.isDirectory() === true;
}

/** Whether only the node can tell if these are answers or a program. */
export function mayBeAnswers(files: readonly string[]): boolean {
  return files.every((file) => ANSWER_FILE.test(file) || isFolder(file));
}

export interface PackedAnswers {
  readonly filename: string;
  readonly source: Uint8Array;
  /** The names of the tests that are answered. */
  readonly answered: readonly string[];
  /** Files in folders and archives that answer no test. */
  readonly leftOut: readonly string[];
}

/** @throws CommandError unless every named file answers a test. */
export async function packAnswers(
  named: readonly string[],
  tests: readonly string[],
  limits: { readonly answerBytes: number; readonly packedBytes: number },
): Promise<PackedAnswers> {
  const given = expandPatterns(named);
  const files = [];
  for (const each of given) {
    const inside = isFolder(each) ? (await readdir(each)).toSorted().map((name) => path.join(each, name)) : undefined;
    for (const file of inside?.filter((name) => ANSWER_FILE.test(name) && !isFolder(name)) ?? [each])
      files.push({ name: file.replaceAll(path.sep, "/"), bytes: await readInput(file, UNPACKED_BYTES_MAX) });
  }
  const matched = matchAnswers(tests, files, limits.answerBytes);
  if ("type" in matched) throw refusal(describeAnswersFault(matched));
  const stray = given.find((file) => matched.leftOut.includes(file.replaceAll(path.sep, "/")));
  if (stray !== undefined) throw refusal(`"${stray}" answers no test; the tests are ${tests.join(", ")}`);
  const source = zipOf(
    [...matched.answers].map(([test, entry]) => {
      const bytes = entry.read();
      if (bytes === undefined) throw refusal(`"${entry.name}" is damaged in the archive`);
      return { name: `${test}.out`, bytes, deflated: deflateRawSync(bytes) };
    }),
  );
  if (source.length > limits.packedBytes) {
    const advice =
      matched.answers.size > 1 ? "; submit them in several parts, since each test's best answer counts" : "";
    throw new CommandError(
      "DIKAST_SOURCE_TOO_LARGE",
      `the answers take ${formatBytes(source.length)} when compressed, and the limit is ${formatBytes(limits.packedBytes)}${advice}`,
    );
  }
  return { filename: ANSWERS_FILENAME, source, answered: [...matched.answers.keys()], leftOut: matched.leftOut };
}

function refusal(message: string): CommandError {
  return new CommandError("DIKAST_BAD_SOURCE", message, EXIT_USAGE);
}
