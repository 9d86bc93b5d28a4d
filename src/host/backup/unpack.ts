/** Writes a backup's frames to a folder, exactly as they were saved. */
import { type FileHandle, mkdir, open } from "node:fs/promises";
import path from "node:path";
import { ApiError } from "../../api/client/index.ts";
import type { StoreWrite } from "../../../protocol/model/index.ts";
import { openStore, type Store } from "../../node/store/index.ts";
import { type About, about, checkedFrames, damaged, FRAME, jsonGuard, parsed } from "./format.ts";

const BATCH_BYTES = 4 * 1024 * 1024;
const BATCH_RECORDS = 10_000;
const FOLDER_DEPTH_MAX = 100;
/** Backups that 0.5.0 made in a container have these. */
const SKIPPED = /^(?:\.cache|lost\+found)\//;
/** These are parsed as soon as the backup is restored. */
const STATE_FILE =
  /^(?:contests\/[^/]+\/)?(?:membership|made|classes|contest|schedule|resume)\.json(?:\.spare)?$|\/PROGRESS$/i;
/** The backup names a file twice, or as a folder too. */
const NAME_CLASHES: ReadonlySet<unknown> = new Set(["EEXIST", "EISDIR", "ENOTDIR", "ENAMETOOLONG"]);

/** A name in a backup cannot lead out of the folder. */
async function placeOf(folder: string, name: string): Promise<string> {
  const steps = name.split("/");
  if (steps.length > FOLDER_DEPTH_MAX || steps.some((step) => /^\.{0,2}$/.test(step)) || name.includes("\0"))
    throw damaged();
  const target = path.join(folder, ...steps);
  if (!target.startsWith(folder + path.sep)) throw damaged();
  await mkdir(path.dirname(target), { recursive: true, mode: 0o700 });
  return target;
}

/** @throws ApiError, or errors of the disk */
export async function unpack(source: AsyncIterable<Buffer>, folder: string): Promise<About> {
  let first: About | undefined;
  let handle: FileHandle | undefined;
  let guard: ((bytes: Buffer) => void) | undefined;
  let store: Store | undefined;
  let name = "";
  let key = "";
  let batch: StoreWrite[] = [];
  let batchBytes = 0;
  const flush = async (): Promise<void> => {
    if (batch.length > 0) await store?.write(batch);
    batch = [];
    batchBytes = 0;
  };
  const close = async (): Promise<void> => {
    await Promise.all([store?.close(), handle?.close()]);
    store = undefined;
    handle = undefined;
  };
  const begin = async (type: number): Promise<void> => {
    await Promise.all([flush(), handle?.sync()]);
    await close();
    guard = STATE_FILE.test(name) ? jsonGuard() : undefined;
    if (type === FRAME.file && !SKIPPED.test(name)) handle = await open(await placeOf(folder, name), "wx", 0o600);
    if (type !== FRAME.store) return;
    const place = await placeOf(folder, name);
    await mkdir(place);
    store = await openStore(place);
  };
  try {
    for await (const { type, bytes } of checkedFrames(source)) {
      if (type === FRAME.about) first = parsed(about, bytes);
      else if (type === FRAME.key) key = bytes.toString();
      else if (type === FRAME.data) {
        guard?.(bytes);
        await handle?.writeFile(bytes);
      } else if (type === FRAME.value) {
        batch.push({ key, value: new Uint8Array(bytes) });
        batchBytes += bytes.length;
        if (batchBytes > BATCH_BYTES || batch.length > BATCH_RECORDS) await flush();
      } else {
        name = bytes.toString();
        await begin(type);
      }
    }
  } catch (error) {
    if (!NAME_CLASHES.has((error as NodeJS.ErrnoException).code)) throw error;
    throw new ApiError(
      "DIKAST_BACKUP",
      `the name ${JSON.stringify(name.slice(-100))} in this backup is too long or used twice; nothing was restored`,
    );
  } finally {
    await close();
  }
  return first as About;
}
