/**
 * Accounts for every key and file of an imported problem. Each is used, known to be irrelevant, or reported, and one
 * that could change a verdict stops the problem's import. `../leftovers.ts` reports the files.
 */
import { DESCRIPTIVE_KEY } from "../check/finding.ts";
import { PackageError } from "../errors.ts";
import { unknownSetting } from "../leftovers.ts";
import type { PackageTree } from "../tree.ts";
import type { YamlMap } from "../yaml.ts";
import { type Content, type Draft, SOURCE } from "./draft.ts";

export interface KeyTable {
  /** Keys that the importer uses. */
  readonly known: readonly string[];
  /** Keys that have no counterpart here and no effect on judging. One warning names those that are present. */
  readonly dropped?: readonly string[];
  /** Keys that are not carried over but change no test's verdict, each with the advice to give. */
  readonly reported?: Readonly<Record<string, string>>;
  /** The values of `reported` keys that apply here anyway. */
  readonly defaults?: Readonly<Record<string, string>>;
  /** Keys whose presence stops the import, each with the reason. */
  readonly refused?: Readonly<Record<string, string>>;
}

const JUDGING_WORD =
  /checker|interactor|grader|chk\.|(?:^|[^a-z])(?:check|chk|[stu]pj|interact|manager|controller|scorer|comparator|correttore|corrector|evaluator|verif(?:ier|icator)?)(?:[^a-z]|$)/i;

export function checkKeys(
  draft: Draft,
  map: YamlMap,
  { known, dropped = [], reported = {}, defaults = {}, refused = {} }: KeyTable,
): void {
  for (const [key, reason] of Object.entries(refused)) {
    const value = map.get(key);
    if (value !== undefined) throw new PackageError("DIKAST_IMPORT_UNSUPPORTED", reason, value.position);
  }
  for (const [key, advice] of Object.entries(reported)) {
    const isDefaultHere = key in defaults && map.get(key)?.string() === defaults[key];
    if (map.get(key) !== undefined && !isDefaultHere) draft.warn(`"${key}" is not carried over; ${advice}`);
  }
  const present = dropped.filter((key) => map.get(key) !== undefined).map((key) => `"${key}"`);
  if (present.length > 0) draft.warn(`${present.join(", ")} ${present.length === 1 ? "is" : "are"} not carried over`);
  const all = [...known, ...dropped, ...Object.keys(reported), ...Object.keys(refused)];
  for (const { name, message, position } of map.unknown(all)) {
    if (DESCRIPTIVE_KEY.test(name) || draft.ignored.includes(name))
      draft.warn(`${position.file}: "${name}" is not carried over`);
    else if (map.get(name) !== undefined) throw unknownSetting(message, position);
  }
}

/** Whether the file's name says that it is a checker, interactor or grader, as source code or compiled. */
export function isJudgingProgram(path: string): boolean {
  const name = path.slice(path.lastIndexOf("/") + 1);
  return (
    (JUDGING_WORD.test(name) || /^(?:special|judger?|compare)(?:\.|$)/i.test(name)) &&
    (SOURCE.test(name) || /^[^.]+(?:\.(?:exe|dll|jar))?$/i.test(name))
  );
}

/** The paths of `tree` that the draft has read or will copy. */
export function usedBy(draft: Draft, tree: PackageTree): Set<string> {
  const tests = [...draft.allTests, ...draft.samples, ...draft.examples];
  const contents: readonly Content[] = [
    ...draft.read,
    ...draft.files.values(),
    ...tests.flatMap(({ input, answer }) => [input, answer]),
    ...(draft.checker === undefined ? [] : [draft.checker.source, ...draft.checker.headers.values()]),
  ];
  return new Set(
    contents.flatMap((each) => (typeof each === "object" && "tree" in each && each.tree === tree ? [each.path] : [])),
  );
}
