/** The fake sandbox: the real judge on scripted programs. */
import { setTimeout } from "node:timers/promises";
import { profileHash } from "../../protocol/model/judge-profile.ts";
import { LANGUAGES, type Language } from "../../protocol/model/language.ts";
import type { JudgeResult } from "../../protocol/model/verdict.ts";
import type { CompileOutcome } from "../engine.ts";
import type { Problem } from "../../protocol/model/problem.ts";
import { judge, type JudgeEngine, JudgeError, prepare, runFreely } from "../judging/index.ts";
import type { JudgeOptions, JudgeProfile, JudgeTask, RunResult, RunTask, Sandbox, SourceFile } from "../sandbox.ts";
import { FakeRunner } from "./runner.ts";
import { type Instruction, parseScript } from "./script.ts";

export const FAKE_COST_PER_MS = 1_000;

export interface FakeSandboxOptions {
  readonly languages?: readonly Language[];
  /** Changes the profile's hash, as another version of a compiler would. */
  readonly version?: string;
}

function scriptOf(sources: readonly SourceFile[]): readonly Instruction[] {
  return sources.flatMap((source) => parseScript(new TextDecoder().decode(source.bytes)));
}

/** Judges sources by their `@FAKE@` lines (`script.ts`); a source without one ends at once with no output. */
export class FakeSandbox implements Sandbox {
  readonly profile: JudgeProfile;
  readonly #engine: JudgeEngine;
  #closed = false;

  constructor(options: FakeSandboxOptions = {}) {
    const languages = options.languages ?? LANGUAGES;
    const parts = { fake: options.version ?? "1" };
    const contents = { sandbox: "fake", languages, costPerVirtualMs: FAKE_COST_PER_MS, parts } as const;
    this.profile = { ...contents, hash: profileHash(contents) };
    this.#engine = {
      runner: new FakeRunner(),
      digestFields: "exact",
      compile: (language, sources) => Promise.resolve(this.#compile(language, sources)),
      costMaxFor: (_language, timeMs) => timeMs * FAKE_COST_PER_MS,
    };
  }

  async judge(task: JudgeTask, options: JudgeOptions = {}): Promise<JudgeResult> {
    this.#assertOpen();
    for (const instruction of scriptOf(task.sources))
      if (instruction.type === "delay") await setTimeout(instruction.amount, undefined, { signal: options.signal });
    return await judge(task, this.#engine, options);
  }

  async run(task: RunTask, options: JudgeOptions = {}): Promise<RunResult> {
    this.#assertOpen();
    options.signal?.throwIfAborted();
    return await runFreely(task, this.#engine, FAKE_COST_PER_MS);
  }

  async prepare(problem: Problem, packageDirectory: string, options: JudgeOptions = {}): Promise<void> {
    this.#assertOpen();
    options.signal?.throwIfAborted();
    await prepare(problem, packageDirectory, this.#engine, options.signal);
  }

  async warm(_languages: readonly Language[]): Promise<void> {
    await Promise.resolve();
  }

  async close(): Promise<void> {
    this.#closed = true;
    await Promise.resolve();
  }

  #compile(language: Language, sources: readonly SourceFile[]): CompileOutcome {
    if (!this.profile.languages.includes(language)) throw new JudgeError(`this sandbox does not support ${language}`);
    if (scriptOf(sources).some((instruction) => instruction.type === "reject"))
      return { type: "rejected", log: "fake: rejected" };
    // The runner reads the sources as they are, whatever the language.
    return { type: "compiled", program: { type: "python", sources }, log: "" };
  }

  #assertOpen(): void {
    if (this.#closed) throw new JudgeError("the sandbox is closed");
  }
}
