/**
 * Tasks of TPS, the IOI's preparation system: its working folder after `tps gen`, or what `tps export` wrote for CMS.
 */
import { PACKAGE_FILES_MAX, SOURCE_BYTES_MAX } from "../bounds.ts";
import { secondsToMs } from "../limits.ts";
import type { PackageTree } from "../tree.ts";
import type { YamlMap } from "../yaml.ts";
import { Draft, type DraftTest, existing, readSettings, type Subtask, unsupported } from "./draft.ts";
import { pairFiles } from "../../model/test-file-names.ts";
import { addStatement, testOf } from "./plain.ts";

const FILE = "problem.json";
const GENERATE = '; run "tps gen" first';
/** The folder below `submissions/` for each of TPS's verdicts. */
const FOLDERS = new Map(
  Object.entries({
    model_solution: "accepted",
    correct: "accepted",
    partially_correct: "partially_accepted",
    time_limit: "time_limit_exceeded",
    memory_limit: "run_time_error",
    runtime_error: "run_time_error",
    time_limit_and_runtime_error: "brute_force",
  }),
);

export async function readTps(tree: PackageTree, id: string): Promise<Draft> {
  const map = await readSettings(tree, FILE);
  const type = map.get("type", "task_type")?.string() ?? "Batch";
  if (type.toLowerCase() !== "batch") unsupported(`${type} tasks are not supported, only Batch tasks`, FILE);
  const isExport = tree.hasDirectory("subtasks");
  const draft = new Draft(id);
  draft.name = map.get("title", "name")?.name();
  const seconds = map.get("time_limit")?.amount("seconds", { above: 0 });
  draft.timeMs = seconds && secondsToMs(seconds);
  const memory = map.get("memory_limit")?.number({ above: 0 });
  // An export states bytes.
  draft.memoryMiB = memory !== undefined && memory >= 2 ** 20 ? memory / 2 ** 20 : memory;
  draft.subtasks = isExport ? await exportedSubtasks(tree) : await mappedSubtasks(tree);
  const checker = tree.list("checker").find(({ name }) => name.startsWith("checker."));
  if (checker !== undefined && map.get("has_checker")?.boolean() !== false)
    draft.setChecker(tree, tree.has("checker/checker.cpp") ? "checker/checker.cpp" : checker.path, "cms");
  const folders = ["graders", ...tree.list("grader").map(({ path }) => path)];
  const moduleName = map.get(isExport ? "code" : "name")?.string() ?? id;
  const usesGraders = map.get("has_grader")?.boolean() !== false;
  const hasGraders = usesGraders && folders.filter((folder) => draft.addGraders(tree, folder, moduleName)).length > 0;
  // With a grader, the tests may contain a secret that only the grader knows, so they are not shown.
  if (!hasGraders) draft.samples.push(...(draft.subtasks.find(({ name }) => /samples?$/.test(name))?.tests ?? []));
  else
    draft.examples.push(
      ...pairFiles(tree.list("public/examples").map(({ path }) => path)).pairs.map((pair) => testOf(tree, pair)),
    );
  await addStatement(draft, tree);
  for (const { name, path } of tree.list("statements"))
    if (/^[a-z]{2}(?:_[A-Z]{2})?\.pdf$/.test(name))
      draft.files.set(`statement/problem.${name.slice(0, 2)}.pdf`, { tree, path });
  for (const folder of ["public", "attachments"]) draft.addFolder(tree, folder, "attachments");
  if (tree.has("solutions.json")) addSolutions(draft, tree, await readSettings(tree, "solutions.json"));
  if (tree.hasDirectory("validator")) draft.warn("the input validators are not imported");
  return draft;
}

function testNamed(tree: PackageTree, name: string): DraftTest {
  return {
    name,
    input: existing(tree, `tests/${name}.in`, GENERATE),
    answer: existing(tree, `tests/${name}.out`, GENERATE),
  };
}

/** `tests/mapping` has a line `SUBTASK TEST` for every test of every subtask. */
async function mappedSubtasks(tree: PackageTree): Promise<Subtask[]> {
  existing(tree, "tests/mapping", GENERATE);
  const lines = (await tree.readText("tests/mapping", SOURCE_BYTES_MAX)).split("\n", PACKAGE_FILES_MAX);
  const mapping = Map.groupBy(
    lines.map((line) => line.trim().split(/\s+/)),
    ([subtask]) => subtask,
  );
  const listed = (await readSettings(tree, "subtasks.json")).get("subtasks")?.map().entries() ?? [];
  const indexOf = (entry: (typeof listed)[number]): number => entry.value.map().get("index")?.number() ?? 0;
  return listed
    .toSorted((a, b) => indexOf(a) - indexOf(b))
    .map(({ name, value }) => ({
      name,
      points: value.map().get("score")?.number({ min: 0 }) ?? 0,
      scoring: "min",
      tests: (mapping.get(name) ?? []).map(([, test = ""]) => testNamed(tree, test)),
    }));
}

async function exportedSubtasks(tree: PackageTree): Promise<Subtask[]> {
  const subtasks: Subtask[] = [];
  for (const { name, path } of tree.list("subtasks").filter((entry) => entry.name.endsWith(".json"))) {
    const map = await readSettings(tree, path);
    const tests = (map.get("testcases")?.strings() ?? []).map((test) => testNamed(tree, test));
    const points = map.get("score")?.number({ min: 0 }) ?? 0;
    subtasks.push({ name: name.replace(/^\d+-/, "").replace(/\.json$/, ""), points, scoring: "min", tests });
  }
  return subtasks;
}

function addSolutions(draft: Draft, tree: PackageTree, solutions: YamlMap): void {
  for (const { name, value } of solutions.entries()) {
    const path = `solution/${name}`;
    if (!tree.has(path)) {
      draft.warn(`the solution "${name}" is left out: its file is missing`);
      continue;
    }
    const verdict = value.map().get("verdict")?.string() ?? "";
    const exceptions = value.map().get("except")?.map().entries() ?? [];
    // A solution that fails in different ways in different subtasks is only known to fail.
    const isUniform = exceptions.every((each) => each.value.string() === "correct");
    draft.addSolution((isUniform ? FOLDERS.get(verdict) : undefined) ?? "rejected", name, { tree, path });
  }
}
