/**
 * Drafts are stored in the browser per contest, problem and language. If the storage is full, drafts of other contests
 * are deleted, oldest first.
 */
import { isLanguage, type Language } from "../../src/model/language.ts";
import { personalTemplates } from "../state/editor-settings.ts";
import { read, write } from "../state/settings.ts";
import type { SourceFile } from "./files.ts";
import { TEMPLATES } from "./templates.ts";

const PREFIX = "dikast/draft/";

interface StoredDraft {
  readonly at: number;
  readonly files: readonly SourceFile[];
}

export interface DraftId {
  readonly contest: string;
  readonly problem: string;
  readonly language: Language;
}

function keyOf({ contest, problem, language }: DraftId): string {
  return `${PREFIX}${contest}/${problem}/${language}`;
}

export function templateOf(language: Language): readonly SourceFile[] {
  const { name, text } = TEMPLATES[language];
  return [{ name, text: personalTemplates.peek()[language] ?? text }];
}

export const LAST_LANGUAGE = "dikast/last-language";

export function lastLanguage(): Language | undefined {
  const language = read(LAST_LANGUAGE) ?? "";
  return isLanguage(language) ? language : undefined;
}

/** Returns the template if there is no draft. */
export function draftOf(id: DraftId): readonly SourceFile[] {
  return parse(read(keyOf(id)))?.files ?? templateOf(id.language);
}

/** Returns false if the storage is full even without the drafts of other contests. */
export function saveDraft(id: DraftId, files: readonly SourceFile[]): boolean {
  const key = keyOf(id);
  const text = JSON.stringify({ at: Date.now(), files } satisfies StoredDraft);
  if (write(key, text)) return true;
  for (const old of otherDrafts(id.contest)) {
    write(old, null);
    if (write(key, text)) return true;
  }
  return false;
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

function otherDrafts(contest: string): readonly string[] {
  const keys = Object.keys(localStorage).filter(
    (key) => key.startsWith(PREFIX) && !key.startsWith(`${PREFIX}${contest}/`),
  );
  const agedKeys = keys.map((key) => ({ key, at: parse(read(key))?.at ?? 0 }));
  return agedKeys.sort((a, b) => a.at - b.at).map(({ key }) => key);
}

function isFile(file: unknown): file is SourceFile {
  return typeof (file as SourceFile | null)?.name === "string" && typeof (file as SourceFile).text === "string";
}

/** Returns undefined for invalid data. */
function parse(text: string | null): StoredDraft | undefined {
  if (text === null) return undefined;
  try {
    const { at, files } = JSON.parse(text) as { readonly at?: unknown; readonly files?: unknown };
    if (typeof at !== "number" || !Array.isArray(files) || files.length === 0) return undefined;
    return files.every(isFile) ? { at, files } : undefined;
  } catch {
    return undefined;
  }
}
