/**
 * The editor keeps its tests' arguments in `generators/generators.yaml`, where the commands find them too.
 *
 * That file is the package's *plan*: for each test, it has either a generator's command or the literal text. The editor
 * can show only a simple plan, with one generator and one solution that writes the answers.
 */
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { stringify } from "yaml";
import { ARGUMENTS_CHARACTERS_MAX } from "../api/operations/editor.ts";
import { ifError } from "../../system/errors/index.ts";
import { languageOfFile } from "../../protocol/model/language.ts";
import { testsOf } from "../../protocol/model/problem.ts";
import {
  EXCLUDED_TESTS,
  GENERATION_RECORD,
  GENERATORS_YAML,
  type PlannedTest,
  readPlan,
} from "../../problems/packages/generate/index.ts";
import type { ProblemPackage, scanPackage } from "../../problems/packages/index.ts";

export const PLAN_FILES: readonly string[] = [GENERATORS_YAML, GENERATION_RECORD, EXCLUDED_TESTS];

export interface EditablePlan {
  /** The generator and the solution that writes the answers, as paths in the package. */
  readonly generator: string | undefined;
  readonly solution: string | undefined;
  /** The generator's arguments, by test id. */
  readonly arguments: ReadonlyMap<string, string>;
}

/** Undefined unless the plan only has literal tests and calls of one generator, and all of its tests exist. */
export async function editablePlanOf(
  read: ProblemPackage,
  tree: Awaited<ReturnType<typeof scanPackage>>,
): Promise<EditablePlan | undefined> {
  const plan = await readPlan(tree).catch(ifError(["PackageError"]));
  if (plan === undefined || plan.included.size > 0 || plan.generators.size > 0) return undefined;
  const existing = new Set(testsOf(read.problem.root).map(({ id }) => id));
  if (!plan.tests.every((test) => existing.has(test.id) && isPlain(test))) return undefined;

  // Split each command into its generator and its arguments, with the seed filled in.
  const calls = plan.tests.flatMap(({ id, command, seed }) => {
    const [, program, rest = ""] = /^(\S+)\s*(.*)$/s.exec(command ?? "") ?? [];
    const line = rest.replaceAll(/\{seed(?::\d+)?\}/g, String(seed));
    return program === undefined ? [] : [{ id, generator: `generators/${program}`, line }];
  });

  // All tests must share one single-file generator, and at most one solution, which is an accepted one.
  const [generator, otherGenerator] = new Set(calls.map((call) => call.generator));
  const [solution, ...otherSolutions] = new Set(plan.tests.map((test) => test.solution));
  const isSingleFile = generator === undefined || (tree.has(generator) && languageOfFile(generator) !== undefined);
  const isAccepted = (file: string): boolean =>
    read.submissions.some(({ path: name, files }) => name.startsWith("accepted/") && files.join() === file);
  if (otherGenerator !== undefined || !isSingleFile) return undefined;
  if (otherSolutions.length > 0 || (solution != null && !isAccepted(solution))) return undefined;
  return { generator, solution: solution ?? undefined, arguments: new Map(calls.map(({ id, line }) => [id, line])) };
}

/** Whether the test is only a short command, or only a literal input and answer, without the format's extras. */
function isPlain({ command = "", copy, links, retries, written }: PlannedTest): boolean {
  const literal = command === "" ? ["in", "ans"] : [];
  return (
    copy === undefined &&
    retries === 1 &&
    command.length <= ARGUMENTS_CHARACTERS_MAX &&
    !command.includes("{name}") &&
    Object.keys(links).length === 0 &&
    Object.keys(written).every((extension) => literal.includes(extension))
  );
}

/** A folder of tests as generators.yaml nests them. A string is a test's command. */
interface Group {
  readonly data: Map<string, Group | string>;
}

export async function writePlan(directory: string, plan: EditablePlan & { readonly generator: string }): Promise<void> {
  const program = path.posix.relative("generators", plan.generator);
  const root: Group = { data: new Map() };
  for (const [id, line] of plan.arguments) {
    let group = root;
    for (const name of path.posix.dirname(id).split("/")) {
      if (!group.data.has(name)) group.data.set(name, { data: new Map() });
      group = group.data.get(name) as Group;
    }
    group.data.set(path.posix.basename(id), `${program} ${line}`.trim());
  }
  const solution = plan.solution === undefined ? null : `/${plan.solution}`;
  await writeFile(path.join(directory, GENERATORS_YAML), stringify({ solution, ...root }, { lineWidth: 0 }));
}
