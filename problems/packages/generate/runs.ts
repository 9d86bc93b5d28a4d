/** Runs generators and model solutions in the sandbox. Nothing from a package ever runs outside it. */
import { createHash } from "node:crypto";
import { constantsInFile } from "../../../protocol/model/constants.ts";
import { formatMs } from "../../../protocol/model/format.ts";
import type { Language } from "../../../protocol/model/language.ts";
import { LANGUAGE_NAMES } from "../../../protocol/model/language-table.ts";
import { type Problem, timeLimitMsFor } from "../../../protocol/model/problem.ts";
import { markedToUtf8 } from "../../../protocol/model/packed-text.ts";
import type { Verdict } from "../../../protocol/model/verdict.ts";
import { SOURCE_BYTES_MAX } from "../bounds.ts";
import { PackageError, type Warn, type Warning } from "../errors.ts";
import { defaultTimeFactors, mergeJudgingSettings } from "../judging-settings.ts";
import type { PackageSubmission } from "../model.ts";
import { readPackage } from "../package.ts";
import { clashingNames, systemHeaders, UNNAMED_TESTLIB } from "../polygon/testlib-adapter.ts";
import type { PackageTree } from "../tree.ts";
import type { CheckMemory } from "./memory.ts";
import { cannotGenerate, type GeneratorProgram, type NamedFile, nameOf } from "./programs.ts";
import { mistakeInArguments } from "../../../protocol/model/functions/test-mistakes.ts";

