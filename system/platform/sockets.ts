/** Local sockets: files on Unix, and named pipes on Windows, where Node cannot listen on a file. */
import { createHash } from "node:crypto";
import { tmpdir, userInfo } from "node:os";
import path from "node:path";

const PIPES = "\\\\.\\pipe\\";

/** The pipe name for a path. Windows treats `C:\Ada` and `c:\ada` as the same path, so both give the same name. */
export function pipeOf(place: string): string {
  const name = createHash("sha256").update(place.toLowerCase()).digest("hex").slice(0, 24);
  return `${PIPES}dikast-${name}`;
}

export function isPipe(address: string): boolean {
  return /^[\\/]{2}[.?][\\/]pipe[\\/]/i.test(address);
}

/** Unix takes about 107 bytes, macOS 103. */
const PATH_BYTES_MAX = 100;

/** The socket `name` in `directory`. If that path is too long, a short one is derived from `directory` and `key`. */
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

/** The address to listen on or connect to for a socket path that the user gave. */
export function socketOf(file: string, platform: NodeJS.Platform = process.platform): string {
  return platform !== "win32" || isPipe(file) ? file : pipeOf(path.win32.resolve(file));
}
