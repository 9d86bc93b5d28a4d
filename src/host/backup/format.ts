/**
 * A backup file: one line of JSON, and then a gzip stream of frames. With a passphrase that stream is encrypted in
 * chunks with AES-256-GCM, under a key from scrypt. Frames and chunks are a type byte, a length, and the bytes.
 */
import { createCipheriv, createDecipheriv, scrypt } from "node:crypto";
import { ApiError } from "../../api/client/index.ts";

export const FORMAT = "dikast-backup";

export interface Header {
  readonly format: typeof FORMAT;
  readonly version: 1;
  /** A move's file gets a 1 here when it is restored, so that a second copy is read-only. */
  readonly used?: 0 | 1;
  /** In hex. Null without a passphrase. */
  readonly salt: string | null;
}

/** The first frame. */
export interface About {
  /** The data directory that was saved. Paths into it are adjusted on the other machine. */
  readonly root: string;
  /** True if the original no longer signs, so that the restored contests may. */
  readonly isMove: boolean;
  /** The names in the backup of the contest folders from outside the data directory, by their paths. */
  readonly outside?: Readonly<Record<string, string>>;
}

/** `data` belongs to the last `file`. `key` and `value` alternate, and belong to the last `store`. */
export const FRAME = { about: 1, file: 2, data: 3, store: 4, key: 5, value: 6, end: 7 } as const;

export interface Frame {
  readonly type: number;
  readonly bytes: Buffer;
}

/** Several times the largest record of a store. */
const FRAME_BYTES_MAX = 64 * 1024 * 1024;
const FRAME_HEADER_BYTES = 5;
const TAG_BYTES = 16;
const SCRYPT = { N: 2 ** 17, r: 8, p: 1, maxmem: 256 * 1024 * 1024 };

export function frame(type: number, content: Uint8Array | string = ""): Buffer {
  const bytes = Buffer.from(content);
  const header = Buffer.from([type, 0, 0, 0, 0]);
  header.writeUInt32BE(bytes.length, 1);
  return Buffer.concat([header, bytes]);
}

export function damaged(): ApiError {
  return new ApiError("DIKAST_BACKUP", "this backup is damaged or incomplete; nothing was restored");
}

/** @throws ApiError */
export async function* framesIn(source: AsyncIterable<Buffer>): AsyncGenerator<Frame> {
  let [parts, size, wanted] = [[] as Buffer[], 0, FRAME_HEADER_BYTES];
  for await (const part of source) {
    parts.push(part);
    size += part.length;
    if (size < wanted) continue;
    let rest = Buffer.concat(parts);
    for (;;) {
      wanted = FRAME_HEADER_BYTES + (rest.length < FRAME_HEADER_BYTES ? 0 : rest.readUInt32BE(1));
      if (wanted > FRAME_BYTES_MAX) throw damaged();
      if (rest.length < wanted) break;
      yield { type: rest.readUInt8(0), bytes: rest.subarray(FRAME_HEADER_BYTES, wanted) };
      rest = rest.subarray(wanted);
    }
    [parts, size] = [[rest], rest.length];
  }
  if (size > 0) throw damaged();
}

export async function keyFrom(passphrase: string, salt: string): Promise<Buffer> {
  return await new Promise((resolve, reject) => {
    scrypt(passphrase.normalize("NFKC"), salt, 32, SCRYPT, (error, key) =>
      error === null ? resolve(key) : reject(error),
    );
  });
}

/** Each file has a key of its own, so the chunk's number is a safe nonce. It also fixes the order of the chunks. */
function nonceOf(index: number): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeUInt32BE(index, 8);
  return nonce;
}

export async function* encrypted(source: AsyncIterable<Buffer>, key: Buffer): AsyncGenerator<Buffer> {
  let index = 0;
  for await (const chunk of source) {
    const cipher = createCipheriv("aes-256-gcm", key, nonceOf(index));
    yield frame(FRAME.data, Buffer.concat([cipher.update(chunk), cipher.final(), cipher.getAuthTag()]));
    index += 1;
  }
}

/** @throws ApiError */
export async function* decrypted(source: AsyncIterable<Buffer>, key: Buffer): AsyncGenerator<Buffer> {
  let index = 0;
  for await (const { bytes } of framesIn(source)) {
    let plain: Buffer;
    try {
      const cipher = createDecipheriv("aes-256-gcm", key, nonceOf(index), { authTagLength: TAG_BYTES });
      cipher.setAuthTag(bytes.subarray(-TAG_BYTES));
      plain = Buffer.concat([cipher.update(bytes.subarray(0, -TAG_BYTES)), cipher.final()]);
    } catch {
      throw index === 0 ? new ApiError("DIKAST_PASSPHRASE", "this is not the backup's passphrase") : damaged();
    }
    yield plain;
    index += 1;
  }
}
