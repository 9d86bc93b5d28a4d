/** Reads BAPCtools' `generators/generators.yaml` into a list of tests, with BAPCtools' names and seeds. */
import { createHash } from "node:crypto";
import { stringify } from "yaml";
import { type Constants, constantsInFile } from "../../../protocol/model/constants.ts";
import { parseYamlText } from "../../../system/yaml/index.ts";
import { TESTS_MAX } from "../bounds.ts";
import type { Warn } from "../errors.ts";
import { cannotGenerate, nameOf } from "./programs.ts";

export const GENERATORS_YAML = "generators/generators.yaml";
/** The extensions of a test's files. */
export const TEST_FILES =
  "in ans out in.statement ans.statement in.download ans.download interaction hint desc yaml args".split(" ");
const TEST_KEYS = ["copy", "generate", "count", "match", ...TEST_FILES];
const SHARED_KEYS = ["solution", "random_salt", "retries", "visualizer"];
const GROUP_FILES = ["test_group.yaml", "testdata.yaml"];
const GROUP_KEYS = ["data", "include", "type", ...GROUP_FILES, ...SHARED_KEYS];
const ROOT_KEYS = [...GROUP_KEYS, "generators", "version", "gitignore_generated", "parallel"];
/** BAPCtools reads these folders in this order, which decides the tests' numbers. */
const ROOT_FOLDERS =
  "sample secret invalid_output invalid_answer invalid_input valid_output testing_tool_test fuzz".split(" ");
const COUNT_MAX = 100;
const RETRIES_MAX = 100;
const DEPTH_MAX = 8;
const NAME = /^\w[\w.-]{0,99}$/;

/** Settings that groups pass on to their tests. */
interface Inherited {
  /** A path in the package. Null turns answers off, and undefined stands for the first accepted solution. */
  readonly solution?: string | null;
  readonly salt: string;
  readonly retries: number;
}

export interface PlannedTest extends Inherited {
  /** Below `data/`, without an extension. */
  readonly id: string;
  readonly command?: string;
  readonly seed: number;
  /** Below `generators/`, without an extension. */
  readonly copy?: string;
  /** The contents of files, by extension. */
  readonly written: Readonly<Record<string, string>>;
  /** The extensions of files that repeat another one. */
  readonly links: Readonly<Record<string, string>>;
}

export interface GenerationPlan {
  readonly tests: readonly PlannedTest[];
  /** The ids of included tests, each with the id of the test that it repeats. */
  readonly included: ReadonlyMap<string, string>;
  /** The contents of the groups' settings, by their path below `data/`. */
  readonly settings: ReadonlyMap<string, string>;
  /** The files below `generators/` of each generator that has a list of them. */
  readonly generators: ReadonlyMap<string, readonly string[]>;
}

type Entries = ReadonlyMap<unknown, unknown>;

function fail(message: string): never {
  return cannotGenerate(message, { file: GENERATORS_YAML });
}

/** @throws PackageError */
export function readGeneratorsYaml(text: string, constants: Constants, warn: Warn): GenerationPlan {
  const { document, errors } = parseYamlText(text, { merge: true });
  for (const { message, line } of errors) cannotGenerate(message, { file: GENERATORS_YAML, line });
  let root: unknown;
  try {
    root = document.toJS({ mapAsMap: true }) ?? new Map();
  } catch (error) {
    fail(error instanceof Error ? error.message : String(error));
  }
  if (!(root instanceof Map)) fail('must consist of "key: value" lines');
  const planner = new Planner(constants, numberedTests(root, 0), warn);
  planner.group("", root, { salt: "", retries: 1 });
  const listed: unknown = root.get("generators") ?? new Map();
  if (!(listed instanceof Map)) fail('"generators" must be a map');
  const generators = new Map([...listed].map(([name, files]) => [String(name), [files].flat().map(String)]));
  return { tests: planner.tests, included: planner.included, settings: planner.settings, generators };
}

function isGroup(value: unknown): value is Entries {
  return value instanceof Map && !TEST_KEYS.some((key) => value.has(key));
}

