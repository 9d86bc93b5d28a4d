/** Runs generators and model solutions in the sandbox. Nothing from a package ever runs outside it. */
import { constantsInFile } from "../../model/constants.ts";
import type { Language } from "../../model/language.ts";
import { LANGUAGE_NAMES } from "../../model/language-table.ts";
import type { Problem } from "../../model/problem.ts";
import { markedToUtf8 } from "../../model/text.ts";
import type { Verdict } from "../../model/verdict.ts";
import { SOURCE_BYTES_MAX } from "../bounds.ts";
import type { PackageSubmission } from "../model.ts";
import { clashingNames, systemHeaders, UNNAMED_TESTLIB } from "../polygon/testlib-adapter.ts";
import type { PackageTree } from "../tree.ts";
import { withGccArgumentOrder } from "./argument-order.ts";
import { cannotGenerate, type GeneratorProgram, type NamedFile, nameOf } from "./programs.ts";
import { mistakeInArguments } from "../../model/functions/test-mistakes.ts";

/** These are generous, because the tools that packages come from set no limits or only loose ones. */
const TIME_MS = 60_000;
const MEMORY_MIB = 2048;
const OUTPUT_MIB = 256;
const LOG_CHARACTERS_MAX = 1_000;
const FAILURES: Readonly<Partial<Record<Verdict, string>>> = {
  TLE: `ran for more than ${TIME_MS / 1000} seconds`,
  MLE: `used more than ${MEMORY_MIB} MiB of memory`,
  OLE: `wrote more than ${OUTPUT_MIB} MiB`,
  RE: "failed",
  WA: "was rejected",
};
const TESTLIB_INCLUDE = /^#include "testlib\.h"/m;
const NOTHING = new Uint8Array(0);

interface Compiled {
  readonly language: Language;
  readonly sources: readonly NamedFile[];
}

interface Ended {
  readonly verdict: Verdict;
  readonly compileLog: string;
}

/** The part of a sandbox that generation needs. */
export interface GeneratingSandbox {
  readonly profile: { readonly languages: readonly Language[] };
  run(
    task: Compiled & {
      readonly args: readonly string[];
      readonly files: Readonly<Record<string, Uint8Array>>;
      readonly writesFiles: true;
      readonly stdin: Uint8Array;
      readonly timeLimitMs: number;
      readonly memoryLimitMiB: number;
      readonly outputLimitMiB: number;
    },
    options: { readonly signal?: AbortSignal },
  ): Promise<Ended & Generated & { readonly stderr: Uint8Array; readonly trap?: string }>;
  judge(
    task: Compiled & {
      readonly problem: Problem;
      readonly packageDirectory: string;
      readonly tests: "samples";
      readonly ownInput: Uint8Array;
      readonly makesAnswer: true;
    },
    options: {
      readonly signal?: AbortSignal;
      readonly onTest: (report: {
        readonly answer?: Uint8Array;
        readonly remark: string;
        readonly stderr: Uint8Array;
      }) => void;
    },
  ): Promise<Ended>;
}

export interface GenerationOptions {
  /** Called only if something must be generated. */
  readonly sandbox: () => Promise<GeneratingSandbox>;
  /** How many programs run at once. The default is 1. */
  readonly jobs?: number;
  /** Whether the answers are for a contest with `ignore_prompts`. */
  readonly ignoresPrompts?: boolean;
  readonly signal?: AbortSignal;
  readonly onProgress?: (text: string) => void;
}

export interface Generated {
  readonly stdout: Uint8Array;
  /** What the program wrote into its working directory, by name. */
  readonly writtenFiles?: Readonly<Record<string, Uint8Array>>;
}

export interface GeneratorCall {
  readonly program: GeneratorProgram;
  readonly args: readonly string[];
  readonly files?: Readonly<Record<string, Uint8Array>>;
}

/** A package's submission, with the package that judges it. */
export interface ModelSolution {
  readonly problem: Problem;
  readonly tree: PackageTree;
  readonly submission: Pick<PackageSubmission, "files" | "language">;
}

export class Generation {
  readonly #options: GenerationOptions;
  /** The versions of each generator that have not failed to compile, with the best one first. */
  readonly #versions = new WeakMap<GeneratorProgram, readonly (readonly NamedFile[])[]>();

  constructor(options: GenerationOptions) {
    this.#options = options;
  }

