/** The problems' folders: it creates them when the problems open, and tests a solution whenever it is saved. */
import path from "node:path";
import { currentTime } from "../../system/clock/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { ProblemPage, ProblemView } from "../../src/api/views/index.ts";
import { keepingReplaced } from "../../system/files/replaced/index.ts";
import { filesOf } from "../solution/choice.ts";
import { DISK } from "../solution/files.ts";
import type { MacroOptions } from "../solution/macros.ts";
import { checked } from "../support/api.ts";
import { addTemplate, downloadProblem, type DownloadTarget, editionOf } from "../support/download.ts";
import { choiceIn, newerSolutionThan, newestFirst } from "../support/folder-programs.ts";
import { CommandError, printable } from "../support/output.ts";
import { assertFolderIsFor, markerIn, markProblemFolder, TEST_FOLDER } from "../support/problem-folder.ts";
import { folderOf } from "../support/sample-files.ts";
import { watchSaves } from "../support/saves.ts";
import { carryOut, type LocalRun } from "./local-run.ts";

export type { LocalRun };

/** What is known about one open problem. */
export interface ProblemWork {
  readonly folder: string;
  page?: ProblemPage;
  edition?: string;
  /** The times at which the statement turned out to have changed. */
  changedAt?: readonly number[];
  /** The solution and what it imports, which may be in other folders. */
  files?: readonly string[];
  /** Why the folder cannot be used. */
  fault?: string;
  /** Says that the last save was of another program than the solution. */
  doubt?: string | undefined;
  /** Nothing was saved since the user chose the solution. */
  hasJustSwitched?: boolean;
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

const refusal = (message: string): CommandError => new CommandError("DIKAST_USAGE", message);

export class Workspace {
  readonly works = new Map<string, ProblemWork>();
  readonly #target: DownloadTarget;
  readonly #listener: WorkspaceListener;
  readonly #macros: MacroOptions;
  readonly #watches = new Map<string, () => void>();
  readonly #running = new Map<string, AbortController>();
  readonly #stale = new Set<string>();
  #opening: Promise<void> = Promise.resolve();
  #isClosed = false;

  constructor(target: DownloadTarget, listener: WorkspaceListener, macros: MacroOptions = {}) {
    this.#target = target;
    this.#listener = listener;
    this.#macros = macros;
  }

  /** Prepares the open problems that are not ready yet, or all of them again. */
  open(problems: readonly ProblemView[], again: boolean): void {
    this.#opening = this.#opening.then(async () => {
      for (const problem of problems) {
        const isReady = this.#watches.has(problem.id) && this.works.get(problem.id)?.fault === undefined;
        if (problem.state === "open" && (again || !isReady || this.#stale.has(problem.id))) await this.#open(problem);
        // A replaced problem is closed while its new revision is fetched, and must be read again afterwards.
        else if (problem.state !== "open") this.#stale.add(problem.id);
      }
    });
  }

