/**
 * A problem of tcframe, after its runner has written the tests into `tc/`. Everything else is read from `spec.cpp`.
 *
 * tcframe is a C++ framework for generating tests. Its *scorer* is a checker, and its *communicator* an interactor. The
 * reader fills a *draft*, the problem in memory that is later written as a package. `tree` gives access to the
 * problem's files.
 */
import { SOURCE_BYTES_MAX } from "../bounds.ts";
import type { FileRules } from "../leftovers.ts";
import type { PackageTree } from "../tree.ts";
import { type Draft, type DraftTest, existing, SOURCE, type Subtask, unsupported } from "./draft.ts";
import { addStatements } from "./statements.ts";

const SPEC = "spec.cpp";
/** Indonesia's olympiad keeps the subtasks' points in this file. */
const CONFIG = "config.json";
const TIME_SECONDS_DEFAULT = 2;
const MEMORY_MIB_DEFAULT = 64;
const COMMENT_OR_STRING = /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])'|\/\/.*|\/\*[^]*?(?:\*\/|$(?![^]))/g;

export const TCFRAME_FILES: FileRules = { irrelevant: /^(?:runner|solution|scorer|communicator|config\.json)$/ };

interface Test extends DraftTest {
  /** The method of spec.cpp that defines it, if it is in a group or a sample. */
  readonly method: string | undefined;
}