  /** @throws PackageError that names the generator and its arguments. */
  async generate({ program, args, files = {} }: GeneratorCall): Promise<Generated> {
    const { language, path } = program;
    const sandbox = await this.#sandboxFor(language, path);
    const limits = { timeLimitMs: TIME_MS, memoryLimitMiB: MEMORY_MIB, outputLimitMiB: OUTPUT_MIB };
    const task = { language, args, files, writesFiles: true, stdin: NOTHING, ...limits } as const;
    const versions = this.#versions.get(program) ?? versionsOf(program);
    this.#versions.set(program, versions);
    const sources = versions[0] ?? program.sources;
    const run = await sandbox.run({ ...task, sources }, this.#signal);
    if (run.verdict === "AC") return run;
    if (run.verdict === "CE" && versions.length > 1) {
      this.#versions.set(program, versions.slice(1));
      return await this.generate({ program, args, files });
    }
    const call = args.length === 0 ? "" : ` with the arguments "${args.join(" ").slice(0, 200)}"`;
    return failed(run, call, textOf(run.stderr) || (run.trap ?? ""), path);
  }

  /** The answer to a test. @throws PackageError that names the solution and the test. */
  async answer({ problem, tree, submission }: ModelSolution, input: Uint8Array, test: string): Promise<Uint8Array> {
    const mistake = problem.function && mistakeInArguments(input, problem.function.signature);
    if (mistake !== undefined) return cannotGenerate(mistake, { file: `data/${test}.in` });
    const { files, language } = submission;
    const path = files[0] ?? "submissions";
    if (language === undefined) return cannotGenerate("is not in a supported language", { file: path });
    const sandbox = await this.#sandboxFor(language, path);
    const sources = await Promise.all(
      files.map(async (file) => ({
        name: nameOf(file),
        bytes: constantsInFile(markedToUtf8(await tree.read(file, SOURCE_BYTES_MAX)), problem.constants),
      })),
    );
    const { timeFactors: _factors, languages: _languages, ...rest } = problem;
    const limits = {
      ...problem.limits,
      timeMs: TIME_MS,
      memoryMiB: MEMORY_MIB,
      outputMiB: OUTPUT_MIB,
      codeKiB: SOURCE_BYTES_MAX / 1024,
    };
    const prompts = this.ignoresPrompts && { ignoresPrompts: true as const };
    const task = { language, sources, problem: { ...rest, limits, ...prompts }, packageDirectory: tree.directory };
    let [answer, log]: [Uint8Array, string] = [NOTHING, ""];
    const result = await sandbox.judge(
      { ...task, tests: "samples", ownInput: input, makesAnswer: true },
      {
        ...this.#signal,
        onTest: (report) => {
          answer = report.answer ?? NOTHING;
          log = `${report.remark}\n${textOf(report.stderr)}`;
        },
      },
    );
    return result.verdict === "AC" ? answer : failed(result, ` on the test ${test}`, log, path);
  }

  /** Works through the items, several at a time. It stops at the first failure. */
  async each<T>(what: string, items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
    const failures: unknown[] = [];
    let [next, done] = [0, 0];
    const worker = async (): Promise<void> => {
      while (next < items.length && failures.length === 0) {
        this.#options.onProgress?.(`generating ${what}: ${done} of ${items.length}`);
        await work(items[next++]!).catch((error: unknown) => failures.push(error));
        done += 1;
      }
    };
    await Promise.all(Array.from({ length: this.#options.jobs ?? 1 }, worker));
    if (failures.length > 0) throw failures[0];
  }

  get ignoresPrompts(): boolean {
    return this.#options.ignoresPrompts === true;
  }

  get #signal(): { readonly signal?: AbortSignal } {
    const { signal } = this.#options;
    return signal === undefined ? {} : { signal };
  }

  async #sandboxFor(language: Language, file: string): Promise<GeneratingSandbox> {
    const sandbox = await this.#options.sandbox();
    if (sandbox.profile.languages.includes(language)) return sandbox;
    const advice = `run "dikast languages add ${language}"`;
    return cannotGenerate(`is written in ${LANGUAGE_NAMES[language]}, which is not installed; ${advice}`, { file });
  }
}

function versionsOf(program: GeneratorProgram): readonly (readonly NamedFile[])[] {
  const ordered = withGccArgumentOrder(program);
  return [...new Set([withPrivateTestlib(ordered), ordered, program.sources])];
}

/** In an unnamed namespace, the unused parts of testlib.h are not compiled, which halves the time. */
function withPrivateTestlib(sources: readonly NamedFile[]): readonly NamedFile[] {
  const [main, ...others] = sources;
  const testlib = others.find(({ name }) => name === "testlib.h");
  const text = Buffer.from(main?.bytes ?? NOTHING).toString("latin1");
  if (main === undefined || testlib === undefined || !TESTLIB_INCLUDE.test(text)) return sources;
  const library = Buffer.from(testlib.bytes).toString("latin1");
  const renamed = clashingNames(library).map((name) => `#define ${name} testlib_${name}\n`);
  const include = `#include <bits/stdc++.h>\n${systemHeaders([library])}\n${renamed.join("")}${UNNAMED_TESTLIB}`;
  return [{ name: main.name, bytes: Buffer.from(text.replace(TESTLIB_INCLUDE, include), "latin1") }, ...others];
}

function failed({ verdict, compileLog }: Ended, where: string, log: string, file: string): never {
  const failure = FAILURES[verdict];
  const what =
    failure === undefined ? (verdict === "CE" ? "does not compile" : `could not be run${where}`) : failure + where;
  const details = (failure === undefined ? compileLog.slice(0, LOG_CHARACTERS_MAX) : log).trim().toWellFormed();
  return cannotGenerate(details === "" ? what : `${what}: ${details}`, { file });
}

function textOf(stderr: Uint8Array): string {
  return new TextDecoder().decode(stderr.subarray(-LOG_CHARACTERS_MAX));
}
