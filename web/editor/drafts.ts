/** Drafts are stored in the browser for each contest, problem and language. */
import { type Signal, signal } from "@preact/signals";
import { isLanguage, type Language } from "../../protocol/model/language.ts";
import { personalTemplates } from "../state/editor-settings.ts";
import { read, requestPersistence, stored, write } from "../state/settings.ts";
import { isSame, type SourceFile } from "./files.ts";
import { TEMPLATES } from "./templates.ts";
import type { Progress } from "./unsubmitted.ts";
import { status } from "../state/contest.ts";
import { expectError } from "../../system/errors/index.ts";

const PREFIX = "dikast/draft/";

interface StoredDraft {
  readonly at: number;
  readonly files: readonly SourceFile[];
  readonly progress?: Progress | undefined;
  /** It is empty or a template. Drafts of 0.8.0 and earlier do not say. */
  readonly isUntouched?: boolean | undefined;
}

export interface DraftId {
  readonly contest: string;
  readonly problem: string;
  readonly language: Language;
}

function keyOf({ contest, problem, language }: DraftId): string {
  return `${PREFIX}${contest}/${problem}/${language}`;
}

/** A pupil's first Python program needs no function around it. */
export function templateOf(language: Language, isClass = false): readonly SourceFile[] {
  const { name, text } = TEMPLATES[language];
  // A personal template follows its owner from one contest to the next, and could carry answers into an exam.
  const personal = status.peek()?.isExam === true ? undefined : personalTemplates.peek()[language];
  return [{ name, text: personal ?? (isClass && language === "python3" ? "" : text) }];
}

export const LAST_LANGUAGE = "dikast/last-language";

export function lastLanguage(): Language | undefined {
  const language = read(LAST_LANGUAGE) ?? "";
  return isLanguage(language) ? language : undefined;
}

/** Returns `initial` if there is no draft. */
export function draftOf(id: DraftId, initial = templateOf(id.language)): readonly SourceFile[] {
  const draft = parse(read(keyOf(id)));
  // The template may have changed since, and the old one would then pass for work.
  const isTemplate = draft?.isUntouched === true && draft.files.length === 1 && draft.files[0]?.text.trim() !== "";
  if (isTemplate) return initial.map((file) => ({ ...file, name: draft.files[0]?.name ?? file.name }));
  return draft?.files ?? initial;
}

/** The draft's files, if they have been submitted as they are. */
export function submittedDraft(id: DraftId): readonly SourceFile[] | undefined {
  const draft = parse(read(keyOf(id)));
  return draft?.progress === "submitted" ? draft.files : undefined;
}

let savedAt = 0;

/** Returns false if the storage is full. Another contest's drafts are never deleted to make room. */
export function saveDraft(id: DraftId, draft: Omit<StoredDraft, "at">): boolean {
  requestPersistence();
  // A change of language saves several drafts at once, and their times must tell which is the current one.
  savedAt = Math.max(Date.now(), savedAt + 1);
  return write(keyOf(id), JSON.stringify({ at: savedAt, ...draft } satisfies StoredDraft));
}

/** `CONTEST/PROBLEM` if the key is that of a draft or of a problem's language. */
export function problemOfKey(key: string): string | undefined {
  return /^dikast\/(?:draft|language)\/([^/]+\/[^/]+)/.exec(key)?.[1];
}

/** Those of this tab, in case the storage is full. */
export const touchedProblems = new Set<string>();

/** Notes that someone used this problem's editor in this browser. The note stays here until they sign out. */
export function markTouched({ contest, problem }: DraftId): void {
  touchedProblems.add(`${contest}/${problem}`);
  write(`dikast/touched/${contest}/${problem}`, "true");
}

/** Other devices' drafts that wait to be offered, with their storage keys. Each synchronization brings them all. */
export const heldBack = signal<readonly (readonly [key: string, text: string])[]>([]);

export interface Version extends StoredDraft {
  readonly language: Language;
}

/** For each problem. The oldest one is dropped. */
export const VERSIONS_MAX = 10;

/** The drafts of a problem that something else has replaced, newest first. */
export function versionsOf(contest: string, problem: string): Signal<readonly Version[]> {
  const isVersion = (each: Version): boolean => isLanguage(each?.language) && parse(JSON.stringify(each)) !== undefined;
  return stored(`versions/${contest}/${problem}`, [], (value) => Array.isArray(value) && value.every(isVersion));
}

export function keepVersion({ contest, problem, language }: DraftId, files: readonly SourceFile[]): void {
  if (isSame(files, templateOf(language)) || files.every(({ text }) => text.trim() === "")) return;
  const versions = versionsOf(contest, problem);
  const others = versions.peek().filter((each) => each.language !== language || !isSame(each.files, files));
  versions.value = [{ at: Date.now(), language, files }, ...others].slice(0, VERSIONS_MAX);
}

/** Undefined unless `key` and `text` are those of a draft. */
export function storedDraftOf(key: string, text: string): (StoredDraft & { readonly id: DraftId }) | undefined {
  const [contest = "", problem = "", language = ""] = key.slice(PREFIX.length).split("/");
  const draft = key.startsWith(PREFIX) ? parse(text) : undefined;
  return draft !== undefined && isLanguage(language) ? { ...draft, id: { contest, problem, language } } : undefined;
}

/** Does nothing unless `key` and `text` are those of a draft with work in it. */
export function keepStoredVersion(key: string, text: string): void {
  const draft = storedDraftOf(key, text);
  if (draft === undefined || draft.isUntouched === true) return;
  if (!isSame(draft.files, draftOf(draft.id))) keepVersion(draft.id, draft.files);
}

function isFile(file: unknown): file is SourceFile {
  return typeof (file as SourceFile | null)?.name === "string" && typeof (file as SourceFile).text === "string";
}

/** Returns undefined for invalid data. */
function parse(text: string | null): StoredDraft | undefined {
  if (text === null) return undefined;
  try {
    const { at, files, progress, isUntouched } = JSON.parse(text) as Partial<StoredDraft>;
    if (typeof at !== "number" || !Array.isArray(files) || files.length === 0) return undefined;
    return files.every(isFile) ? { at, files, progress, isUntouched } : undefined;
  } catch (error) {
    expectError(error, "SyntaxError", "TypeError");
    return undefined;
  }
}
