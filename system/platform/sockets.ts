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

/** The longest paths that a socket can have, and a limit that is safely below both. */
const LINUX_BYTES_MAX = 107;
const MACOS_BYTES_MAX = 103;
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
  const shortName = `dikast-${userInfo().uid}-${hash.digest("hex").slice(0, 24)}.sock`;
  const temporary = path.join(tmpdir(), shortName);
  // A running node of an earlier release listens in the temporary folder whenever the system allows it.
  return fits(temporary, platform) ? temporary : path.join("/tmp", shortName);
}

/** The address to listen on or connect to for a socket path that the user gave. */
export function socketOf(file: string, platform: NodeJS.Platform = process.platform): string {
  if (platform === "win32") return isPipe(file) ? file : pipeOf(path.win32.resolve(file));
  if (fits(file, platform)) return file;
  const { dir, base } = path.parse(path.resolve(file));
  return socketIn(dir, base, `\0${base}`, platform);
}

function fits(file: string, platform: NodeJS.Platform): boolean {
  return Buffer.byteLength(file) <= (platform === "linux" ? LINUX_BYTES_MAX : MACOS_BYTES_MAX);
}
