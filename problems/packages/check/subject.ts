/** The input of the rules. */
import { isMap, isScalar } from "yaml";
import type { TestCase } from "../../../protocol/model/problem.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import { parseYamlText } from "../../../system/yaml/index.ts";
import { problemYamlOf } from "../domjudge-ini.ts";
import type { ProblemPackage } from "../model.ts";
import type { PackageTree } from "../tree.ts";
import type { Contest } from "../contest-model.ts";
import type { Finding } from "./finding.ts";

export interface PackageSubject {
  readonly tree: PackageTree;
  readonly package: ProblemPackage;
  readonly tests: readonly TestCase[];
  /** Line of a top-level key of problem.yaml; undefined if it is not there. */
  readonly lineOf: (key: string) => number | undefined;
  readonly options: CheckOptions;
}

export interface CheckOptions {
  /**
   * Whether the default validator accepts these arguments. The sandbox supplies this; without it they are not checked.
   */
  readonly acceptsValidatorArgs?: (args: readonly string[]) => boolean;
  /** Languages that the embedded sandbox builds; the others need a Docker sandbox. */
  readonly embeddedLanguages?: readonly string[];
  /** The sandbox that will judge the contest. The default is the embedded one. */
  readonly sandbox?: "wasm" | "docker" | "fake";
  /** The findings about the folder's list of teams, which a higher layer reads. */
  readonly checkRoster?: (directory: string, contest: Contest | undefined) => Promise<readonly Finding[]>;
  /** The current time, to warn about a contest that would already be over. */
  readonly nowMs?: number;
}

export async function subjectOf(
  tree: PackageTree,
  read: ProblemPackage,
  options: CheckOptions,
): Promise<PackageSubject> {
  const lines = keyLines(await problemYamlOf(tree));
  return { tree, package: read, tests: testsOf(read.problem.root), lineOf: (key) => lines.get(key), options };
}

/** Line numbers, from 1, of a document's top-level keys. */
export function keyLines(text: string): ReadonlyMap<string, number> {
  const { document, lines: counter } = parseYamlText(text);
  const { contents } = document;
  const found = new Map<string, number>();
  if (!isMap(contents)) return found;
  for (const { key } of contents.items) {
    if (isScalar(key) && key.range) found.set(String(key.value), counter.linePos(key.range[0]).line);
  }
  return found;
}
