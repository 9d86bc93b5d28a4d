/**
 * Converts a package from Polygon, where Codeforces' problems are prepared, into one of ours (2025-09 layout). Polygon
 * describes a problem in problem.xml. Its checkers and validators use the library testlib. A test's *stem* is its path
 * below data/, without the extension.
 */
import { lookUp } from "../../../protocol/model/lookup.ts";
import { createHash, randomUUID } from "node:crypto";
import { readFile, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { stringify } from "yaml";
import { languageNamed, languageOfFile } from "../../../protocol/model/language.ts";
import { SHORT_NAME } from "../../../protocol/model/messages/manifest.ts";
import type { FileAccount } from "../../../protocol/model/problem-summary.ts";
import type { Generation } from "../generate/runs.ts";
import { type DocumentTarget, isSourceFile } from "../imported-statements.ts";
import { languageCode } from "../language-names.ts";
import { accountForFiles } from "../leftovers.ts";
import { timeLimitKeys } from "../limits.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import { PolygonError } from "./errors.ts";
import { generateAnswers, PolygonGenerators } from "./generators.ts";
import { testLayout, type TestLayout } from "./groups.ts";
import { filledPattern, type PolygonProblem, readProblemXml } from "./problem-xml.ts";
import { TestlibPrograms } from "./programs.ts";
import { addDocuments } from "./statement.ts";
import { PackageWriter } from "./writer.ts";
import { textInDeclaredPage, XML_BYTES_MAX } from "./xml.ts";
import { exists, replaceFile } from "../../../system/files/index.ts";

export interface ImportedProblem {
  /** The new package. */
  readonly directory: string;
  readonly id: string;
  readonly tests: number;
  readonly submissions: number;
  /** One sentence each: what was changed or left out. */
  readonly warnings: readonly string[];
  /** Absent if the source is a single file, or is copied whole. */
  readonly files?: FileAccount;
  /** The files of the source that have become statements. */
  readonly statementSources?: readonly string[];
}

/** The folder for a solution with each of Polygon's tags. If it allows several verdicts, `tag` lists them. */
const FOLDERS_BY_TAG: Readonly<Record<string, { readonly folder: string; readonly tag?: string }>> = {
  main: { folder: "accepted" },
  accepted: { folder: "accepted" },
  rejected: { folder: "rejected" },
  "wrong-answer": { folder: "wrong_answer" },
  "presentation-error": { folder: "wrong_answer" },
  "time-limit-exceeded": { folder: "time_limit_exceeded" },
  "memory-limit-exceeded": { folder: "memory_limit_exceeded" },
  failed: { folder: "run_time_error" },
  "time-limit-exceeded-or-accepted": { folder: "mixed", tag: "TIMELIMIT, CORRECT" },
  "time-limit-exceeded-or-memory-limit-exceeded": { folder: "mixed", tag: "TIMELIMIT, MEMLIMIT" },
};
const FULL_PACKAGE =
  'get the full package from Polygon (Packages, "Linux" or "Windows"), in which tests and answers are made';
/** Typical solutions take two to three times as long here as in PyPy. */
const PYPY_FACTOR = 3;
/** Files that are left out without a warning: generators, scripts and copies. problem.xml names all that judge. */
const IRRELEVANT =
  /^statement(?:s|-sections)\/[^/]+\/(?:example\.|(?:name|problem)\.tex$|problem-properties\.json$)|^files\/(?:.*\.(?:ftl|sty|h|exe)|testlib\.\w+)$|^(?:scripts|stresses)\/|^files\/(?:tests\/|.*\.(?:cpp|java|pas|dpr)$)|^(?:doall|wipe|check|interactor)\.\w+$|^tags$|\.(?:desc|jar)$/;
/** The validator's output limit if a solution runs twice, because it writes the second run's input as a file. */
const BETWEEN_RUNS_MIB = 128;

/**
 * Reads the Polygon package in `source` and writes one of ours to a new folder of its short name below `parent`.
 * @throws PolygonError with file and line; PackageError where the folder breaks its bounds.
 */
export async function importPolygon(
  source: string,
  parent: string,
  generation?: Generation,
): Promise<ImportedProblem & { readonly checker: string | undefined }> {
  const tree = await scanPackage(source);
  if (!tree.has("problem.xml")) {
    throw new PolygonError("DIKAST_POLYGON_NO_PROBLEM_XML", "is not a Polygon package: it has no problem.xml", {
      file: basename(source),
    });
  }

  const declared = textInDeclaredPage(await tree.read("problem.xml", XML_BYTES_MAX));
  const problem = readProblemXml(declared ?? (await tree.readText("problem.xml", XML_BYTES_MAX)));
  const id = problem.shortName;
  if (!SHORT_NAME.test(id) || id.length > 60)
    throw new PolygonError("DIKAST_POLYGON_BAD_VALUE", `"${id}" cannot be a short name`, { file: "problem.xml" });

  const directory = join(parent, id);
  if (await exists(directory))
    throw new PolygonError(
      "DIKAST_POLYGON_TARGET_EXISTS",
      "this folder already exists; move it away, or import into another one",
      { file: directory },
    );

  // The package gets its name only when it is complete.
  const partial = join(parent, `.${randomUUID()}.partial`);
  const conversion = new Conversion(tree, problem, partial, generation);
  try {
    await conversion.run();
    await replaceFile(partial, directory);
  } catch (error) {
    await rm(partial, { recursive: true, force: true });
    throw error;
  }
  return {
    directory,
    id,
    tests: problem.tests.length,
    submissions: conversion.submissions,
    files: conversion.account(),
    warnings: conversion.warnings,
    statementSources: conversion.statementSources,
    checker: (problem.interactor ?? problem.checker)?.path,
  };
}

class Conversion {
  readonly #writer: PackageWriter;
  readonly #problem: PolygonProblem;
  readonly warnings: string[] = [];
  readonly statementSources: string[] = [];
  readonly #generation: Generation | undefined;
  /** The main solution's path in the new package. */
  #mainSolution: string | undefined;
  submissions = 0;

  constructor(tree: PackageTree, problem: PolygonProblem, out: string, generation: Generation | undefined) {
    this.#generation = generation;
    this.#writer = new PackageWriter(tree, out);
    this.#problem = problem;
  }

  readonly #warn = (message: string): void => void this.warnings.push(message);

  async run(): Promise<void> {
    const programs = new TestlibPrograms(this.#writer, this.#problem, this.#warn);
    const layout = testLayout(this.#problem, await programs.traits());
    [...this.#problem.warnings, ...layout.warnings].forEach(this.#warn);
    await this.#writer.write("problem.yaml", this.#problemYaml(layout, await this.#copyGraders()));
    await this.#writeDocuments();

    const unanswered = await this.#copyTests(layout);

    await programs.writeOutputValidator();
    await programs.writeInputValidators();
    await this.#copySolutions();

    if (this.#generation !== undefined)
      await generateAnswers(this.#generation, this.#writer.directory, this.#mainSolution, unanswered);
    await this.#writeShownSamples(layout);
  }

  /** Statements and editorials. */
  async #writeDocuments(): Promise<void> {
    const target: DocumentTarget = {
      files: new Map(),
      read: [],
      statementSources: this.statementSources,
      warn: this.#warn,
    };
    await addDocuments(target, this.#writer.tree, this.#problem);
    for (const { path } of target.read.filter(isSourceFile)) this.#writer.used.add(path);
    for (const [path, content] of target.files)
      await (isSourceFile(content) ? this.#writer.copy(content.path, path) : this.#writer.write(path, content));
  }

  /** Lists which of the source's files were used and which were left out, and warns of the latter. */
  account(): FileAccount {
    for (const { path } of [...this.#problem.solutions, ...this.#problem.validators]) this.#writer.used.add(path);
    return accountForFiles(this.#writer.tree, this.#writer.used, { irrelevant: IRRELEVANT }, this.#warn);
  }

  #problemYaml({ scoring }: TestLayout, submissionNames: Readonly<Record<string, string>>): string {
    const { names, shortName, url, timeMs, memoryBytes, interactor, tags, inputFile, outputFile } = this.#problem;
    const titles = [...names].flatMap(([language, name]) => {
      const code = languageCode(language);
      return code === undefined ? [] : [[code, name] as const];
    });

    const runsTwice = this.#problem.secondRun !== undefined;
    const types = [
      scoring ? "scoring" : "pass-fail",
      ...(interactor ? ["interactive"] : []),
      ...(runsTwice ? ["multi-pass"] : []),
    ];
    if (runsTwice && interactor === undefined)
      this.#warn("the solution runs twice without an interactor, so its first output is taken as its second input");

    const hasPyPy = this.#problem.solutions.some(({ type }) => /pypy/i.test(type));
    if (hasPyPy)
      this.#warn(
        `a solution is written for PyPy, so Python gets ${PYPY_FACTOR} times the time limit; this is a guess, see time_factors in problem.yaml`,
      );

    return stringify({
      problem_format_version: "2025-09",
      // The same problem gets the same UUID in every import.
      uuid: uuidOf(url ?? shortName),
      type: types.length === 1 ? types[0] : types,
      name: titles.length > 0 ? Object.fromEntries(titles) : { en: shortName },
      license: "unknown",
      ...(url === undefined ? {} : { source: { name: "Polygon", url } }),
      ...(tags.length > 0 ? { keywords: tags } : {}),
      limits: {
        ...timeLimitKeys(timeMs),
        memory: Math.max(1, Math.round(memoryBytes / 2 ** 20)),
        ...(runsTwice ? { validation_output: BETWEEN_RUNS_MIB } : {}),
      },
      ...(hasPyPy ? { time_factors: { python3: PYPY_FACTOR } } : {}),
      ...(inputFile === "" ? {} : { input_file: inputFile }),
      ...(outputFile === "" ? {} : { output_file: outputFile }),
      ...(Object.keys(submissionNames).length === 0 ? {} : { submission_names: submissionNames }),
    });
  }

  /** Returns the file names that the graders expect a submission to have. */
  async #copyGraders(): Promise<Record<string, string>> {
    const names: Record<string, string> = {};
    for (const { path, types } of this.#problem.graders) {
      const declaredLanguages = types.split(/[;,|]/).flatMap((type) => languageNamed(type.replace(/[.*].*/, "")) ?? []);
      const languages = new Set(declaredLanguages.length > 0 ? declaredLanguages : [languageOfFile(path) ?? []].flat());
      if (languages.size === 0) this.#warn(`the grader file "${path}" is left out: its language is not supported`);
      for (const language of languages) {
        await this.#writer.source(path, `include/${language}/${basename(path)}`);
        // Polygon runs a Python grader beside the submission, which it names solution.py.
        if (language === "python3") names[language] = "solution.py";
      }
    }
    return names;
  }

  /** An author can give a sample another input or output for the statement, and must for an interactive problem. */
  async #writeShownSamples({ places }: TestLayout): Promise<void> {
    const examples = ["statement-sections", "statements"]
      .flatMap((parent) => [`${parent}/english`, ...this.#writer.tree.list(parent).map(({ path }) => path)])
      .map((folder) => this.#writer.tree.list(folder).filter(({ name }) => /^example\.\d+$/.test(name)))
      .find((files) => files.length > 0);

    for (const [index, { stem }] of places.filter((place) => place.stem.startsWith("sample/")).entries()) {
      const example = examples?.[index]?.path;
      for (const [from, extension] of [
        [example, "in"],
        [`${example}.a`, "ans"],
      ] as const) {
        if (from === undefined || !this.#writer.tree.has(from)) continue;
        const shown = (await this.#writer.text(from)).replaceAll("\r\n", "\n");
        const judged = await readFile(join(this.#writer.directory, `data/${stem}.${extension}`), "utf8");
        if (this.#problem.interactor !== undefined || shown.trimEnd() !== judged.trimEnd())
          await this.#writer.write(`data/${stem}.${extension}.statement`, shown);
      }
    }
  }

  /** Returns the tests that still need an answer, as paths without an extension. */
  async #copyTests(layout: TestLayout): Promise<string[]> {
    const { inputPattern, answerPattern } = this.#problem;
    const generation = this.#generation;
    const testsToGenerate: TestLayout["places"][number][] = [];
    const unanswered: string[] = [];
    let convertedCount = 0;

    for (const { test, stem } of layout.places) {
      const input = filledPattern(inputPattern, test.number);
      const answer = filledPattern(answerPattern, test.number);
      for (const [from, extension] of [
        [input, "in"],
        [answer, "ans"],
      ] as const) {
        if (from !== undefined && this.#writer.tree.has(from)) {
          if (await this.#writer.copyTest(from, `data/${stem}.${extension}`)) convertedCount += 1;
        } else if (generation !== undefined && extension === "ans") unanswered.push(`data/${stem}`);
        else if (generation !== undefined && test.command !== undefined) testsToGenerate.push({ test, stem });
        else
          throw new PolygonError(
            "DIKAST_POLYGON_NO_TESTS",
            `test ${test.number} is not in the package: ${FULL_PACKAGE}`,
            { file: from ?? "problem.xml" },
          );
      }
    }

    if (generation !== undefined) {
      const generators = new PolygonGenerators(generation, this.#writer.tree, this.#problem);
      await generation.each(`the inputs of ${this.#problem.shortName}`, testsToGenerate, async ({ test, stem }) => {
        await writeFile(await this.#writer.target(`data/${stem}.in`), await generators.inputOf(test));
      });
    }

    if (layout.places.length === 0)
      throw new PolygonError("DIKAST_POLYGON_NO_TESTS", "has no tests", { file: "problem.xml" });
    if (convertedCount > 0) this.#warn(`${convertedCount} test files had Windows line endings, which were converted`);
    for (const [path, text] of layout.settings) await this.#writer.write(`data/${path}`, text);
    return unanswered;
  }

  async #copySolutions(): Promise<void> {
    const usedPaths = new Set<string>();
    for (const { path, tag } of this.#problem.solutions) {
      const place = lookUp(FOLDERS_BY_TAG, tag);
      if (tag === "do-not-run") {
        this.#warn(`the solution "${path}" is left out: it is marked "do not run"`);
        continue;
      }
      if (place === undefined || !this.#writer.tree.has(path) || languageOfFile(path) === undefined) {
        const reason =
          place === undefined
            ? `its tag "${tag}" is not known`
            : this.#writer.tree.has(path)
              ? "its language is not supported"
              : "it is not in the package";
        this.#warn(`the solution "${path}" is left out: ${reason}`);
        continue;
      }

      let target = `submissions/${place.folder}/${basename(path)}`;
      for (let copy = 2; usedPaths.has(target); copy += 1)
        target = `submissions/${place.folder}/${copy}-${basename(path)}`;
      usedPaths.add(target);
      await this.#writer.copy(path, target);
      this.submissions += 1;
      if (tag === "main") this.#mainSolution = target;

      // The folder does not say which verdicts are expected, so a comment in the source does.
      if (place.tag === undefined) continue;
      const text = await readFile(join(this.#writer.directory, target), "utf8");
      const comment = languageOfFile(path) === "python3" ? "#" : "//";
      await writeFile(join(this.#writer.directory, target), `${comment} @EXPECTED_RESULTS@: ${place.tag}\n${text}`);
    }
  }
}

/** RFC 9562 §5.8: version 8, from a hash. */
function uuidOf(text: string): string {
  const bytes = createHash("sha256").update(`dikast polygon ${text}`).digest().subarray(0, 16);
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x80;
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  return bytes.toString("hex").replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, "$1-$2-$3-$4-$5");
}
