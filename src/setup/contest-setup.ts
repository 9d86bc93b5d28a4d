/**
 * The contest that an organizer is setting up in the page, before registration opens. It is a folder with contest.yaml
 * and a package for each problem. One folder is open at a time, and changes to it run one after the other. After each
 * change the folder is read again (the `reading`), and its problems pass the gate in the background.
 *
 * The library has the organizer's other problems. A rehearsal runs the contest with simulated teams.
 * A finding is an error or a warning about the folder, and the `verifier` is what judges the reference solutions.
 */
import { mkdtemp, readdir, rm } from "node:fs/promises";
import path from "node:path";
import Mutex from "p-mutex";
import { setTimeout } from "../../system/clock/index.ts";
import type { SavedChange } from "../api/operations/editor.ts";
import type { ProblemBasics, ProblemChange, ProblemPage, Setup, Taken, TestChanges } from "../api/operations/types.ts";
import { keepingReplaced, keepOriginal } from "../../system/files/replaced/index.ts";
import type { Language } from "../../protocol/model/language-table.ts";
import type { ProblemPackage } from "../../problems/packages/index.ts";
import { shownFiles } from "../../problems/packages/shown/index.ts";
import { editableFiles } from "./editable-files.ts";
import { announced, checkedPort } from "./addresses.ts";
import type { CopyOptions } from "./copy.ts";
import type { EditorTarget, TestReplacement } from "./editor-operations.ts";
import { SetupError } from "./errors.ts";
import type { FixInput } from "./fixes.ts";
import { copiedFolder, deleteDraft, draftsIn, existingFolder, newFolder } from "./folders.ts";
import { findPackages, type Found, placeOf, placePackages } from "./import-packages.ts";
import { LanguageChoice } from "./languages.ts";
import { absentFrom, Library, notInLibrary, type PackageSource } from "./library.ts";
import { shippedProblems } from "./shipped-problems.ts";
import { saveBasics } from "./problem-basics.ts";
import { ProblemEditor, type SavedProblem } from "./problem-editor.ts";
import { FolderReader, type Reading } from "./reading.ts";
import { RehearsalRun } from "./rehearsal.ts";
import { applyTests, planTests } from "./replace-tests.ts";
import { editSettings, withSetting } from "./settings.ts";
import { SolutionVerifier } from "./solution-checks.ts";
import type { SetupTools } from "./tools.ts";
import { BANK_UPLOAD_LIMITS, removeLeftUploads, Uploads } from "./uploads.ts";
import { viewOf } from "./view.ts";
import { freeId } from "./write-problem.ts";
import { contestIgnoresPrompts, readPackage } from "../../problems/packages/index.ts";
import { packagePage } from "./package-page.ts";
import type { Preset } from "../../protocol/contest/settings/index.ts";
import { requireUsableCheckers } from "../../problems/packages/check/index.ts";
import { fixAll, fixOne } from "./apply-fixes.ts";
import { addCopies, addUpload, editProblemList, idsOf, NEUTRAL_NAME } from "./folder-edits.ts";
import { cacheFolder, currentBank, knownTestsIn, withWorkFolder } from "../classroom/bank/index.ts";
import type { KnownTests } from "../api/views/index.ts";

/** Pages are notified at most this often. */
const NOTIFY_INTERVAL_MS = 250;

interface OpenFolder {
  readonly folder: string;
  readonly reading: Reading;
  /** By the packages' folders. */
  readonly knownTests: ReadonlyMap<string, KnownTests>;
}

type ShownFiles = Awaited<ReturnType<typeof shownFiles>>;

/** The id under which the images of a previewed library problem are served. */
const LIBRARY_PREVIEW = "library-preview";

