/**
 * Writes the tests that a package's *plan* (generators.yaml) describes. A *record* of what was written lets a later run
 * renew stale files and remove dropped ones. A file that is not in the record, or was edited since, is never touched.
 *
 * A file's *recipe* is a hash of all that it is made from, such as the generator's source and arguments. The file is
 * stale when its recipe has changed. A test's id is its path below data/, without the extension. `tree` lists the
 * package's files as they were before this run, and `generation` runs its programs in the sandbox.
 */
import { createHash } from "node:crypto";
import { mkdir, readFile, realpath, rm } from "node:fs/promises";
import { dirname, join, sep } from "node:path";
import { ifMissing, writeAtomic } from "../../../system/files/index.ts";
import { type Constants, constantsInFile } from "../../../protocol/model/constants.ts";
import { PACKAGE_BYTES_MAX, PACKAGE_FILE_BYTES_MAX, SOURCE_BYTES_MAX, YAML_BYTES_MAX } from "../bounds.ts";
import { readPackage } from "../package.ts";
import { readProblemYaml } from "../problem-yaml.ts";
import { type FoundProgram, programAt, programsIn } from "../programs.ts";
import { shellWords } from "../scoring.ts";
import type { PackageTree } from "../tree.ts";
import { type GenerationPlan, GENERATORS_YAML, type PlannedTest, TEST_FILES } from "./generators-yaml.ts";
import { cannotGenerate, filesNamedBy, folderOf, type GeneratorProgram, readGenerator } from "./programs.ts";
import { Generation, isCrash, type ModelSolution } from "./runs.ts";
import { expectError } from "../../../system/errors/index.ts";

export const GENERATION_RECORD = "generators/generated.json";
export const PLAN_BYTES_MAX = 4 * 1024 * 1024;
/** Raise it when a corrected sandbox makes generators write other tests, so that the old ones are renewed. */
const SANDBOX_VERSION = "2";
/** The files that a statement shows instead of a sample's input and answer. */
const SHOWN_FILES = ["interaction", "out", "in.statement", "ans.statement"];
/** The placeholder in a generator's arguments that is replaced by the test's seed. */
const SEED = /\{seed(?::\d+)?\}/g;
/** The tests on which submissions run. The plan's other tests only try out the validators. */
export const JUDGED = /^(?:sample|secret)\//;
/** The position of an error that is the plan's fault. */
const AT_PLAN = { file: GENERATORS_YAML };
const NOTHING = new Uint8Array(0);

/** For each file below `data/`: the hashes of what it was made from, and of its content. */
type Written = Map<string, readonly [recipe: string, content: string]>;
/** Contents by file name, or by extension for the files of one test. */
type Files = Record<string, Uint8Array>;

export async function readRecord(tree: PackageTree): Promise<Written> {
  if (!tree.has(GENERATION_RECORD)) return new Map();
  const text = await tree.readText(GENERATION_RECORD, PLAN_BYTES_MAX);
  try {
    const entries = Object.entries(JSON.parse(text) as Record<string, string>);
    return new Map(entries.map(([path, hashes]) => [path, hashes.split(" ") as [string, string]]));
  } catch (error) {
    expectError(error, "SyntaxError", "TypeError");
    return cannotGenerate("is damaged; remove it together with the generated tests", { file: GENERATION_RECORD });
  }
}

function hashOf(...parts: readonly (string | Uint8Array)[]): string {
  const hash = createHash("sha256");
  for (const part of parts) hash.update(`${part.length} `).update(part);
  return hash.digest("hex").slice(0, 16);
}

export class TestWriter {
  readonly #tree: PackageTree;
  readonly #plan: GenerationPlan;
  /** The values that replace placeholders in the package's sources. */
  readonly #constants: Constants;
  readonly #generation: Generation;
  readonly #record: Written;
  readonly #programs = new Map<string, Promise<GeneratorProgram>>();
  /** The files that the plan still has. Every other recorded file is removed. */
  readonly #plannedFiles = new Set<string>();
  /** The files that this run has written. */
  readonly #writtenFiles = new Set<string>();
  #writtenBytes = 0;
  #isRecordStale = false;

