/** The problems' folders: it creates them when the problems open, and tests a solution whenever it is saved. */
import { statSync } from "node:fs";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { ProblemView } from "../../src/api/views/index.ts";
import { keepingReplaced } from "../../system/files/replaced/index.ts";
import { runSamples } from "../commands/judging/samples.ts";
import { readProgramOf } from "../commands/judging/sandbox-choice.ts";
import { nodeTester, type Program } from "../commands/judging/test-run.ts";
import { isUnchecked, type ShownResult } from "../commands/judging/tried.ts";
import { checked } from "../support/api.ts";
import { addTemplate, downloadProblem, type DownloadTarget } from "../support/download.ts";
import { candidatesIn, withCompanions } from "../support/folder-programs.ts";
import { CommandError, otherTerminal, printable } from "../support/output.ts";
import { ownTestsIn } from "../support/own-tests.ts";
import { printStatement } from "../support/print-statement.ts";
import { assertFolderIsFor, markerIn, TEST_FOLDER } from "../support/problem-folder.ts";
import { folderOf } from "../support/sample-files.ts";
import { watchSaves } from "../support/saves.ts";

export interface LocalRun {
  readonly file: string;
  readonly at: number;
  /** What `dikast test` would have printed so far. */
  text: string;
  /** Empty when nothing is running. */
  progress: string;
  /** A few words, once the tests have run. */
  outcome?: { readonly passed: boolean; readonly text: string };
  program?: Program;
}

/** What is known about one open problem. */
export interface ProblemWork {
  readonly folder: string;
  statement: string;
  /** Why the folder cannot be used. */
  fault?: string;
  run?: LocalRun;
}

export interface WorkspaceListener {
  api(): ApiClient | undefined;
  onChange(): void;
  onSave(problem: string): void;
  onNote(text: string): void;
}

/** A save that is noticed too early is noticed again, so the wait can be short. */
const WATCHING = { debounceMs: 10, pollMs: 2_000 };

const savedAt = (file: string): number => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;

export class Workspace {
  readonly works = new Map<string, ProblemWork>();
  readonly #target: DownloadTarget;
  readonly #listener: WorkspaceListener;
  readonly #watches = new Map<string, () => void>();
  readonly #running = new Map<string, AbortController>();
  #opening: Promise<void> = Promise.resolve();
  #isClosed = false;

  constructor(target: DownloadTarget, listener: WorkspaceListener) {
    this.#target = target;
    this.#listener = listener;
  }