export class ContestSetup implements EditorTarget {
  /** The files of the library problem that was previewed last. */
  #libraryFiles: ShownFiles = [];
  /** Files that the page has sent, and that are not part of the contest yet. */
  readonly uploads = new Uploads(() => this.#open?.folder ?? this.#tools.home);
  readonly bankUploads = new Uploads(() => cacheFolder(this.home), BANK_UPLOAD_LIMITS);
  readonly library: Library;
  readonly editor: ProblemEditor;
  readonly #tools: SetupTools;
  #reader: FolderReader;
  readonly #verifier: SolutionVerifier;
  readonly #rehearsal: RehearsalRun;
  readonly #languages: LanguageChoice;
  /** An upload that waits for confirmation is not converted again. */
  readonly #converted = new WeakMap<object, Found>();
  readonly #listeners = new Set<() => void>();
  #open: OpenFolder | undefined;
  readonly #lock = new Mutex();
  #notifyTimer: NodeJS.Timeout | undefined;

  constructor(tools: SetupTools) {
    this.#tools = tools;
    this.library = new Library(tools.home);
    this.#reader = new FolderReader(tools.rules);
    this.#verifier = new SolutionVerifier(tools, () => this.#notify());
    this.#rehearsal = new RehearsalRun(tools, () => this.#notify());
    this.#languages = new LanguageChoice(
      tools.languages,
      () => this.#notify(),
      async () => await this.#checkAgain(),
    );
    this.editor = new ProblemEditor({
      uploads: this.uploads,
      contest: () => this.#requireOpen().reading.contest,
      folder: () => this.#requireOpen().folder,
      packageOf: (id) => this.#packageOf(id),
      sandbox: async () => await this.#verifier.sandbox(),
    });
  }

  get home(): string {
    return this.#tools.home;
  }

