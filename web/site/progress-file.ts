/** A visitor's progress in one contest as a file: submissions, the virtual participation, drafts and custom tests. */
import * as v from "valibot";
import { VERDICTS } from "../../protocol/model/index.ts";
import { SUBMISSION_LANGUAGES } from "../../protocol/model/language-table.ts";
import { isKeptFor, PREFERENCES } from "../../protocol/model/page-storage.ts";
import { keepStoredVersion } from "../editor/drafts.ts";
import { read, write } from "../state/settings.ts";
import { siteTexts } from "../texts/en/site.ts";
import type { BrowserStore } from "./store.ts";
import { jsonIn } from "../../protocol/model/decoding.ts";

/** Thousands of submissions with the results of all their tests. */
const FILE_BYTES_MAX = 100 * 1024 * 1024;
const SUBMISSIONS_MAX = 10_000;
const VIRTUAL = "virtual.json";

const instant = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(8e15));
const verdict = v.picklist(VERDICTS);
const result = v.looseObject({
  verdict,
  at: instant,
  scoreMicros: v.number(),
  groupScoresMicros: v.optional(v.array(v.number())),
  compileLog: v.string(),
  digest: v.string(),
  tests: v.array(v.looseObject({ id: v.string(), verdict, cost: v.number(), memoryBytes: v.number() })),
});
const submission = v.object({
  id: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
  problem: v.string(),
  language: v.picklist(SUBMISSION_LANGUAGES),
  at: instant,
  result: v.nullable(result),
  files: v.array(v.object({ filename: v.string(), source: v.pipe(v.string(), v.regex(/^[A-Za-z0-9+/]*={0,2}$/)) })),
});
const progress = v.object({
  type: v.literal("dikast-progress"),
  version: v.literal(1),
  contest: v.string(),
  submissions: v.pipe(v.array(submission), v.maxLength(SUBMISSIONS_MAX)),
  virtual: v.nullable(v.object({ name: v.string(), startsAt: instant, endedAt: v.nullable(instant) })),
  drafts: v.record(v.string(), v.string()),
});

function belongsTo(contest: string, key: string): boolean {
  return isKeptFor(contest, key) && !PREFERENCES.includes(key);
}

export async function exportProgress(contest: string, store: BrowserStore): Promise<string> {
  const stored = new Map<string, unknown>();
  for (const name of await store.names()) stored.set(name, JSON.parse(await store.read(name)));
  const virtual = stored.get(VIRTUAL) ?? null;
  stored.delete(VIRTUAL);
  const keys = Object.keys(localStorage).filter((key) => belongsTo(contest, key));
  const drafts = Object.fromEntries(keys.map((key) => [key, read(key)]));
  return JSON.stringify({
    type: "dikast-progress",
    version: 1,
    contest,
    submissions: [...stored.values()],
    virtual,
    drafts,
  });
}

/** Adds to what this browser has, and replaces nothing of it. @throws an error that the visitor can read */
export async function importProgress(contest: string, store: BrowserStore, file: Blob): Promise<void> {
  const parsed = v.safeParse(progress, file.size > FILE_BYTES_MAX ? undefined : jsonIn(await file.text()));
  if (!parsed.success) throw new Error(siteTexts().notProgress);
  const { submissions, virtual, drafts } = parsed.output;
  if (parsed.output.contest !== contest) throw new Error(siteTexts().otherContest);
  const known = new Set(await store.names());
  for (const each of submissions)
    if (!known.has(`${each.id}.json`)) await store.write(`${each.id}.json`, JSON.stringify(each));
  if (virtual !== null && !known.has(VIRTUAL)) await store.write(VIRTUAL, JSON.stringify(virtual));
  for (const [key, text] of Object.entries(drafts)) {
    if (!belongsTo(contest, key)) continue;
    // A draft that differs from this browser's becomes one of its earlier versions.
    if (read(key) !== null) keepStoredVersion(key, text);
    else if (!write(key, text)) throw new Error(siteTexts().notStored);
  }
}
