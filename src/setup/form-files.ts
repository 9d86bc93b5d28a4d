/**
 * Which files of a package the problem editor shows, and where it writes them. All other files are kept.
 *
 * The *form* is the editor's content. It holds only programs that are one file, and not too long. The *model solution*
 * writes the tests' answers. A *checker* judges outputs, and a *validator* checks inputs, although the package format
 * calls a checker an output validator. The *plan* is generators.yaml, which says how the tests are generated.
 */
import path from "node:path";
import { EXPECTED_RESULTS, SOLUTION_NAME, SOLUTIONS_MAX, SOURCE_CHARACTERS_MAX } from "../api/operations/editor.ts";
import type { ExpectedResult, OtherSolution } from "../api/operations/types.ts";
import { type Language, languageOfFile } from "../../protocol/model/language.ts";
import { LANGUAGE_TABLE } from "../../protocol/model/language-table.ts";
import { starterLanguageOf } from "../../protocol/model/starter-code.ts";
import { type ProblemPackage, scanPackage } from "../../problems/packages/index.ts";
import { type EditablePlan, editablePlanOf } from "./generated-tests.ts";

export const CHECKER_FOLDER = "output_validator";
export const NEW_EDITORIAL = "solution/solution.en.md";
const USUAL_MODEL = /^submissions\/accepted\/(?:solution\.\w+|Main\.java)$/;
const USUAL_GENERATOR = /^generators\/(?:generator\.\w+|Main\.java)$/;

export interface ProgramFile {
  /** Inside the package. */
  readonly file: string;
  readonly language: Language;
}

export interface FormFiles {
  /** The model solution. `solutions` has the others. */
  readonly solution: ProgramFile | undefined;
  readonly solutions: readonly (ProgramFile & Pick<OtherSolution, "name" | "expected">)[];
  /** The first starter code. Those of other languages are kept. */
  readonly starter: ProgramFile | undefined;
  readonly generator: ProgramFile | undefined;
  readonly checker: ProgramFile | undefined;
  readonly validator: ProgramFile | undefined;
  readonly editorial: string | undefined;
  /** Undefined if there is no generators.yaml, or if the form cannot hold it. */
  readonly plan: EditablePlan | undefined;
}

/** `read` is the problem's package, as it was read from disk. */
export async function formFilesOf(read: ProblemPackage): Promise<FormFiles> {
  const tree = await scanPackage(read.directory);
  const shown = tree.below("").filter(({ sizeBytes }) => sizeBytes <= SOURCE_CHARACTERS_MAX);
  const fitting = new Set(shown.map((entry) => entry.path));
  const find = (pattern: RegExp): string | undefined => [...fitting].find((file) => pattern.test(file));

  // The solutions, of which one accepted one is the model.
  const programs = read.submissions.flatMap(({ path: name, files: [file, other], language }) =>
    file === undefined || other !== undefined || language === undefined || !fitting.has(file)
      ? []
      : [{ file, language, ...describeSubmission(name, file) }],
  );
  const accepted = programs.filter(({ expected }) => expected === "accepted");
  const plan = await editablePlanOf(read, tree);
  const model = plan?.solution ?? modelAmong(accepted.map(({ file }) => file));
  const solution = accepted.find(({ file }) => file === model);
  const solutions = programs.flatMap(({ expected, ...program }) =>
    expected === undefined || program.file === model || !SOLUTION_NAME.test(program.name)
      ? []
      : [{ ...program, expected }],
  );

  const starter = tree.below("attachments").find((entry) => starterLanguageOf(entry.path) !== undefined)?.path;
  const validators = tree.list("input_validators").filter((entry) => fitting.has(entry.path));
  return {
    solution,
    solutions: solutions.slice(0, SOLUTIONS_MAX),
    starter: programAt(starter, starterLanguageOf),
    generator: programAt(plan?.generator ?? find(USUAL_GENERATOR)),
    checker: checkerOf(read),
    validator: validators.map((entry) => programAt(entry.path)).find((program) => program !== undefined),
    editorial: find(/^solution\/solution(?:\.[\w-]+)?\.md$/),
    plan,
  };
}

/** Undefined unless the package has a checker that is one source file. */
export function checkerOf({ problem: { validator, communication, passesMax } }: ProblemPackage) {
  // The form cannot hold a communication or multi-pass problem's checker, nor one with arguments of its own.
  if (validator.type !== "custom" || (communication ?? passesMax ?? validator.program.call) !== undefined)
    return undefined;
  const [file, other] = validator.program.files;
  const isAlone = file !== undefined && other === undefined && path.posix.dirname(file) === CHECKER_FOLDER;
  return isAlone ? { file, language: validator.program.language } : undefined;
}

/** Which of the accepted solutions' files is the model solution, unless generators.yaml names one. */
export function modelAmong(files: readonly string[]): string | undefined {
  return files.find((file) => USUAL_MODEL.test(file)) ?? files.toSorted()[0];
}

/** A Java class must have its file's name. */
export function sourceFileName(stem: string, language: Language): string {
  return `${language === "java" ? "Main" : stem}.${LANGUAGE_TABLE[language].extensions[0]}`;
}

export function newSolutionFile({ name, expected, language }: OtherSolution): string {
  return `submissions/${expected}/${language === "java" ? `${name}/` : ""}${sourceFileName(name, language)}`;
}

/** `submission` is below `submissions/`. It names the file itself, or a folder that holds it. */
function describeSubmission(submission: string, file: string): { name: string; expected: ExpectedResult | undefined } {
  const { dir, base, name } = path.posix.parse(submission);
  return {
    name: file === `submissions/${submission}` ? name : base,
    expected: EXPECTED_RESULTS.find((folder) => folder === dir),
  };
}

function programAt(
  file: string | undefined,
  languageOf: (file: string) => Language | undefined = languageOfFile,
): ProgramFile | undefined {
  const language = languageOf(file ?? "");
  return file === undefined || language === undefined ? undefined : { file, language };
}
