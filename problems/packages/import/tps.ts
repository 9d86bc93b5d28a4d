/**
 * Tasks of TPS, the IOI's preparation system: its working folder, or what `tps export` wrote for CMS.
 */
import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { languageOfFile } from "../../../protocol/model/language.ts";
import { INSTANCES_MAX } from "../../../protocol/model/problem.ts";
import { unpackZip, ZipError } from "../archive/index.ts";
import { PACKAGE_FILES_MAX, SOURCE_BYTES_MAX } from "../bounds.ts";
import { secondsToMs } from "../limits.ts";
import { words } from "../scoring.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import { parseYamlValue, type YamlMap, type YamlValue } from "../yaml.ts";
import type { FileRules } from "../leftovers.ts";
import { readScorePrecision } from "../judging-settings.ts";
import { checkKeys, isJudgingProgram, type KeyTable } from "./accounting.ts";
import { checkGroupType, CMS_CONTEST_KEYS } from "./cms.ts";
import {
  badValue,
  type Draft,
  type DraftTest,
  existing,
  findFile,
  SOURCE,
  type Subtask,
  testsBelow,
  unsupported,
} from "./draft.ts";
import type { PlannedTests } from "./generated.ts";
import { hideManagerHeaders, opensPipes, setManager, stubsOf } from "./manager.ts";
import { addStatements } from "./statements.ts";
import type { SubtaskResult } from "./subtask-results.ts";
import { hasGenerators, plannedSubtasks } from "./tps-generators.ts";

const FILE = "problem.json";
const GENERATE = '; run "tps gen" first';
/** No task has more than 64 GiB, so a larger number in a working folder is not in MiB. */
const MEMORY_MIB_MAX = 65_536;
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
    incorrect: "rejected",
    failed: "rejected",
    protocol_violation: "rejected",
  }),
);
/** What each verdict means for one subtask. */
const RESULTS = new Map(
  Object.entries<SubtaskResult>({
    model_solution: { points: "all" },
    correct: { points: "all" },
    partially_correct: { points: "some" },
    time_limit: { points: "none", verdicts: ["TLE"] },
    memory_limit: { points: "none", verdicts: ["RTE"] },
    runtime_error: { points: "none", verdicts: ["RTE"] },
    time_limit_and_runtime_error: { points: "none", verdicts: ["TLE", "RTE"] },
    incorrect: { points: "none", verdicts: ["WA"] },
    failed: { points: "none" },
    protocol_violation: { points: "none" },
  }),
);
const KEYS: KeyTable = {
  ...CMS_CONTEST_KEYS,
  known: [
    ...CMS_CONTEST_KEYS.known,
    ...words(`
    name title code type task_type time_limit memory_limit score_type grader_name has_grader has_checker has_manager
    ignore_checker task_type_params task_type_parameters type_params num_processes user_io problem_label`),
  ],
  dropped: [
    ...CMS_CONTEST_KEYS.dropped,
    ...words(`
    description tps_web_url protocol_version contest_name cpp_enabled java_enabled pascal_enabled
    python_enabled go_enabled`),
  ],
};
const SUBTASK_KEYS = { known: ["index", "score", "testcases"], dropped: ["validators", "text"] };
const PARAMETER = "task_type_parameters_Batch_";

export const TPS_FILES: FileRules = {
  irrelevant:
    /^(?:(?:scripts?|gen|logs|sandbox|validator|statement\/assets)(?:\/|$)|tests\/gen_summary$|checker\/checker$)|DISABLE_AUTO_BUILD$/,
  danger: (path) =>
    path.startsWith("graders/") && (SOURCE.test(path) || isJudgingProgram(path)) && !path.endsWith(".pas")
      ? "is among the graders, but its purpose is not known"
      : undefined,
};

