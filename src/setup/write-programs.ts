/** Decides where the form's programs and its editorial go, and which files of the earlier package they replace. */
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

/** `hasPlan` says whether generators.yaml will name the model solution and the generator. @throws SetupError */
export function placePrograms(form: FormPrograms, old: FormFiles | undefined, hasPlan: boolean): PlacedPrograms {
  const files = new Map<string, string>();
  const put = (file: string, source: string): string => {
    // Windows and macOS do not tell names apart by their letter case.
    if ([...files.keys()].some((other) => other.toLowerCase() === file.toLowerCase()))
      throw incomplete(`two solutions would be saved as ${file}; rename one of them`);
    files.set(file, source);
    return file;
  };
  const place = (program: ModelSolution | null | undefined, folder: string, stem: string, earlier?: ProgramFile) => {
    if (program == null) return undefined;
    const keepsFile = earlier?.language === program.language;
    return put(keepsFile ? earlier.file : `${folder}/${sourceFileName(stem, program.language)}`, program.source);
  };

  const others = (form.solutions ?? []).map((solution) => {
    const { name, expected, language } = solution;
    const same = old?.solutions.find((each) => each.name === name && each.expected === expected);
    return put(same?.language === language ? same.file : newSolutionFile(solution), solution.source);
  });
  // The model solution keeps its name only if it would be recognized under that name.
  const accepted = [...others, old?.solution?.file ?? ""].filter(isAccepted);
  const keepsName = hasPlan || modelAmong(accepted) === old?.solution?.file;
  const solution = place(form.solution, "submissions/accepted", "solution", keepsName ? old?.solution : undefined);
  if (solution !== undefined && !hasPlan && modelAmong([...others.filter(isAccepted), solution]) !== solution)
    throw incomplete('the name "solution" belongs to the model solution; rename the other one');

  const generator = place(form.generator, "generators", "generator", hasPlan ? old?.generator : undefined);
  place(form.checker, CHECKER_FOLDER, "checker", old?.checker);
  place(form.validator, "input_validators", "validator", old?.validator);
  if (form.starter !== null)
    put(`attachments/starter${path.extname(sourceFileName("starter", form.starter.language))}`, form.starter.source);
  if (form.editorial?.trim()) put(old?.editorial ?? NEW_EDITORIAL, form.editorial);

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
