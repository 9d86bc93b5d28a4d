/**
 * Tasks of CMS in the format of its `italy_yaml` loader, which task-maker also writes: task.yaml, input/, output/,
 * gen/GEN, sol/ and check/.
 */
import { posix } from "node:path";
import { INSTANCES_MAX } from "../../../protocol/model/problem.ts";
import { TESTS_MAX } from "../bounds.ts";
import { generatorNamed } from "../generate/programs.ts";
import { readScorePrecision } from "../judging-settings.ts";
import { secondsToMs } from "../limits.ts";
import { words } from "../scoring.ts";
import type { PackageTree } from "../tree.ts";
import type { YamlMap, YamlValue } from "../yaml.ts";
import type { FileRules } from "../leftovers.ts";
import { checkKeys, type KeyTable } from "./accounting.ts";
import {
  badValue,
  type Draft,
  type DraftTest,
  type Content,
  existing,
  findFile,
  HEADER,
  SOURCE,
  type Subtask,
  testsBelow,
  unsupported,
} from "./draft.ts";
import type { PlannedTests } from "./generated.ts";
import { setManager } from "./manager.ts";
import { matchEach } from "./patterns.ts";
import { addStatements } from "./statements.ts";

const FILE = "task.yaml";
/** task-maker writes task.yaml from this file. */
const ORIGINAL = "task.yaml.orig";
const GEN = "gen/GEN";
const GENERATE = "; generate the tests first (task-maker or cmsMake)";
const MANAGER = /^(?:manager|controller)(?:\.|$)/;
const CHECKER = /^(?:check|cor)\/(?:checker|correttore)(?:\.|$)/;

/** TPS passes these settings to CMS too. */
export const CMS_CONTEST_KEYS = {
  known: ["score_precision"],
  dropped: ["feedback_level", "max_user_test_number", "min_user_test_interval"],
  reported: Object.fromEntries(
    ["max_submission_number", "min_submission_interval", "score_mode"].map((key) => [
      key,
      "it is a setting of contest.yaml here",
    ]),
  ),
  defaults: { score_mode: "max" },
} satisfies KeyTable;

/** task-maker writes the last ones for every task, but they matter only with a manager or controller. */
const KEYS: KeyTable = {
  reported: { ...CMS_CONTEST_KEYS.reported, max_score: "CMS does not read it either" },
  defaults: CMS_CONTEST_KEYS.defaults,
  known: [
    ...CMS_CONTEST_KEYS.known,
    ...words(`
    name nome_breve title nome time_limit timeout memory_limit memlimit infile outfile n_input score_type
    score_type_parameters total_value primary_language output_only output_only_testcases
    output_optional_testcases token_mode num_processes user_io interactive_concurrent controller_process_limit`),
  ],
  dropped: [
    ...CMS_CONTEST_KEYS.dropped,
    ...words(`
    version public_testcases risultati token_max_number token_min_interval token_initial token_max token_total
    token_gen_initial token_gen_number token_gen_interval token_gen_max token_gen_time difficulty diff syllabuslevel
    viz_testcases controller_time_limit controller_wall_time_limit controller_memory_limit`),
  ],
};

export const CMS_FILES: FileRules = {
  irrelevant: /^(?:gen\/|bin\/|task\.(?:toml|yaml\.orig)$|sol\/template|(?:testo|statement)\/.*\.(?:asy|sty|cls)$)/,
  danger: (path) =>
    path.startsWith("sol/stub.") ? "is a stub for a manager, which the task does not have" : undefined,
};

