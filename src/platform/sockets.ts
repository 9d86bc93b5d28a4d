/** Where processes of one machine meet: a file on Unix, a named pipe on Windows, where Node cannot listen on files. */
import { createHash } from "node:crypto";
import { tmpdir, userInfo } from "node:os";
import path from "node:path";

const PIPES = "\\\\.\\pipe\\";

/**
 * A pipe's name for what lies at `place`. Windows takes `C:\Ada` and `c:\ada` for the same place, so both give the same
 * name.
 */
export function pipeOf(place: string): string {
  const name = createHash("sha256").update(place.toLowerCase()).digest("hex").slice(0, 24);
  return `${PIPES}dikast-${name}`;
}

export function isPipe(address: string): boolean {
  return /^[\\/]{2}[.?][\\/]pipe[\\/]/i.test(address);
}

/** Unix takes about 107 bytes, macOS 103. */
const PATH_BYTES_MAX = 100;

/**
 * The socket `name` of what lives in `directory`; a long path gets a short stand-in that follows from `directory` and
 * `key` alone.
 */
export function socketIn(
  directory: string,
  name: string,
  key = "",
  platform: NodeJS.Platform = process.platform,
): string {
  if (platform === "win32") return pipeOf(directory + key);
  const direct = path.join(directory, name);
  if (Buffer.byteLength(direct) <= PATH_BYTES_MAX) return direct;
  const hash = createHash("sha256").update(directory + key);
  return path.join(tmpdir(), `dikast-${userInfo().uid}-${hash.digest("hex").slice(0, 24)}.sock`);
}

/** What to listen on and to connect to for the socket file that a person or a program has named. */
export function socketOf(file: string, platform: NodeJS.Platform = process.platform): string {
  return platform !== "win32" || isPipe(file) ? file : pipeOf(path.win32.resolve(file));
}