/** These are generous, because the tools that packages come from set no limits or only loose ones. */
const TIME_MS = 60_000;
const MEMORY_MIB = 2048;
const OUTPUT_MIB = 256;
const LOG_CHARACTERS_MAX = 1_000;
const FAILURES: Readonly<Record<Verdict, string | undefined>> = {
  TLE: `ran for more than ${TIME_MS / 1000} seconds`,
  MLE: `used more than ${MEMORY_MIB} MiB of memory`,
  OLE: `wrote more than ${OUTPUT_MIB} MiB`,
  RE: "failed",
  WA: "was rejected",
  AC: undefined,
  CE: undefined,
  JE: undefined,
};
const TESTLIB_INCLUDE = /^#include "testlib\.h"/m;
const PRIVATE_TESTLIB = "dikast-testlib.h";
/** Compilers tag the warnings about code that can give another result outside the sandbox. */
const DIFFERENCE = /^(.{0,300}?)warning: (.{1,500}) \[differs\]$/gm;
export const MAY_DIFFER = "may make other tests here than with the package's own tools";
const CLOCK_SEED =
  /^[^/#\n]{0,200}(?:\brandom_device\b|\btime ?\((?:0|NULL|nullptr)\)|\btime_since_epoch\b|\bseed\((?:time\b|\))|\burandom\()/m;
const NOTHING = new Uint8Array(0);

interface Compiled {
  readonly language: Language;
  readonly sources: readonly NamedFile[];
}

interface Ended {
  readonly verdict: Verdict;
  readonly compileLog: string;
}

interface SolutionReport {
  readonly id: string;
  readonly verdict: Verdict;
  readonly cost: number;
  readonly memoryBytes: number;
  readonly answer?: Uint8Array;
  readonly remark: string;
  readonly stderr: Uint8Array;
  readonly turns: readonly { readonly from: "judge" | "submission"; readonly bytes: Uint8Array }[] | null;
  readonly isCut: boolean;
}

/** The part of a sandbox that generation needs. */
export interface GeneratingSandbox {
  readonly profile: { readonly languages: readonly Language[]; readonly costPerVirtualMs: number };
  run(
    task: Compiled & {
      readonly programName?: string;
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
      readonly ownInput?: Uint8Array;
      readonly makesAnswer?: true;
    },
    options: {
      readonly signal?: AbortSignal;
      readonly onTest: (report: SolutionReport) => void;
    },
  ): Promise<Ended>;
  judge(
    task: Compiled & { readonly problem: Problem; readonly packageDirectory: string; readonly tests: "all" },
    options: { readonly signal?: AbortSignal; readonly isTestRun: true },
  ): Promise<Ended & { readonly tests: readonly { readonly id: string; readonly verdict: Verdict }[] }>;
}

export interface GenerationOptions {
  /** Called only if something must be generated or compiled. */
  readonly sandbox: () => Promise<GeneratingSandbox>;
  /** Without it, everything is compiled and run again. */
  readonly memory?: CheckMemory;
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

/** The test on which a model solution exceeds one of its problem's limits by the most. */
interface Excess {
  readonly model: ModelSolution;
  readonly limit: "time" | "memory";
  readonly ratio: number;
  readonly text: string;
}

export class Generation {
  readonly #options: GenerationOptions;
  /** The versions of each generator that have not failed to compile, with the best one first. */
  readonly #versions = new WeakMap<GeneratorProgram, readonly (readonly NamedFile[])[]>();
  readonly #warn: Warn;
  readonly #warned = new Set<string>();
  /** The hashes of what generators with a seed from the clock have printed. */
  readonly #seeded = new Set<string>();
  /** By the solution and the limit, until `each` reports them. */
  readonly #excesses = new Map<string, Excess>();

  /** `warn` hears of programs that may write other tests than with the package's own tools, or exceed its limits. */
  constructor(options: GenerationOptions, warn: Warn = () => {}) {
    this.#warn = warn;
    this.#options = options;
  }

  /** @throws PackageError that names the generator and its arguments. */
  async generate({ program, args, files = {} }: GeneratorCall): Promise<Generated> {
    const { language, path } = program;
    const sandbox = await this.#sandboxFor(language, path);
    const limits = { timeLimitMs: TIME_MS, memoryLimitMiB: MEMORY_MIB, outputLimitMiB: OUTPUT_MIB };
    // BAPCtools' validation.h generates instead of validating if its path leads through the folder of generators.
    const task = {
      language,
      programName: `/${path}`,
      args,
      files,
      writesFiles: true,
      stdin: NOTHING,
      ...limits,
    } as const;
    const versions = this.#versions.get(program) ?? versionsOf(program);
    this.#versions.set(program, versions);
    const sources = versions[0] ?? program.sources;
    const run = await sandbox.run({ ...task, sources }, this.#signal);
    if (run.verdict === "AC") {
      this.#reportDifferences(run, path);
      this.#reportClockSeed(program, run);
      return run;
    }
    if (run.verdict === "CE" && versions.length > 1) {
      this.#versions.set(program, versions.slice(1));
      return await this.generate({ program, args, files });
    }
    const call = args.length === 0 ? "" : ` with the arguments "${args.join(" ").slice(0, 200)}"`;
    return failed(run, call, decodeLogTail(run.stderr) || (run.trap ?? ""), path);
  }

  /** The answer to a test. @throws PackageError that names the solution and the test. */
  async answer(model: ModelSolution, input: Uint8Array, test: string): Promise<Uint8Array> {
    const mistake = model.problem.function && mistakeInArguments(input, model.problem.function.signature);
    if (mistake !== undefined) return cannotGenerate(mistake, { file: `data/${test}.in` });
    const reportOn = await this.#judge(model, { ownInput: input, makesAnswer: true });
    const report = reportOn(test);
    await this.#compareWithLimits(model, report, test);
    return report.answer ?? NOTHING;
  }

  /** The text of a sample's `.interaction` file. @throws PackageError that names the solution and the test. */
  async interaction(model: ModelSolution, test: string): Promise<string> {
    const { turns, isCut } = (await this.#judge(model, {}))(test);
    const file = `data/${test}.interaction`;
    if (isCut) this.#warn({ file, message: "has only the start of the conversation, which is too long to show" });
    const lines = (turns ?? []).flatMap(({ from, bytes }) =>
      new TextDecoder()
        .decode(bytes)
        .replace(/\n$/, "")
        .split("\n")
        .map((line) => `${from === "judge" ? "<" : ">"}${line}\n`),
    );
    return lines.join("");
  }

  /** Runs the solution on one input, or else on the samples. The returned function throws if it failed on that test. */
  async #judge(
    { problem, tree, submission }: ModelSolution,
    input: { readonly ownInput?: Uint8Array; readonly makesAnswer?: true },
  ): Promise<(test: string) => SolutionReport> {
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
    const prompts = this.ignoresPrompts && { ignoresPrompts: true as const, endsWithInput: true as const };
    const task = { language, sources, problem: { ...rest, limits, ...prompts }, packageDirectory: tree.directory };
    const reports: SolutionReport[] = [];
    const result = await sandbox.judge(
      { ...task, tests: "samples", ...input },
      { ...this.#signal, onTest: (report) => void reports.push(report) },
    );
    this.#reportDifferences(result, path, "; check its answers");
    return (test) => {
      const report = reports.find(({ id }) => input.ownInput !== undefined || id === test);
      if (report?.verdict === "AC") return report;
      const log = report === undefined ? "" : `${report.remark}\n${decodeLogTail(report.stderr)}`;
      return failed({ ...result, verdict: report?.verdict ?? result.verdict }, ` on the test ${test}`, log, path);
    };
  }

  #reportDifferences({ compileLog }: Ended, file: string, remedy = ""): void {
    for (const [, place = "", message = ""] of compileLog.matchAll(DIFFERENCE))
      this.#warnOnce(file, place + message + remedy);
  }

  /** A fixed seed makes tests that are as good as any, unless it makes the same one again. */
  #reportClockSeed({ path, sources }: GeneratorProgram, { stdout, writtenFiles = {} }: Generated): void {
    if (!CLOCK_SEED.test(new TextDecoder().decode(sources[0]?.bytes))) return;

    const hash = createHash("sha256").update(path);
    for (const bytes of [stdout, ...Object.values(writtenFiles)]) hash.update(bytes);
    const digest = hash.digest("hex");
    const reason = "it seems to take a seed from the clock or the system, which give the same one in every run here";
    this.#warnOnce(path, this.#seeded.has(digest) ? `${reason}, and it made a test twice; check its seed` : reason);
    this.#seeded.add(digest);
  }

  /** Answers are made with generous limits, but contestants who write the same solution get the problem's own. */
  async #compareWithLimits(model: ModelSolution, { cost, memoryBytes }: SolutionReport, test: string): Promise<void> {
    const { problem, submission } = model;
    if (submission.language === undefined || problem.outputOnly !== undefined) return;

    const factors = mergeJudgingSettings(defaultTimeFactors(problem.timeFactors), problem);
    const limitMs = timeLimitMsFor({ ...problem, ...factors }, submission.language);
    const timeMs = Math.ceil(cost / (await this.#options.sandbox()).profile.costPerVirtualMs);
    const [memoryMiB, limitMiB] = [Math.ceil(memoryBytes / 2 ** 20), problem.limits.memoryMiB];
    const note = (limit: Excess["limit"], ratio: number, used: string, allowed: string): void => {
      const key = `${submission.files[0]} ${limit}`;
      const text = `needs ${used} on the test ${test}, but the ${limit} limit is ${allowed}`;
      if (ratio > (this.#excesses.get(key)?.ratio ?? 1)) this.#excesses.set(key, { model, limit, ratio, text });
    };
    note("time", timeMs / limitMs, formatMs(timeMs), formatMs(limitMs));
    note("memory", memoryMiB / limitMiB, `${memoryMiB} MiB`, `${limitMiB} MiB`);
  }

  async #reportExcesses(): Promise<void> {
    const excesses = [...this.#excesses.values()];
    this.#excesses.clear();
    for (const { model, limit, text } of excesses) {
      // A time limit that is not stated will be measured from this solution.
      const { timeLimitSource } = await readPackage(model.tree.directory, { withoutTests: true });
      if (limit === "time" && timeLimitSource !== "package") continue;
      const message = `the model solution ${text}; raise the limit, or right programs may fail`;
      this.#warn({ file: model.submission.files[0] ?? "submissions", message });
    }
  }

  #warnOnce(file: string, reason: string): void {
    if (!this.#warned.has(file + reason)) this.#warn({ file, message: `${MAY_DIFFER}: ${reason}` });
    this.#warned.add(file + reason);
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
    await this.#reportExcesses();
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
  return [...new Set([withPrivateTestlib(program.sources), program.sources])];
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
  const bytes = Buffer.from(text.replace(TESTLIB_INCLUDE, `#include "${PRIVATE_TESTLIB}"`), "latin1");
  return [{ name: main.name, bytes }, ...others, { name: PRIVATE_TESTLIB, bytes: Buffer.from(include) }];
}

function failed({ verdict, compileLog }: Ended, where: string, log: string, file: string): never {
  const failure = FAILURES[verdict];
  const what =
    failure === undefined ? (verdict === "CE" ? "does not compile" : `could not be run${where}`) : failure + where;
  const details = (failure === undefined ? compileLog.slice(0, LOG_CHARACTERS_MAX) : log).trim().toWellFormed();
  return cannotGenerate(details === "" ? what : `${what}: ${details}`, { file });
}

/** Whether an error of `Generation` says that a program crashed, rather than that it exceeded a limit. */
export function isCrash(error: unknown): boolean {
  return error instanceof PackageError && error.message.includes(`: ${FAILURES["RE"]}`);
}

/** Whether a warning of `Generation` says that the tests may differ from those of the package's own tools. */
export function warnsOfOtherTests({ message }: Warning): boolean {
  return message.startsWith(MAY_DIFFER);
}

function decodeLogTail(stderr: Uint8Array): string {
  return new TextDecoder().decode(stderr.subarray(-LOG_CHARACTERS_MAX));
}
