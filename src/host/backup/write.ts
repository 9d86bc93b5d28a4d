/** Writes a data directory to one file: keys, contests, their folders, rosters and drafts, but no caches or logs. */
import { randomBytes } from "node:crypto";
import { createWriteStream, existsSync } from "node:fs";
import { open, readdir, realpath, rm, stat } from "node:fs/promises";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import { FINDINGS_FILE } from "../../node/runtime/index.ts";
import { ApiError } from "../../api/client/index.ts";
import { ifMissing, replaceFile, writeAtomic } from "../../files/index.ts";
import { readForgotten } from "../../model/forgotten.ts";
import { STORED } from "../../model/index.ts";
import { contestsIn } from "../../node/config/index.ts";
import { KEY_END, lockDirectory, MACHINE, openStore, type Store } from "../../node/store/index.ts";
import { keyOf } from "../key.ts";
import { isRestored, READ_ONLY_FILE } from "../restored.ts";
import { type About, encrypted, FORMAT, FRAME, frame, type Header, keyFrom } from "./format.ts";
import { outsideOf } from "./outside.ts";

export interface BackupRequest {
  readonly file: string;
  readonly passphrase: string | null;
  /** Makes the contests read-only here, so that they can continue where the backup is restored. */
  readonly isMove?: boolean;
  /** Fails if a contest has lost data, because the backup that this one replaces may still have it. */
  readonly needsIntact?: boolean;
}

export interface BackupResult {
  readonly file: string;
  readonly contests: number;
  readonly bytes: number;
  /** The contests' folders that could not be included, because they no longer exist. */
  readonly missing: readonly string[];
}

/** The contests that this process has open. Their stores are read in place. */
export interface OpenContests {
  readonly runs: readonly {
    readonly directory: string;
    readonly store: Store | undefined;
    readonly end: (reason: unknown) => void;
    readonly ended: Promise<unknown>;
    readonly isEnding: boolean;
  }[];
}

/** In the data directory and in a contest's folder, these are caches, or belong to this machine or process. */
const LEFT_OUT =
  /^(?:backup-(?:folder|state)\.json.*|store(?:\.partial|\.rebuilt)?|damaged|damage\.json.*|problems|log|downloads|languages|process|for-guests|contest-source|page\.json|dikast-page-.*|lock(?:\..*)?|.*\.sock|.*\.dikast-backup)$/;
/** In a contest folder, these are no part of the contest. */
const NOT_OF_CONTEST = /^(?:\.git|node_modules|.*\.dikast-backup)$/;

