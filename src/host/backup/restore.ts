/** Brings a backup into an empty data directory. */
import { createReadStream, existsSync } from "node:fs";
import { type FileHandle, mkdir, mkdtemp, open, readdir, rm } from "node:fs/promises";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { DRAFTS_FILE } from "../../setup/drafts/index.ts";
import { ApiError } from "../../api/client/index.ts";
import { move, writeAtomic } from "../../files/index.ts";
import { contestsIn, type KnownContest, saveMembership } from "../../node/config/index.ts";
import { openStore, type Store } from "../../node/store/index.ts";
import { READ_ONLY_FILE } from "../restored.ts";
import { type About, damaged, decrypted, FORMAT, FRAME, framesIn, type Header, keyFrom } from "./format.ts";

const HEADER_BYTES_MAX = 256;
const BATCH_BYTES = 4 * 1024 * 1024;
/** If the new machine has its own settings already, it keeps them. */
const SETTINGS_FILES: ReadonlySet<string> = new Set(["preferences.json", "preferences.json.spare", "dikast.yaml"]);

/** `passphrase` is called only if the backup has one. Returns the contests. @throws ApiError, or errors of the disk */
export async function restoreBackup(
  file: string,
  root: string,
  passphrase: () => Promise<string>,
): Promise<readonly KnownContest[]> {
  const { salt, start, usedAt, isUsed } = await headerOf(file);
  if (contestsIn(root).length > 0 || existsSync(path.join(root, "key"))) throw notEmpty(root, "a key or contests");
  const key = salt === null ? undefined : await keyFrom(await passphrase(), salt);
  await mkdir(root, { recursive: true, mode: 0o700 });
  const work = await mkdtemp(path.join(root, ".restoring-"));
  try {
    const about = await unpackFrom(file, start, key, work);
    await adjust(work, root, { ...about, isMove: about.isMove && !isUsed });
    const isKept = (name: string): boolean => SETTINGS_FILES.has(name) && existsSync(path.join(root, name));
    const names = (await readdir(work)).filter((name) => !isKept(name));
    const taken = names.find((name) => existsSync(path.join(root, name)));
    if (taken !== undefined) throw notEmpty(root, taken);
    // Nothing runs without the key, so it comes last.
    for (const name of names.toSorted((a, b) => Number(a === "key") - Number(b === "key")))
      await move(path.join(work, name), path.join(root, name));
    // A file on a read-only disk cannot be marked.
    if (about.isMove && usedAt !== undefined) await markUsed(file, usedAt).catch(() => undefined);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
  return contestsIn(root);
}

/** Writes a backup's contents to a folder exactly as they were saved. @throws ApiError, or errors of the disk */
export async function unpackBackup(file: string, folder: string, passphrase: () => Promise<string>): Promise<void> {
  const { salt, start } = await headerOf(file);
  await unpackFrom(file, start, salt === null ? undefined : await keyFrom(await passphrase(), salt), folder);
}

async function unpackFrom(file: string, start: number, key: Buffer | undefined, folder: string): Promise<About> {
  return await pipeline(
    createReadStream(file, { start }),
    (source: AsyncIterable<Buffer>) => (key === undefined ? source : decrypted(source, key)),
    createGunzip(),
    async (source: AsyncIterable<Buffer>) => await unpack(source, folder),
  ).catch((error: unknown) => {
    throw String((error as NodeJS.ErrnoException).code).startsWith("Z_") ? damaged() : error;
  });
}

async function markUsed(file: string, at: number): Promise<void> {
  await using handle = await open(file, "r+");
  await handle.write("1", at);
}

function notEmpty(root: string, what: string): ApiError {
  return new ApiError("DIKAST_BACKUP", `${root} already has ${what}; restore into an empty directory with --data-dir`);
}

interface ReadHeader {
  readonly salt: string | null;
  /** The offset of the data. */
  readonly start: number;
  readonly isUsed: boolean;
  /** The offset of the digit that says so. */
  readonly usedAt: number | undefined;
}

async function headerOf(file: string): Promise<ReadHeader> {
  const bytes = await buffer(createReadStream(file, { end: HEADER_BYTES_MAX })).catch((cause: unknown) => {
    throw new ApiError("DIKAST_NOT_FOUND", `${file} cannot be read`, { cause });
  });
  const [line = ""] = bytes.toString("latin1").split("\n");
  let header: Partial<Header> | null = null;
  try {
    header = JSON.parse(line) as Partial<Header> | null;
  } catch {
    // It is reported below.
  }
  if (header?.format !== FORMAT) throw new ApiError("DIKAST_BACKUP", "this file is not a backup of dikast");
  if (header.version !== 1) throw new ApiError("DIKAST_BACKUP", "this backup needs a newer version of dikast");
  const salt = typeof header.salt === "string" ? header.salt : null;
  return { salt, start: line.length + 1, isUsed: header.used === 1, usedAt: /(?<="used":)0/.exec(line)?.index };
}

/** A name in a backup cannot lead out of the folder. */
async function placeOf(folder: string, name: Buffer): Promise<string> {
  const target = path.join(folder, ...name.toString().split("/"));
  if (!target.startsWith(folder + path.sep)) throw damaged();
  await mkdir(path.dirname(target), { recursive: true, mode: 0o700 });
  return target;
}

async function unpack(source: AsyncIterable<Buffer>, folder: string): Promise<About> {
  let about: About | undefined;
  let handle: FileHandle | undefined;
  let store: Store | undefined;
  let [key, batch, batchBytes, isComplete] = ["", [] as { key: string; value: Uint8Array }[], 0, false];
  const flush = async (): Promise<void> => {
    if (batch.length > 0) await store?.write(batch);
    [batch, batchBytes] = [[], 0];
  };
  const close = async (): Promise<void> => {
    await Promise.all([store?.close(), handle?.close()]);
    [store, handle] = [undefined, undefined];
  };
  try {
    for await (const { type, bytes } of framesIn(source)) {
      if (type === FRAME.file || type === FRAME.store || type === FRAME.end) {
        await Promise.all([flush(), handle?.sync()]);
        await close();
      }
      isComplete = type === FRAME.end;
      if (type === FRAME.about) about = JSON.parse(bytes.toString()) as About;
      else if (type === FRAME.file) handle = await open(await placeOf(folder, bytes), "wx", 0o600);
      else if (type === FRAME.store) store = await openStore(await placeOf(folder, bytes));
      else if (type === FRAME.data && handle !== undefined) await handle.writeFile(bytes);
      else if (type === FRAME.key) key = bytes.toString();
      else if (type === FRAME.value && store !== undefined) {
        batch.push({ key, value: new Uint8Array(bytes) });
        batchBytes += bytes.length;
        if (batchBytes > BATCH_BYTES) await flush();
      } else if (!isComplete) throw damaged();
    }
  } finally {
    await close();
  }
  if (!isComplete || about === undefined) throw damaged();
  return about;
}

/** Marks the contests that must not sign, and points the paths of contest folders at the new data directory. */
async function adjust(work: string, root: string, about: About): Promise<void> {
  const moved = (file: string): string => {
    const name = about.outside?.[file];
    if (name !== undefined) return path.join(root, ...name.split("/"));
    const rest = file.slice(about.root.length);
    return file.startsWith(about.root) && /^[\\/]/.test(rest) ? path.join(root, ...rest.split(/[\\/]/)) : file;
  };
  for (const known of contestsIn(work)) {
    if (!about.isMove)
      await writeAtomic(path.join(known.directory, READ_ONLY_FILE), "This contest was restored from a backup.\n");
    if (known.source != null) await saveMembership(known.directory, { ...known, source: moved(known.source) });
  }
  const drafts = DRAFTS_FILE.read(work) ?? [];
  if (drafts.length > 0) await DRAFTS_FILE.write(work, drafts.map(moved));
}
