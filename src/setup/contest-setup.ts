/** A contest that is being made: one folder at a time, changed by one order after the other. */
import path from "node:path";
import type { Setup, ProblemChange, ProblemPage, Taken, UploadPiece } from "../api/operations/index.ts";
import type { ProblemPackage } from "../packages/index.ts";
import { shownFiles } from "../packages/shown/index.ts";
import { renderProblem } from "../statements/index.ts";
import { announced, checkedPort } from "./addresses.ts";
import { FIXES } from "./advice.ts";
import { cannotFix, SetupError } from "./errors.ts";
import { draftsIn, existingFolder, newFolder } from "./folders.ts";
import { Jury } from "./solution-checks.ts";
import { PACKAGE_FIXES, type FixInput } from "./fixes.ts";
import { namedProblems, type ProblemList, withProblems } from "./problem-list.ts";
import { FolderReader, type Reading } from "./reading.ts";
import { RehearsalRun } from "./rehearsal.ts";
import { CONTEST_FIXES, editSettings, withSetting } from "./settings.ts";
import { adoptSettings, findPackages, placePackages } from "./import-packages.ts";
import type { SetupTools } from "./tools.ts";
import { removeLeftUploads, Upload } from "./uploads.ts";
import { viewOf } from "./view.ts";

/** Pages are told at most so often. */
const NOTIFY_INTERVAL_MS = 250;

interface Open {
  readonly folder: string;
  readonly reading: Reading;
}

export class ContestSetup {
  readonly #tools: SetupTools;
  readonly #reader: FolderReader;
  readonly #jury: Jury;
  readonly #rehearsal: RehearsalRun;
  readonly #listeners = new Set<() => void>();
  #open: Open | undefined;
  #upload: Upload | undefined;
  /** Orders wait for each other. */
  #last: Promise<unknown> = Promise.resolve();
  #telling: NodeJS.Timeout | undefined;

  constructor(tools: SetupTools) {
    this.#tools = tools;
    this.#reader = new FolderReader(tools.rules);
    this.#jury = new Jury(tools, () => this.#notify());
    this.#rehearsal = new RehearsalRun(tools, () => this.#notify());
  }

  /** Hears that {@link view} has changed. */
  listen(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async drafts(): ReturnType<typeof draftsIn> {
    return await draftsIn(this.#tools.home);
  }

  async make(what: { readonly name: string } | { readonly folder: string }): Promise<void> {
    await this.#inTurn(async () => {
      const { home } = this.#tools;
      const folder = "name" in what ? await newFolder(home, what.name) : await existingFolder(home, what.folder);
      await this.#upload?.remove();
      this.#upload = undefined;
      await removeLeftUploads(folder);
      await this.#read(folder);
    });
  }

  async view(isFresh = false): Promise<Setup | null> {
    if (isFresh && this.#open !== undefined) await this.#change(async () => {});
    else await this.#last;
    if (this.#open === undefined) return null;
    const { folder } = this.#open;
    const served = this.#tools.servedFrom(folder);
    return viewOf({ ...this.#open, jury: this.#jury, rehearsal: this.#rehearsal.view, served });
  }

  async beginUpload(files: number, bytes: number): Promise<string> {
    const { folder } = this.#opened();
    await this.#upload?.remove();
    this.#upload = new Upload(folder, files, bytes);
    return this.#upload.id;
  }

  async takePieces(id: string, pieces: readonly UploadPiece[]): Promise<void> {
    await this.#uploadNamed(id).take(pieces);
  }

  async endUpload(id: string, replaces: boolean): Promise<Taken> {
    const upload = this.#uploadNamed(id);
    upload.finish();
    return await this.#change(async ({ folder, reading }) => {
      try {
        const found = await findPackages(upload.directory);
        const names = [...found.packages.keys()];
        const here = reading.packages.map(({ directory }) => path.basename(directory));
        const present = names.filter((name) => here.includes(name));
        if (present.length > 0 && !replaces) {
          // Found again when it is said; nothing has been moved.
          this.#upload = upload;
          return { added: [], remarks: [], present };
        }
        const remarks = [...found.remarks];
        if (found.contest !== undefined) {
          const isNew = here.length === 0 && namedProblems(reading.text) === undefined;
          if (isNew) await adoptSettings(found.contest, folder, reading.text);
          remarks.push(
            isNew
              ? "the settings of its contest.yaml came along; the name is yours"
              : "the settings that came along were left out: this contest has its own",
          );
        }
        await placePackages(found, folder);
        await this.#editList(folder, here, (list) => {
          for (const name of names) list.add(name);
        });
        await this.#forget(upload);
        return { added: names, remarks, present: [] };
      } catch (error) {
        await this.#forget(upload);
        throw error;
      }
    });
  }

