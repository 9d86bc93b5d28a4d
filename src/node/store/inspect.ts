/**
 * Checks a store's files without changing them. LevelDB cannot be asked to: as Node's binding opens it, it skips bad
 * records in a log and then deletes the log, and it never verifies a table's checksums.
 */
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { ifMissing } from "../../../system/files/index.ts";
import { type Condition, parsed, type Write } from "./leveldb/cursor.ts";
import { readLogFile, type Version, versionOf, writesIn } from "./leveldb/log-file.ts";
import { readTableFile, writesInBlock } from "./leveldb/table-file.ts";
import { PROGRESS_FILE } from "./progress.ts";

export interface StoreFault {
  readonly file: string;
  /** Continues a sentence that begins with the file's name. */
  readonly problem: string;
  readonly isLossy: boolean;
}

export interface Inspection {
  readonly faults: readonly StoreFault[];
  /** The number of the last write. */
  readonly sequence: number;
}

const nameOf = (number: number, extension: string): string => `${String(number).padStart(6, "0")}.${extension}`;
const missing = (file: string, isLossy: boolean): StoreFault => ({ file, problem: "is missing", isLossy });

function faultsOf(file: string, condition: Condition): readonly StoreFault[] {
  if (condition === "intact") return [];
  const isLossy = condition === "lossy";
  return [{ file, problem: isLossy ? "has unreadable records" : "is damaged", isLossy }];
}

/** A bad sector makes the file count as empty, which is then reported as damage. */
async function bytesOf(directory: string, name: string): Promise<Buffer> {
  return await readFile(path.join(directory, name)).catch((error: NodeJS.ErrnoException) =>
    error.code === "EIO" ? Buffer.alloc(0) : ifMissing(Buffer.alloc(0))(error),
  );
}

/** `onWrite` gets every write that can still be read, in no particular order. */
export async function inspectStore(directory: string, onWrite?: (write: Write) => void): Promise<Inspection> {
  const names = (await readdir(directory).catch(ifMissing<string[]>([]))).sort();
  const numbered = (extension: string): readonly number[] =>
    names.map((name) => Number.parseInt(name, 10)).filter((number, at) => names[at] === nameOf(number, extension));
  const [logs, tables] = [numbered("log"), numbered("ldb")];
  const noted = PROGRESS_FILE.read(directory)?.sequence;
  if (logs.length + tables.length === 0 && noted === undefined && !names.includes("CURRENT"))
    return { faults: [], sequence: 0 };
  const faults: StoreFault[] = [];
  let version = await currentVersion(directory, names, faults);
  if (version !== undefined && (wasReplaced([version.log], logs) || wasReplaced([...version.tables], tables))) {
    faults.push({ file: "MANIFEST", problem: "has lost its end", isLossy: false });
    version = undefined;
  } else if (version !== undefined && version.log > 0 && !logs.includes(version.log))
    faults.push(missing(nameOf(version.log, "log"), noted === undefined || noted > version.sequence));
  let sequence = version?.sequence ?? 0;
  const take = (write: Write): void => {
    sequence = Math.max(sequence, write.sequence);
    onWrite?.(write);
  };
  // A table that is not listed was being written when the process ended.
  for (const number of version?.tables ?? tables) {
    const name = nameOf(number, "ldb");
    const { blocks, condition } = readTableFile(await bytesOf(directory, name));
    faults.push(...(tables.includes(number) ? faultsOf(name, condition) : [missing(name, true)]));
    if (onWrite !== undefined || version === undefined)
      for (const block of blocks) parsed(() => writesInBlock(block))?.forEach(take);
  }
  for (const number of logs.filter((log) => log >= (version?.log ?? 0))) {
    const name = nameOf(number, "log");
    const { records, condition } = readLogFile(await bytesOf(directory, name));
    let hasGap = false;
    for (const write of records.flatMap((record) => parsed(() => writesIn(record)) ?? [])) {
      hasGap ||= write.sequence > sequence + 1;
      take(write);
    }
    faults.push(...faultsOf(name, hasGap ? "lossy" : condition));
  }
  if (sequence < (noted ?? 0) && !faults.some(({ isLossy }) => isLossy))
    faults.push({ file: nameOf(logs.at(-1) ?? 0, "log"), problem: "has lost its end", isLossy: true });
  return { faults, sequence };
}

/** If a listed file is gone and a later one is not listed, it is the list that is out of date. */
function wasReplaced(listed: readonly number[], present: readonly number[]): boolean {
  const gone = listed.find((number) => number > 0 && !present.includes(number));
  return gone !== undefined && present.some((number) => number > gone && !listed.includes(number));
}

/** CURRENT names the MANIFEST, which lists the files. Neither holds any data. */
async function currentVersion(
  directory: string,
  names: readonly string[],
  faults: StoreFault[],
): Promise<Version | undefined> {
  const name = /^(MANIFEST-\d+)\n$/.exec((await bytesOf(directory, "CURRENT")).toString())?.[1];
  if (name === undefined || !names.includes(name)) {
    const file = name === undefined || names.some((each) => each.startsWith("MANIFEST-")) ? "CURRENT" : name;
    faults.push(...(names.includes(file) ? faultsOf(file, "corrected") : [missing(file, false)]));
    return undefined;
  }
  const { records, condition } = readLogFile(await bytesOf(directory, name));
  const version = condition === "lossy" ? undefined : parsed(() => versionOf(records));
  if (version === undefined || condition !== "intact") faults.push(...faultsOf(name, "corrected"));
  return version;
}

/** The latest readable value of each key. */
export async function salvageStore(
  directory: string,
): Promise<Inspection & { readonly records: Map<string, Uint8Array> }> {
  const latest = new Map<string, Write>();
  const inspection = await inspectStore(directory, (write) => {
    if (write.sequence > (latest.get(write.key)?.sequence ?? -1)) latest.set(write.key, write);
  });
  const records = new Map<string, Uint8Array>();
  for (const { key, value } of latest.values()) if (value !== undefined) records.set(key, new Uint8Array(value));
  return { ...inspection, records };
}
