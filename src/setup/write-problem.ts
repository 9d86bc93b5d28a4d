/** Saves the problem editor's form as an ordinary package. */
import { cp, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import type { ProblemForm } from "../api/operations/types.ts";
import { Draft, type DraftTest, shortName, writeDraft } from "../../problems/packages/import/index.ts";
import { type ProblemPackage, readPackage } from "../../problems/packages/index.ts";
import { SetupError } from "./errors.ts";
import { type Answerer, generatorFileName, solutionFileName } from "./model-solution.ts";
import { generatorOf, solutionOf, starterOf, statementOf, validatorArgsOf } from "./problem-form.ts";
import { editedYaml, entryIn, withValue } from "./yaml-edit.ts";
import { formatSignature } from "../../protocol/model/functions/signature.ts";
import { checkTest, taskOf } from "./function-problem.ts";

export const NEW_STATEMENT = "statement/problem.en.md";

export interface WrittenProblem extends Omit<ProblemForm, "tests"> {
  readonly images: readonly { readonly name: string; readonly file: string }[];
  /** Absolute paths. A missing answer is generated. */
  readonly tests: readonly {
    readonly isSample: boolean;
    readonly subtask: number;
    readonly input: string;
    readonly answer: string | null;
  }[];
}

/** A short name for a new problem that none of the `taken` names has. */
export function freeId(name: string, taken: readonly string[]): string {
  const base = shortName(name.toLowerCase()).slice(0, 40);
  const lower = new Set(taken.map((each) => each.toLowerCase()));
  let id = base;
  for (let number = 2; lower.has(id); number += 1) id = `${base}-${number}`;
  return id;
}

/**
 * Writes the package below `work` and returns its folder. Everything else that `old` contains is kept.
 * @throws SetupError, PackageError
 */
export async function writeProblem(
  id: string,
  form: WrittenProblem,
  old: ProblemPackage | undefined,
  answerer: Answerer | undefined,
  work: string,
): Promise<string> {
  if (form.statement.trim() === "") throw incomplete("the problem needs a statement");
  if (form.tests.length === 0) throw incomplete("the problem needs at least one test");
  const draft = new Draft(id);
  draft.name = form.name;
  draft.timeMs = form.timeMs ?? undefined;
  const task = taskOf(form.signature, old);
  draft.signature = task && formatSignature(task.signature);
  // The form keeps the choices of both kinds of problem.
  draft.comparison = validatorArgsOf(
    task === undefined ? { ...form, order: "exact" } : { ...form, isCaseSensitive: false, comparesLines: false },
  );
  draft.memoryMiB = form.memoryMiB ?? undefined;
  const hidden: (DraftTest & { readonly subtask: number })[] = [];
  for (const [index, test] of form.tests.entries()) {
    const input = await readFile(test.input);
    const answer = test.answer === null ? await answerer?.(input, index + 1) : await readFile(test.answer);
    if (answer === undefined) throw incomplete(`test ${index + 1} has no answer; type one, or add a model solution`);
    if (task !== undefined) checkTest(task, index + 1, input, answer);
    if (test.isSample) draft.samples.push({ name: "", input, answer });
    else hidden.push({ name: "", input, answer, subtask: Math.min(test.subtask, form.subtasks.length - 1) });
  }
  // A package needs a hidden test.
  if (form.subtasks.length === 0) draft.tests = hidden.length > 0 ? hidden : draft.samples;
  draft.subtasks = form.subtasks.map((points, index) => {
    const tests = hidden.filter(({ subtask }) => subtask === index);
    if (tests.length === 0) throw incomplete(`subtask ${index + 1} has no hidden test`);
    return { name: "", points, scoring: "min", tests };
  });
  for (const { name, file } of form.images) draft.files.set(`statement/${name}`, await readFile(file));
  if (form.starter !== null)
    draft.files.set(`attachments/starter${path.extname(solutionFileName(form.starter))}`, form.starter.source);
  if (form.generator !== null)
    draft.files.set(`generators/${generatorFileName(form.generator)}`, form.generator.source);
  draft.files.set((old && statementOf(old)) ?? NEW_STATEMENT, form.statement);
  const oldSolution = old && solutionOf(old);
  if (form.solution !== null) {
    const keepsFile = oldSolution?.language === form.solution.language;
    const file = keepsFile ? oldSolution.file : `submissions/accepted/${solutionFileName(form.solution)}`;
    draft.files.set(file, form.solution.source);
  }
  const { directory } = await writeDraft(draft, work);
  if (old !== undefined) await keepRest(old, directory, { ...form, signature: draft.signature ?? null });
  await readPackage(directory);
  return directory;
}

async function keepRest(
  old: ProblemPackage,
  directory: string,
  { name, subtasks, signature }: WrittenProblem,
): Promise<void> {
  const settings = path.join(directory, "problem.yaml");
  const limits = entryIn(await readFile(settings, "utf8"), ["limits"]) as Readonly<Record<string, number>>;
  let text = await readFile(path.join(old.directory, "problem.yaml"), "utf8");
  if (name !== old.problem.name) text = withValue(text, ["name"], name);
  text = withValue(text, ["type"], subtasks.length > 0 ? "scoring" : "pass-fail");
  if (signature !== null || old.problem.function !== undefined) text = withValue(text, ["function"], signature);
  text = editedYaml(text, ["limits"], (entry, key) => {
    if (entry.get(key) == null) entry.set(key, entry.createNode({}));
    for (const limit of ["time_limit", "time_resolution", "memory"])
      if (limits[limit] === undefined) entry.deleteIn([key, limit]);
      else entry.setIn([key, limit], limits[limit]);
    if ((limits["output"] ?? 0) > old.problem.limits.outputMiB) entry.setIn([key, "output"], limits["output"]);
  });
  await writeFile(settings, text);
  const replaced = ["data", solutionOf(old)?.file, (await starterOf(old))?.file, (await generatorOf(old))?.file];
  const rewritten = new Set(replaced.map((file) => path.join(old.directory, file ?? "data")));
  const filter = (file: string): boolean => !rewritten.has(file);
  await cp(old.directory, directory, { recursive: true, force: false, verbatimSymlinks: true, filter });
}

function incomplete(reason: string): SetupError {
  return new SetupError("DIKAST_PROBLEM_INCOMPLETE", reason);
}