/** `work` is a temporary folder for unpacked attachments. */
export async function readTps(draft: Draft, tree: PackageTree, work: string, planned: PlannedTests): Promise<void> {
  const map = await draft.readSettings(tree, FILE);
  const type = map.get("type", "task_type")?.string() ?? "Batch";
  draft.isOutputOnly = /^output[_-]?only$/i.test(type);
  const isManaged = type.toLowerCase() === "communication";
  if (type.toLowerCase() !== "batch" && !isManaged && !draft.isOutputOnly)
    unsupported(`${type} tasks are not supported`, FILE);
  if (!isManaged && map.get("has_manager")?.boolean() === true)
    unsupported("only Communication tasks can have a manager", FILE);
  checkKeys(draft, map, KEYS);
  draft.scorePrecision = readScorePrecision(map);
  const isExport = !tree.has("subtasks.json");
  draft.name = map.get("title", "name")?.name();
  // An output-only task may state limits of 0.
  const limit = (key: string) =>
    draft.isOutputOnly && !(Number(map.get(key)?.string()) > 0) ? undefined : map.get(key);
  const seconds = limit("time_limit")?.amount("seconds", { above: 0 });
  draft.timeMs = seconds && secondsToMs(seconds);
  readMemory(draft, limit("memory_limit")?.number({ above: 0 }), isExport);
  const moduleName = map.get(isExport ? "code" : "name")?.string() ?? draft.id;
  await (isManaged ? readCommunication : readPrograms)(draft, tree, map, moduleName);
  draft.subtasks = isExport ? await exportedSubtasks(draft, tree) : await listedSubtasks(draft, tree, planned);
  if (map.get("score_mode") === undefined && draft.subtasks.filter(({ points }) => points > 0).length > 1)
    draft.warn(
      'CMS counts the best submission for each subtask of a TPS task; for the same scores, set "score_mode: max_subtask" in contest.yaml',
    );
  const scoreType = map.get("score_type");
  if (scoreType !== undefined) checkGroupType(draft, scoreType);
  for (const folder of ["public", "attachments"]) draft.addFolder(tree, folder, "attachments");
  addStarters(draft, tree, moduleName);
  // With a grader, the tests may contain a secret that only the grader knows, so they are not shown. A
  // manager's input is never shown.
  if (draft.graderLanguages.size === 0 || isManaged)
    draft.samples.push(...(draft.subtasks.find(({ name }) => /(?:sample|example)s?$/i.test(name))?.tests ?? []));
  if (draft.samples.length === 0 || isManaged) draft.examples.push(...(await publicExamples(tree, work)));
  await addStatements(draft, tree);
  if (tree.has("solutions.json"))
    addListedSolutions(draft, tree, planned, await draft.readSettings(tree, "solutions.json"));
  else addExportedSolutions(draft, tree);
  if (tree.hasDirectory("validator")) draft.warn("the input validators are not imported");
}

/** The public skeleton has the functions that the grader calls, whereas the editor's own template has a `main`. */
function addStarters(draft: Draft, tree: PackageTree, moduleName: string): void {
  for (const { path } of tree.below("public")) {
    const [, name, extension] = /^public\/[^/]+\/([^/]+)\.(\w+)$/.exec(path) ?? [];
    const language = languageOfFile(path);
    if (name === moduleName && language !== undefined && draft.graderLanguages.has(language))
      draft.files.set(`attachments/starter.${extension}`, { tree, path });
  }
}

/** An export states bytes, and a working folder MiB. */
function readMemory(draft: Draft, memory: number | undefined, isExport: boolean): void {
  if (memory === undefined) return;
  const likely = memory <= MEMORY_MIB_MAX ? "MiB" : memory <= 8 * 2 ** 20 && !isExport ? "KiB" : "bytes";
  draft.memoryMiB = memory / { MiB: 1, KiB: 2 ** 10, bytes: 2 ** 20 }[likely];
  const expected = isExport ? "bytes" : "MiB";
  if (likely !== expected)
    draft.warn(
      `a memory limit of ${memory} ${expected} is implausible, so the number is taken as ${likely}; check it in problem.yaml`,
    );
}

async function readPrograms(draft: Draft, tree: PackageTree, map: YamlMap, moduleName: string): Promise<void> {
  const { compilation, input, output, evaluation } = batchParameters(draft, map);
  draft.fileIo = { ...(input ? { input } : {}), ...(output ? { output } : {}) };
  await readChecker(draft, tree, map, evaluation ? evaluation === "comparator" : undefined);
  const wantsGrader = map.get("has_grader")?.boolean() ?? (compilation ? compilation === "grader" : undefined);
  if (wantsGrader !== false) draft.addGraders(tree, graderFolders(tree), moduleName, map.get("grader_name")?.string());
  if (wantsGrader === true && draft.graderLanguages.size === 0)
    unsupported("says that the task has a grader, but there is none", FILE);
}

function graderFolders(tree: PackageTree): string[] {
  return ["graders", "grader", ...tree.list("grader").map(({ path }) => path)];
}

async function readChecker(
  draft: Draft,
  tree: PackageTree,
  map: YamlMap,
  isWanted: boolean | undefined,
): Promise<void> {
  const wantsChecker = map.get("has_checker")?.boolean() ?? isWanted;
  const sources = tree.list("checker").filter(({ name }) => SOURCE.test(name) || name === "checker");
  const checker = ["checker/checker.cpp", "checker/checker.py"].find((path) => tree.has(path)) ?? sources.at(-1)?.path;
  if ((wantsChecker ?? checker !== undefined) && map.get("ignore_checker")?.boolean() !== true)
    await draft.setChecker(tree, checker ?? "checker/checker.cpp", "cms");
  draft.testlibOrigin = "TPS (github.com/ioi-2017/tps), whose version differs from the original,";
}

