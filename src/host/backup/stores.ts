/** Reads a contest's store for a backup. LevelDB never opens it here, because that creates a store that is missing. */
import path from "node:path";
import { delay } from "../../../system/clock/index.ts";
import { ApiError } from "../../api/client/index.ts";
import { readForgotten } from "../../../protocol/model/forgotten.ts";
import { STORED } from "../../../protocol/model/index.ts";
import { inspectStore, KEY_END, MACHINE, salvageStore, type Store } from "../../node/store/index.ts";
import { filesAt, framesOfFiles, sizesAndTimes } from "./files.ts";
import { FRAME, frame } from "./format.ts";
import { codeOf, type Failures } from "./unreadable.ts";

const ATTEMPTS = 10;
const PAUSE_MS = 100;

interface ReadStore {
  readonly damage: string | undefined;
  readonly frames: AsyncIterable<Buffer> | Iterable<Buffer>;
}

const REFUSALS: ReadonlySet<string> = new Set(["EACCES", "EPERM", "EBUSY"]);

/** `open` returns the store if this process has it open. @throws ApiError if its files keep changing */
export async function readStore(
  folder: string,
  name: string,
  open: () => Store | undefined,
  mustExist: boolean,
  failures: Failures,
): Promise<ReadStore> {
  try {
    return await readAccessibleStore(folder, name, open, mustExist, failures);
  } catch (error) {
    // One contest's store must not hold up the others.
    if (!REFUSALS.has(codeOf(error))) throw error;
    return { damage: `its store cannot be read: ${codeOf(error)}`, frames: [] };
  }
}

async function readAccessibleStore(
  folder: string,
  name: string,
  open: () => Store | undefined,
  mustExist: boolean,
  failures: Failures,
): Promise<ReadStore> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
    // LevelDB does not verify what it reads. One read sees the store at one moment, even while its contest runs.
    if (open() !== undefined && (await inspectStore(folder)).faults.length === 0) {
      const records = await open()?.read({ from: "", to: KEY_END });
      if (records !== undefined) return fromRecords(name, new Map(records.map(({ key, value }) => [key, value])));
    }
    const files = await filesAt(folder, name);
    const { records, faults } = await salvageStore(folder);
    if (sizesAndTimes(files) !== sizesAndTimes(await filesAt(folder, name))) {
      await delay(PAUSE_MS);
      continue;
    }
    // A damaged store is copied as its files, so that a restored machine notices the damage too.
    const [fault] = faults;
    if (fault !== undefined)
      return { damage: `store/${fault.file} ${fault.problem}`, frames: framesOfFiles(files, failures) };
    if (files.some(({ file }) => path.basename(file) === "CURRENT")) return fromRecords(name, records);
    return { damage: mustExist ? "its store is missing" : undefined, frames: [] };
  }
  throw new ApiError("DIKAST_LOCKED", `${folder} kept changing while it was read; try again`);
}

function fromRecords(name: string, records: ReadonlyMap<string, Uint8Array>): ReadStore {
  const forgotten = records.get(MACHINE + STORED.forgotten);
  const isRepairing = forgotten !== undefined && !readForgotten(forgotten).isAccepted;
  return { damage: isRepairing ? "its repair is not finished" : undefined, frames: framesOfRecords(name, records) };
}

function* framesOfRecords(name: string, records: ReadonlyMap<string, Uint8Array>): Generator<Buffer> {
  yield frame(FRAME.store, name);
  for (const key of Array.from(records.keys(), (each) => Buffer.from(each)).sort((a, b) => a.compare(b))) {
    yield frame(FRAME.key, key);
    yield frame(FRAME.value, records.get(key.toString()));
  }
}
