/**
 * Keeps the registry in `people.jsonl` and its spare copy. It holds generated passwords, and verifiers of the others.
 *
 * A process reads the file once, and then only what others have added. It is no LevelDB, which only one process can
 * open: commands edit it themselves while dikast is not running, and several may run at once.
 */
import { closeSync, openSync, readSync, statSync } from "node:fs";
import { appendFile, mkdir } from "node:fs/promises";
import path from "node:path";
import Mutex from "p-mutex";
import { attempt, ifMissing, SPARE, writeAtomic } from "../../../system/files/index.ts";
import { processWide } from "../../../system/platform/index.ts";
import { PEOPLE_FILE } from "../../node/config/index.ts";
import {
  amended,
  isErased,
  isPerson,
  needsVerifier,
  prepareVerifiers,
  withVerifier,
  withVerifiers,
} from "../../node/roster/index.ts";
import { lockSoon } from "../../node/store/index.ts";
import { damagedError, EARLIER_FILE, Journaled } from "./journal.ts";
import { everyoneIn, type LastChange, type Registry } from "./records.ts";

const LOCK_FOLDER = "lock.classes";
const LOCK_WAIT_MS = 10_000;
/** The first line's checksum, which tells one journal from the next. */
const HEAD_BYTES = 96;
/** Once the edits are this much longer than the first line, the journal starts again. */
const SLACK_BYTES = 100_000;

interface Loaded {
  readonly journal: Journaled;
  head: string;
  /** How the files looked when they were read. */
  stamp: string;
  /** The next edit must write both copies again: one is damaged or behind, or `classes.json` has yet to go. */
  needsRewrite: boolean;
  /** 0.11.0 and earlier stored passwords as they were imported. */
  hasPlainPasswords: boolean;
  isWriting: boolean;
}

/** By data directory. */
const loaded = new Map<string, Loaded>();
/** The open contests of this process, each with its data directory. */
const followers = processWide(() => new Map<() => Promise<void>, string>());
const editLock = new Mutex();

const copiesIn = (root: string): readonly [string, string] => [
  path.join(root, PEOPLE_FILE),
  path.join(root, PEOPLE_FILE + SPARE),
];

const sizeOf = (file: string): number | undefined => statSync(file, { throwIfNoEntry: false })?.size;

function stampOf(root: string): string {
  const files = [...copiesIn(root), path.join(root, EARLIER_FILE.name)];
  const stats = files.map((file) => statSync(file, { throwIfNoEntry: false }));
  return stats.map((each) => [each?.ino, each?.size, each?.mtimeMs]).join();
}

/** Undefined if the file is missing. A bad sector ends it, like any other damage. */
function bytesIn(file: string, from = 0, length = (sizeOf(file) ?? 0) - from): Buffer | undefined {
  const handle = attempt(() => openSync(file, "r"), ifMissing(undefined));
  if (handle === undefined) return undefined;
  try {
    const buffer = Buffer.allocUnsafe(Math.max(0, length));
    return buffer.subarray(0, readSync(handle, buffer, 0, buffer.length, from));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EIO") throw error;
    return Buffer.alloc(0);
  } finally {
    closeSync(handle);
  }
}

function journalIn(file: string, content = bytesIn(file)): Journaled | undefined {
  return content && new Journaled().read(content, file);
}

/** Undefined if there is no such file. */
export function isIntactJournal(file: string): boolean | undefined {
  const journal = journalIn(file);
  return journal && !journal.isDamaged;
}

function load(root: string): Loaded {
  const [stamp, [file, spare]] = [stampOf(root), copiesIn(root)];
  const [content, spareContent] = [bytesIn(file), bytesIn(spare)];
  const own = journalIn(file, content);
  const isMirrored = content !== undefined && spareContent?.equals(content) === true;
  const intact = [own, isMirrored ? undefined : journalIn(spare, spareContent)].filter(
    (each) => each?.isDamaged === false,
  );
  if (own !== undefined && intact.length === 0) throw damagedError(file);
  const journal = intact.sort((a, b) => (b?.sequence ?? 0) - (a?.sequence ?? 0))[0] ?? new Journaled();
  const hasEarlier = journal.readEarlier(root);
  return {
    journal,
    head: journal === own && !hasEarlier ? (content?.toString("latin1", 0, HEAD_BYTES) ?? "") : "",
    stamp,
    needsRewrite: hasEarlier || !isMirrored,
    hasPlainPasswords: everyoneIn(journal.registry).some(({ password }) => needsVerifier(password)),
    isWriting: false,
  };
}

/** Reads what another process has added. Returns false if the file has changed in any other way. */
function catchUp(root: string, known: Loaded): boolean {
  const [stamp, [file]] = [stampOf(root), copiesIn(root)];
  if (known.isWriting || stamp === known.stamp) return true;
  const { journal, head } = known;
  if ((sizeOf(file) ?? 0) <= journal.bytes || bytesIn(file, 0, HEAD_BYTES)?.toString("latin1") !== head) return false;
  known.stamp = stamp;
  return !journal.read(bytesIn(file, journal.bytes) ?? Buffer.alloc(0), file).isDamaged;
}

function current(root: string): Loaded {
  const key = path.resolve(root);
  const known = loaded.get(key);
  if (known !== undefined && catchUp(root, known)) return known;
  loaded.delete(key);
  const fresh = load(root);
  loaded.set(key, fresh);
  return fresh;
}

