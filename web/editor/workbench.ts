/** The draft for one problem: its language, its files and the open file. */
import { computed, type Signal, signal } from "@preact/signals";
import { LANGUAGES, type Language } from "../../protocol/model/language.ts";
import { read, write } from "../state/settings.ts";
import {
  type DraftId,
  draftOf,
  keepVersion,
  LAST_LANGUAGE,
  saveDraft,
  submittedDraft,
  onDraftOfOtherTab,
  templateOf,
  type Version,
  versionsOf,
} from "./drafts.ts";
import { isSame, languageOf, type SourceFile } from "./files.ts";
import type { Progress } from "./unsubmitted.ts";

/** A browser crash loses at most this much typing. */
const SAVE_DELAY_MS = 250;

/** What the organizers suggest to someone who has not begun. */
interface Beginning {
  readonly starters?: Readonly<Partial<Record<Language, string>>> | undefined;
  readonly language?: Language | null | undefined;
  readonly isClass?: boolean | undefined;
  /** The program only makes the answer files, and is not submitted itself. */
  readonly isOutputOnly?: boolean;
}

export class Workbench {
  readonly contest: string;
  readonly problem: string;
  readonly allowed: readonly Language[];
  readonly language: Signal<Language>;
  readonly files: Signal<readonly SourceFile[]>;
  readonly current = signal(0);
  /** Incremented when the text changes other than by typing, so that the editor reloads it. */
  readonly revision = signal(0);
  readonly isSaved = signal(true);
  /** Undo histories are keyed by file index. This is incremented when the indexes change. */
  generation = 0;
  /** Views subscribe to this instead of `files`, which changes with every keystroke. */
  readonly names = computed(() => this.files.value.map(({ name }) => name).join("/"));
  readonly versions: Signal<readonly Version[]>;
  /** The files that were last submitted, as far as this editor knows. */
  readonly #submitted = signal<readonly SourceFile[] | undefined>(undefined);
  readonly isSubmitted = computed(() => isSame(this.files.value, this.#submitted.value ?? []));
  readonly #beginning: Beginning;
  readonly #unsubscribe: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(contest: string, problem: string, allowed: readonly Language[], beginning: Beginning = {}) {
    this.#beginning = beginning;
    this.versions = versionsOf(contest, problem);
    this.contest = contest;
    this.problem = problem;
    this.allowed = allowed;
    this.language = signal(this.#firstLanguage());
    this.files = signal(draftOf(this.#draftId(), this.#template()));
    this.#submitted.value = submittedDraft(this.#draftId());
    const endStorage = onDraftOfOtherTab(
      () => this.#draftId(),
      (files) => this.#load(files),
    );
    const save = (): void => this.save();
    addEventListener("pagehide", save);
    document.addEventListener("visibilitychange", save);
    this.#unsubscribe = () => {
      endStorage();
      removeEventListener("pagehide", save);
      document.removeEventListener("visibilitychange", save);
    };
  }

  /** Saves the draft. The workbench must not be used afterwards. */
  close(): void {
    this.save();
    this.#unsubscribe();
  }

  get open(): SourceFile {
    const files = this.files.value;
    return files[Math.min(this.current.value, files.length - 1)] as SourceFile;
  }

  choose(language: Language): void {
    if (language === this.language.peek()) return;
    this.save();
    this.language.value = language;
    write(LAST_LANGUAGE, language);
    write(this.#languageKey(), language);
    this.current.value = 0;
    this.#load(draftOf(this.#draftId(), this.#template()));
  }

  /** Updates the text of the open file. */
  type(text: string): void {
    const { name } = this.open;
    this.files.value = this.files.peek().map((file) => (file.name === name ? { name, text } : file));
    this.#saveSoon();
  }

  /**
   * Adds files from disk. A file replaces the one with the same name, and a single file replaces a single-file draft.
   * Returns the name of a draft that was replaced that way.
   */
  take(taken: readonly SourceFile[]): string | null {
    const names = taken.map(({ name }) => name);
    const language = languageOf(names, this.allowed);
    if (language !== undefined && this.allowed.includes(language)) this.choose(language);
    const before = this.files.peek();
    const [only, ...others] = before;
    const [first, ...more] = taken;
    if (only === undefined || first === undefined) return null;
    this.#keepVersion(taken);
    if (others.length === 0 && (more.length === 0 || isSame(before, this.#template()))) {
      this.#change(taken);
      this.current.value = 0;
      return only.text === this.#template()[0]?.text ? null : only.name;
    }
    const added = taken.filter(({ name }) => !before.some((file) => file.name === name));
    this.#change([...before.map((file) => taken.find(({ name }) => name === file.name) ?? file), ...added]);
    this.current.value = this.files.peek().findIndex(({ name }) => name === first.name);
    return null;
  }

  add(name: string): void {
    this.#change([...this.files.peek(), { name, text: "" }]);
    this.current.value = this.files.peek().length - 1;
  }

  /** The first file is the main one. */
  makeMain(name: string): void {
    this.generation += 1;
    const files = this.files.peek();
    this.current.value = 0;
    this.#change([...files.filter((file) => file.name === name), ...files.filter((file) => file.name !== name)]);
  }

  rename(from: string, to: string): void {
    this.#change(this.files.peek().map((file) => (file.name === from ? { ...file, name: to } : file)));
  }

  remove(name: string): void {
    const rest = this.files.peek().filter((file) => file.name !== name);
    if (rest.length === 0) return;
    this.#keepVersion(rest);
    this.generation += 1;
    this.current.value = 0;
    this.#change(rest);
  }

  reset(): void {
    this.replace(this.#template());
  }

  /** Replaces the whole draft. Returns true if there was work in it, which is now an earlier version. */
  replace(files: readonly SourceFile[]): boolean {
    const isKept = this.#keepVersion(files);
    this.current.value = 0;
    this.#change(files);
    return isKept;
  }

  #keepVersion(next: readonly SourceFile[]): boolean {
    const now = this.files.peek();
    if (isSame(now, next) || isSame(now, this.#template())) return false;
    keepVersion(this.#draftId(), now);
    return true;
  }

  #template(): readonly SourceFile[] {
    const language = this.language.peek();
    return templateOf(language, this.#beginning.isClass).map(({ name, text }) => ({
      name,
      text: this.#beginning.starters?.[language] ?? text,
    }));
  }

  save(): void {
    if (this.#timer === undefined) return;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    // The draft must open again even if the suggested language changes.
    write(this.#languageKey(), this.language.peek());
    this.isSaved.value = saveDraft(this.#draftId(), this.files.peek(), this.#progress());
  }

  /** The reply can take long, so the draft may have changed, or this editor may be closed. */
  noteSubmitted(language: Language, files: readonly SourceFile[]): void {
    if (language === this.language.peek()) this.#submitted.value = files;
    this.save();
    const id = { ...this.#draftId(), language };
    if (isSame(files, draftOf(id, []))) saveDraft(id, files, "submitted");
  }

  #progress(): Progress | undefined {
    if (this.isSubmitted.peek()) return "submitted";
    const files = this.files.peek();
    const isUntouched = isSame(files, this.#template()) || files.every(({ text }) => text.trim() === "");
    return isUntouched || this.#beginning.isOutputOnly === true ? undefined : "unsubmitted";
  }

  #load(files: readonly SourceFile[]): void {
    this.#submitted.value = submittedDraft(this.#draftId());
    this.#replace(files);
  }

  #change(files: readonly SourceFile[]): void {
    this.#replace(files);
    this.#saveSoon();
  }

  #replace(files: readonly SourceFile[]): void {
    if (isSame(files, this.files.peek())) return;
    this.files.value = files;
    this.revision.value += 1;
  }

  #saveSoon(): void {
    this.#timer ??= setTimeout(() => this.save(), SAVE_DELAY_MS);
  }

  #draftId(): DraftId {
    return { contest: this.contest, problem: this.problem, language: this.language.peek() };
  }

  #languageKey(): string {
    return `dikast/language/${this.contest}/${this.problem}`;
  }

  /** Prefers the language last used for this problem, then the one last used anywhere, then the organizers'. */
  #firstLanguage(): Language {
    const { starters = {}, language } = this.#beginning;
    const last = read(LAST_LANGUAGE) ?? "";
    const usual = [last, language ?? "", "cpp", "python3", ...LANGUAGES];
    const withStarter = usual.filter((each) => Object.hasOwn(starters, each));
    const wanted = [read(this.#languageKey()), ...withStarter, ...usual];
    const found = wanted.find((each) => this.allowed.includes(each as Language));
    return (found as Language | undefined) ?? this.allowed[0] ?? "cpp";
  }
}