export async function readCms(draft: Draft, tree: PackageTree, _work: string, planned: PlannedTests): Promise<void> {
  const map = await draft.readSettings(tree, tree.has(FILE) ? FILE : ORIGINAL);
  const outputs = ["output_only_testcases", "output_optional_testcases"].map((key) => map.get(key)?.string() ?? "");
  draft.isOutputOnly = map.get("output_only")?.boolean() === true;
  if (outputs.join("") !== "") unsupported("tasks that take both a program and answer files are not supported", FILE);
  const manager = managerOf(tree);
  if (manager === undefined) await readChecker(draft, tree);
  checkKeys(draft, map, KEYS);
  draft.scorePrecision = readScorePrecision(map);
  draft.name = map.get("title", "nome")?.name();
  const seconds = map.get("time_limit", "timeout")?.amount("seconds", { above: 0 });
  draft.timeMs = seconds && secondsToMs(seconds);
  draft.memoryMiB = map.get("memory_limit", "memlimit")?.amount("MiB", { above: 0 });
  const [input, output] = [fileName(map, "infile", "input.txt"), fileName(map, "outfile", "output.txt")];
  draft.fileIo = { ...(input === "" ? {} : { input }), ...(output === "" ? {} : { output }) };
  if (manager !== undefined) await readManager(draft, tree, map, manager);
  draft.addGraders(
    tree,
    ["sol"],
    map.get("name", "nome_breve")?.string() ?? draft.id,
    manager === undefined ? "grader" : "stub",
  );
  planned.solution = generatorNamed(tree, "sol", "solution", "soluzione") ?? generatorNamed(tree, "sol", "sol");
  draft.subtasks = await readSubtasks(draft, tree, map, planned);
  // The examples cannot be run with a manager, but the subtask without points usually has them as its tests.
  if (manager !== undefined && draft.subtasks[0]?.points === 0) draft.samples.push(...draft.subtasks[0].tests);
  for (const { name, path } of tree.list("sol")) {
    if (!SOURCE.test(name) || /^(?:grader\.|stub\.|template)/.test(name)) continue;
    // CMS does not record what the other solutions should get.
    draft.addSolution(/^(?:solution|soluzione|sol)\./.test(name) ? "accepted" : "mixed", name, { tree, path });
  }
  draft.addFolder(tree, "att", "attachments");
  // The samples are files that the statement includes, and the attachments usually repeat them.
  const examples = [testsBelow(tree, "testo", "statement"), testsBelow(tree, "att")];
  draft.examples.push(...(examples.find((found) => found.length > 0) ?? []));
  const primary = map.get("primary_language")?.string().slice(0, 2) ?? (tree.hasDirectory("testo") ? "it" : "en");
  await addStatements(draft, tree, primary, true);
  if (!/^(?:disabled)?$/.test(map.get("token_mode")?.string() ?? "")) draft.warn("tokens are not supported");
}

/** Its source, or else the compiled program. */
function managerOf(tree: PackageTree): string | undefined {
  const found = ["check", "cor"]
    .flatMap((folder) => tree.list(folder))
    .filter(({ name }) => MANAGER.test(name) && !HEADER.test(name));
  return (found.find(({ name }) => SOURCE.test(name)) ?? found[0])?.path;
}

async function readManager(draft: Draft, tree: PackageTree, map: YamlMap, path: string): Promise<void> {
  const count = (key: string): number | undefined => map.get(key)?.integer({ min: 1, max: INSTANCES_MAX });
  const compiled = findFile(tree, path.replace(/\.\w+$/, ""));
  if (compiled !== undefined) draft.read.push(compiled);
  if (path.includes("/controller")) {
    if (!/^(?:input\.txt)?$/.test(draft.fileIo.input ?? ""))
      unsupported('a controller can read the test only from "input.txt"', FILE);
    const isSequential = map.get("interactive_concurrent")?.boolean() === false;
    const instances = count("controller_process_limit") ?? INSTANCES_MAX;
    return await setManager(draft, tree, path, { instances, io: "controller", ...(isSequential && { isSequential }) });
  }
  const hasStub = tree.list("sol").some(({ name }) => name.startsWith("stub."));
  const io = map.get("user_io")?.oneOf(["std_io", "fifo_io"]) ?? (hasStub ? "fifo_io" : "std_io");
  await setManager(draft, tree, path, {
    instances: count("num_processes") ?? 1,
    io: io === "fifo_io" ? "pipes" : "standard",
  });
}

async function readChecker(draft: Draft, tree: PackageTree): Promise<void> {
  const programs = ["check", "cor"].flatMap((folder) => tree.list(folder));
  const checkers = programs.filter(({ path }) => CHECKER.test(path) && !HEADER.test(path));
  const checker =
    checkers.find(({ name }) => /\.c(?:c|pp)?$/.test(name)) ??
    checkers.find(({ name }) => name.endsWith(".py")) ??
    checkers.at(-1);
  if (checker === undefined) {
    const other = programs.find(({ name }) => SOURCE.test(name) || !/\.|^makefile$/i.test(name));
    if (other !== undefined)
      unsupported('may be a checker; name it "checker" if it is, and remove it if not', other.path);
    return;
  }
  await draft.setChecker(tree, checker.path, "cms");
  draft.testlibOrigin = "the task's author, because CMS needs an adapted version,";
  // The compiled checker.
  draft.read.push(...checkers.filter(({ name }) => !name.includes(".")).map(({ path }) => ({ tree, path })));
}

