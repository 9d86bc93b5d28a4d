/** Reads the first line of a backup, and reads and writes the frames of an ordinary backup (format version 1). */
import { randomBytes } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { pipeline } from "node:stream";
import { buffer } from "node:stream/consumers";
import { pipeline as runPipeline } from "node:stream/promises";
import { createGunzip, createGzip } from "node:zlib";
import { ApiError } from "../../api/client/index.ts";
import { jsonIn } from "../../../protocol/model/decoding.ts";
import { isBackupKey } from "../../node/identity/index.ts";
import {
  checkOf,
  damaged,
  DATA_BYTES,
  decrypted,
  encrypted,
  fileKeyOf,
  FORMAT,
  type Header,
  wrongPassphrase,
} from "./format.ts";

const HEADER_BYTES_MAX = 256;

/** Supplies a backup's key or passphrase. It is called only if the backup is encrypted. */
export type Passphrase = (header: Header) => Promise<string>;

export interface ReadHeader extends Header {
  /** The offset of the data. */
  readonly start: number;
  /** The offset of the digit of `used`, while that is 0. */
  readonly usedAt: number | undefined;
}

/** @throws ApiError */
export async function headerOf(file: string): Promise<ReadHeader> {
  const bytes = await buffer(createReadStream(file, { end: HEADER_BYTES_MAX })).catch((cause: unknown) => {
    throw new ApiError("DIKAST_NOT_FOUND", `${file} cannot be read`, { cause });
  });
  const [line = ""] = bytes.toString("latin1").split("\n");
  const header = jsonIn(line) as Header | null | undefined;
  if (header?.format !== FORMAT) throw new ApiError("DIKAST_BACKUP", "this file is not a backup of dikast");
  if (![1, 2].includes(header.version))
    throw new ApiError("DIKAST_BACKUP", "this backup needs a newer version of dikast");
  const salt = typeof header.salt === "string" ? header.salt : null;
  return { ...header, salt, start: line.length + 1, usedAt: /(?<="used":)0/.exec(line)?.index };
}

/** The header's fields for a new file with this secret, and that file's own key. */
export async function newEncryption(
  secret: string,
): Promise<{ readonly fields: Pick<Header, "salt" | "usesKey" | "check">; readonly key: Buffer }> {
  const salt = randomBytes(16).toString("hex");
  const usesKey = isBackupKey(secret);
  const key = await fileKeyOf(secret, salt, usesKey);
  return { fields: { salt, ...(usesKey && { usesKey }), check: checkOf(key) }, key };
}

export async function opens({ salt, usesKey, check }: Header, secret: string): Promise<boolean> {
  return checkOf(await fileKeyOf(secret, salt ?? "", usesKey)) === check;
}

/** Undefined if the file is not encrypted. @throws ApiError */
export async function keyOfFile(header: Header, passphrase: Passphrase): Promise<Buffer | undefined> {
  if (header.salt === null) return undefined;
  const key = await fileKeyOf(await passphrase(header), header.salt, header.usesKey);
  const hasCheck = header.version === 2 || header.check !== undefined;
  if (hasCheck && checkOf(key) !== header.check) throw wrongPassphrase(header);
  return key;
}

/** The bytes of the frames in a file of version 1. @throws ApiError */
export async function* streamOf(file: string, header: ReadHeader, passphrase: Passphrase): AsyncGenerator<Buffer> {
  const key = await keyOfFile(header, passphrase);
  const source = createReadStream(file, { start: header.start });
  try {
    // An error of any stage ends the last one, and so is thrown here.
    yield* pipeline(
      key === undefined ? source : decrypted(source, key),
      createGunzip({ chunkSize: DATA_BYTES }),
      () => {},
    );
  } catch (error) {
    const code = String((error as NodeJS.ErrnoException).code);
    throw code.startsWith("Z_") || (code === "DIKAST_PASSPHRASE" && header.check !== undefined) ? damaged() : error;
  } finally {
    // Windows cannot rename a file that is still open.
    if (!source.closed) await new Promise<void>((resolve) => source.destroy().once("close", resolve));
  }
}

export async function writeFrames(
  file: string,
  frames: AsyncIterable<Buffer>,
  secret: string,
  more: Pick<Header, "generation"> = {},
): Promise<void> {
  await runPipeline(
    inLargePieces(frames),
    createGzip({ level: 1, chunkSize: DATA_BYTES }),
    await encryptingWith(secret, more),
    createWriteStream(file, { mode: 0o600, flush: true }),
  );
}

/** Each piece goes to the compressor's thread and back, which costs more than compressing a store's record does. */
async function* inLargePieces(frames: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const waiting: Buffer[] = [];
  let bytes = 0;
  for await (const each of frames) {
    waiting.push(each);
    bytes += each.length;
    if (bytes < DATA_BYTES) continue;
    yield Buffer.concat(waiting.splice(0));
    bytes = 0;
  }
  yield Buffer.concat(waiting);
}

/** `file` is an unencrypted file of version 1. Its bytes are copied as they are, even if they are damaged. */
export async function writeEncryptedCopy(
  file: string,
  { start, used = 0, generation }: ReadHeader,
  copy: string,
  secret: string,
): Promise<void> {
  const encrypt = await encryptingWith(secret, { used, ...(generation !== undefined && { generation }) });
  await runPipeline(createReadStream(file, { start }), encrypt, createWriteStream(copy, { mode: 0o600, flush: true }));
}

async function encryptingWith(
  secret: string,
  more: Pick<Header, "generation" | "used">,
): Promise<(packed: AsyncIterable<Buffer>) => AsyncGenerator<Buffer | string>> {
  const { fields, key } = await newEncryption(secret);
  return async function* (packed) {
    yield `${JSON.stringify({ format: FORMAT, version: 1, used: 0, ...fields, ...more } satisfies Header)}\n`;
    yield* encrypted(packed, key);
  };
}
