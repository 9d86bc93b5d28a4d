/**
 * The archive of a contest: one file without padding, so that an audit can check every part of it. The first line is
 * followed by records, each with a type (1 byte), the length of its payload (4 bytes, big-endian) and the payload:
 *
 * | type | how many | payload |
 * |---|---|---|
 * | 10 judge | 1, first; not in version 1 | the build of dikast and the parts of the manifest's judge profile |
 * | 1 manifest | 1 | the organizer's signed message |
 * | 2 seats | 0 or 1 | transfers of authority |
 * | 3 member list | 1 | the certificate |
 * | 4 keys | 0 or 1 | the signed message with the keys of the sealed bundles |
 * | 5 log | any | committed blocks with their acknowledgements, in order, none twice |
 * | 6 source | any | signed submissions in order of receipt, or the 32-byte id of one that the archive lacks |
 * | 7 bundle | any | a bundle's index; in the order of the manifest, the open one before the sealed one |
 * | 8 chunk | after each bundle | its chunks, in order |
 * | 11 material | any | a file of a reference solution or an editorial; not signed |
 * | 9 end | 1, last | SHA-256 of everything before this record |
 *
 * Equal stores give equal archives. A node that never ran with the contest's judge profile cannot name its parts and
 * writes version 1. So a release can read the archive of a contest that it started, even if the nodes were upgraded.
 */
import { createHash } from "node:crypto";
import { LOG_RANGE_BYTES_MAX, MESSAGE_BYTES_MAX, SUBMISSION_BYTES_MAX } from "../../protocol/model/index.ts";
import { JUDGE_RECORD_BYTES_MAX } from "../../protocol/model/judge-profile.ts";

export const ARCHIVE_LINE = "dikast contest archive, version 1\n";
const ARCHIVE_LINE_2 = "dikast contest archive, version 2\n";

export const RECORD = {
  manifest: 1,
  seats: 2,
  roster: 3,
  keys: 4,
  log: 5,
  source: 6,
  bundle: 7,
  chunk: 8,
  end: 9,
  judge: 10,
  material: 11,
} as const;
export type RecordName = keyof typeof RECORD;
const NAMES = new Map<number, RecordName>(Object.entries(RECORD).map(([name, type]) => [type, name as RecordName]));

const HEAD_BYTES = 5;
const MIB = 1024 * 1024;
export const MATERIAL_BYTES_MAX = 16 * MIB;
/** The largest payload of each type. */
const BYTES_MAX: Readonly<Record<RecordName, number>> = {
  manifest: MIB,
  seats: MIB,
  roster: MESSAGE_BYTES_MAX + MIB,
  keys: MIB,
  log: LOG_RANGE_BYTES_MAX + MESSAGE_BYTES_MAX,
  source: SUBMISSION_BYTES_MAX + 1024,
  bundle: MIB,
  chunk: MIB,
  end: 32,
  judge: JUDGE_RECORD_BYTES_MAX,
  material: MATERIAL_BYTES_MAX,
};

export interface ArchiveRecord {
  readonly name: RecordName;
  readonly payload: Uint8Array;
  /** Position of the record's first byte in the file. */
  readonly offset: number;
}

/** The file is damaged or is not an archive. `offset` says where. */
export class ArchiveError extends Error {
  override readonly name = "ArchiveError";
  readonly code: `DIKAST_ARCHIVE_${string}`;
  readonly offset: number;
  constructor(code: `DIKAST_ARCHIVE_${string}`, message: string, offset: number, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
    this.offset = offset;
  }
}

/** The bytes of an archive. The end record is added automatically. */
export async function* writeArchive(
  records: AsyncIterable<Pick<ArchiveRecord, "name" | "payload">>,
): AsyncGenerator<Uint8Array> {
  const hash = createHash("sha256");
  let isBegun = false;
  const begin = (line: string): Uint8Array => {
    isBegun = true;
    hash.update(line);
    return new TextEncoder().encode(line);
  };
  for await (const { name, payload } of records) {
    if (!isBegun) yield begin(name === "judge" ? ARCHIVE_LINE_2 : ARCHIVE_LINE);
    const head = headOf(name, payload.length);
    hash.update(head).update(payload);
    yield head;
    yield payload;
  }
  if (!isBegun) yield begin(ARCHIVE_LINE);
  yield headOf("end", 32);
  yield new Uint8Array(hash.digest());
}

