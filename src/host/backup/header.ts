/** Reads the first line of a backup, and reads and writes the frames of an ordinary backup (format version 1). */
import { randomBytes } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { pipeline } from "node:stream";
import { buffer } from "node:stream/consumers";
import { pipeline as runPipeline } from "node:stream/promises";
import { createGunzip, createGzip } from "node:zlib";
import { ApiError } from "../../api/client/index.ts";
import { jsonIn } from "../../../protocol/model/decoding.ts";
import { damaged, DATA_BYTES, decrypted, encrypted, FORMAT, type Header, keyFrom } from "./format.ts";

const HEADER_BYTES_MAX = 256;

/** It is called only if the backup has one. */
export type Passphrase = () => Promise<string>;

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

/** The bytes of the frames in a file of version 1. @throws ApiError */
export async function* streamOf(
  file: string,
  { salt, start }: ReadHeader,
  passphrase: Passphrase,
): AsyncGenerator<Buffer> {
  const key = salt === null ? undefined : await keyFrom(await passphrase(), salt);
  const source = createReadStream(file, { start });
  try {
    // An error of any stage ends the last one, and so is thrown here.
    yield* pipeline(
      key === undefined ? source : decrypted(source, key),
      createGunzip({ chunkSize: DATA_BYTES }),
      () => {},
    );
  } catch (error) {
    throw String((error as NodeJS.ErrnoException).code).startsWith("Z_") ? damaged() : error;
  } finally {
    // Windows cannot rename a file that is still open.
    if (!source.closed) await new Promise<void>((resolve) => source.destroy().once("close", resolve));
  }
}

export async function writeFrames(
  file: string,
  frames: AsyncIterable<Buffer>,
  passphrase: string | null,
  more: Pick<Header, "generation"> = {},
): Promise<void> {
  const salt = passphrase === null ? null : randomBytes(16).toString("hex");
  const header: Header = { format: FORMAT, version: 1, used: 0, salt, ...more };
  const key = passphrase === null ? undefined : await keyFrom(passphrase, salt ?? "");
  await runPipeline(
    frames,
    createGzip({ level: 1, chunkSize: DATA_BYTES }),
    async function* (packed: AsyncIterable<Buffer>) {
      yield `${JSON.stringify(header)}\n`;
      yield* key === undefined ? packed : encrypted(packed, key);
    },
    createWriteStream(file, { mode: 0o600, flush: true }),
  );
}
