/** The tests and batches of a DMOJ problem, and their points (DMOJ's `dmoj/problem.py` and `dmoj/judge.py`). */
import { compareNames, type PackageTree } from "../tree.ts";
import type { YamlMap, YamlValue } from "../yaml.ts";
import { checkKeys, type KeyTable } from "./accounting.ts";
import {
  type Content,
  type Draft,
  type DraftTest,
  existing,
  findFile,
  SOURCE,
  type Subtask,
  subtasksOfTests,
  unsupported,
} from "./draft.ts";
import { matchEach } from "./patterns.ts";

export const DMOJ_FILE = "init.yml";

const TEST_KEYS: KeyTable = {
  known: ["in", "out", "points", "checker"],
  dropped: ["output_prefix_length", "wall_time_factor"],
  reported: { output_limit_length: "one output limit applies to all tests" },
};
const GENERATOR_KEYS = ["generator", "generator_args", "generator_in"];
/** A batch's number follows a character that cannot be part of a word: `sum.2.3.in` has one, `j2.3.in` has none. */
const POSITION = /^.*?(?:(?:^|\W)(?<batch>\d+)[^\d\s]+)?(?<case>\d+)[^\d\s]*$/;

/** A test that stands alone, or a batch. */
interface Item {
  readonly isBatch: boolean;
  readonly points: number;
  readonly tests: readonly DraftTest[];
  readonly dependencies: readonly YamlValue[];
}

/** A key's value in the nearest of a test, its batch and the top level. */
type Scope = readonly YamlMap[];

/** Sets the draft's subtasks, and returns the checker that its tests have. */
export function readDmojTests(
  draft: Draft,
  top: YamlMap,
  tree: PackageTree,
  archive: PackageTree | undefined,
): YamlValue | undefined {
  const reader = new ItemReader(draft, top, (name) =>
    name === undefined ? "" : (findFile(tree, name) ?? existing(archive ?? tree, name)),
  );
  const pretests = top.get("pretest_test_cases")?.list() ?? [];
  const cases = top.get("test_cases");
  draft.subtasks = subtasksOf([
    ...pretests.map((item) => ({ ...reader.listed(item), points: 0 })),
    ...(cases?.isList === true
      ? cases.list().map((item) => reader.listed(item))
      : reader.matched(cases?.map(), archive ?? tree)),
  ]);
  return reader.checker;
}

function inherited(scope: Scope, key: string): YamlValue | undefined {
  return scope.map((map) => map.get(key)).find((value) => value !== undefined);
}

class ItemReader {
  readonly #draft: Draft;
  readonly #top: YamlMap;
  readonly #file: (name: string | undefined) => Content;
  readonly #checkers = new Map<string, YamlValue | undefined>();

  constructor(draft: Draft, top: YamlMap, file: (name: string | undefined) => Content) {
    this.#draft = draft;
    this.#top = top;
    this.#file = file;
  }

