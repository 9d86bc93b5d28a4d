/** Drafts are stored in the browser for each contest, problem and language. */
import type { Signal } from "@preact/signals";
import { isLanguage, type Language } from "../../protocol/model/language.ts";
import { personalTemplates } from "../state/editor-settings.ts";
import { read, requestPersistence, stored, write } from "../state/settings.ts";
import { isSame, type SourceFile } from "./files.ts";
import { TEMPLATES } from "./templates.ts";
import type { Progress } from "./unsubmitted.ts";
import { status } from "../state/contest.ts";

const PREFIX = "dikast/draft/";

interface StoredDraft {
  readonly at: number;
  readonly files: readonly SourceFile[];
  readonly progress?: Progress | undefined;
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
  return parse(read(keyOf(id)))?.files ?? initial;
}

/** The draft's files, if they have been submitted as they are. */
export function submittedDraft(id: DraftId): readonly SourceFile[] | undefined {
  const draft = parse(read(keyOf(id)));
  return draft?.progress === "submitted" ? draft.files : undefined;
}

/** Returns false if the storage is full. Another contest's drafts are never deleted to make room. */
export function saveDraft(id: DraftId, files: readonly SourceFile[], progress?: Progress): boolean {
  requestPersistence();
  return write(keyOf(id), JSON.stringify({ at: Date.now(), files, progress } satisfies StoredDraft));
}

export function onDraftOfOtherTab(id: () => DraftId, listener: (files: readonly SourceFile[]) => void): () => void {
  const onStorage = (event: StorageEvent): void => {
    if (event.key !== keyOf(id())) return;
    const draft = parse(event.newValue);
    if (draft !== undefined) listener(draft.files);
  };
  addEventListener("storage", onStorage);
  return () => removeEventListener("storage", onStorage);
}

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

/** Does nothing unless `key` and `text` are those of a draft. */
export function keepStoredVersion(key: string, text: string): void {
  const [contest = "", problem = "", language = ""] = key.slice(PREFIX.length).split("/");
  const files = parse(text)?.files;
  if (!key.startsWith(PREFIX) || files === undefined || !isLanguage(language)) return;
  const id = { contest, problem, language };
  if (!isSame(files, draftOf(id))) keepVersion(id, files);
}

function isFile(file: unknown): file is SourceFile {
  return typeof (file as SourceFile | null)?.name === "string" && typeof (file as SourceFile).text === "string";
}

/** Returns undefined for invalid data. */
function parse(text: string | null): StoredDraft | undefined {
  if (text === null) return undefined;
  try {
    const { at, files, progress } = JSON.parse(text) as Partial<StoredDraft>;
    if (typeof at !== "number" || !Array.isArray(files) || files.length === 0) return undefined;
    return files.every(isFile) ? { at, files, progress } : undefined;
  } catch {
    return undefined;
  }
}