  /** Calls the listener when {@link view} has changed. */
  listen(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async drafts(): ReturnType<typeof draftsIn> {
    return await draftsIn(this.#tools.home);
  }

  /** @throws SetupError */
  async deleteDraft(folder: string): Promise<void> {
    await this.#exclusively(async () => {
      if ((await this.#tools.servedFrom(folder)) !== null)
        throw new SetupError("DIKAST_MAKING_FOLDER", "a contest is hosted from this folder; delete that contest first");
      if (this.#open?.folder === folder) {
        await this.close();
        this.#open = undefined;
      }
      await deleteDraft(this.#tools.home, folder);
    });
  }

  /** Creates a contest with this name, or opens an existing folder. */
  async make(
    source:
      | {
          readonly name: string;
          readonly isClass?: boolean;
          readonly preset?: Preset | undefined;
          readonly isWithoutVenue?: boolean;
        }
      | { readonly folder: string },
  ): Promise<void> {
    await this.#exclusively(async () => {
      const { home } = this.#tools;
      const folder =
        "name" in source
          ? await newFolder(
              home,
              source.name,
              source.preset ?? (source.isClass === true ? "lesson" : undefined),
              source.isWithoutVenue,
            )
          : await existingFolder(home, source.folder);
      await this.uploads.clear();
      await removeLeftUploads(folder);
      await this.#read(folder);
    });
  }

  async copy(from: string, options: Omit<CopyOptions, "roster">): Promise<void> {
    const { home, rosterOf } = this.#tools;
    await this.make({ folder: await copiedFolder(home, from, { ...options, roster: await rosterOf(from) }) });
  }

  /** Null while no folder is open. With `isFresh`, it reads the folder again first. */
  async view(isFresh = false): Promise<Setup | null> {
    if (isFresh && this.#open !== undefined) await this.#reread();
    // Taking the lock waits for the changes that are under way.
    else await this.#lock.withLock(() => undefined);
    if (this.#open === undefined) return null;

    // The folder may have been hosted before. The page names that contest, unless this setup is going to replace it.
    const { folder } = this.#open;
    const replaces = this.#tools.isRedrafted?.(folder) === true;
    const hostedName = replaces ? null : await this.#tools.servedFrom(folder);

    const available = this.#languages.view.filter(({ state }) => state === "ready").map(({ language }) => language);
    const view = viewOf({
      ...this.#open,
      verifier: this.#verifier,
      rehearsal: this.#rehearsal.view,
      served: hostedName,
      available,
    });
    return { ...view, languages: this.#languages.view, ...(replaces && { replaces }) };
  }

  /**
   * Imports the packages of a finished upload. It adds nothing yet if the user must first see a preview, or agree to
   * replace packages of the same name, which `replaces` confirms. The reply lists those under `present`.
   */
  async endUpload(id: string, replaces: boolean, wantsPreview = false): Promise<Taken> {
    const upload = this.uploads.finished(id);
    return await this.#change(async ({ folder, reading }) => {
      try {
        const imported =
          this.#converted.get(upload) ??
          (await findPackages(
            upload.directory,
            async () => await this.#verifier.sandbox(),
            await contestIgnoresPrompts(this.#requireOpen().folder),
          ));
        this.#converted.set(upload, imported);

        const names = [...imported.packages.keys()];
        const existingNames = reading.packages.map(({ directory }) => path.basename(directory));
        const present = names.filter((name) => existingNames.includes(name));
        // The upload is kept until the user confirms.
        if (wantsPreview && imported.preview !== null)
          return { added: [], remarks: [], present, preview: imported.preview };
        if (present.length > 0 && !replaces) return { added: [], remarks: [], present };

        const remarks = await addUpload(folder, reading, imported);
        await this.uploads.discard(upload);
        return { added: names, remarks, present: [] };
      } catch (error) {
        await this.uploads.discard(upload);
        throw error;
      }
    });
  }

  async saveBasics(id: string, basics: Omit<ProblemBasics, "hasChecker">): Promise<SavedChange> {
    await this.#change(async ({ folder }) => await saveBasics(folder, this.#packageOf(id), basics));
    return { problem: id, changesVerdicts: false };
  }

  /** The open draft's folder. */
  get folder(): string | undefined {
    return this.#open?.folder;
  }

  async sandbox(): ReturnType<SolutionVerifier["sandbox"]> {
    return await this.#verifier.sandbox();
  }

  async #findInLibrary(directory: string): Promise<PackageSource & { readonly name: string }> {
    const isWanted = (candidate: PackageSource): boolean => candidate.directory === directory;
    return (
      (await shippedProblems()).find(isWanted) ?? (await this.library.read()).problems.find(isWanted) ?? notInLibrary()
    );
  }

  /** Shows a problem of the library without adding it. */
  async previewFromLibrary(directory: string): Promise<ProblemPage> {
    const { name, unpack } = await this.#findInLibrary(directory);
    return await withWorkFolder(this.home, async (work) => {
      // A problem with `unpack` is not a plain folder.
      const packageFolder = unpack === undefined ? directory : path.join(work, LIBRARY_PREVIEW);
      await unpack?.(packageFolder);
      const problemPackage = await readPackage(packageFolder);
      const files = await shownFiles(problemPackage.directory, problemPackage.problem);
      this.#libraryFiles = files;
      return this.#pageOf({ id: LIBRARY_PREVIEW, label: "", name }, problemPackage, files);
    });
  }

  async takeFromLibrary(directory: string): Promise<void> {
    // Reading the library takes a while, and registration must not open meanwhile.
    await this.#change(
      async ({ folder, reading }) => await addCopies(folder, reading, [await this.#findInLibrary(directory)]),
    );
  }

  /** Adds those that the draft does not have yet. */
  async takeFromBank(ids: readonly string[]): Promise<void> {
    await this.#change(async ({ folder, reading }) => {
      const present = reading.packages.filter(({ directory }) => idsOf(reading).includes(path.basename(directory)));
      await addCopies(folder, reading, await absentFrom(present, await this.library.find(ids)));
    });
  }

  /** Returns the problem's id. */
  async saveProblem(form: SavedProblem): Promise<string> {
    return await this.#change(async ({ folder, reading }) => {
      const id = form.problem ?? freeId(NEUTRAL_NAME, [...idsOf(reading), ...(await readdir(folder))]);
      const scratch = await mkdtemp(path.join(folder, ".work-"));
      try {
        const packages = new Map([[id, await this.editor.write(id, form, scratch)]]);
        await keepOriginal(await placeOf(folder, id));
        await placePackages({ packages }, folder);
      } finally {
        await rm(scratch, { recursive: true, force: true });
      }

      await this.uploads.clear();
      await editProblemList(folder, reading, (list) => {
        list.add(id);
        // The form showed these overrides, and the package has them now.
        list.change(id, { type: "name", name: "" });
        list.change(id, { type: "time", timeMs: null });
      });
      return id;
    });
  }

  /** Says which tests an upload would add, change or remove, and changes nothing. */
  async planTests(problem: string, upload: string): Promise<TestChanges> {
    return (await planTests(this.#packageOf(problem), this.uploads.finished(upload).directory)).changes;
  }

  async replaceTests({ problem, upload, deletesOthers }: TestReplacement): Promise<SavedChange> {
    await this.#change(async ({ folder }) => {
      await this.uploads.consume(upload, async ({ directory }) => {
        await applyTests(await planTests(this.#packageOf(problem), directory), folder, deletesOthers);
      });
    });
    return { problem, changesVerdicts: false };
  }

  /** Writes one setting to contest.yaml. Null removes it. */
  async set(key: string, value: string | readonly string[] | null): Promise<void> {
    await this.#change(async ({ folder }) => await editSettings(folder, (text) => withSetting(text, key, value)));
  }

  async changeProblem(id: string, change: ProblemChange): Promise<void> {
    await this.#change(
      async (open) => await editProblemList(open.folder, open.reading, (list) => list.change(id, change)),
    );
  }

  /** Applies the fix of one finding, or with a null `rule` all that need no input. */
  async fix(problem: string | null, rule: string | null, input: FixInput, skipsStyle = false): Promise<void> {
    await this.#change(async (open) => {
      const target = { ...open, verifier: this.#verifier, packageOf: (id: string) => this.#packageOf(id) };
      await (rule === null ? fixAll(target, input, skipsStyle) : fixOne(target, problem, rule, input));
    });
  }

  /** A problem as contestants will see it. */
  async preview(id: string): Promise<ProblemPage> {
    const { problems } = (await this.view()) ?? { problems: [] };
    const listed = problems.find((candidate) => candidate.id === id);
    const problemPackage = this.#packageOf(id);
    const heading = { id, label: listed?.label ?? "", name: listed?.name ?? problemPackage.problem.name };
    return this.#pageOf(heading, problemPackage, await shownFiles(problemPackage.directory, problemPackage.problem));
  }

  #pageOf(
    heading: Pick<ProblemPage, "id" | "label" | "name">,
    problemPackage: ProblemPackage,
    files: ShownFiles,
  ): ProblemPage {
    return packagePage(heading, problemPackage, files, this.#open?.reading.contest?.languages ?? undefined);
  }

  /** An image or attachment of a preview. */
  async file(id: string, file: string): Promise<{ readonly path: string; readonly bytes: Uint8Array } | undefined> {
    if (id === LIBRARY_PREVIEW) return this.#libraryFiles.find((candidate) => candidate.path === file);
    return (await editableFiles(this.#packageOf(id))).find((candidate) => candidate.path === file);
  }

  /** Starts a rehearsal with this many teams. Null stops it. */
  async rehearse(participants: number | null): Promise<void> {
    if (participants === null) return await this.#rehearsal.stop();
    const { folder, reading } = this.#requireOpen();
    if (reading.contest === undefined)
      throw new SetupError("DIKAST_REHEARSAL", "the contest cannot be read yet: fix its errors first");
    this.#rehearsal.start(folder, Math.max(participants, reading.contest.stated.clusterSize ?? 0));
  }

  async addLanguage(language: Language): Promise<void> {
    this.#languages.add(language);
  }

  /** With a new language, more reference solutions and validators can run. */
  async #checkAgain(): Promise<void> {
    await this.#verifier.close();
    this.#reader = new FolderReader(this.#tools.rules);
    if (this.#open !== undefined) await this.#reread();
  }

  /** An empty change reads the folder again. */
  async #reread(): Promise<void> {
    await this.#change(async () => {});
  }

  /** Ends the setup, and starts the contest from this folder. @throws SetupError if it is not ready */
  async openRegistration(port: number, announce: string, isNew: boolean): Promise<void> {
    const listening = { port: checkedPort(port), announce: announced(announce, port) };
    await this.#reread();
    const { folder } = this.#requireOpen();
    // A contest that continues keeps the problems that it has.
    const continues = !isNew && (await this.view())?.served != null;
    if (!continues) await this.#verifier.untilGated();
    const { reading } = await this.#change(async (open) => open);
    if (reading.contest === undefined) {
      const reason = reading.findings.find(({ severity }) => severity === "error")?.message ?? "fix its errors first";
      throw new SetupError("DIKAST_MAKING_UNREADY", `the contest cannot be read: ${reason}`);
    }
    requireUsableCheckers(reading.findings);
    if (!continues) requireDecided(await this.view(), folder);
    if (this.#languages.isBusy) throw new SetupError("DIKAST_MAKING_UNREADY", "wait until the language has been added");

    await this.close();
    this.#tools.openRegistration({ folder, ...listening, isNew });
  }

  async close(): Promise<void> {
    this.#languages.stop();
    await Promise.all([this.#verifier.close(), this.#rehearsal.stop()]);
    await this.uploads.clear();
    clearTimeout(this.#notifyTimer);
    this.#notifyTimer = undefined;
  }

  /** Makes a change and then reads the folder again, even if the change failed. */
  async #change<T>(work: (open: OpenFolder) => Promise<T>): Promise<T> {
    return await this.#exclusively(async () => {
      const { folder } = this.#requireOpen();
      // Another program may have changed the folder.
      await this.#read(folder);
      try {
        // Files that the change overwrites are backed up.
        return await keepingReplaced(this.#tools.home, folder, async () => await work(this.#requireOpen()));
      } finally {
        await this.#read(folder);
      }
    });
  }

  async #exclusively<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await this.#lock.withLock(work);
    } finally {
      this.#notify();
    }
  }

  async #read(folder: string): Promise<void> {
    const reading = await this.#reader.read(folder);
    const knownTests = await knownTestsIn(await currentBank(this.home), reading.packages);
    this.#open = { folder, reading, knownTests };
    this.#verifier.judge(
      reading.packages.map((problemPackage) => ({
        read: problemPackage,
        fingerprint: reading.fingerprints.get(problemPackage.directory) ?? "",
      })),
    );
  }

  #requireOpen(): OpenFolder {
    if (this.#open === undefined)
      throw new SetupError("DIKAST_NOTHING_MADE", "no contest is open; create one, or open a folder");
    return this.#open;
  }

  #packageOf(id: string): ProblemPackage {
    const problemPackage = this.#requireOpen().reading.packages.find(
      ({ directory }) => path.basename(directory) === id,
    );
    if (problemPackage === undefined)
      throw new SetupError(
        "DIKAST_MAKING_PROBLEM",
        `the package "${id.slice(0, 100)}" does not exist, or cannot be read`,
      );
    return problemPackage;
  }

  #notify(): void {
    this.#notifyTimer ??= setTimeout(() => {
      this.#notifyTimer = undefined;
      for (const listener of this.#listeners) listener();
    }, NOTIFY_INTERVAL_MS);
  }
}

/** @throws SetupError if a problem waits for the organizer, or another page has opened another draft meanwhile */
function requireDecided(setup: Setup | null, folder: string): void {
  if (setup?.folder !== folder) throw new SetupError("DIKAST_MAKING_UNREADY", "another draft has been opened");
  const waiting = setup.problems.filter(({ findings }) => findings.some(({ intent }) => intent !== undefined));
  if (waiting.length === 0) return;
  const names = waiting.map(({ name }) => `"${name}"`).join(", ");
  throw new SetupError("DIKAST_MAKING_UNREADY", `${names} would misjudge; fix that, or mark it as intended`);
}