  get checker(): YamlValue | undefined {
    if (this.#checkers.size > 1) unsupported("tests with different checkers are not supported", DMOJ_FILE);
    return [...this.#checkers.values()][0];
  }

  listed(item: YamlValue): Item {
    const map = item.map();
    const batched = map.get("batched");
    const scopes = (batched?.list() ?? [item]).map((each) => [each.map(), map, this.#top]);
    const tests = scopes.map((scope) =>
      this.#test(scope, inherited(scope, "in")?.string(), inherited(scope, "out")?.string()),
    );
    const check = (own: YamlMap, ...more: string[]): void =>
      checkKeys(this.#draft, own, { ...TEST_KEYS, known: [...TEST_KEYS.known, ...GENERATOR_KEYS, ...more] });
    for (const [own = map] of scopes) check(own);
    if (batched !== undefined) check(map, "batched", "dependencies");
    const [points = this.#points([map, this.#top]), other] = new Set(scopes.map((scope) => this.#points(scope)));
    if (other !== undefined) item.fail("the tests of a batch must all have the same points");
    return { isBatch: batched !== undefined, points, tests, dependencies: map.get("dependencies")?.list() ?? [] };
  }

  /** Without a list, the files' names say which tests and batches there are. */
  matched(format: YamlMap | undefined, data: PackageTree): Item[] {
    if (format !== undefined)
      checkKeys(this.#draft, format, { known: ["input_format", "output_format", "case_points"] });
    const paths = data.below("").flatMap(({ path }) => (SOURCE.test(path) ? [] : [path]));
    const groups = new Map<Key, Map<Key, { in?: string; out?: string }>>();
    const batches = new Set<Key>();
    for (const role of ["in", "out"] as const) {
      const stated = format?.get(`${role}put_format`);
      const hasRole = new RegExp(`^${role}|\\.${role}`, "i");
      const matches = stated
        ? matchEach(stated, paths, "i")
        : paths.map((path) => hasRole.test(path) && POSITION.exec(path));
      for (const [index, match] of matches.entries()) {
        if (!match) continue;
        const { batch, case: number } = match.groups ?? {};
        if (number === undefined) unsupported(`"${role}put_format" needs a group named "case"`, DMOJ_FILE);
        const key = keyOf(batch ?? number);
        if (batch !== undefined) batches.add(key);
        const group = groups.get(key) ?? new Map<Key, { in?: string; out?: string }>();
        const test = group.get(keyOf(number)) ?? {};
        if (test[role] !== undefined)
          this.#draft.warn(`"${paths[index]}" replaces "${test[role]}", as it does in DMOJ`);
        groups.set(key, group.set(keyOf(number), { ...test, [role]: paths[index] }));
      }
    }
    const points = format?.get("case_points");
    if (points !== undefined && points.list().length < groups.size) points.expected(`a list of ${groups.size} numbers`);
    if (points !== undefined && points.list().length > groups.size)
      this.#draft.warn(`"case_points" has ${points.list().length} numbers, but only ${groups.size} are used`);
    const each = points?.list() ?? [];
    return sortedByKey(groups).map(([key, group], index) => ({
      isBatch: batches.has(key),
      points: each[index]?.number({ min: 0 }) ?? this.#points([this.#top]),
      tests: sortedByKey(group).map(([, test]) =>
        this.#test([this.#top], test.in ?? this.#top.get("in")?.string(), test.out ?? this.#top.get("out")?.string()),
      ),
      dependencies: [],
    }));
  }

  #points(scope: Scope): number {
    return inherited(scope, "points")?.number({ min: 0 }) ?? 1;
  }

  #test(scope: Scope, input: string | undefined, answer: string | undefined): DraftTest {
    if (inherited(scope, "generator") !== undefined && (input === undefined || answer === undefined))
      unsupported("generated tests are not supported; store them as files", DMOJ_FILE);
    const checker = inherited(scope, "checker");
    this.#checkers.set(checker === undefined ? "standard" : canonical(checker), checker);
    const name = (input ?? answer ?? "").replace(/^.*\//, "").replace(/\.(?:in|out)$/i, "");
    return { name, input: this.#file(input), answer: this.#file(answer) };
  }
}

/** The same text for checkers that are the same, however they are written. */
function canonical(value: YamlValue): string {
  if (value.isList) return `[${value.list().map(canonical).join()}]`;
  if (!value.isMap) return value.isNull ? "" : value.string();
  const entries = value.map().entries();
  const parts = entries.map((entry) => [entry.name, canonical(entry.value)] as const).filter(([, text]) => text !== "");
  const [first, second] = parts;
  return first?.[0] === "name" && second === undefined
    ? first[1]
    : parts
        .map((part) => part.join("="))
        .sort()
        .join();
}

type Key = string | number;

function keyOf(text: string): Key {
  return /^\d+$/.test(text) ? Number(text) : text;
}

/** Names come before numbers. */
function sortedByKey<T>(map: ReadonlyMap<Key, T>): [Key, T][] {
  return [...map].sort(([a], [b]) => {
    if (typeof a === "number") return typeof b === "number" ? a - b : 1;
    return typeof b === "number" ? -1 : compareNames(a, b);
  });
}

/** A failure in a test or batch without points skips everything after it, so later subtasks require that one. */
function subtasksOf(items: readonly Item[]): Subtask[] {
  const subtasks: Subtask[] = [];
  const batches: Subtask[] = [];
  let gate: Subtask | undefined;
  const add = (part: Subtask, dependencies: readonly Subtask[] = []): Subtask => {
    const requires = gate === undefined ? dependencies : [gate, ...dependencies];
    const subtask = requires.length === 0 ? part : { ...part, requires };
    if (subtask.points === 0 && subtask.tests.length > 0) gate = subtask;
    subtasks.push(subtask);
    return subtask;
  };
  const single: [DraftTest, number][] = [];
  const addSingle = (): void => {
    for (const part of subtasksOfTests(single.splice(0))) add(part);
  };
  for (const [index, { isBatch, points, tests, dependencies }] of items.entries()) {
    if (!isBatch) {
      single.push(...tests.map((test): [DraftTest, number] => [test, points]));
      continue;
    }
    addSingle();
    const required = dependencies.map((each) => batches[each.integer() - 1] ?? each.expected("an earlier batch"));
    // DMOJ continues after such a batch if it was skipped, but not if it failed.
    if (points === 0 && required.some((each) => each.points > 0) && index < items.length - 1)
      unsupported("a batch without points that depends on one with points is not supported", DMOJ_FILE);
    batches.push(add({ name: `batch-${batches.length + 1}`, points, scoring: "min", tests }, required));
  }
  addSingle();
  return subtasks;
}
