/** Makes the tests that a standard package leaves out: inputs by its generators, and answers by its main solution. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  cannotGenerate,
  filesNamedBy,
  generatorNamed,
  type GeneratorProgram,
  nameOf,
  readGenerator,
} from "../generate/programs.ts";
import type { Generated, Generation } from "../generate/runs.ts";
import { readPackage } from "../package.ts";
import { shellWords } from "../scoring.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import type { PolygonProblem, PolygonTest } from "./problem-xml.ts";

const AT_XML = { file: "problem.xml" };

export class PolygonGenerators {
  readonly #generation: Generation;
  readonly #tree: PackageTree;
  readonly #problem: PolygonProblem;
  readonly #programs = new Map<string, Promise<GeneratorProgram>>();
  /** The latest run that wrote several tests. The tests of one run follow each other. */
  #shared: { readonly command: string; readonly run: Promise<Generated> } | undefined;

  constructor(generation: Generation, tree: PackageTree, problem: PolygonProblem) {
    this.#generation = generation;
    this.#tree = tree;
    this.#problem = problem;
  }

  /** @throws PackageError */
  async inputOf({ command = "", fromFile, number }: PolygonTest): Promise<Uint8Array> {
    if (fromFile === undefined) return (await this.#run(command)).stdout;
    if (this.#shared?.command !== command) this.#shared = { command, run: this.#run(command) };
    const { writtenFiles = {} } = await this.#shared.run;
    const [, bytes] =
      Object.entries(writtenFiles).find(([name]) => name.replace(/^0+/, "") === fromFile.replace(/^0+/, "")) ?? [];
    return bytes ?? cannotGenerate(`"${command}" did not write the file "${fromFile}" for test ${number}`, AT_XML);
  }

  async #run(command: string): Promise<Generated> {
    const [name = "", ...args] = shellWords(command);
    const path =
      this.#problem.executables.find((each) => nameOf(each).replace(/\.\w+$/, "") === name && this.#tree.has(each)) ??
      generatorNamed(this.#tree, "files", name) ??
      cannotGenerate(`names the generator "${name}", whose source is not in the package`, AT_XML);
    if (!this.#programs.has(path)) this.#programs.set(path, readGenerator(this.#tree, path));
    const program = await this.#programs.get(path)!;
    return await this.#generation.generate({
      program,
      args,
      files: await filesNamedBy(this.#tree, "files", program, args),
    });
  }
}

/** `tests` are paths in the converted package, without an extension, and `model` is its main solution. */
export async function generateAnswers(
  generation: Generation,
  directory: string,
  model: string | undefined,
  tests: readonly string[],
): Promise<void> {
  if (tests.length === 0) return;
  const { problem, submissions } = await readPackage(directory, { withoutTests: true });
  const submission =
    submissions.find(({ files }) => files[0] === model) ??
    cannotGenerate(
      "the answers are missing, and there is no main solution in a supported language to make them",
      AT_XML,
    );
  const solution = { problem, submission, tree: await scanPackage(directory) };
  await generation.each("answers", tests, async (test) => {
    const input = await readFile(join(directory, `${test}.in`));
    await writeFile(
      join(directory, `${test}.ans`),
      await generation.answer(solution, input, test.slice("data/".length)),
    );
  });
}
