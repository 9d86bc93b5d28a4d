/** Writes a backup's frames to a folder, as they were saved. Only a name that the drive cannot hold changes. */
import { type FileHandle, mkdir, open } from "node:fs/promises";
import type { StoreWrite } from "../../../protocol/model/index.ts";
import { openStore, type Store } from "../../node/store/index.ts";
import { type About, about, checkedFrames, FRAME, jsonGuard, parsed } from "./format.ts";
import { Places, type Renamed } from "./places.ts";

const BATCH_BYTES = 4 * 1024 * 1024;
const BATCH_RECORDS = 10_000;
/** Backups that 0.5.0 made in a container have these. */
const SKIPPED = /^(?:\.cache|lost\+found)\//;
/** These are parsed as soon as the backup is restored. */
const STATE_FILE =
  /^(?:contests\/[^/]+\/)?(?:(?:membership|made|classes|contest|schedule|resume)\.json(?:\.spare)?|store[^/]*\/PROGRESS)$/i;

export interface Unpacked extends About {
  readonly renamed: readonly Renamed[];
}

/** @throws ApiError, or errors of the disk */
export async function unpack(source: AsyncIterable<Buffer>, folder: string, platform?: string): Promise<Unpacked> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const places = new Places(folder, platform);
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
    if (type === FRAME.file && !SKIPPED.test(name))
      handle = await places.create(name, async (place) => await open(place, "wx", 0o600));
    if (type !== FRAME.store) return;
    store = await places.create(name, async (place) => {
      await mkdir(place);
      return await openStore(place);
    });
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
  } finally {
    await close();
  }
  return { ...(first as About), renamed: places.renamed };
}