/** CMS uses files unless the key is present and empty. */
function fileName(map: YamlMap, key: string, byDefault: string): string {
  return map.get(key)?.string() ?? (map.entries().some(({ name }) => name === key) ? "" : byDefault);
}

async function readSubtasks(draft: Draft, tree: PackageTree, map: YamlMap, planned: PlannedTests): Promise<Subtask[]> {
  const [type, parameters, stated] = ["score_type", "score_type_parameters", "n_input"].map((key) => map.get(key));
  const overrides = type !== undefined && parameters !== undefined && (stated !== undefined || !tree.has(GEN));
  const isRead = tree.has(GEN) && (!overrides || !tree.has("input/input0.txt"));
  const generated = isRead ? parseGen(await draft.readText(tree, GEN)) : undefined;
  const present = tree.list("input").filter(({ name }) => /^input\d+\.txt$/.test(name)).length;
  const statedCount = stated?.integer({ min: 0, max: TESTS_MAX });
  // The tests are made from gen/GEN, so it is right unless the files that are there disagree with it.
  const followsGen = !overrides && generated !== undefined && [0, generated.lines.length].includes(present);
  const count = (followsGen ? undefined : statedCount) ?? generated?.lines.length ?? present;
  if (statedCount !== undefined && statedCount !== count)
    draft.warn(`n_input is ${statedCount}, but ${GEN} lists ${count} tests, which are used`);
  const tests = Array.from({ length: Math.max(1, Math.min(count, TESTS_MAX + 1)) }, (_, index) =>
    testAt(draft, tree, planned, index, generated?.lines[index]),
  );
  if (overrides) return statedSubtasks(draft, type, parameters, tests);
  if (type !== undefined || parameters !== undefined)
    draft.warn('"score_type" is not used, as in CMS, unless "score_type_parameters" and "n_input" are stated too');
  const plan = ["gen/cases.gen", "gen/gen.toml"].find((path) => tree.has(path));
  if (generated === undefined && plan !== undefined)
    unsupported("has the subtasks; run task-maker first, which writes them for CMS", plan);
  if (generated !== undefined && generated.lines.length !== count)
    badValue(`lists ${generated.lines.length} tests, but n_input is ${count}`, { file: GEN });
  if (generated === undefined || generated.subtasks.length === 0)
    return [{ name: "tests", points: map.get("total_value")?.number({ min: 0 }) ?? 100, scoring: "sum", tests }];
  return generatedSubtasks(draft, generated.subtasks, tests);
}

/** What is missing of a test is generated, if its line of gen/GEN or the model solution can make it. */
function testAt(
  draft: Draft,
  tree: PackageTree,
  planned: PlannedTests,
  index: number,
  line: GenLine | undefined,
): DraftTest {
  const name = String(index).padStart(3, "0");
  const [inputFile, answerFile] = [`input/input${index}.txt`, `output/output${index}.txt`];
  const generated = (): Content => {
    if (line === undefined || !planned.isPossible) return existing(tree, inputFile, GENERATE);
    if ("copy" in line) return existing(tree, posix.normalize(line.copy));
    const generator = generatorNamed(tree, "gen", "generator", "generatore");
    if (generator === undefined)
      return existing(tree, inputFile, ", and there is no gen/generator or gen/generatore to make it");
    return planned.input(async () => await planned.run(generator, line.args));
  };
  const input = findFile(tree, inputFile) ?? generated();
  const answered = (): Content => {
    if (draft.communication !== undefined) return "";
    return planned.isPossible && planned.solution !== undefined
      ? planned.answer(name, input)
      : existing(tree, answerFile, GENERATE);
  };
  return { name, input, answer: findFile(tree, answerFile) ?? answered() };
}

/** The file that a test copies, or the generator's arguments. */
type GenLine = { readonly copy: string } | { readonly args: readonly string[] };

interface GenSubtask {
  readonly points: number;
  /** The index of its first test. */
  readonly from: number;
  name: string;
  readonly dependencies: string[];
}