/** If the task also has a checker, that judges what the manager prints. */
async function readCommunication(draft: Draft, tree: PackageTree, map: YamlMap, moduleName: string): Promise<void> {
  const value = parametersOf(map);
  const known = ["num_processes", "compilation", "user_io"].map((key) => `task_type_parameters_Communication_${key}`);
  if (value?.isMap === true) checkKeys(draft, value.map(), { known });
  const [processes, compilation, userIo] =
    value?.isList === true ? value.list() : known.map((key) => value?.map().get(key));
  const instances = (map.get("num_processes") ?? processes)?.integer({ min: 1, max: INSTANCES_MAX }) ?? 1;
  const files = graderFolders(tree)
    .flatMap((folder) => tree.list(folder))
    .filter(({ name }) => SOURCE.test(name));
  const manager =
    files.find(({ name }) => name.startsWith("manager.")) ??
    unsupported("is a Communication task, but the manager's source is missing", FILE);
  await setManager(draft, tree, manager.path, { instances, io: "standard" });
  const stem =
    map.get("grader_name")?.string() ?? (files.some(({ name }) => name.startsWith("stub.")) ? "stub" : "grader");
  if (map.get("has_grader")?.boolean() ?? compilation?.string() !== "alone")
    draft.addGraders(tree, graderFolders(tree), moduleName, stem);
  const stubs = await stubsOf(draft);
  hideManagerHeaders(draft, stubs, moduleName);
  const stated = (map.get("user_io") ?? userIo)?.oneOf(["std_io", "fifo_io"]);
  if (stated === undefined ? opensPipes(stubs) : stated === "fifo_io")
    draft.communication = { instances, io: "pipes", source: manager.path };
  await readChecker(draft, tree, map, undefined);
}

function parametersOf(map: YamlMap): YamlValue | undefined {
  const written = map.get("task_type_parameters", "task_type_params", "type_params");
  const value = written?.isString === true ? parseYamlValue(written.string(), FILE, badValue) : written;
  return value?.isNull === true ? undefined : value;
}

/** The parameters of CMS's task type: a list, or a map that may be written as a JSON string. */
function batchParameters(
  draft: Draft,
  map: YamlMap,
): Partial<Record<"compilation" | "input" | "output" | "evaluation", string | undefined>> {
  const value = parametersOf(map);
  if (value === undefined) return {};
  if (draft.isOutputOnly)
    return {
      evaluation: (value.isList
        ? value.list()[0]
        : value.map().get("task_type_parameters_OutputOnly_output_eval")
      )?.string(),
    };
  if (value.isList) {
    const [compilation, files, evaluation] = value.list();
    const [input, output] = files?.strings() ?? [];
    return { compilation: compilation?.string(), input, output, evaluation: evaluation?.string() };
  }
  const known = ["compilation", "io_0_inputfile", "io_1_outputfile", "output_eval", "user_managers"].map(
    (key) => PARAMETER + key,
  );
  checkKeys(draft, value.map(), { known });
  const [compilation, input, output, evaluation] = known.slice(0, 4).map((key) => value.map().get(key)?.string());
  return { compilation, input, output, evaluation };
}

/** A manager without a checker needs no answers. */
function needsAnswers({ communication, checker }: Draft): boolean {
  return communication === undefined || checker !== undefined;
}

function testNamed(draft: Draft, tree: PackageTree, name: string): DraftTest {
  return {
    name,
    input: existing(tree, `tests/${name}.in`, GENERATE),
    answer: needsAnswers(draft)
      ? existing(tree, `tests/${name}.out`, GENERATE)
      : (findFile(tree, `tests/${name}.out`) ?? ""),
  };
}

function scoreOf(draft: Draft, subtask: YamlMap): number {
  checkKeys(draft, subtask, SUBTASK_KEYS);
  return subtask.get("score")?.number({ min: 0 }) ?? badValue('a subtask needs a "score"', subtask.position);
}

/** `tests/mapping` has a line `SUBTASK TEST` for every test of every subtask. */
async function mappedTests(draft: Draft, tree: PackageTree): Promise<ReadonlyMap<string, readonly DraftTest[]>> {
  existing(tree, "tests/mapping", GENERATE);
  const lines = (await draft.readText(tree, "tests/mapping", SOURCE_BYTES_MAX)).split("\n", PACKAGE_FILES_MAX);
  const mapping = Map.groupBy(
    lines.filter((line) => line.trim() !== "").map((line) => line.trim().split(/\s+/)),
    ([subtask = ""]) => subtask,
  );
  return new Map([...mapping].map(([name, rows]) => [name, rows.map(([, test = ""]) => testNamed(draft, tree, test))]));
}

