/** A problem that an importer has read from another judge's format, before it is written as a package. */
import { type Language, languageOfFile } from "../../model/language.ts";
import type { FileIo } from "../../model/problem.ts";
import { YAML_BYTES_MAX } from "../bounds.ts";
import { type Fail, PackageError } from "../errors.ts";
import type { PackageTree } from "../tree.ts";
import { parseYaml, type YamlMap } from "../yaml.ts";
import type { CheckerConvention } from "./checker-adapter.ts";

/** A file to copy, or the data itself. */
export type Content = { readonly tree: PackageTree; readonly path: string } | string | Uint8Array;

export interface DraftTest {
  /** Unique among the problem's tests. A test that several subtasks share has the same name in each. */
  readonly name: string;
  readonly input: Content;
  readonly answer: Content;
}

export interface Subtask {
  readonly name: string;
  readonly points: number;
  /** `min`: the worst test decides. `sum`: every test is worth an equal share. */
  readonly scoring: "min" | "sum";
  readonly tests: readonly DraftTest[];
  /** Earlier subtasks that must pass first. */
  readonly requires?: readonly Subtask[];
}

export interface Checker {
  readonly convention: CheckerConvention;
  readonly isInteractor?: boolean;
  readonly source: Content;
  /** By file name. */
  readonly headers: ReadonlyMap<string, Content>;
}

export const HEADER = /\.(?:h|hh|hpp|hxx|inc)$/;

/** These judges compare tokens exactly, but the package format ignores letter case by default. */
const EXACT = ["case_sensitive"];

export class Draft {
  id: string;
  name: string | undefined;
  keywords: readonly string[] = [];
  source: string | undefined;
  timeMs: number | undefined;
  memoryMiB: number | undefined;
  fileIo: FileIo = {};
  timeFactors: Partial<Record<Language, number>> = {};
  submissionNames: Partial<Record<Language, string>> = {};
  /** Arguments of the default validator, which is used if there is no checker. */
  comparison: readonly string[] = EXACT;
  checker: Checker | undefined;
  /** Samples that are judged. */
  readonly samples: DraftTest[] = [];
  /** Samples that are only shown, because the judge's tests have another format or the source does not judge them. */
  readonly examples: DraftTest[] = [];
  /** A problem has either tests (pass-fail) or subtasks (scoring). */
  tests: readonly DraftTest[] = [];
  subtasks: readonly Subtask[] = [];
  /** Statements, attachments, graders and solutions, by their path in the package. */
  readonly files = new Map<string, Content>();
  /** What could not be carried over. */
  readonly warnings: string[] = [];

  constructor(id: string) {
    this.id = id;
  }

  warn(message: string): void {
    if (!this.warnings.includes(message)) this.warnings.push(message);
  }

  /** `folder` is below `submissions/` and states the expected verdict. */
  addSolution(folder: string, name: string, content: Content): void {
    if (languageOfFile(name) === undefined)
      this.warn(`the solution "${name}" is left out: its language is not supported`);
    else this.files.set(`submissions/${folder}/${name}`, content);
  }

  /** Adds each `grader.*` of the folder, with the headers beside it. Returns whether there was one. */
  addGraders(tree: PackageTree, folder: string, moduleName: string): boolean {
    const files = tree.list(folder).filter(({ type }) => type === "file");
    const graders = files.filter(({ name }) => name.startsWith("grader.") && !HEADER.test(name));
    for (const { name, path } of graders) {
      const language = languageOfFile(name);
      if (language === undefined) {
        this.warn(`the grader "${path}" is left out: its language is not supported`);
        continue;
      }
      this.files.set(`include/${language}/${name}`, { tree, path });
      if (language !== "c" && language !== "cpp") this.submissionNames[language] = name.replace("grader", moduleName);
      else
        for (const header of files.filter((file) => HEADER.test(file.name)))
          this.files.set(`include/${language}/${header.name}`, { tree, path: header.path });
    }
    return graders.length > 0;
  }

  /** Adds the files below `folder` that pass `filter` to `target`. */
  addFolder(tree: PackageTree, folder: string, target: string, filter = (_path: string): boolean => true): void {
    for (const { path } of tree.below(folder))
      if (filter(path))
        this.files.set(`${target}/${path.slice(folder === "" ? 0 : folder.length + 1)}`, { tree, path });
  }

  /** Uses the C or C++ program at `path` with the headers beside it. */
  setChecker(tree: PackageTree, path: string, convention: CheckerConvention, isInteractor = false): void {
    const language = languageOfFile(path);
    if (language !== "cpp" && language !== "c")
      unsupported(
        `only ${isInteractor ? "interactors" : "checkers"} with source code in C or C++ can be imported`,
        path,
      );
    const beside = tree.list(path.split("/").slice(0, -1).join("/")).filter(({ name }) => HEADER.test(name));
    const headers = new Map(beside.map((header) => [header.name, { tree, path: header.path }]));
    this.checker = { convention, isInteractor, source: existing(tree, path), headers };
  }
}

export const badValue: Fail = (message, position) => {
  throw new PackageError("DIKAST_IMPORT_BAD_VALUE", message, position);
};

/** Refuses a problem that would get wrong verdicts without the feature. */
export function unsupported(message: string, file: string): never {
  throw new PackageError("DIKAST_IMPORT_UNSUPPORTED", message, { file });
}

/** Finds the file as Windows and macOS would, whatever its letter case or Unicode normalization. */
export function findFile(tree: PackageTree, path: string): Content | undefined {
  if (tree.has(path)) return { tree, path };
  const wanted = path.replaceAll("\\", "/").replace(/^\.\//, "");
  const folder = tree.list(wanted.split("/").slice(0, -1).join("/"));
  const found = folder.find((entry) => entry.type === "file" && folded(entry.path) === folded(wanted));
  return found && { tree, path: found.path };
}

function folded(path: string): string {
  return path.normalize("NFC").toLowerCase();
}

export function existing(tree: PackageTree, path: string, advice = ""): Content {
  const found = findFile(tree, path);
  if (found === undefined) throw new PackageError("DIKAST_IMPORT_FILE_MISSING", `is missing${advice}`, { file: path });
  return found;
}

/** Also reads JSON, which is a subset of YAML. */
export async function readSettings(tree: PackageTree, file: string): Promise<YamlMap> {
  return parseYaml(await tree.readText(file, YAML_BYTES_MAX), file, badValue);
}

/** Neighbouring tests that are worth the same become one subtask. */
export function subtasksOfTests(tests: readonly (readonly [DraftTest, number])[], name = "tests"): Subtask[] {
  const runs: { readonly each: number; readonly tests: DraftTest[] }[] = [];
  for (const [test, points] of tests) {
    const last = runs.at(-1);
    if (last?.each === points) last.tests.push(test);
    else runs.push({ each: points, tests: [test] });
  }
  return runs.map((run) => ({ name, points: run.each * run.tests.length, scoring: "sum", tests: run.tests }));
}
