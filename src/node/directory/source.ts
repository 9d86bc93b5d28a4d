/** Reads a directory from a disk or a web server, and posts to a forum, within limits of size and time. */
import { createReadStream } from "node:fs";
import { timeoutSignal } from "../../../system/clock/index.ts";
import { reasonOf, request } from "../../../system/http-client/index.ts";
import { type AnnouncementEntry, isAnnouncement } from "./announcement.ts";
import type { DirectoryEntry } from "./entry.ts";
import { DIRECTORY_BYTES_MAX, DirectoryError } from "./file.ts";
import { jsonIn } from "../../../protocol/model/decoding.ts";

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

/** A forum's directory file, beside its page. */
export const FORUM_FILE = "contests.json";
/** Where a forum takes entries. */
export const FORUM_POSTS = "posts";
/** Each page of a forum begins like this. */
export const FORUM_PAGE_START = '<!doctype html>\n<html lang="en" data-dikast-forum>';

/** People leave out the last slash of a forum's address, or copy that of one of its pages. */
export function atForum(address: string, name: string): string {
  const url = new URL(address);
  if (!/\/$|\.(?:html|json)$/.test(url.pathname)) url.pathname += "/";
  return new URL(name, url).href;
}

/** `address` is that of the file, or of a forum. @throws DirectoryError */
export async function downloadDirectory(address: string, timeoutMs = DOWNLOAD_TIMEOUT_MS): Promise<Uint8Array> {
  let page = address;
  const bytes = await download(address, timeoutMs, (moved) => (page = moved));
  const isForum = Buffer.from(bytes.subarray(0, 1024)).includes("data-dikast-forum");
  return isForum && bytes[0] !== OPENING_BRACE ? await download(atForum(page, FORUM_FILE), timeoutMs) : bytes;
}

const OPENING_BRACE = 0x7b;

/** @throws DirectoryError with the forum's reason */
export async function postEntry(
  forum: string,
  entry: DirectoryEntry | AnnouncementEntry,
  signal: AbortSignal,
): Promise<void> {
  try {
    const options = { signal, body: JSON.stringify(entry), headers: { "content-type": "application/json" } };
    const response = await request(atForum(forum, FORUM_POSTS), options);
    const reply = replyIn(await readBounded(response, forum));
    if (response.statusCode === 200 && reply?.type === "posted") return;
    const { location } = response.headers;
    const moved = location === undefined ? null : URL.parse(location, atForum(forum, FORUM_POSTS));
    if (moved !== null) throw new Error(`it redirects to ${moved.href.replace(/posts$/, "")}, so post to that address`);
    const message = reply?.error?.message;
    if (isAnnouncement(entry) && demandsManifest(message))
      throw new Error("it needs dikast 0.8.0 or later to list a round before registration opens");
    if (typeof message === "string") throw new DirectoryError(`the forum refused the entry: ${message.slice(0, 500)}`);
    throw new Error(`it answered with status ${response.statusCode}, and not as a forum does`);
  } catch (error) {
    throw explained(signal.aborted ? signal.reason : error, `cannot post to ${forum}`);
  }
}

/** A forum before 0.8.0 knows no announcements. It refuses one like any entry without a manifest, and gives no code. */
function demandsManifest(refusal: unknown): boolean {
  return refusal === "its manifest or signature is missing or damaged";
}

function replyIn(
  bytes: Uint8Array,
): { readonly type?: unknown; readonly error?: { readonly message?: unknown } } | null {
  return jsonIn(Buffer.from(bytes).toString()) ?? null;
}

async function download(
  address: string,
  timeoutMs: number,
  onRedirect = (_moved: string): void => {},
): Promise<Uint8Array> {
  const signal = timeoutSignal(timeoutMs);
  try {
    const response = await request(address, { signal, onRedirect });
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
