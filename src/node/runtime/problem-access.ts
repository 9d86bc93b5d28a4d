/** Reads a contest's open problems, and runs programs on them outside the judging queue. */
import { timeoutSignal } from "../../../system/clock/index.ts";
import type { Sandbox, ToolchainFiles } from "../../../sandbox/index.ts";
import type { TestRunResult } from "../../api/views/index.ts";
import type { Hash, Language } from "../../../protocol/model/index.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import { type RunKit, runKitOf, toolchainFor } from "./browser-runs.ts";
import type { ContestProblems } from "./contest-problems.ts";
import { lockedName, revisionName } from "./judging.ts";
import type { ProblemInUse, ProblemLibrary } from "./problem-library.ts";
import { openProblem, type ProblemText, readProblemText, StatementError } from "./problem-text.ts";
import { type TestRunHooks, type TestRunRequest, testRun } from "../test-runs/index.ts";

const COUNT_MS_MAX = 5_000;

export interface TestsWanted {
  readonly problem: string;
  readonly revision: number;
  /** Names the tests if they are secret. */
  readonly bundle: Hash | undefined;
}

export interface BrowserKit extends RunKit {
  /** The hash of the judge profile that a browser's toolchains must have. */
  readonly profile: string;
  readonly checksAreOff: boolean;
}

export type TestsWork<T> = (sandbox: Sandbox, problem: ProblemInUse) => Promise<T>;

export class ProblemAccess {
  readonly #problems: ContestProblems;
  readonly #library: ProblemLibrary;
  readonly #sandbox: () => Promise<Sandbox>;
  readonly #allowsChecks: () => boolean;

  constructor(
    problems: ContestProblems,
    library: ProblemLibrary,
    sandbox: () => Promise<Sandbox>,
    allowsChecks: () => boolean,
  ) {
    this.#allowsChecks = allowsChecks;
    this.#problems = problems;
    this.#library = library;
    this.#sandbox = sandbox;
  }

  /** The parts of a problem that a contestant may read. @throws StatementError if it is unknown or not open yet */
  async statement(text: string): Promise<ProblemText> {
    const view = openProblem(this.#problems.views(), this.#problems.named(text) ?? text);
    // After a replacement, the statement comes from the new package.
    const revision = this.#library.latest(view.id);
    const read = await readProblemText(this.#library, [{ ...view, id: revision }], revision).catch((error: unknown) => {
      if (revision === view.id || (error as Error).name !== "TimeoutError") throw error;
      const reason = `problem ${view.label} has been corrected, and its new version is still being downloaded`;
      throw new StatementError("DIKAST_PROBLEM_SEALED", reason);
    });
    return { ...read, id: view.id, name: this.#library.newTitleOf(view.id) ?? read.name };
  }

  /** @throws if the tests are not here */
  async testCount({ problem, revision, bundle }: TestsWanted): Promise<number> {
    const name = bundle === undefined ? revisionName(problem, revision) : lockedName(bundle);
    const inUse = await this.#library.use(name, timeoutSignal(COUNT_MS_MAX));
    inUse.release();
    return testsOf(inUse.problem.root).length;
  }

  /** Lends the sandbox and one revision of a problem's tests. */
  async withTests<T>({ problem, revision, bundle }: TestsWanted, signal: AbortSignal, work: TestsWork<T>): Promise<T> {
    const name = bundle === undefined ? revisionName(problem, revision) : lockedName(bundle);
    const inUse = await this.#library.use(name, signal);
    try {
      return await work(await this.#sandbox(), inUse);
    } finally {
      inUse.release();
    }
  }

  /** What a browser needs to run a problem's samples. Undefined if it cannot. @throws as `testRun` does */
  async runKit(text: string, signal: AbortSignal): Promise<BrowserKit | undefined> {
    const { id } = openProblem(this.#problems.views(), this.#problems.named(text) ?? text);
    const { profile } = await this.#sandbox();
    if (profile.sandbox !== "wasm") return undefined;
    const inUse = await this.#library.use(this.#library.latest(id), signal);
    const kit = await runKitOf(inUse).finally(inUse.release);
    return kit && { ...kit, profile: profile.hash, checksAreOff: !this.#allowsChecks() };
  }

  async toolchain(language: Language): Promise<ToolchainFiles | undefined> {
    return await toolchainFor((await this.#sandbox()).profile, language);
  }

  /** Runs a program without submitting it. @throws StatementError, SandboxError, or the signal's reason */
  async testRun(request: TestRunRequest, hooks: TestRunHooks): Promise<TestRunResult> {
    const place = { library: this.#library, sandbox: this.#sandbox, checksAreOff: !this.#allowsChecks() };
    if (request.problem === null) return await testRun(place, request, hooks);
    const { id } = openProblem(this.#problems.views(), this.#problems.named(request.problem) ?? request.problem);
    return await testRun(place, { ...request, problem: id }, hooks);
  }
}