  constructor(tree: PackageTree, plan: GenerationPlan, constants: Constants, generation: Generation, record: Written) {
    this.#tree = tree;
    this.#plan = plan;
    this.#constants = constants;
    this.#generation = generation;
    this.#record = record;
  }

  /** Brings data/ up to date with the plan. Returns the number of tests whose input or answer was written. */
  async write(needsAnswers: boolean, needsInteractions: boolean): Promise<number> {
    const { tests, settings, included } = this.#plan;
    try {
      for (const [path, text] of settings) await this.#writeIfStale(path, hashOf(text), Buffer.from(text));

      // Inputs come first. Tests whose rule gives no answer then get one from the model solution.
      const unanswered: PlannedTest[] = [];
      await this.#generation.each("inputs", tests, async (test) => {
        const hasAnswer = await this.#writeInput(test);
        const takesAnswer = JUDGED.test(test.id) || test.id.includes("valid_output/");
        if (!hasAnswer && takesAnswer) unanswered.push(test);
      });
      await this.#writeAnswers(unanswered, needsAnswers);

      // Some files repeat another file of their test, and some tests repeat a test of another group.
      for (const { id, links } of tests)
        for (const [extension, target] of Object.entries(links))
          await this.#copy(`${id}.${target}`, `${id}.${extension}`);
      for (const [id, original] of included)
        for (const extension of ["in", "ans", "yaml", "args"])
          await this.#copy(`${original}.${extension}`, `${id}.${extension}`);

      if (needsInteractions) await this.#writeInteractions();