async function listedSubtasks(draft: Draft, tree: PackageTree, planned: PlannedTests): Promise<Subtask[]> {
  const generates = planned.isPossible && hasGenerators(tree) && !tree.has("tests/mapping");
  const mapping = generates
    ? await plannedSubtasks(draft, tree, planned, (name, input) =>
        needsAnswers(draft) ? planned.answer(name, input) : "",
      )
    : await mappedTests(draft, tree);
  const map = await draft.readSettings(tree, "subtasks.json");
  checkKeys(draft, map, { known: ["subtasks"], dropped: ["global_validators", "subtask_sensitive_validators"] });
  const listed = map.get("subtasks")?.map().entries() ?? [];
  const stray = [...mapping.keys()].find((name) => !listed.some((entry) => entry.name === name));
  if (stray !== undefined)
    badValue(`names the subtask "${stray}", which is not in subtasks.json${generates ? "" : '; run "tps gen" again'}`, {
      file: generates ? "gen/data" : "tests/mapping",
    });
  const indexOf = (entry: (typeof listed)[number]): number => entry.value.map().get("index")?.number() ?? 0;
  return listed
    .toSorted((a, b) => indexOf(a) - indexOf(b))
    .map(({ name, value }) => ({
      name,
      points: scoreOf(draft, value.map()),
      scoring: "min",
      tests: mapping.get(name) ?? [],
    }));
}

/** Without subtasks, CMS divides 100 points among the tests. */
async function exportedSubtasks(draft: Draft, tree: PackageTree): Promise<Subtask[]> {
  const subtasks: Subtask[] = [];
  for (const { name, path } of tree.below("subtasks")) {
    const map = await draft.readSettings(tree, path);
    const tests = (map.get("testcases")?.strings() ?? []).map((test) => testNamed(draft, tree, test));
    const points = scoreOf(draft, map);
    subtasks.push({ name: name.replace(/^\d+-/, "").replace(/\.json$/, ""), points, scoring: "min", tests });
  }
  if (subtasks.length > 0) return subtasks;
  if (tree.has("tests/problem.conf"))
    unsupported("has subtasks in the format of UOJ, which is not supported", "tests/problem.conf");
  const tests = tree
    .list("tests")
    .flatMap(({ name }) => (name.endsWith(".in") ? testNamed(draft, tree, name.slice(0, -3)) : []));
  return [{ name: "tests", points: 100, scoring: "sum", tests }];
}

/** The samples are among the contestants' files, which an export packs into a zip. */
async function publicExamples(tree: PackageTree, work: string): Promise<DraftTest[]> {
  const loose = testsBelow(tree, "public", "attachments");
  const zip = tree.list("attachments").find(({ name }) => name.endsWith(".zip"));
  if (loose.length > 0 || zip === undefined) return loose;
  const folder = join(await mkdtemp(join(work, "public-")), "files");
  try {
    await unpackZip(await tree.fileToImport(zip.path), folder);
  } catch (error) {
    // The attachment is handed out as it is, and the import says that there is no sample.
    if (error instanceof ZipError) return [];
    throw error;
  }
  return testsBelow(await scanPackage(folder), "");
}

function addListedSolutions(draft: Draft, tree: PackageTree, planned: PlannedTests, solutions: YamlMap): void {
  for (const { name, value } of solutions.entries()) {
    const path = `solution/${name}`;
    if (!tree.has(path)) {
      draft.warn(`the solution "${name}" is left out: its file is missing`);
      continue;
    }
    const verdict = value.map().get("verdict")?.string() ?? "";
    if (verdict === "model_solution") planned.solution = path;
    const listed = value.map().get("except")?.map().entries() ?? [];
    const exceptions = new Map(listed.map((each) => [each.name, each.value.string()]));
    const fileName = name.slice(name.lastIndexOf("/") + 1);
    if ([...exceptions.values()].every((each) => each === verdict))
      draft.addSolution(FOLDERS.get(verdict) ?? "mixed", fileName, { tree, path });
    else
      draft.addSolution("mixed", fileName, { tree, path }, (subtask) =>
        RESULTS.get(exceptions.get(subtask) ?? verdict),
      );
  }
}

/** An export has `solutions/VERDICT/FILE`. It drops the verdicts of single subtasks, so any failure is expected. */
function addExportedSolutions(draft: Draft, tree: PackageTree): void {
  for (const { name, path } of tree.below("solutions").filter((entry) => SOURCE.test(entry.name))) {
    const folder = FOLDERS.get(path.split("/")[1] ?? "") ?? "mixed";
    draft.addSolution(/accepted|mixed/.test(folder) ? folder : "rejected", name, { tree, path });
  }
}