/** Every line is a test, and so is `#COPY:`. `#ST: POINTS` starts a subtask. */
function parseGen(text: string): { lines: GenLine[]; subtasks: GenSubtask[] } {
  const subtasks: GenSubtask[] = [];
  const lines: GenLine[] = [];
  for (const [index, line] of text.split("\n").entries()) {
    const [, command, rest = ""] = /^\s*#\s*(ST|STNAME|STDEP|COPY):([^#]*)/.exec(line) ?? [];
    const words = rest.split(/\s+/).filter((word) => word !== "");
    const last = subtasks.at(-1);
    if (command === "ST") {
      const position = { file: GEN, line: index + 1 };
      if (!/^\d+(?:\.\d+)?$/.test(words[0] ?? "")) badValue('"#ST:" must be followed by the points', position);
      if (last === undefined && lines.length > 0) badValue("there are tests before the first subtask", position);
      subtasks.push({
        points: Number(words[0]),
        from: lines.length,
        name: String(subtasks.length + 1),
        dependencies: [],
      });
    } else if (command === "STNAME" && last !== undefined) last.name = words[0] ?? last.name;
    else if (command === "STDEP") last?.dependencies.push(...words);
    else if (command === "COPY") lines.push({ copy: words[0] ?? "" });
    else if (/^\s*[^#\s]/.test(line)) lines.push({ args: line.replace(/#.*/, "").trim().split(/\s+/) });
  }
  return { lines, subtasks };
}

/** In task-maker, a subtask includes the tests of those that it depends on. */
function generatedSubtasks(draft: Draft, listed: readonly GenSubtask[], tests: readonly DraftTest[]): Subtask[] {
  const subtasks: Subtask[] = [];
  for (const [index, { name, points, from, dependencies }] of listed.entries()) {
    const included = dependencies.flatMap((other) => {
      const found = subtasks.filter((each) => other === "*" || each.name === other);
      if (found.length === 0 && other !== "*")
        badValue(`"#STDEP: ${other}" must name an earlier subtask`, { file: GEN });
      draft.warn('subtasks include the tests that "#STDEP" names, as in task-maker; CMS alone ignores those lines');
      return found.flatMap((each) => each.tests);
    });
    const own = tests.slice(from, listed[index + 1]?.from);
    subtasks.push({ name, points, scoring: "min", tests: [...new Set([...included, ...own])] });
  }
  return subtasks;
}

function statedSubtasks(draft: Draft, type: YamlValue, parameters: YamlValue, tests: readonly DraftTest[]): Subtask[] {
  if (type.string() === "Sum")
    return [{ name: "tests", points: parameters.number({ min: 0 }) * tests.length, scoring: "sum", tests }];
  checkGroupType(draft, type);
  const names = tests.map(({ name }) => name);
  let next = 0;
  /** A number counts the next tests, a text is a pattern for their three-digit names, and a list has those names. */
  const testsOf = (chosen: YamlValue): DraftTest[] => {
    if (chosen.isList)
      return chosen.list().map((name) => tests[names.indexOf(name.string())] ?? name.expected('a test, such as "000"'));
    if (chosen.isString) return matchEach(chosen, names).flatMap((match, index) => (match && tests[index]) ?? []);
    return tests.slice(next, (next += chosen.integer({ min: 0, max: tests.length - next })));
  };
  return parameters.list().map((item, index) => {
    if (item.isMap)
      checkKeys(draft, item.map(), { known: ["max_score", "testcases"], dropped: ["always_show_testcases"] });
    const [points, chosen] = item.isMap ? [item.map().get("max_score"), item.map().get("testcases")] : item.list();
    if (points === undefined || chosen === undefined) return item.expected("[points, tests]");
    return { name: String(index + 1), points: points.number({ min: 0 }), scoring: "min", tests: testsOf(chosen) };
  });
}

/** Call it after setting the checker or manager. */
export function checkGroupType(draft: Draft, type: YamlValue): void {
  if (type.string() !== "GroupMin" && type.string() !== "GroupMul")
    unsupported(`the score type ${type.string()} is not supported`, type.position.file);
  if (type.string() === "GroupMul" && (draft.checker ?? draft.communication) !== undefined)
    draft.warn(
      `GroupMul is scored like GroupMin, which differs if the ${draft.checker ? "checker" : "manager"} gives several tests partial scores`,
    );
}
