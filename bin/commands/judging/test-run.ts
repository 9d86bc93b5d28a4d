/** Test runs without submitting: in the running node's warm sandbox, or in the command's own. */
import { existsSync } from "node:fs";
import path from "node:path";
import { isFolder } from "../../../system/files/index.ts";
import type { SourceFile } from "../../../sandbox/index.ts";
import { type ApiClient, ApiError, connectApi } from "../../../src/api/client/index.ts";
import type { ExplainRequest, TestRunProgress, TestRunResult } from "../../../src/api/views/index.ts";
import type { Language } from "../../../protocol/model/index.ts";
import type { TestRunRequest } from "../../../src/node/test-runs/index.ts";
import { wake } from "../../support/api.ts";
import { contestNamed, notRunningText } from "../../support/contests.ts";
import { rootDirectory, runningDirectory, type SharedOptions } from "../../support/options.ts";
import { CommandError } from "../../support/output.ts";
import type { OwnTestData } from "../../support/own-tests.ts";
import { type SandboxKind, withWarmSandbox } from "./sandbox-choice.ts";

export interface Program {
  readonly language: Language;
  readonly sources: readonly SourceFile[];
}

export interface TestRequest {
  /** Null runs all samples. */
  readonly input: string | OwnTestData | null;
  readonly explain?: ExplainRequest;
  readonly stress?: TestRunRequest["stress"];
}

/** Runs one program, for one problem or for none. */
export interface Tester {
  /** @throws ApiError with the node's message */
  run(request: TestRequest, onProgress?: (text: string) => void): Promise<TestRunResult>;
  costPerVirtualMs(): Promise<number>;
  isInteractive(): Promise<boolean>;
}

export type Findings = Pick<TestRunResult, "explanation" | "checksAreOff">;

/** The result has been shown already, so a node that is too busy for the reruns only leaves it unexplained. */
export async function findCause(
  tester: Tester,
  input: TestRequest["input"],
  explain: ExplainRequest,
): Promise<Findings> {
  return (await tester.run({ input, explain }).catch(unlessRefused)) ?? {};
}

export function unlessRefused(error: unknown): undefined {
  if (error instanceof ApiError) return undefined;
  throw error;
}

/** Undefined if no node is running. */
export async function runningNode(options: SharedOptions): Promise<ApiClient | undefined> {
  try {
    const directory = runningDirectory(options);
    await wake(options, directory);
    return await connectApi(directory);
  } catch (error) {
    if (error instanceof ApiError && error.code === "DIKAST_NOT_RUNNING") return undefined;
    throw error;
  }
}

export interface TestPlace extends SharedOptions {
  /** A problem of the running contest, or the folder of a package. */
  readonly problem?: string | undefined;
  readonly sandbox: SandboxKind;
  readonly mayUseNode: boolean;
}

/** Uses the running node for a problem of its contest, and otherwise the command's own sandbox. */
export async function withTester<T>(
  program: Program,
  place: TestPlace,
  signal: AbortSignal,
  use: (tester: Tester) => Promise<T>,
): Promise<T> {
  const { problem } = place;
  const usesNode = place.mayUseNode && problem !== undefined && !(await isFolderOnly(problem));
  const api = usesNode ? await runningNode(place) : undefined;
  try {
    if (api !== undefined) return await use(nodeTester(api, program, problem ?? null, signal));
  } catch (error) {
    // The contest has no such problem, but a folder with this name exists.
    if (!(error instanceof ApiError && error.code === "DIKAST_UNKNOWN_PROBLEM" && existsSync(problem ?? "")))
      throw error;
  } finally {
    api?.close();
  }
  if (usesNode && api === undefined && place.contest !== undefined && !existsSync(problem))
    throw new CommandError("DIKAST_NO_PROBLEM", notRunningText(contestNamed(rootDirectory(place), place.contest)));
  return await withOwnTester(program, place, signal, use);
}

/** True for a path, or for an author's package. A contestant's copy of a problem has no secret tests. */
async function isFolderOnly(problem: string): Promise<boolean> {
  if (/[\\/]|^\.+$/.test(problem)) return true;
  return await isFolder(path.join(problem, "data", "secret"));
}

/** A test and a source must fit into one request to the node, in which a line break takes two bytes. */
const SENT_TEST_BYTES_MAX = 2 * 2 ** 20;

const textOf = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);

export function nodeTester(api: ApiClient, program: Program, problem: string | null, signal: AbortSignal): Tester {
  const encoded = ({ language, sources }: Program) => ({
    language,
    files: sources.map(({ name, bytes }) => ({ filename: name, source: Buffer.from(bytes).toString("base64") })),
  });
  return {
    run: async ({ stress, input, ...request }, onProgress) => {
      const helpers = stress && {
        stress: { ...stress, brute: encoded(stress.brute), generator: encoded(stress.generator) },
      };
      const run = { problem, ...encoded(program), ...request, ...helpers };
      const hooks = { signal, onProgress: (update: TestRunProgress) => showProgress(update, onProgress) };
      if (input === null || typeof input === "string") return await api.call("try", { ...run, input }, hooks);
      if (input.input.length + (input.answer?.length ?? 0) > SENT_TEST_BYTES_MAX)
        return await api.request({ type: "try-files", run, ...input.files }, signal);
      const texts = { input: textOf(input.input), ...(input.answer && { answer: textOf(input.answer) }) };
      return await api.call("try", { ...run, ...texts }, hooks);
    },
    costPerVirtualMs: async () => (await api.request({ type: "node" })).judge.costPerVirtualMs,
    isInteractive: async () => problem !== null && (await api.call("problem-page", { problem })).page.interactive,
  };
}

async function withOwnTester<T>(
  program: Program,
  { problem: folder, sandbox: kind }: TestPlace,
  signal: AbortSignal,
  use: (tester: Tester) => Promise<T>,
): Promise<T> {
  if (folder !== undefined && !existsSync(folder))
    throw new CommandError(
      "DIKAST_NO_PROBLEM",
      `the folder "${folder}" does not exist; to test a contest problem, start your node first (dikast join)`,
    );
  // The background evaluator has its own working directory.
  const found =
    folder === undefined
      ? undefined
      : await import("../../../problems/packages/index.ts").then(
          async ({ readPackage, withContestPrompts }) =>
            await withContestPrompts(await readPackage(path.resolve(folder))),
        );
  const { testRun } = await import("../../../src/node/test-runs/index.ts");
  return await withWarmSandbox(kind, program.language, (sandbox) => {
    const library = { latest: (id: string) => id, use: async () => ({ ...found!, release: () => undefined }) };
    return use({
      run: ({ input, ...request }, onProgress) => {
        const asked = {
          ...program,
          ...request,
          problem: folder ?? null,
          ...(typeof input === "string" ? { input: Buffer.from(input) } : (input ?? { input })),
        };
        return testRun({ library, sandbox: async () => sandbox }, asked, {
          signal,
          onProgress: (update) => showProgress(update, onProgress),
        });
      },
      costPerVirtualMs: async () => sandbox.profile.costPerVirtualMs,
      isInteractive: async () => found?.problem.validator.type === "interactive",
    });
  });
}

function showProgress(update: TestRunProgress, show: ((text: string) => void) | undefined): void {
  if (update.type !== "try-progress") return;
  if (update.phase === "running") show?.(`sample ${update.done} of ${update.total}`);
  else show?.(update.phase === "waiting" ? "waiting for the node's sandbox …" : "compiling …");
}
