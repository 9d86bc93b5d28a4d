/** Reads a directory from a disk or a web server, within limits of size and time. */
import { createReadStream } from "node:fs";
import { reasonOf, request } from "../../../system/http-client/index.ts";
import { DIRECTORY_BYTES_MAX, DirectoryError } from "./file.ts";

const DOWNLOAD_TIMEOUT_MS = 20_000;

/** Returns undefined if the file does not exist. @throws DirectoryError */
export async function readDirectoryFile(file: string): Promise<Uint8Array | undefined> {
  try {
    return await readBounded(createReadStream(file), file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw explained(error, `cannot read ${file}`);
  }
}

/** @throws DirectoryError */
export async function downloadDirectory(address: string, timeoutMs = DOWNLOAD_TIMEOUT_MS): Promise<Uint8Array> {
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    const response = await request(address, { signal });
    if (response.statusCode === 200) return await readBounded(response, address);
    response.destroy();
    throw new Error(`the server answered with status ${response.statusCode}`);
  } catch (error) {
    throw explained(signal.aborted ? signal.reason : error, `cannot download ${address}`);
  }
}

async function readBounded(stream: AsyncIterable<Buffer>, source: string): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    if (size > DIRECTORY_BYTES_MAX)
      throw new DirectoryError(`${source} is larger than ${DIRECTORY_BYTES_MAX / 2 ** 20} MiB`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

function explained(error: unknown, action: string): DirectoryError {
  if (error instanceof DirectoryError) return error;
  return new DirectoryError(`${action}: ${reasonOf(error)}`, { cause: error });
}