function headOf(name: RecordName, length: number): Uint8Array {
  const head = new Uint8Array(HEAD_BYTES);
  head[0] = RECORD[name];
  new DataView(head.buffer).setUint32(1, length);
  return head;
}

/**
 * The records in order. The end record is checked and left out.
 * @throws ArchiveError if the bytes are not an archive, are truncated, continue after the end, or fail its checksum.
 */
export async function* readArchive(source: AsyncIterable<Uint8Array>): AsyncGenerator<ArchiveRecord> {
  const bytes = new ByteReader(source);
  const hash = createHash("sha256");
  const line = new TextDecoder().decode(await bytes.take(ARCHIVE_LINE.length));
  if (line !== ARCHIVE_LINE && line !== ARCHIVE_LINE_2) {
    const reason = /^dikast contest archive, version \d/.test(line)
      ? "a newer version of dikast wrote this archive; upgrade to read it"
      : "this file is not a contest archive";
    throw new ArchiveError("DIKAST_ARCHIVE_FORMAT", reason, 0);
  }
  hash.update(line);
  for (;;) {
    const { offset } = bytes;
    const head = await bytes.take(HEAD_BYTES);
    if (head === undefined) throw truncated(offset);
    const name = NAMES.get(head[0] ?? 0);
    const length = new DataView(head.buffer, head.byteOffset).getUint32(1);
    const isJudgeDue = line === ARCHIVE_LINE_2 && offset === line.length;
    if (name === undefined || length > BYTES_MAX[name] || (name === "judge") !== isJudgeDue) {
      throw new ArchiveError("DIKAST_ARCHIVE_DAMAGED", `there is no valid record at byte ${offset}`, offset);
    }
    const payload = await bytes.take(length);
    if (payload === undefined) throw truncated(offset);
    if (name === "end") {
      if (length !== 32 || !hash.digest().equals(payload)) {
        throw new ArchiveError(
          "DIKAST_ARCHIVE_HASH",
          "the archive's checksum does not match: the file was changed",
          offset,
        );
      }
      if ((await bytes.take(1)) !== undefined) {
        throw new ArchiveError("DIKAST_ARCHIVE_DAMAGED", "there is data after the end of the archive", bytes.offset);
      }
      return;
    }
    hash.update(head).update(payload);
    yield { name, payload, offset };
  }
}

function truncated(offset: number): ArchiveError {
  return new ArchiveError(
    "DIKAST_ARCHIVE_CUT",
    `the archive ends in the middle of a record, at byte ${offset}`,
    offset,
  );
}

/** Reads exact numbers of bytes from a stream. */
class ByteReader {
  readonly #source: AsyncIterator<Uint8Array>;
  #rest: Uint8Array = new Uint8Array();
  offset = 0;

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#source = source[Symbol.asyncIterator]();
  }

  /** Undefined if the stream ends first. */
  async take(length: number): Promise<Uint8Array | undefined> {
    if (this.#rest.length < length) await this.#fill(length);
    if (this.#rest.length < length) return undefined;
    const taken = this.#rest.subarray(0, length);
    this.#rest = this.#rest.subarray(length);
    this.offset += length;
    // Copies the bytes, so that they do not keep the whole read buffer alive.
    return taken.slice();
  }

  async #fill(length: number): Promise<void> {
    const parts = [this.#rest];
    let have = this.#rest.length;
    while (have < length) {
      const { done, value } = await this.#source.next();
      if (done === true) break;
      parts.push(value);
      have += value.length;
    }
    const joined = new Uint8Array(have);
    let at = 0;
    for (const part of parts) {
      joined.set(part, at);
      at += part.length;
    }
    this.#rest = joined;
  }
}
