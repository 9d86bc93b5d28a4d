/** The tests of a draft that its source does not contain. A reader plans them, and they are generated afterwards. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PACKAGE_BYTES_MAX, TESTS_MAX } from "../bounds.ts";
import { cannotGenerate, filesNamedBy, folderOf, type GeneratorProgram, readGenerator } from "../generate/programs.ts";
import type { Generation } from "../generate/runs.ts";
import { readPackage } from "../package.ts";
import { PackageTree, scanPackage } from "../tree.ts";
import { type Content, Draft, pathOf } from "./draft.ts";
import { bytesOf, plainTestData, writeDraft } from "./write.ts";

export class PlannedTests {
  readonly #generation: Generation | undefined;
  readonly #source: PackageTree;
  readonly #work: string;
  /** The folder of the generated files. They do not exist until `generate` has run. */
  readonly #made: PackageTree;
  readonly #inputs: { readonly path: string; readonly make: () => Promise<Uint8Array> }[] = [];
  readonly #answers: { readonly path: string; readonly name: string; readonly input: Content }[] = [];
  readonly #programs = new Map<string, Promise<GeneratorProgram>>();
  /** The path of the model solution in the source. */
  solution: string | undefined;

  /** `work` is the real path of a temporary folder. Without `generation`, no test can be planned. */
  constructor(source: PackageTree, work: string, generation: Generation | undefined) {
    this.#source = source;
    this.#work = work;
    this.#made = new PackageTree(join(work, ".generated"), new Map(), []);
    this.#generation = generation;
  }

  get isPossible(): boolean {
    return this.#generation !== undefined;
  }

  /** Runs the generator at `path` now, and returns what it prints. */
  async run(path: string, args: readonly string[]): Promise<Uint8Array> {
    if (this.#generation === undefined) return cannotGenerate("cannot be run without a sandbox", { file: path });
    if (!this.#programs.has(path)) this.#programs.set(path, readGenerator(this.#source, path));
    const program = await this.#programs.get(path)!;
    const files = await filesNamedBy(this.#source, folderOf(path), program, args);
    return (await this.#generation.generate({ program, args, files })).stdout;
  }

  input(make: () => Promise<Uint8Array>): Content {
    const path = `${this.#inputs.length}.in`;
    if (this.#inputs.push({ path, make }) > TESTS_MAX)
      cannotGenerate(`has more than ${TESTS_MAX} tests`, { file: "gen" });
    return { tree: this.#made, path };
  }

  answer(name: string, input: Content): Content {
    const path = `${this.#answers.length}.ans`;
    this.#answers.push({ path, name, input });
    return { tree: this.#made, path };
  }

  /** Call it when the draft has its graders, manager and solutions. @throws PackageError */
  async generate(draft: Draft): Promise<void> {
    const generation = this.#generation;
    if (generation === undefined || this.#inputs.length + this.#answers.length === 0) return;
    await mkdir(this.#made.directory);
    let total = 0;
    const save = async (path: string, bytes: Uint8Array): Promise<void> => {
      if ((total += bytes.length) > PACKAGE_BYTES_MAX)
        cannotGenerate(`the tests are larger than ${PACKAGE_BYTES_MAX} bytes in all`, { file: draft.id });
      await writeFile(join(this.#made.directory, path), bytes);
    };
    const [file] =
      [...draft.files].find(
        ([path, content]) => path.startsWith("submissions/") && pathOf(content) === this.solution,
      ) ?? [];
    if (this.#answers.length > 0 && (file === undefined || this.solution === undefined))
      cannotGenerate("the answers are missing, and there is no model solution in a supported language to make them", {
        file: this.solution ?? draft.id,
      });
    // The model solution runs as a submission would, with the graders, file names and manager of a package.
    const bare = Object.assign(new Draft(".model"), draft, {
      id: ".model",
      warnings: [],
      samples: [],
      examples: [],
      subtasks: [],
      tests: [{ name: "", input: "", answer: "" }],
      isOutputOnly: false,
      // No contestant's program has to meet the limits of an output-only problem.
      ...(draft.isOutputOnly && { timeMs: undefined, memoryMiB: undefined }),
    });
    const { directory } = await writeDraft(bare, this.#work);
    const [{ problem, submissions }, tree] = [await readPackage(directory), await scanPackage(directory)];
    const submission = submissions.find(({ files }) => files[0] === file) ?? {
      files: [file ?? ""],
      language: undefined,
    };
    await generation.each(
      `the inputs of ${draft.id}`,
      this.#inputs,
      async ({ path, make }) => await save(path, await make()),
    );
    await generation.each(`the answers of ${draft.id}`, this.#answers, async ({ path, name, input }) => {
      await save(
        path,
        await generation.answer({ problem, tree, submission }, plainTestData(await bytesOf(input)), name),
      );
    });
  }
}