export async function readTcframe(draft: Draft, tree: PackageTree): Promise<void> {
  // The specification is searched, not compiled. It turns features on with calls such as `CustomScorer();`.
  const spec = (await draft.readText(tree, SPEC, SOURCE_BYTES_MAX)).replaceAll(COMMENT_OR_STRING, " ");
  const calls = (name: string): boolean => new RegExp(`\\b${name}\\s*\\(\\s*\\)\\s*;`).test(spec);
  const isInteractive = calls("InteractiveEvaluator");
  const helper = isInteractive ? "communicator" : calls("CustomScorer") ? "scorer" : undefined;
  const tests = testsIn(tree, spec, !calls("NoOutput"));
  if (tests.length === 0) {
    const programs = ["solution", ...(helper === "scorer" ? [helper] : [])].map(
      (name) => `g++ -O2 -o ${name} ${name}.cpp`,
    );
    const command = ["tcframe build", ...programs, "./runner"].join(" && ");
    unsupported(`tcframe has not generated the tests; run "${command}" in this folder, and import it again`, "tc");
  }

  draft.timeMs = 1000 * (numberGivenTo("TimeLimit", spec) ?? TIME_SECONDS_DEFAULT);
  draft.memoryMiB = numberGivenTo("MemoryLimit", spec) ?? MEMORY_MIB_DEFAULT;
  const program = helper && (tree.has(`${helper}.py`) ? `${helper}.py` : `${helper}.cpp`);
  if (program !== undefined)
    await draft.setChecker(tree, program, isInteractive ? "communicator" : "scorer", isInteractive);

  draft.samples.push(...tests.filter(isSample));
  draft.subtasks = await subtasksOf(draft, tree, spec, tests);
  if (draft.subtasks.length === 0) {
    const hidden = tests.filter((test) => !isSample(test));
    // A scorer or a communicator prints "OK" and a number for partial points. The tests then share 100 points.
    const givesParts = program !== undefined && /["']OK\b/.test(await tree.readHead(program, SOURCE_BYTES_MAX));
    if (givesParts) draft.subtasks = [{ name: "tests", points: 100, scoring: "sum", tests: hidden }];
    else draft.tests = hidden;
  }

  await addStatements(draft, tree);
  // tcframe does not record what the other solutions should get.
  for (const { name, path } of tree.list("").filter((each) => each.name.startsWith("sol") && SOURCE.test(each.name)))
    draft.addSolution(name.startsWith("solution.") ? "accepted" : "mixed", name, { tree, path });
}

function isSample({ method }: Test): boolean {
  return method?.startsWith("Sample") === true;
}

/**
 * The tests in `tc/`, which are named `sum_sample_1`, `sum_3`, or `sum_2_3` in group 2. If a file has several cases,
 * which the specification declares with `Counter`, the last number is absent.
 */
function testsIn(tree: PackageTree, spec: string, hasAnswers: boolean): Test[] {
  const caseNumber = /\bCounter\s*\(/.test(spec) ? "" : "_(?<number>\\d+)";
  const sample = new RegExp(`_sample${caseNumber}$`);
  const grouped = new RegExp(`_(?<group>\\d+)${caseNumber}$`);
  const hasGroups = bodyOf("TestGroup1", spec) !== undefined;

  const names = tree.list("tc").flatMap(({ name }) => /^(.+)\.in$/.exec(name)?.[1] ?? []);
  return names.toSorted(new Intl.Collator("en", { numeric: true }).compare).map((name) => {
    const [ofSample, group] = [sample.exec(name), hasGroups ? grouped.exec(name)?.groups?.["group"] : undefined];
    const method =
      ofSample === null ? group && `TestGroup${group}` : `SampleTestCase${ofSample.groups?.["number"] ?? 1}`;
    const answer = hasAnswers ? existing(tree, `tc/${name}.out`, '; run "./runner" again') : "";
    return {
      name: name.replace(/^.*?_(?=sample|\d+(?:_\d+)?$)/, ""),
      input: { tree, path: `tc/${name}.in` },
      answer,
      method,
    };
  });
}

async function subtasksOf(draft: Draft, tree: PackageTree, spec: string, tests: readonly Test[]): Promise<Subtask[]> {
  // The subtasks are the methods Subtask1, Subtask2 and so on.
  const bodies: string[] = [];
  for (let body = bodyOf("Subtask1", spec); body !== undefined; body = bodyOf(`Subtask${bodies.length + 1}`, spec))
    bodies.push(body);
  if (bodies.length === 0) return [];

  // Each method that defines tests lists the subtasks that they belong to.
  const members = new Map<string | undefined, readonly number[]>();
  for (const method of new Set(tests.map((test) => test.method))) {
    const list = /\b(?:assignTo)?Subtasks\s*\(\s*\{([\d\s,]*)\}/.exec(bodyOf(method ?? "TestCases", spec) ?? "")?.[1];
    if (list === undefined && method?.startsWith("Sample") !== true)
      unsupported(`${method ?? "TestCases"} must list its subtasks as numbers, as in "Subtasks({1, 2})"`, SPEC);
    members.set(method, list?.match(/\d+/g)?.map(Number) ?? []);
  }

  // The points come from the specification, or else from config.json. If neither has any, the subtasks share 100.
  const configured = tree.has(CONFIG) ? (await draft.readSettings(tree, CONFIG)).get("points")?.list() : undefined;
  const points = bodies.map((body, index) => numberGivenTo("Points", body) ?? configured?.[index]?.number({ min: 0 }));
  const isStated = points.some((each) => each !== undefined);
  if (!isStated)
    draft.warn(
      `${SPEC} gives its subtasks no points, and their equal points are a guess; set max_score in each data/secret/*/test_group.yaml`,
    );
  return points.map((stated, index) => ({
    name: `subtask-${index + 1}`,
    points: isStated ? (stated ?? 0) : 100 / points.length,
    scoring: "min",
    tests: tests.filter(({ method }) => members.get(method)?.includes(index + 1)),
  }));
}

/** The text from a method's name up to the next method. */
function bodyOf(method: string, spec: string): string | undefined {
  return new RegExp(`\\bvoid\\s+${method}\\s*\\([^]*?(?=\\bvoid\\s|$)`).exec(spec)?.[0];
}

/** @throws PackageError if the argument has to be computed. */
function numberGivenTo(name: string, code: string): number | undefined {
  const argument = new RegExp(`\\b${name}\\s*\\(([^;]{0,200})\\)\\s*;`).exec(code)?.[1]?.trim();
  if (argument === undefined) return undefined;
  if (!/^\d+(?:\.\d*)?$/.test(argument))
    unsupported(`"${name}(${argument})" must be written with a plain number`, SPEC);
  return Number(argument);
}
