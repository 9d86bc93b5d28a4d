/** Reads a directory from a disk or a web server, within limits of size and time. */
import { createReadStream } from "node:fs";
import http, { type IncomingMessage } from "node:http";
import https from "node:https";
import process from "node:process";
import { DIRECTORY_BYTES_MAX, DirectoryError } from "./file.ts";

const DOWNLOAD_TIMEOUT_MS = 20_000;
const REDIRECTS_MAX = 5;

/** Returns undefined if the file does not exist. @throws DirectoryError */
export async function readDirectoryFile(file: string): Promise<Uint8Array | undefined> {
  try {
    return await readBounded(createReadStream(file), file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw explained(error, `cannot read ${file}`);
  }
}

/** Uses node:http because `fetch` ignores HTTPS_PROXY. @throws DirectoryError */
export async function downloadDirectory(address: string, timeoutMs = DOWNLOAD_TIMEOUT_MS): Promise<Uint8Array> {
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    let url = URL.parse(address);
    for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects += 1) {
      if (url?.protocol !== "https:" && url?.protocol !== "http:")
        throw new DirectoryError(`${address} does not lead to an http:// or https:// address`);
      const response = await get(url, signal);
      const { statusCode = 0, headers } = response;
      if (statusCode === 200) return await readBounded(response, address);
      response.destroy();
      if (statusCode < 300 || statusCode >= 400 || headers.location === undefined)
        throw new DirectoryError(`cannot download ${address}: the server answered with status ${statusCode}`);
      url = URL.parse(headers.location, url.href);
    }
    throw new DirectoryError(`cannot download ${address}: too many redirects`);
  } catch (error) {
    if (signal.aborted) throw new DirectoryError(`cannot download ${address}: timed out`);
    throw explained(error, `cannot download ${address}`);
  }
}

async function get(url: URL, signal: AbortSignal): Promise<IncomingMessage> {
  const client = url.protocol === "https:" ? https : http;
  const agent = new client.Agent({ proxyEnv: process.env });
  return await new Promise((resolve, reject) => client.get(url, { agent, signal }, resolve).on("error", reject));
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
  const { message, code } = error as NodeJS.ErrnoException;
  return new DirectoryError(`${action}: ${message === "" ? code : message}`, { cause: error });
}
