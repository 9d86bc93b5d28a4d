/**
 * An organizer writes a problem in a form in the page. This decides at which paths of the problem's package the form's
 * programs and its editorial are saved, and which files of the earlier package they replace. It writes nothing itself.
 *
 * The model solution is the accepted one that the form shows first. Unless generators.yaml names it, it is recognized
 * by its file name (`modelAmong`). The starter is the code that contestants begin with.
 */
import path from "node:path";
import type { ModelSolution, OtherSolution } from "../api/operations/types.ts";
import { incomplete } from "./errors.ts";
import {
  CHECKER_FOLDER,
  type FormFiles,
  modelAmong,
  NEW_EDITORIAL,
  newSolutionFile,
  type ProgramFile,
  sourceFileName,
} from "./form-files.ts";

/** Where a field is undefined, the package keeps what it has. */
export interface FormPrograms {
  readonly solution: ModelSolution | null;
  readonly starter: ModelSolution | null;
  readonly generator: ModelSolution | null;
  readonly checker?: ModelSolution | null | undefined;
  readonly validator?: ModelSolution | null | undefined;
  readonly solutions?: readonly OtherSolution[] | undefined;
  readonly editorial?: string | undefined;
}

export interface PlacedPrograms {
  /** By their paths in the package. */
  readonly files: ReadonlyMap<string, string>;
  /** Files and folders of the earlier package that must not be kept. */
  readonly replaced: readonly string[];
  readonly solution: string | undefined;
  readonly generator: string | undefined;
}

const isAccepted = (file: string): boolean => file.startsWith("submissions/accepted/");

/**
 * `old` lists the files of the earlier package, and is undefined for a new problem. `hasPlan` says whether
 * generators.yaml will name the model solution and the generator.
 * @throws SetupError if two programs would get the same name
 */
export function placePrograms(form: FormPrograms, old: FormFiles | undefined, hasPlan: boolean): PlacedPrograms {
  const files = new Map<string, string>();
  const addFile = (file: string, source: string): string => {
    // Windows and macOS do not tell names apart by their letter case.
    if ([...files.keys()].some((taken) => taken.toLowerCase() === file.toLowerCase()))
      throw incomplete(`two solutions would be saved as ${file}; rename one of them`);
    files.set(file, source);
    return file;
  };

  // A program keeps its earlier file, unless its language has changed.
  const addProgram = (
    program: ModelSolution | null | undefined,
    folder: string,
    stem: string,
    earlier?: ProgramFile,
  ) => {
    if (program == null) return undefined;
    const keepsFile = earlier?.language === program.language;
    return addFile(keepsFile ? earlier.file : `${folder}/${sourceFileName(stem, program.language)}`, program.source);
  };

  const otherSolutionFiles = (form.solutions ?? []).map((solution) => {
    const { name, expected, language } = solution;
    const earlier = old?.solutions.find((candidate) => candidate.name === name && candidate.expected === expected);
    return addFile(earlier?.language === language ? earlier.file : newSolutionFile(solution), solution.source);
  });

  // The model solution keeps its name only if it would be recognized under that name.
  const accepted = [...otherSolutionFiles, old?.solution?.file ?? ""].filter(isAccepted);
  const keepsName = hasPlan || modelAmong(accepted) === old?.solution?.file;
  const solution = addProgram(form.solution, "submissions/accepted", "solution", keepsName ? old?.solution : undefined);
  const isOutrankedByName =
    solution !== undefined && !hasPlan && modelAmong([...otherSolutionFiles.filter(isAccepted), solution]) !== solution;
  if (isOutrankedByName) throw incomplete('the name "solution" belongs to the model solution; rename the other one');

  const generator = addProgram(form.generator, "generators", "generator", hasPlan ? old?.generator : undefined);
  addProgram(form.checker, CHECKER_FOLDER, "checker", old?.checker);
  addProgram(form.validator, "input_validators", "validator", old?.validator);
  if (form.starter !== null)
    addFile(
      `attachments/starter${path.extname(sourceFileName("starter", form.starter.language))}`,
      form.starter.source,
    );
  if (form.editorial?.trim()) addFile(old?.editorial ?? NEW_EDITORIAL, form.editorial);

  // The form always carries the first three. Any other file is replaced only if the form has its field.
  const replaced = [
    old?.solution?.file,
    old?.starter?.file,
    old?.generator?.file,
    form.checker !== undefined && old?.checker !== undefined && CHECKER_FOLDER,
    form.validator !== undefined && old?.validator?.file,
    form.editorial !== undefined && old?.editorial,
    ...(form.solutions === undefined ? [] : (old?.solutions ?? [])).map(({ file }) => file),
  ];
  return { files, replaced: replaced.filter((file) => typeof file === "string"), solution, generator };
}
