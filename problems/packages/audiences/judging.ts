/** What judging reads of a package. */
import { posix } from "node:path";
import type { Constants } from "../../../protocol/model/constants.ts";
import { languageOfFile } from "../../../protocol/model/language.ts";
import { type PackageProgram, type Problem, testsOf } from "../../../protocol/model/problem.ts";
import { isLicenceFile } from "../../statements/index.ts";
import type { PackageTree } from "../tree.ts";
import { SHOWN_BYTES_MAX } from "./model.ts";

/** Every file that the problem names. A test may refer to a file elsewhere in the package. */
export function judgingFiles(problem: Problem): string[] {
  const tests = testsOf(problem.root).flatMap((test) => [test.inputFile, test.answerFile, ...(test.extraFiles ?? [])]);
  const inputs = problem.outputOnly?.map(({ inputFile }) => inputFile) ?? [];
  return [...new Set([...tests, ...inputs, ...programFiles(problem)])];
}

function programFiles({ validator, grader, includes = [], communication }: Problem): string[] {
  const checker = "program" in validator ? validator.program : undefined;
  return [checker, grader, communication?.checker, ...includes].flatMap((program) => program?.files ?? []);
}

/**
 * The files from which the problem was read: scripts, the time limit, and tests that stand for other tests. With them,
 * a hosted problem can be turned back into a package.
 */
export function definingFiles(tree: PackageTree, problem: Problem): string[] {
  const scripts = programFiles(problem).flatMap((file) => ["build", "run"].map((name) => posix.join(file, "..", name)));
  const tests = testsOf(problem.root).flatMap(({ id }) => [`data/${id}.in`, `data/${id}.ans`]);
  return [".timelimit", ...scripts, ...tests].filter((file) => tree.has(file));
}

/** The settings of these tests and of the groups around them. */
export function testSettingsFiles(tree: PackageTree, stems: Iterable<string>): string[] {
  const files = new Set<string>();
  for (const stem of stems) {
    files.add(`${stem}.yaml`);
    for (let folder = posix.dirname(stem); folder !== "."; folder = posix.dirname(folder))
      files.add(`${folder}/testdata.yaml`).add(`${folder}/test_group.yaml`);
  }
  return [...files].filter((file) => tree.has(file));
}

/** The problem without the constants and the programs' files that nothing uses. */
export async function withoutUnused(tree: PackageTree, whole: Problem): Promise<Problem> {
  const { validator, grader, communication, constants } = whole;
  const problem = {
    ...whole,
    ...("program" in validator && { validator: { ...validator, program: await usedPart(tree, validator.program) } }),
    ...(grader && { grader: await usedPart(tree, grader) }),
    ...(communication?.checker && {
      communication: { ...communication, checker: await usedPart(tree, communication.checker) },
    }),
  };
  return constants === undefined ? problem : { ...problem, constants: await usedConstants(tree, problem) };
}

/** A program is a whole folder, which may also hold notes or a proof. This keeps the sources and what they refer to. */
async function usedPart(tree: PackageTree, program: PackageProgram): Promise<PackageProgram> {
  const { files, call } = program;
  const used = new Set(files.filter((file, index) => index === 0 || isAlwaysBuilt(file)));
  // The loop also visits the files that it adds, because a header can include another.
  for (const source of used) {
    if (used.size === files.length) break;
    const text = `${JSON.stringify(call ?? "")} ${await tree.readHead(source, SHOWN_BYTES_MAX)}`;
    for (const file of files) if (!used.has(file) && refersTo(text, file)) used.add(file);
  }
  return { ...program, files: files.filter((file) => used.has(file) || isLicenceFile(file)) };
}

/** A compiler takes all sources of a folder, but Python reads only the modules that are imported. */
function isAlwaysBuilt(file: string): boolean {
  return languageOfFile(file) !== undefined && !file.endsWith(".py");
}

function importsModule(source: string, name: string): boolean {
  const lines = source.replaceAll(/\\\r?\n/g, " ").split("\n");
  const imports = lines.filter((line) => /\bimport\b/.test(line));
  const isDynamic = /importlib|__import__|runpy/.test(source);
  return isDynamic || imports.some((line) => line.split(/[\s,;.#]+/).includes(name));
}

/** A program can also compute a name, as in `f"{case}.txt"`, or list its folder. */
function refersTo(source: string, file: string): boolean {
  const { base, name, ext } = posix.parse(file);
  if (ext === ".py" && importsModule(source, name)) return true;
  const computed = ext === "" ? [] : ['"', "'", "}", "*", "%d", "%s"].map((before) => before + ext);
  const forms = [base, `./${name}`, ...computed, "listdir(", "iterdir(", "scandir(", "readdirSync("];
  return forms.some((form) => source.includes(form));
}

/** The constants that the problem's programs mention. Another one may be a generator's seed. */
async function usedConstants(tree: PackageTree, problem: Problem): Promise<Constants> {
  const used = new Set<string | undefined>();
  for (const file of programFiles(problem))
    for (const [, name] of (await tree.readHead(file, SHOWN_BYTES_MAX)).matchAll(/(?:\{|\\constant)\{(\w+)/g))
      used.add(name);
  return Object.fromEntries(Object.entries(problem.constants ?? {}).filter(([name]) => used.has(name.split(".")[0])));
}