  /** Prepares the open problems that are not ready yet, or all of them again. */
  open(problems: readonly ProblemView[], again: boolean): void {
    this.#opening = this.#opening.then(async () => {
      for (const problem of problems) {
        const isReady = this.#watches.has(problem.id) && this.works.get(problem.id)?.fault === undefined;
        if (problem.state === "open" && (again || !isReady)) await this.#open(problem);
      }
    });
  }

  async #open(problem: ProblemView): Promise<void> {
    const { id, label } = problem;
    const { directory, dataDir, contest } = this.#target;
    const api = this.#listener.api();
    if (api === undefined || this.#isClosed) return;
    const work = this.works.get(id) ?? { folder: folderOf(directory, label), statement: "" };
    const before = work.statement;
    try {
      const { statement } = checked(await api.request({ type: "statement", problem: id }));
      const { page } = await api.call("problem-page", { problem: id });
      work.statement = "";
      captured(
        (text) => (work.statement += text),
        () => printStatement(statement, page.samples, undefined),
      );
      delete work.fault;
      const isReplaced = before !== "" && work.statement !== before;
      if (!isReplaced && this.#watches.has(id)) return;
      this.#watches.get(id)?.();
      this.#watches.delete(id);
      // Samples that the user has edited are replaced only if the jury has changed the problem.
      if (isReplaced || markerIn(work.folder)?.contest !== contest) {
        assertFolderIsFor(work.folder, contest, { dataDir });
        const { notes } = await keepingReplaced(dataDir, directory, () => downloadProblem(api, problem, this.#target));
        for (const note of notes) this.#listener.onNote(note);
      } else {
        const { note } = await addTemplate(work.folder, page, this.#target.template);
        if (note !== undefined) this.#listener.onNote(note);
      }
      const watched = { files: [], folders: [work.folder, path.join(work.folder, TEST_FOLDER)] };
      if (!this.#isClosed)
        this.#watches.set(
          id,
          watchSaves(watched, (files) => this.#onSave(id, work, files), WATCHING),
        );
    } catch (error) {
      work.fault = (error as Error).message;
    }
    this.works.set(id, work);
    this.#listener.onChange();
  }

  #onSave(problem: string, work: ProblemWork, changed: readonly string[]): void {
    const solution = this.solutionOf(problem);
    if (solution === undefined) return;
    const isTest = (file: string): boolean => path.dirname(file) === path.join(work.folder, TEST_FOLDER);
    const used = withCompanions(solution);
    if (!changed.some((file) => used.includes(file) || isTest(file))) return;
    this.#listener.onSave(problem);
    void this.test(problem);
  }

  /** The program that was saved last, apart from generators and the like. */
  solutionOf(problem: string): string | undefined {
    const work = this.works.get(problem);
    if (work === undefined) return undefined;
    return candidatesIn(work.folder).toSorted((a, b) => savedAt(b) - savedAt(a))[0];
  }

  /** Cancels the problem's earlier run. */
  async test(problem: string): Promise<void> {
    const [work, file] = [this.works.get(problem), this.solutionOf(problem)];
    if (work === undefined || file === undefined) return;
    this.#running.get(problem)?.abort();
    const running = new AbortController();
    this.#running.set(problem, running);
    const run: LocalRun = { file, at: Date.now(), text: "", progress: "starting …" };
    work.run = run;
    const show = (progress: string): void => {
      run.progress = progress;
      this.#listener.onChange();
    };
    const onResult = (result: ShownResult): void => {
      run.outcome = outcomeOf(result);
    };
    try {
      const api = this.#listener.api();
      if (api === undefined)
        throw new CommandError("DIKAST_NOT_RUNNING", "tests need your node; press t when it is back");
      await untilOpen(api, problem, running.signal);
      const program = (run.program = await readProgramOf(withCompanions(file), undefined));
      const progress = { show, clear: () => show("") };
      const options = { problem, input: null, own: ownTestsIn(work.folder), json: false, progress, onResult };
      await captured(
        (text) => (run.text += text),
        () => runSamples(nodeTester(api, program, problem, running.signal), program, options),
      );
    } catch (error) {
      run.text += `${printable((error as Error).message)}\n`;
    }
    show("");
  }

  close(): void {
    this.#isClosed = true;
    for (const stop of this.#watches.values()) stop();
    for (const running of this.#running.values()) running.abort();
  }
}

const REOPENING = { polls: 300, pollMs: 100 };

/** A node that has just restarted answers before it has opened its problems again. */
async function untilOpen(api: ApiClient, problem: string, signal: AbortSignal): Promise<void> {
  for (let poll = 0; poll < REOPENING.polls; poll++) {
    const { problems } = await api.call("problems", {});
    if (problems.some(({ id, state }) => id === problem && state === "open")) return;
    await delay(REOPENING.pollMs, undefined, { signal });
  }
}

/** Collects what a command's code prints, so that the screen shows the same as the command. */
function captured<T>(onText: (text: string) => void, use: () => T): T {
  return otherTerminal.run({ isTerminal: true, wrapsItself: true, write: (_stream, text) => onText(text) }, use);
}

function outcomeOf({ verdict, runs }: ShownResult): NonNullable<LocalRun["outcome"]> {
  if (verdict === "CE") return { passed: false, text: "it does not compile" };
  if (verdict === "JE") return { passed: false, text: "it could not be run" };
  const judged = runs.filter((run) => !isUnchecked(run));
  const passed = judged.filter((run) => run.verdict === "AC").length;
  return { passed: verdict === "AC", text: `${passed} of ${judged.length} tests passed` };
}
