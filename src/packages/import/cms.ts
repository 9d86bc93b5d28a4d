/** Tasks of CMS in the format of its `italy_yaml` loader: task.yaml, input/, output/, gen/GEN, sol/ and check/. */
import { TESTS_MAX, YAML_BYTES_MAX } from "../bounds.ts";
import { secondsToMs } from "../limits.ts";
import { languageCode } from "../polygon/index.ts";
import type { PackageTree } from "../tree.ts";
import type { YamlMap, YamlValue } from "../yaml.ts";
import { badValue, Draft, type DraftTest, existing, HEADER, readSettings, type Subtask, unsupported } from "./draft.ts";
import { addStatement } from "./plain.ts";

const FILE = "task.yaml";
const GENERATE = "; generate the tests first (task-maker or cmsMake)";

export async function readCms(tree: PackageTree, id: string): Promise<Draft> {
  const map = await readSettings(tree, FILE);
  if (map.get("output_only")?.boolean() === true || map.get("output_only_testcases") !== undefined)
    unsupported("output-only tasks are not supported", FILE);
  const programs = ["check", "cor"].flatMap((folder) => tree.list(folder));
  const manager = programs.find(({ name }) => /^manager(?:\.|$)/.test(name));
  if (manager !== undefined) unsupported("Communication tasks of CMS (with a manager) are not supported", manager.path);
  const draft = new Draft(id);
  draft.name = map.get("title", "nome")?.name();
  const seconds = map.get("time_limit", "timeout")?.amount("seconds", { above: 0 });
  draft.timeMs = seconds && secondsToMs(seconds);
  draft.memoryMiB = map.get("memory_limit", "memlimit")?.amount("MiB", { above: 0 });
  const [input, output] = [fileName(map, "infile", "input.txt"), fileName(map, "outfile", "output.txt")];
  draft.fileIo = { ...(input === "" ? {} : { input }), ...(output === "" ? {} : { output }) };
  draft.subtasks = await readSubtasks(tree, map);
  const checkers = programs.filter(({ name }) => /^(?:checker|correttore)(?:\.|$)/.test(name));
  const checker = checkers.find(({ name }) => /\.c(?:c|pp)?$/.test(name)) ?? checkers.at(-1);
  if (checker !== undefined) draft.setChecker(tree, checker.path, "cms");
  draft.addGraders(tree, "sol", map.get("name", "nome_breve")?.string() ?? id);
  for (const { type, name, path } of tree.list("sol")) {
    if (type !== "file" || HEADER.test(name) || !name.includes(".") || /^(?:grader|stub|template)/.test(name)) continue;
    // CMS does not record what the other solutions should get.
    draft.addSolution(/^(?:solution|soluzione|sol)\./.test(name) ? "accepted" : "mixed", name, { tree, path });
  }
  addPdfs(draft, tree, map.get("primary_language")?.string() ?? (tree.hasDirectory("testo") ? "it" : "en"));
  if (![...draft.files.keys()].some((path) => path.startsWith("statement/"))) await addStatement(draft, tree);
  draft.addFolder(tree, "att", "attachments");
  addExamples(draft, tree);
  for (const key of ["max_submission_number", "min_submission_interval", "score_mode"])
    if (map.get(key) !== undefined) draft.warn(`"${key}" is not carried over; it is a setting of contest.yaml here`);
  if (!/^(?:disabled)?$/.test(map.get("token_mode")?.string() ?? "")) draft.warn("tokens are not supported");
  return draft;
}

/** CMS uses files unless the key is present and empty. */
function fileName(map: YamlMap, key: string, byDefault: string): string {
  return map.get(key)?.string() ?? (map.entries().some(({ name }) => name === key) ? "" : byDefault);
}