      // Whatever was generated earlier and is no longer planned is removed.
      for (const path of this.#record.keys()) if (!this.#plannedFiles.has(path)) await this.#remove(path);
    } catch (error) {
      // An old answer must not stay beside a new input.
      for (const path of this.#writtenFiles) {
        const answer = path.replace(/\.in$/, ".ans");
        if (!this.#writtenFiles.has(answer) && this.#record.has(answer)) await this.#remove(answer);
      }
      throw error;
    } finally {
      if (this.#isRecordStale) await this.#saveRecord();
    }
    return new Set([...this.#writtenFiles].flatMap((path) => /^(.*)\.(?:in|ans)$/.exec(path)?.[1] ?? [])).size;
  }

  /** Records the inputs and answers that are there as if this writer had made them. */
  async adopt(): Promise<void> {
    const signature = await this.#signature();
    for (const test of this.#plan.tests) {
      const submission = test.solution === null ? undefined : this.#solution(test.solution);
      const recipes = {
        in: (await this.#inputRule(test)).recipe,
        ans: submission && (await this.#answerRecipe(test.id, submission, signature)),
      };
      for (const [extension, recipe] of Object.entries(recipes)) {
        const bytes = await this.#read(`${test.id}.${extension}`);
        if (recipe !== undefined && bytes !== undefined)
          this.#record.set(`${test.id}.${extension}`, [recipe, hashOf(bytes)]);
      }
    }
    await this.#saveRecord();
  }

  async #saveRecord(): Promise<void> {
    const entries = [...this.#record]
      .map(([path, hashes]) => [path, hashes.join(" ")] as const)
      .sort(([a], [b]) => (a < b ? -1 : 1));
    const text = `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`;
    await writeAtomic(await this.#safePathOf(GENERATION_RECORD), text);
  }

  /** What a test's input is made from, and the hash of all that. */
  async #inputRule({ id, copy, written, command, seed, retries }: PlannedTest) {
    // The plan can copy a test's files from generators/, or spell their text out.
    const fixedFiles: Files = {};
    for (const extension of copy === undefined ? [] : [...TEST_FILES, "png", "jpg", "svg"]) {
      const path = `generators/${copy}.${extension}`;
      if (!this.#tree.has(path)) continue;
      await this.#tree.fileToImport(path);
      fixedFiles[extension] = await this.#tree.read(path, PACKAGE_FILE_BYTES_MAX);
    }
    if (copy !== undefined && Object.keys(fixedFiles).length === 0)
      cannotGenerate(`the test ${id} copies "generators/${copy}.in", which is missing`, AT_PLAN);
    for (const [extension, text] of Object.entries(written)) fixedFiles[extension] = Buffer.from(text);

    const [name, ...args] = shellWords(command ?? "");
    const program = name === undefined ? undefined : await this.#program(name);
    const files = program && (await filesNamedBy(this.#tree, folderOf(program.path), program, args));

    // The recipe covers the files that the test copies or names, and the generator's sources.
    const parts = [
      ...Object.entries({ ...files, ...fixedFiles }).flat(),
      ...(program === undefined ? [] : [SANDBOX_VERSION, ...program.sources.map(({ bytes }) => bytes)]),
    ];
    return { fixedFiles, program, args, files, recipe: hashOf(`${command} ${seed} ${retries}`, ...parts) };
  }

  /** Writes the files that the test's rule gives. Returns whether its answer is among them. */
  async #writeInput(test: PlannedTest): Promise<boolean> {
    const { id, links } = test;
    const { fixedFiles, program, args, files, recipe } = await this.#inputRule(test);

    // The generator need not run if the input is the user's own, or if all that it made from this recipe is there.
    const currentExtensions = TEST_FILES.filter((extension) => this.#record.get(`${id}.${extension}`)?.[0] === recipe);
    const isPresent = (extension: string): boolean => this.#tree.has(`data/${id}.${extension}`);
    const keepsInput = currentExtensions.includes("in") || !this.#record.has(`${id}.in`);
    const isCurrent = isPresent("in") && keepsInput && currentExtensions.every(isPresent);
    const generated = program === undefined || isCurrent ? {} : await this.#generate(test, program, args, files ?? {});
    if (isCurrent) for (const extension of currentExtensions) this.#plannedFiles.add(`${id}.${extension}`);

    const testFiles = { ...generated, ...fixedFiles };
    for (const [extension, bytes] of Object.entries(testFiles))
      await this.#writeIfStale(`${id}.${extension}`, recipe, bytes);
    // A test without an input needs no answer, so it counts as answered.
    if (!("in" in testFiles) && !isPresent("in")) {
      if (Object.keys(testFiles).length === 0)
        cannotGenerate(`the test ${id} needs "generate", "copy" or "in"`, AT_PLAN);
      return true;
    }
    return "ans" in testFiles || "ans" in links || (isCurrent && currentExtensions.includes("ans"));
  }

  /** A generator prints the input, or writes `testcase.in` and perhaps further files. */
  async #generate(
    { id, seed, retries }: PlannedTest,
    program: GeneratorProgram,
    words: readonly string[],
    files: Files,
  ): Promise<Files> {
    for (let attempt = 0; ; attempt++) {
      const args = words.map((word) =>
        word.replaceAll("{name}", "testcase").replace(SEED, String((seed + attempt) % 2 ** 31)),
      );
      // A generator that crashes is tried again with the next seed.
      const run = await this.#generation.generate({ program, args, files }).catch((error: unknown) => {
        if (attempt + 1 === retries || !isCrash(error)) throw error;
      });
      if (run === undefined) continue;

      const generated: Files = run.stdout.length > 0 ? { in: run.stdout } : {};
      for (const extension of TEST_FILES) {
        const bytes = run.writtenFiles?.[`testcase.${extension}`];
        if (bytes !== undefined) generated[extension] = bytes;
      }
      return "in" in generated
        ? generated
        : cannotGenerate(`wrote no input for the test ${id}`, { file: program.path });
    }
  }

  /** The generator with this name. Each is read only once. */
  #program(name: string): Promise<GeneratorProgram> {
    const read = async (): Promise<GeneratorProgram> => {
      // The plan may list a generator's files. Otherwise they are found under its name, where a folder in no known
      // language is started by its `run` script.
      const listed = this.#plan.generators.get(name)?.map((file) => `generators/${file}`);
      const located = this.#programAt(`generators/${name}`);
      const [main, ...others] =
        listed ??
        (located?.language === undefined && this.#tree.has(`generators/${name}/run`)
          ? [`generators/${name}/run`]
          : (located?.files ?? []));
      if (main === undefined) return cannotGenerate(`there is no generator "${name}"`, AT_PLAN);
      const program = await readGenerator(this.#tree, main, { others, followsLinks: true });
      const sources = program.sources.map((file) => ({ ...file, bytes: constantsInFile(file.bytes, this.#constants) }));
      return { ...program, sources };
    };
    if (!this.#programs.has(name)) this.#programs.set(name, read());
    return this.#programs.get(name)!;
  }

  #programAt(path: string): FoundProgram | undefined {
    if (this.#tree.has(path) && path.endsWith(".sh")) return { path, files: [path], language: undefined };
    const entry = this.#tree.list(folderOf(path)).find((candidate) => candidate.path === path);
    return entry && programAt(this.#tree, entry);
  }

  /** Runs the model solution on the tests whose answers are stale. Without `needsAnswers`, the answers are empty. */
  async #writeAnswers(tests: readonly PlannedTest[], needsAnswers: boolean): Promise<void> {
    const stale: { readonly id: string; readonly recipe: string; readonly submission: ModelSolution["submission"] }[] =
      [];
    const signature = await this.#signature();
    for (const { id, solution } of tests) {
      const path = `${id}.ans`;
      if (!needsAnswers) await this.#writeIfStale(path, "empty", NOTHING);
      const isUsersOwn = this.#tree.has(`data/${path}`) && !this.#record.has(path);
      // The plan turns a test's answer off with a `solution` of null.
      if (!needsAnswers || solution === null || isUsersOwn) continue;

      const submission =
        this.#solution(solution) ?? cannotGenerate("the answers need a solution in submissions/accepted", AT_PLAN);
      const recipe = await this.#answerRecipe(id, submission, signature);
      this.#plannedFiles.add(path);
      if (this.#tree.has(`data/${path}`) && this.#record.get(path)?.[0] === recipe) continue;
      stale.push({ id, recipe, submission });
    }
    if (stale.length === 0) return;

    const { problem } = await readPackage(this.#tree.directory, { withoutTests: true });
    await this.#generation.each("answers", stale, async ({ id, recipe, submission }) => {
      const input = (await this.#read(`${id}.in`)) ?? NOTHING;
      await this.#writeIfStale(
        `${id}.ans`,
        recipe,
        await this.#generation.answer({ problem, tree: this.#tree, submission }, input, id),
      );
    });
  }

  /** The same solution gives another answer if the function's types change. */
  async #signature(): Promise<readonly string[]> {
    const yaml = await this.#tree.readText("problem.yaml", YAML_BYTES_MAX);
    const task = readProblemYaml(yaml, cannotGenerate, () => {}).function;
    return task === undefined ? [] : [JSON.stringify(task.signature)];
  }

  async #answerRecipe(id: string, submission: FoundProgram, signature: readonly string[]): Promise<string> {
    const settings = this.#generation.ignoresPrompts ? ["ignore_prompts"] : [];
    const sources = await this.#sourcesOf(submission.files);
    return hashOf((await this.#read(`${id}.in`)) ?? NOTHING, ...sources, ...settings, ...signature);
  }

  /** The solution at this path, or else the first accepted one. */
  #solution(path: string | undefined): FoundProgram | undefined {
    if (path === undefined)
      return programsIn(this.#tree, "submissions/accepted").find(({ language }) => language !== undefined);
    return this.#programAt(path) ?? cannotGenerate(`the solution "${path}" is missing`, AT_PLAN);
  }

  /** The contents of these files and of the graders. */
  async #sourcesOf(files: readonly string[]): Promise<Uint8Array[]> {
    const paths = [...files, ...this.#tree.below("include").map((entry) => entry.path)];
    return await Promise.all(
      paths.map(async (file) => constantsInFile(await this.#tree.read(file, SOURCE_BYTES_MAX), this.#constants)),
    );
  }

  /** The samples for which the package does not say what contestants see. */
  unshownSamples(): PlannedTest[] {
    const has = (path: string): boolean =>
      this.#plannedFiles.has(path) || (this.#tree.has(`data/${path}`) && !this.#record.has(path));
    return this.#plan.tests.filter(
      ({ id }) => id.startsWith("sample/") && !SHOWN_FILES.some((extension) => has(`${id}.${extension}`)),
    );
  }

  /** An interactor's input is often its secret, so samples show a conversation with the solution instead. */
  async #writeInteractions(): Promise<void> {
    for (const { id, solution } of this.unshownSamples()) {
      const submission = solution === null ? undefined : this.#solution(solution);
      if (submission === undefined) continue;
      const { problem } = await readPackage(this.#tree.directory);
      const interactor = "program" in problem.validator ? problem.validator.program.files : [];
      const testFiles = await Promise.all(
        ["in", "ans"].map(async (extension) => (await this.#read(`${id}.${extension}`)) ?? NOTHING),
      );
      const recipe = hashOf(...testFiles, ...(await this.#sourcesOf([...submission.files, ...interactor])));
      const path = `${id}.interaction`;
      this.#plannedFiles.add(path);
      if (this.#tree.has(`data/${path}`) && this.#record.get(path)?.[0] === recipe) continue;
      await this.#writeIfStale(
        path,
        recipe,
        Buffer.from(await this.#generation.interaction({ problem, tree: this.#tree, submission }, id)),
      );
    }
  }

  async #copy(from: string, to: string): Promise<void> {
    const bytes = await this.#read(from);
    if (bytes !== undefined) await this.#writeIfStale(to, hashOf(bytes), bytes);
  }

  async #read(path: string): Promise<Uint8Array | undefined> {
    return await readFile(join(this.#tree.directory, "data", path)).catch(ifMissing(undefined));
  }

  /** Writes a file below data/, unless it is the user's own or already has this recipe. */
  async #writeIfStale(path: string, recipe: string, bytes: Uint8Array): Promise<void> {
    this.#plannedFiles.add(path);
    const [recorded, exists] = [this.#record.get(path), this.#tree.has(`data/${path}`)];
    // An entry of the record is `[recipe, hash of the content]`. A file without one is the user's own.
    if (exists && (recorded === undefined || recorded[0] === recipe)) return;
    if (exists && hashOf((await this.#read(path)) ?? NOTHING) !== recorded?.[1])
      cannotGenerate("was edited after it was generated, and is now out of date; move it away to get a new one", {
        file: `data/${path}`,
      });
    if ((this.#writtenBytes += bytes.length) > PACKAGE_BYTES_MAX)
      cannotGenerate(`the tests are larger than ${PACKAGE_BYTES_MAX} bytes in all`, AT_PLAN);

    await writeAtomic(await this.#safePathOf(`data/${path}`), bytes);
    this.#record.set(path, [recipe, hashOf(bytes)]);
    this.#isRecordStale = true;
    this.#writtenFiles.add(path);
  }

  /** Takes a file out of the record, and deletes it unless the user has edited it. */
  async #remove(path: string): Promise<void> {
    const bytes = this.#tree.has(`data/${path}`) ? await this.#read(path) : undefined;
    if (bytes !== undefined && hashOf(bytes) === this.#record.get(path)?.[1])
      await rm(await this.#safePathOf(`data/${path}`));
    this.#record.delete(path);
    this.#isRecordStale = true;
  }

  /** Makes the file's folders one by one, so that a link in the package cannot lead a write out of it. */
  async #safePathOf(path: string): Promise<string> {
    const { directory } = this.#tree;
    let folder = directory;
    for (const name of dirname(path).split("/")) {
      await mkdir(join(folder, name), { recursive: true });
      folder = await realpath(join(folder, name));
      if (!folder.startsWith(directory + sep))
        cannotGenerate("is in a folder that is a link out of the package", { file: path });
    }
    return join(directory, path);
  }
}