/** The whole process shares the result, and later edits show in it. Only `saveEdit` may change it. @throws TeamError */
export function readRegistry(root: string): Registry {
  return current(root).journal.registry;
}

/** The caller's own copy, to try an edit on. @throws TeamError */
export function draftRegistry(root: string): Registry {
  return load(root).journal.registry;
}

/** Saves what `work` changes, unless it throws. Plain passwords become verifiers, unless `keepsPasswords` is set. */
export async function saveEdit<T>(
  root: string,
  work: (registry: Registry) => T,
  { keepsPasswords = false } = {},
): Promise<T> {
  if (!keepsPasswords && hasPlainPasswords(root)) await prepareVerifiers(everyoneIn(readRegistry(root)));
  return await withRegistryLocked(root, async () => {
    const known = current(root);
    const { journal } = known;
    let done: T;
    try {
      done = work(journal.registry);
      if (!keepsPasswords) replacePlainPasswords(known);
    } catch (error) {
      if (journal.isChanged) loaded.delete(path.resolve(root));
      throw error;
    }
    if (journal.isChanged || (known.needsRewrite && journal.sequence > 0)) await write(root, known);
    return done;
  });
}

export async function withRegistryLocked<T>(root: string, work: () => Promise<T>): Promise<T> {
  return await editLock.withLock(async () => {
    await mkdir(path.join(root, LOCK_FOLDER), { recursive: true, mode: 0o700 });
    const lock = await lockSoon(path.join(root, LOCK_FOLDER), LOCK_WAIT_MS);
    try {
      return await work();
    } finally {
      await lock.release();
    }
  });
}

export function hasPlainPasswords(root: string): boolean {
  return current(root).hasPlainPasswords;
}

function replacePlainPasswords(known: Loaded): void {
  const { journal } = known;
  const { registry } = journal;
  for (const id of known.hasPlainPasswords ? [...registry.people.keys()] : journal.changedPeople) {
    const [person, version] = [registry.people.get(id), registry.people.versionOf(id)];
    if (!isPerson(person) || version === undefined || !needsVerifier(person.password)) continue;
    const isEdited = version.history.edits.some(({ fields }) => fields?.includes("login"));
    if (isEdited) registry.people.set(id, withVerifier(person));
    else registry.people.load(id, amended(version, withVerifier(person)));
  }
  if (known.hasPlainPasswords || journal.isLastChangeNew) registry.lastChange = withVerifiers(registry.lastChange);
  known.needsRewrite ||= known.hasPlainPasswords;
  known.hasPlainPasswords = false;
}

async function write(root: string, known: Loaded): Promise<void> {
  const { journal } = known;
  const { registry, bytes, firstBytes, changedPeople } = journal;
  const changed = changedPeople.map((id) => registry.people.get(id));
  known.hasPlainPasswords ||= changed.some((entry) => isPerson(entry) && needsVerifier(entry.password));
  if (journal.hasRemovals) registry.lastChange = withoutErased(registry);
  const isTorn = copiesIn(root).some((file) => sizeOf(file) !== bytes);
  // Earlier lines still have what has just been removed.
  const isFirst = known.needsRewrite || journal.hasRemovals || isTorn || bytes > 2 * firstBytes + SLACK_BYTES;

  const line = journal.takeLine(isFirst);
  known.isWriting = true;
  try {
    for (const file of copiesIn(root))
      await (isFirst ? writeAtomic(file, line, { mode: 0o600 }) : appendFile(file, line, { flush: true }));
    if (isFirst) EARLIER_FILE.remove(root);
  } catch (error) {
    loaded.delete(path.resolve(root));
    throw error;
  }
  if (isFirst) known.head = line.slice(0, HEAD_BYTES);
  Object.assign(known, { stamp: stampOf(root), needsRewrite: false, isWriting: false });
}

/** The record of the last change must not keep the name of someone who was erased, or bring them back. */
function withoutErased({ lastChange, people }: Registry): LastChange | undefined {
  const others = lastChange?.people.filter(({ after }) => !isErased(people.get(after.id))) ?? [];
  const isAffected = lastChange?.people.some(
    ({ after }) => "mergedInto" in after && isErased(people.get(after.mergedInto ?? "")),
  );
  if (lastChange === undefined || isAffected === true) return undefined;
  const { deleted } = lastChange;
  // A restored contest brings back the people of a deleted class, who can then be erased.
  const kept = deleted && { ...deleted, people: deleted.people.filter(({ id }) => !isErased(people.get(id))) };
  return { ...lastChange, people: others, ...(kept && { deleted: kept }) };
}

/** Call this when a contest gets data from a copy, which may be older than someone's erasure. */
export async function markForErasing(root: string, contest: string): Promise<void> {
  const { people, erasing } = readRegistry(root);
  if (!erasing.has(contest) && [...people.values()].some(isErased))
    await saveEdit(root, (latest) => latest.erasing.add(contest));
}

/** Also waits until the open contests have the change. The others take it over when they are opened. */
export async function editRegistry<T>(root: string, work: (registry: Registry) => T): Promise<T> {
  const result = await saveEdit(root, work);
  await notifyFollowers(root);
  return result;
}

export async function notifyFollowers(root: string): Promise<void> {
  await Promise.all([...followers()].flatMap(([follow, own]) => (own === path.resolve(root) ? [follow()] : [])));
}

/** `follow` must not reject. Returns a function that stops following. */
export function followRegistry(root: string, follow: () => Promise<void>): () => void {
  const all = followers().set(follow, path.resolve(root));
  return () => void all.delete(follow);
}