async function readSubtasks(tree: PackageTree, map: YamlMap): Promise<Subtask[]> {
  const generated = tree.has("gen/GEN") ? parseGen(await tree.readText("gen/GEN", YAML_BYTES_MAX)) : undefined;
  const present = tree.list("input").filter(({ name }) => /^input\d+\.txt$/.test(name)).length;
  const count = map.get("n_input")?.integer({ min: 0, max: TESTS_MAX }) ?? generated?.count ?? present;
  const tests = Array.from({ length: Math.max(1, Math.min(count, TESTS_MAX + 1)) }, (_, index) => ({
    name: String(index).padStart(3, "0"),
    input: existing(tree, `input/input${index}.txt`, GENERATE),
    answer: existing(tree, `output/output${index}.txt`, GENERATE),
  }));
  const [type, parameters] = [map.get("score_type"), map.get("score_type_parameters")];
  if (type !== undefined && parameters !== undefined) return statedSubtasks(type, parameters, tests);
  if (generated === undefined || generated.subtasks.length === 0)
    return [{ name: "tests", points: map.get("total_value")?.number({ min: 0 }) ?? 100, scoring: "sum", tests }];
  if (generated.count !== count)
    badValue(`lists ${generated.count} tests, but n_input is ${count}`, { file: "gen/GEN" });
  return generated.subtasks.map(({ points, from }, index) => ({
    name: String(index + 1),
    points,
    scoring: "min",
    tests: tests.slice(from, generated.subtasks[index + 1]?.from),
  }));
}

/** Every line is a test, and so is `#COPY:`. `#ST: POINTS` starts a subtask. */
function parseGen(text: string): { count: number; subtasks: { points: number; from: number }[] } {
  const subtasks: { points: number; from: number }[] = [];
  let count = 0;
  for (const line of text.split("\n").map((each) => each.trim())) {
    const points = /^# *ST: *(\d+(?:\.\d+)?)/.exec(line)?.[1];
    if (points !== undefined) subtasks.push({ points: Number(points), from: count });
    else if (/^(?:[^#]|# *COPY:)/.test(line)) count += 1;
  }
  return { count, subtasks };
}

function statedSubtasks(type: YamlValue, parameters: YamlValue, tests: readonly DraftTest[]): Subtask[] {
  if (type.string() === "Sum")
    return [{ name: "tests", points: parameters.number({ min: 0 }) * tests.length, scoring: "sum", tests }];
  if (type.string() !== "GroupMin" && type.string() !== "GroupMul")
    unsupported(`the score type ${type.string()} is not supported`, FILE);
  let next = 0;
  return parameters.list().map((item, index) => {
    const [points, chosen] = item.list();
    if (points === undefined || chosen === undefined) return item.expected("[points, tests]");
    // A number counts the next tests, and a text is a pattern for their three-digit names.
    const isCount = !chosen.isString;
    const own = isCount ? tests.slice(next, (next += chosen.integer({ min: 0 }))) : matching(chosen, tests);
    return { name: String(index + 1), points: points.number({ min: 0 }), scoring: "min", tests: own };
  });
}

function matching(pattern: YamlValue, tests: readonly DraftTest[]): DraftTest[] {
  try {
    const expression = new RegExp(`^(?:${pattern.string()})`);
    return tests.filter(({ name }) => expression.test(name));
  } catch {
    return pattern.expected("a regular expression");
  }
}

function addPdfs(draft: Draft, tree: PackageTree, primary: string): void {
  for (const { name, path } of ["statement", "testo"].flatMap((folder) => tree.list(folder))) {
    const stem = /^(\w+)\.pdf$/.exec(name)?.[1] ?? "";
    const language = stem === "statement" || stem === "testo" ? primary.slice(0, 2) : languageCode(stem);
    if (language !== undefined) draft.files.set(`statement/problem.${language}.pdf`, { tree, path });
  }
}

/** By convention the samples are attachments: `sum.input0.txt` and `sum.output0.txt`. */
function addExamples(draft: Draft, tree: PackageTree): void {
  for (const { name, path } of tree.list("att")) {
    const answer = path.replace(/input(\d+\.txt)$/, "output$1");
    if (answer !== path && tree.has(answer))
      draft.samples.push({ name, input: { tree, path }, answer: { tree, path: answer } });
  }
}