/** @throws ApiError, LockError if another process runs one of the contests, or errors of the disk */
export async function writeBackup(
  root: string,
  request: BackupRequest,
  running: OpenContests = { runs: [] },
): Promise<BackupResult> {
  const { file, passphrase, isMove = false } = request;
  const folders = contestsIn(root).map(({ directory }) => directory);
  if (folders.length === 0 && !["key", "made.json", "classes.json"].some((name) => existsSync(path.join(root, name))))
    throw new ApiError("DIKAST_NO_CONTEST", `there is nothing to back up in ${root}`);
  if (folders.length > 0) await keyOf(root);
  // They are marked first, so that a crash never leaves two copies that may sign.
  const marks = isMove
    ? folders.filter((each) => !isRestored(each)).map((each) => path.join(each, READ_ONLY_FILE))
    : [];
  const { names: outside, missing } = await outsideOf(root);
  const partial = `${file}.${randomBytes(4).toString("hex")}.partial`;
  try {
    for (const mark of marks) await writeAtomic(mark, `This contest was moved away with ${file}.\n`);
    for (const run of isMove ? running.runs : []) {
      run.end("moved");
      await run.ended.catch(() => undefined);
    }
    const header: Header = {
      format: FORMAT,
      version: 1,
      used: 0,
      salt: passphrase === null ? null : randomBytes(16).toString("hex"),
    };
    const key = passphrase === null ? undefined : await keyFrom(passphrase, header.salt ?? "");
    const [skipped, places] = [new Set([root, file, partial, ...marks]), new Set([root, ...folders])];
    const isLeftOut = (each: string): boolean =>
      skipped.has(each) || (places.has(path.dirname(each)) ? LEFT_OUT : NOT_OF_CONTEST).test(path.basename(each));
    await pipeline(
      async function* () {
        yield frame(FRAME.about, JSON.stringify({ root, isMove, outside } satisfies About));
        // The stores come first, so that every bundle that they name is there when the files are read.
        for (const folder of folders) yield* recordsOf(root, folder, running, request.needsIntact === true);
        yield* filesAt(root, "", isLeftOut);
        for (const [folder, name] of Object.entries(outside)) yield* filesAt(folder, name, isLeftOut);
        yield frame(FRAME.end);
      },
      createGzip({ level: 1, chunkSize: 256 * 1024 }),
      async function* (packed: AsyncIterable<Buffer>) {
        yield `${JSON.stringify(header)}\n`;
        yield* key === undefined ? packed : encrypted(packed, key);
      },
      createWriteStream(partial, { mode: 0o600, flush: true }),
    );
    await replaceFile(partial, file);
  } catch (error) {
    for (const each of [partial, ...marks]) await rm(each, { force: true });
    throw error;
  }
  return { file, contests: folders.length, bytes: (await stat(file)).size, missing };
}

function nameOf(root: string, file: string): string {
  return path.relative(root, file).split(path.sep).join("/");
}

async function* recordsOf(
  root: string,
  folder: string,
  running: OpenContests,
  needsIntact: boolean,
): AsyncGenerator<Buffer> {
  // One read sees the store at one moment, even while its contest runs.
  const everything = { from: "", to: KEY_END };
  let records = await running.runs.find(({ directory }) => directory === folder)?.store?.read(everything);
  if (records === undefined) {
    const lock = await lockDirectory(folder);
    try {
      const store = await openStore(path.join(folder, "store"));
      try {
        records = await store.read(everything);
      } finally {
        await store.close();
      }
    } finally {
      await lock.release();
    }
  }
  const mark = needsIntact ? records.find(({ key }) => key === MACHINE + STORED.forgotten) : undefined;
  const lacksBundle = needsIntact && FINDINGS_FILE.read(folder)?.some(({ outcome }) => outcome === "fetching") === true;
  if (lacksBundle || (mark !== undefined && !readForgotten(mark.value).isAccepted))
    throw new ApiError("DIKAST_BACKUP", `the contest in ${folder} has lost data; see \`dikast repair\``);
  yield frame(FRAME.store, nameOf(root, path.join(folder, "store")));
  for (const { key, value } of records) yield Buffer.concat([frame(FRAME.key, key), frame(FRAME.value, value)]);
}

/** Follows links, except those that lead back to a folder in `above`. */
async function* filesAt(
  file: string,
  name: string,
  isLeftOut: (file: string) => boolean,
  above: readonly string[] = [],
): AsyncGenerator<Buffer> {
  const found = await stat(file).catch(ifGone);
  if (found?.isDirectory() === true) {
    const real = await realpath(file).catch(ifGone);
    if (real === undefined || above.includes(real)) return;
    for (const entry of (await readdir(file).catch(ifGone)) ?? []) {
      const inner = path.join(file, entry);
      if (!isLeftOut(inner)) yield* filesAt(inner, path.posix.join(name, entry), isLeftOut, [...above, real]);
    }
  }
  const handle = found?.isFile() === true ? await open(file).catch(ifGone) : undefined;
  if (handle === undefined) return;
  yield frame(FRAME.file, name);
  for await (const chunk of handle.createReadStream()) yield frame(FRAME.data, chunk as Buffer);
}

/** A running contest has temporary files that come and go. */
const ifGone = ifMissing(undefined);