/** A group's children. In a list they keep their order, and in a map they are sorted. */
function childrenOf(group: Entries, isRoot: boolean): (readonly [key: string, value: unknown])[] {
  const rank = (key: string): number => (isRoot ? ROOT_FOLDERS.indexOf(key) : 0);
  return [group.get("data") ?? []].flat().flatMap((entries: unknown) => {
    if (!(entries instanceof Map)) fail('"data" must be a map, or a list of maps');
    const named = [...entries].map(
      ([key, value]: [string | number | null, unknown]) => [String(key ?? ""), value] as const,
    );
    return named.sort(([a], [b]) => rank(a) - rank(b) || (a < b ? -1 : 1));
  });
}

function numberedTests(group: Entries, depth: number): number {
  if (depth > DEPTH_MAX) fail(`has groups more than ${DEPTH_MAX} levels deep`);
  const isNumbered = Array.isArray(group.get("data"));
  return childrenOf(group, false).reduce(
    (sum, [, value]) =>
      sum + (isGroup(value) ? numberedTests(value, depth + 1) : isNumbered ? countsOf(value).length : 0),
    0,
  );
}

/** `count` is a number, a list of numbers or a range such as `1..=5`. */
function countsOf(test: unknown): readonly number[] {
  const count: unknown = (test instanceof Map ? test.get("count") : undefined) ?? 1;
  const range = typeof count === "string" ? /^\s*(-?\d+)\s*\.\.=\s*(-?\d+)\s*$/.exec(count) : null;
  const [first, last] = range === null ? [1, Number(count)] : [Number(range[1]), Number(range[2])];
  const length = Array.isArray(count) ? count.length : last - first + 1;
  const isValid = Number.isInteger(length) && length >= 1 && length <= COUNT_MAX;
  if (!isValid || (Array.isArray(count) && !count.every(Number.isInteger)))
    fail(`"count" must be a number, a list or a range such as 1..=5, for 1 to ${COUNT_MAX} tests`);
  return Array.isArray(count) ? (count as number[]) : Array.from({ length }, (_, index) => first + index);
}

class Planner {
  readonly tests: PlannedTest[] = [];
  readonly included = new Map<string, string>();
  readonly settings = new Map<string, string>();
  /** For each key, the tests of every earlier test or group that has it. */
  readonly #byKey = new Map<string, string[][]>();
  readonly #constants: Constants;
  readonly #numberedCount: number;
  readonly #warn: Warn;
  #lastNumber = 0;

  constructor(constants: Constants, numberedCount: number, warn: Warn) {
    this.#warn = warn;
    this.#constants = constants;
    this.#numberedCount = numberedCount;
  }

