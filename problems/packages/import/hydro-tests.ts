/** The tests and subtasks of a Hydro problem, and their points (Hydro's `packages/common/subtask.ts`). */
import type { PackageTree } from "../tree.ts";
import type { YamlMap, YamlValue } from "../yaml.ts";
import { checkKeys } from "./accounting.ts";
import { type Draft, type DraftTest, existing, type Subtask, subtasksOfTests, unsupported } from "./draft.ts";

const SUBTASK_KEYS = { known: ["id", "score", "type", "if", "cases", "time", "memory"] };
const CASE_KEYS = { known: ["id", "input", "output", "score", "time", "memory"] };
const NATURAL = new Intl.Collator("en", { numeric: true });

interface Case {
  readonly test: DraftTest;
  readonly score: number | undefined;
}

interface Group {
  readonly id: number;
  /** Its entry in config.yaml. */
  readonly stated: YamlMap | undefined;
  /** The type that applies if the entry does not exist. */
  readonly type: "min" | "sum";
  readonly cases: readonly Case[];
}

export function readHydroTests(draft: Draft, config: YamlMap, tree: PackageTree, folder: string): void {
  const prefix = folder === "" ? "" : `${folder}/`;
  const casesOf = (map: YamlMap): Case[] =>
    (map.get("cases")?.list() ?? []).map((item) => {
      const own = item.map();
      checkKeys(draft, own, CASE_KEYS);
      const [input = "", answer = ""] = ["input", "output"].map((key) =>
        own.get(key)?.string().replace("/dev/null", ""),
      );
      const test = {
        name: input.replace(/\.in$/i, ""),
        input: input && existing(tree, prefix + input),
        answer: answer && existing(tree, prefix + answer),
      };
      return { test, score: scoreOf(own) };
    });
  let groups = (config.get("subtasks")?.list() ?? []).map((item, index): Group => {
    const stated = item.map();
    checkKeys(draft, stated, SUBTASK_KEYS);
    return { id: stated.get("id")?.integer() ?? index + 1, stated, type: "min", cases: casesOf(stated) };
  });
  const cases = casesOf(config);
  if (cases.length > 0) {
    if (groups.length > 0) draft.warn('"subtasks" is not used, as in Hydro, because "cases" replaces it');
    groups = [{ id: 1, stated: undefined, type: "sum", cases }];
  } else if (groups.every((group) => group.cases.length === 0)) groups = matchedGroups(tree, folder, groups);
  draft.subtasks = subtasksOf(
    groups.toSorted((a, b) => a.id - b.id),
    config.position.file,
  );
}

/** Hydro treats a score of 0 like a missing one. */
function scoreOf(map: YamlMap | undefined): number | undefined {
  return map?.get("score")?.number({ min: 0 }) || undefined;
}

/** Items without a score share what the others leave of `total`; the last ones get the remainder. */
function scoresOf(stated: readonly (number | undefined)[], total: number): number[] {
  const rest = Math.max(0, total - stated.reduce<number>((sum, score) => sum + (score ?? 0), 0));
  const open = stated.filter((score) => score === undefined).length;
  let index = 0;
  return stated.map((score) => score ?? Math.floor(rest / open) + (index++ >= open - (rest % open) ? 1 : 0));
}

function subtasksOf(groups: readonly Group[], file: string): Subtask[] {
  const scores = scoresOf(
    groups.map(({ stated }) => scoreOf(stated)),
    100,
  );
  const byId = new Map<number, Subtask[]>();
  for (const [index, { id, stated, type: usual, cases }] of groups.entries()) {
    const type = stated?.get("type")?.oneOf(["min", "sum", "max"]) ?? usual;
    if (type === "max" && cases.length > 1) unsupported('subtasks of the type "max" are not supported', file);
    if (byId.has(id)) unsupported(`two subtasks have the id ${id}`, file);
    const [name, points] = [groups.length === 1 ? "tests" : String(id), scores[index] ?? 0];
    const own = cases.map(({ score }) => score);
    const each = type === "sum" ? scoresOf(own, points) : own.map((score) => score ?? points);
    const parts: Subtask[] =
      type === "sum" && cases.length > 0
        ? subtasksOfTests(
            cases.map(({ test }, at) => [test, each[at] ?? 0]),
            name,
          )
        : [{ name, points: Math.min(points, ...each), scoring: "min", tests: cases.map(({ test }) => test) }];
    const required = (other: YamlValue): Subtask[] => byId.get(other.integer()) ?? other.expected("an earlier subtask");
    const requires = stated?.get("if")?.list().flatMap(required) ?? [];
    byId.set(
      id,
      parts.map((part) => (requires.length === 0 ? part : { ...part, requires })),
    );
  }
  return [...byId.values()].flat();
}

/** Without a list, `sum2-3.in` and `sum2_3.in` are test 3 of subtask 2. All other tests count one by one. */
function matchedGroups(tree: PackageTree, folder: string, stated: readonly Group[]): Group[] {
  const prefix = folder === "" ? "" : `${folder}/`;
  const names = [folder, `${prefix}input`]
    .flatMap((each) => tree.list(each))
    .map(({ path }) => path.slice(prefix.length));
  const found = names.flatMap((input) => {
    const place = placeOf(input);
    const answer = place?.answers.find((name) => name !== input && tree.has(prefix + name));
    if (place === undefined || answer === undefined) return [];
    const name = input.replace(/\.in$/i, "");
    return [
      { ...place, test: { name, input: { tree, path: prefix + input }, answer: { tree, path: prefix + answer } } },
    ];
  });
  const groups = new Map(stated.map((group) => [group.id, group]));
  for (const [id, own] of Map.groupBy(found, ({ subtask }) => subtask ?? 1)) {
    const type = own[0]?.subtask === undefined ? "sum" : "min";
    const cases = own
      .toSorted((a, b) => a.number - b.number || NATURAL.compare(a.test.name, b.test.name))
      .map(({ test }) => ({ test, score: undefined }));
    groups.set(id, { ...(groups.get(id) ?? { id, stated: undefined, type }), cases });
  }
  return [...groups.values()];
}

interface Place {
  readonly subtask: number | undefined;
  readonly number: number;
  /** The names that its answer may have. */
  readonly answers: readonly string[];
}

/** Returns undefined if Hydro does not take the file for an input. */
function placeOf(input: string): Place | undefined {
  const [, base, digits] = /^(\D*)\.(?:in|IN)(\d+)$/.exec(input) ?? [];
  if (digits !== undefined) {
    const answers = ["ou", "out", "OU", "OUT"].flatMap((extension) => withOutput(`${base}.${extension}${digits}`));
    return { subtask: undefined, number: Number(digits), answers };
  }
  const stem = /^(.+?)\.(?:in\.txt|IN\.TXT|in|IN|txt|TXT)$/.exec(input)?.[1] ?? "";
  const extensions = ["out", "OUT", "out.txt", "OUT.TXT", "ans", "ANS", "ans.txt", "ANS.TXT", "txt"];
  const answers = extensions.flatMap((extension) => withOutput(`${stem}.${extension}`));
  const [, subtask, last] = /(?:(?<!\d)(\d+)[-_])?(?<!\d)(\d+)$/.exec(stem) ?? [];
  if (last !== undefined)
    return { subtask: subtask === undefined ? undefined : Number(subtask), number: Number(last), answers };
  const first = /^(\d+)[-_]/.exec(stem)?.[1];
  return first === undefined ? undefined : { subtask: undefined, number: Number(first), answers };
}

function withOutput(name: string): string[] {
  return [name, name.replaceAll("input", "output").replaceAll("INPUT", "OUTPUT")];
}