  async set(key: string, value: string | readonly string[] | null): Promise<void> {
    await this.#change(async ({ folder }) => await editSettings(folder, (text) => withSetting(text, key, value)));
  }

  async changeProblem(id: string, change: ProblemChange): Promise<void> {
    await this.#change(
      async (open) => await this.#editList(open.folder, idsOf(open.reading), (list) => list.change(id, change)),
    );
  }

  async fix(problem: string | null, rule: string | null, input: FixInput): Promise<void> {
    await this.#change(async (open) => {
      if (rule !== null) return await this.#fixOne(open, problem, rule, input);
      const { problems, findings } = viewOf({ ...open, jury: this.#jury, rehearsal: null, served: null });
      const all = [{ id: null, findings }, ...problems];
      for (const { id, findings: own } of all) {
        // tidy-allow: a released name.
        const rules = new Set(own.flatMap((finding) => (finding.mend?.type === "button" ? [finding.rule] : [])));
        for (const each of rules) await this.#fixOne(open, id, each, input);
      }
    });
  }

  async preview(id: string): Promise<ProblemPage> {
    const { problems } = (await this.view()) ?? { problems: [] };
    const shown = problems.find((each) => each.id === id);
    const read = this.#packageOf(id);
    const { problem } = read;
    const files = await shownFiles(read.directory, problem);
    const { contest } = this.#opened().reading;
    return {
      id,
      label: shown?.label ?? "",
      name: shown?.name ?? problem.name,
      scoring: problem.type === "scoring",
      interactive: problem.validator.type === "interactive",
      passes: problem.passesMax ?? 1,
      limits: problem.limits,
      languages: problem.languages ?? contest?.languages ?? [],
      ...renderProblem({ id, name: shown?.name ?? problem.name, files }),
    };
  }

  /** What a preview shows beside text. */
  async file(id: string, file: string): Promise<{ readonly path: string; readonly bytes: Uint8Array } | undefined> {
    const { directory, problem } = this.#packageOf(id);
    return (await shownFiles(directory, problem)).find((each) => each.path === file);
  }

  /** Null stops it. */
  async rehearse(participants: number | null): Promise<void> {
    if (participants === null) return await this.#rehearsal.stop();
    const { folder, reading } = this.#opened();
    if (reading.contest === undefined)
      throw new SetupError("DIKAST_REHEARSAL", "the contest cannot be read yet: fix its errors first");
    this.#rehearsal.start(folder, Math.max(participants, reading.contest.network.clusterSize ?? 0));
  }

  async openRegistration(port: number, announce: string, isNew: boolean): Promise<void> {
    const given = { port: checkedPort(port), announce: announced(announce, port) };
    const { folder, reading } = await this.#change(async (open) => open);
    if (reading.contest === undefined) {
      const reason = reading.findings.find(({ severity }) => severity === "error")?.message ?? "fix its errors first";
      throw new SetupError("DIKAST_MAKING_UNREADY", `the contest cannot be read: ${reason}`);
    }
    await this.close();
    this.#tools.openRegistration({ folder, ...given, isNew });
  }

  async close(): Promise<void> {
    await Promise.all([this.#jury.close(), this.#rehearsal.stop()]);
    await this.#upload?.remove();
    clearTimeout(this.#telling);
  }

  async #fixOne({ folder, reading }: Open, problem: string | null, rule: string, input: FixInput): Promise<void> {
    const ofContest = CONTEST_FIXES[rule];
    const ofPackage = PACKAGE_FIXES[rule];
    if (!Object.hasOwn(FIXES, rule)) throw cannotFix("this cannot be fixed from the page");
    if (rule === "package-unused") {
      const beside = reading.findings.filter((finding) => finding.rule === rule).map(({ file }) => file);
      await this.#editList(folder, idsOf(reading), (list) => beside.forEach((id) => list.add(id)));
    } else if (rule === "color-twice")
      await this.#editList(folder, idsOf(reading), (list) => list.makeColoursDistinct());
    else if (ofContest !== undefined) await editSettings(folder, (text) => ofContest(text, reading.findings));
    else if (problem === null) throw cannotFix("choose a problem to fix");
    else if (ofPackage !== undefined) await ofPackage(this.#packageOf(problem), input);
    else
      await this.#editList(folder, idsOf(reading), (list) =>
        list.change(problem, this.#changeFor(rule, problem, input)),
      );
  }

  /** Fixes that change contest.yaml. */
  #changeFor(rule: string, id: string, { value = "" }: FixInput): ProblemChange {
    switch (rule) {
      case "time-limit-missing": {
        const read = this.#packageOf(id);
        const { proposal } = this.#jury.of({
          read,
          fingerprint: this.#opened().reading.fingerprints.get(read.directory) ?? "",
        });
        return { type: "time", timeMs: proposal?.timeMs ?? read.problem.limits.timeMs };
      }
      default:
        if (value.trim() === "") throw cannotFix("a name is needed");
        return { type: "name", name: value.trim() };
    }
  }

  async #editList(folder: string, known: readonly string[], edit: (list: ProblemList) => void): Promise<void> {
    await editSettings(folder, (text) => withProblems(text, known, edit));
  }

  /** Makes a change and then reads the folder again, even if the change failed. */
  async #change<T>(work: (open: Open) => Promise<T>): Promise<T> {
    return await this.#inTurn(async () => {
      const { folder } = this.#opened();
      // Other hands may have changed it.
      await this.#read(folder);
      try {
        return await work(this.#opened());
      } finally {
        await this.#read(folder);
      }
    });
  }

  async #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const before = this.#last;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#last = promise;
    await before;
    try {
      return await work();
    } finally {
      resolve();
      this.#notify();
    }
  }

  async #read(folder: string): Promise<void> {
    const reading = await this.#reader.read(folder);
    this.#open = { folder, reading };
    this.#jury.judge(
      reading.packages.map((read) => ({ read, fingerprint: reading.fingerprints.get(read.directory) ?? "" })),
    );
  }

  #opened(): Open {
    if (this.#open === undefined)
      throw new SetupError("DIKAST_NOTHING_MADE", "no contest is being made: make a new one, or open a folder");
    return this.#open;
  }

  #packageOf(id: string): ProblemPackage {
    const read = this.#opened().reading.packages.find(({ directory }) => path.basename(directory) === id);
    if (read === undefined)
      throw new SetupError(
        "DIKAST_MAKING_PROBLEM",
        `the package "${id.slice(0, 100)}" is not there, or cannot be read`,
      );
    return read;
  }

  #uploadNamed(id: string): Upload {
    if (this.#upload?.id !== id) throw new SetupError("DIKAST_UPLOAD", "these files were given up; add them again");
    return this.#upload;
  }

  async #forget(upload: Upload): Promise<void> {
    if (this.#upload === upload) this.#upload = undefined;
    await upload.remove();
  }

  #notify(): void {
    this.#telling ??= setTimeout(() => {
      this.#telling = undefined;
      for (const listener of this.#listeners) listener();
    }, NOTIFY_INTERVAL_MS);
  }
}

function idsOf({ text, packages, contest }: Reading): readonly string[] {
  const named = namedProblems(text)?.map(({ id }) => id);
  return named ?? contest?.problems.map(({ id }) => id) ?? packages.map(({ directory }) => path.basename(directory));
}