  /** Returns the ids of the tests in the group, with those that it includes. */
  group(id: string, entries: Entries, outer: Inherited): string[] {
    this.#checkKeys(entries, id, id === "" ? ROOT_KEYS : GROUP_KEYS);
    const inherited = settingsOf(entries, outer, id);
    const prefix = id === "" ? "" : `${id}/`;
    for (const file of GROUP_FILES)
      if (entries.has(file)) this.settings.set(prefix + file, stringify(entries.get(file)));
    const included = [entries.get("include") ?? []].flat().flatMap((key: unknown) => {
      const [found, other] = this.#byKey.get(String(key)) ?? [];
      if (found !== undefined && other === undefined) return found;
      return fail(`"${id}" includes "${String(key)}", which must be the key of exactly one earlier test or group`);
    });
    const children = childrenOf(entries, id === "");
    const groupCount = children.filter(([, value]) => isGroup(value)).length;
    let lastGroup = 0;
    const idOf = (key: string, number: () => string): string => {
      const name = Array.isArray(entries.get("data")) ? [number(), key].filter(Boolean).join("-") : key;
      return NAME.test(name) ? prefix + name : fail(`"${name}" in "${id}" cannot be the name of a test or group`);
    };
    const ids = children.flatMap(([key, value]) => {
      const own = isGroup(value)
        ? this.group(
            idOf(key, () => padded(++lastGroup, groupCount)),
            value,
            inherited,
          )
        : countsOf(value).map((count, _index, all) => {
            const test = idOf(key, () => padded(++this.#lastNumber, this.#numberedCount));
            const isCounted = value instanceof Map && value.has("count");
            return this.#test(isCounted ? `${test}-${countSuffix(count, all)}` : test, value, count, inherited);
          });
      this.#byKey.set(key, [...(this.#byKey.get(key) ?? []), own]);
      return own;
    });
    for (const original of included)
      if (!ids.includes(prefix + nameOf(original))) this.included.set(prefix + nameOf(original), original);
    if (this.tests.length + this.included.size > TESTS_MAX) fail(`has more than ${TESTS_MAX} tests`);
    return [...new Set([...ids, ...included])];
  }

  #test(id: string, value: unknown, count: number, outer: Inherited): string {
    const isManual = typeof value === "string" && /^\S+\.in$/.test(value);
    const entries: Entries =
      value instanceof Map ? value : new Map(value === null ? [] : [isManual ? ["copy", value] : ["generate", value]]);
    this.#checkKeys(entries, id, [...TEST_KEYS, ...SHARED_KEYS]);
    const inherited = settingsOf(entries, outer, id);
    const [written, links]: [Record<string, string>, Record<string, string>] = [{}, {}];
    for (const extension of TEST_FILES) {
      const content = entries.get(extension);
      if (content instanceof Map && extension !== "yaml") links[extension] = textIn(content, "link", id) ?? "";
      else if (content instanceof Map) written[extension] = stringify(content);
      else if (content != null)
        written[extension] = (textIn(entries, extension, id) ?? "").replace(/(?<=[^\n])$/, "\n");
    }
    const stated = textIn(entries, "generate", id);
    const filled =
      stated && new TextDecoder().decode(constantsInFile(new TextEncoder().encode(stated), this.#constants));
    const command = (entries.has("count") ? filled?.replaceAll("{count}", String(count)) : filled)?.trim();
    const hash = createHash("sha512").update(inherited.salt + (count === 1 ? "" : `:${count - 1}`) + (command ?? ""));
    const seed = hash.digest().readUInt32BE(60) % 2 ** 31;
    const copy = textIn(entries, "copy", id)?.replace(/\.in$/, "");
    this.tests.push({ ...inherited, id, seed, written, links, ...(command && { command }), ...(copy && { copy }) });
    if (this.tests.length > TESTS_MAX) fail(`has more than ${TESTS_MAX} tests`);
    return id;
  }

  /** As in BAPCtools, an unknown key is no error, because it may only hold an anchor. */
  #checkKeys(entries: Entries, id: string, known: readonly string[]): void {
    for (const key of [...entries.keys()].map(String).filter((each) => !known.includes(each)))
      this.#warn({ file: GENERATORS_YAML, message: `unknown key "${key}"${id === "" ? "" : ` in "${id}"`}` });
  }
}

function settingsOf(entries: Entries, outer: Inherited, id: string): Inherited {
  const retries = Number(entries.get("retries") ?? outer.retries);
  if (!Number.isInteger(retries) || retries < 1) fail(`"retries" of "${id}" must be a positive number`);
  return {
    ...outer,
    ...(entries.has("solution") && { solution: textIn(entries, "solution", id)?.replace(/^\//, "") || null }),
    salt: textIn(entries, "random_salt", id) ?? outer.salt,
    retries: Math.min(retries, RETRIES_MAX),
  };
}

function textIn(entries: Entries, key: string, id: string): string | undefined {
  const value = entries.get(key) ?? undefined;
  if (value === undefined || typeof value === "string") return value;
  return fail(`"${key}" of "${id}" must be a string; put it in quotation marks`);
}

/** Consecutive numbers are padded with zeros. */
function countSuffix(count: number, all: readonly number[]): string {
  const isConsecutive = Math.max(...all) - Math.min(...all) === all.length - 1;
  const width = isConsecutive ? Math.max(...all.map((each) => String(each).length)) : 0;
  return count < 0 ? `-${String(-count).padStart(width - 1, "0")}` : String(count).padStart(width, "0");
}

function padded(number: number, count: number): string {
  return String(number).padStart(String(count).length, "0");
}