  async #open(problem: ProblemView): Promise<void> {
    const { id, label } = problem;
    const api = this.#listener.api();
    if (api === undefined || this.#isClosed) return;
    const work = this.works.get(id) ?? { folder: folderOf(this.#target.directory, label) };
    try {
      const edition = editionOf(checked(await api.request({ type: "statement", problem: id })).statement);
      const { page } = await api.call("problem-page", { problem: id });
      work.page = page;
      this.#stale.delete(id);
      const marker = markerIn(work.folder);
      const isOurs = marker?.contest === this.#target.contest;
      // The folder remembers its edition, so a change is also noticed if the screen was closed at the time.
      const saved = isOurs ? marker.edition : undefined;
      const hasChanged = (work.edition ?? saved ?? edition) !== edition;
      if (hasChanged) work.changedAt = [...(work.changedAt ?? []), currentTime()];
      work.edition = edition;
      // Samples that the user has edited are replaced only if the jury has changed the problem.
      if (!isOurs || hasChanged || (saved ?? edition) !== edition) await this.#download(api, problem, work);
      else if (!this.#watches.has(id)) {
        const { note } = await addTemplate(work.folder, page, this.#target.template);
        if (note !== undefined) this.#listener.onNote(note);
      }
      delete work.fault;
      await this.#watch(id, work);
    } catch (error) {
      work.fault = (error as Error).message;
    }
    this.works.set(id, work);
    this.#listener.onChange();
  }

  async #download(api: ApiClient, problem: ProblemView, work: ProblemWork): Promise<void> {
    const { directory, dataDir, contest } = this.#target;
    this.#watches.get(problem.id)?.();
    this.#watches.delete(problem.id);
    // Its result was for the old samples.
    delete work.run;
    assertFolderIsFor(work.folder, contest, { dataDir });
    const { notes } = await keepingReplaced(dataDir, directory, () => downloadProblem(api, problem, this.#target));
    for (const note of notes) this.#listener.onNote(note);
  }

  async #watch(problem: string, work: ProblemWork): Promise<void> {
    await this.#survey(work);
    if (this.#isClosed || this.#watches.has(problem)) return;
    const watched = {
      get files() {
        return work.files ?? [];
      },
      folders: [work.folder, path.join(work.folder, TEST_FOLDER)],
    };
    const onSave = (changed: readonly string[]): void =>
      void this.#onSave(problem, work, changed).catch((error: Error) => this.#listener.onNote(error.message));
    this.#watches.set(problem, watchSaves(watched, onSave, WATCHING));
  }

  /** Finds the solution's files again. Returns all programs that could be the solution. */
  async #survey(work: ProblemWork): Promise<readonly string[]> {
    const { best, candidates } = await choiceIn(work.folder);
    const [name, other] = best.map((file) => path.basename(file));
    const main = other === undefined ? best[0] : undefined;
    const newer = main && (await newerSolutionThan(main));
    work.files = main === undefined ? [] : await filesOf(main, DISK);
    if (other !== undefined) work.doubt = `Both ${name} and ${other} could be the solution. Press f to choose.`;
    else work.doubt = newer && `${path.basename(newer)} is newer, but the solution is ${name}. Press f to switch.`;
    return candidates;
  }

  async #onSave(problem: string, work: ProblemWork, changed: readonly string[]): Promise<void> {
    work.hasJustSwitched = false;
    const before = work.files ?? [];
    const candidates = await this.#survey(work);
    const { files = [] } = work;
    const isUsed = (file: string): boolean =>
      before.includes(file) || files.includes(file) || path.dirname(file) === path.join(work.folder, TEST_FOLDER);
    const mustRun = files.length > 0 && changed.some(isUsed);
    if (mustRun || changed.some((file) => candidates.includes(file))) this.#listener.onSave(problem);
    this.#listener.onChange();
    if (mustRun) await this.test(problem);
  }

  #workOf(problem: string): ProblemWork {
    const work = this.works.get(problem);
    if (work === undefined) throw refusal("This problem is not open yet.");
    return work;
  }

  /** The main file, as `dikast submit` would choose it. @throws CommandError if there is none, or several */
  async solutionOf(problem: string): Promise<string> {
    const work = this.#workOf(problem);
    await this.#survey(work);
    const [main] = work.files ?? [];
    if (main !== undefined) return main;
    throw refusal(work.doubt ?? `${work.folder} has no solution yet. Save one there, such as main.cpp or main.py.`);
  }

  /** Makes the next program the solution, for the commands and the hook too. Returns its name. */
  async switchSolution(problem: string): Promise<string> {
    const work = this.#workOf(problem);
    const candidates = newestFirst(await this.#survey(work));
    const marker = markerIn(work.folder);
    if (marker === undefined || candidates.length < 2) throw refusal(`${work.folder} has no other solution.`);
    // The first choice is the newest. After that, each press steps through all of them.
    const current = candidates.indexOf(work.files?.[0] ?? "");
    const next = work.hasJustSwitched === true || current === 0 ? (current + 1) % candidates.length : 0;
    const solution = path.basename(candidates[next] ?? "");
    await markProblemFolder(work.folder, { ...marker, solution });
    work.hasJustSwitched = true;
    return solution;
  }

  /** Cancels the problem's earlier run. @throws as `solutionOf` */
  async test(problem: string): Promise<void> {
    const [work, file] = [this.#workOf(problem), await this.solutionOf(problem)];
    if (this.#isClosed) return;
    this.#running.get(problem)?.abort();
    const running = new AbortController();
    this.#running.set(problem, running);
    const run: LocalRun = { file, at: currentTime(), text: "", progress: "starting …" };
    work.run = run;
    const onProgress = (progress: string): void => {
      run.progress = progress;
      this.#listener.onChange();
    };
    try {
      const api = this.#listener.api();
      if (api === undefined)
        throw new CommandError("DIKAST_NOT_RUNNING", "tests need your node; press t when it is back");
      await carryOut(run, {
        api,
        problem,
        folder: work.folder,
        macros: this.#macros,
        signal: running.signal,
        onProgress,
      });
    } catch (error) {
      run.text = `${run.text}\n\n${printable((error as Error).message)}`.trimStart();
    }
    onProgress("");
  }

  close(): void {
    this.#isClosed = true;
    for (const stop of this.#watches.values()) stop();
    for (const running of this.#running.values()) running.abort();
  }
}
