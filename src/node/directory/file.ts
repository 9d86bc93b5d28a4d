/** The directory file: `{ "dikastDirectory": 1, "contests": [entry, …] }`. */
import type { Verifier } from "../../../protocol/model/signing.ts";
import { decodeText } from "../../../protocol/model/text.ts";
import { type DirectoryEntry, type ListedContest, verifyEntry } from "./entry.ts";
import { type Announcement, openAnnouncement } from "./announcement.ts";

const FORMAT = 1;
/** Ten years of weekly contests. Each entry costs two signature checks. */
export const DIRECTORY_ENTRIES_MAX = 500;
/** An entry with a dozen problems takes about 8 KiB. */
export const DIRECTORY_BYTES_MAX = 8 * 1024 * 1024;

/** Two years of weekly rounds. */
const ANNOUNCEMENTS_MAX = 100;

export class DirectoryError extends Error {
  override readonly name = "DirectoryError";
  readonly code = "DIKAST_DIRECTORY";
}

export interface Listing {
  /** Contests without a start time come first, then the others from the latest to the earliest. */
  readonly contests: readonly ListedContest[];
  /** `entry` counts from 1. An invalid entry does not hide the valid ones. */
  readonly invalid: readonly { readonly entry: number; readonly reason: string }[];
}

interface Content {
  readonly dikastDirectory: number;
  readonly contests: readonly unknown[];
  readonly announced?: unknown;
}

/** `source` names the file in messages. @throws DirectoryError */
export function listContests(verifier: Verifier, bytes: Uint8Array, source: string): Listing {
  const contests = new Map<string, ListedContest>();
  const invalid: { entry: number; reason: string }[] = [];
  for (const [index, entry] of parse(bytes, source).contests.entries()) {
    const listed = verifyEntry(verifier, entry);
    if (typeof listed === "string") invalid.push({ entry: index + 1, reason: listed });
    else contests.set(listed.contest, listed);
  }
  return { contests: [...contests.values()].sort((a, b) => startOf(b) - startOf(a)), invalid };
}

/** The rounds of a forum whose registration has not opened yet. @throws DirectoryError */
export function listAnnouncements(verifier: Verifier, bytes: Uint8Array, source: string): readonly Announcement[] {
  const { announced } = parse(bytes, source);
  const entries: readonly unknown[] = Array.isArray(announced) ? announced.slice(0, ANNOUNCEMENTS_MAX) : [];
  return entries.map((entry) => openAnnouncement(verifier, entry)).filter((each) => typeof each !== "string");
}

/**
 * The file's new text. It replaces an entry of the same contest and keeps everything else, including entries of other
 * versions that this one cannot verify. An empty file counts as an empty directory. @throws DirectoryError
 */
export function withEntry(bytes: Uint8Array, source: string, entry: DirectoryEntry): string {
  const content = bytes.length === 0 ? { dikastDirectory: FORMAT, contests: [] } : parse(bytes, source);
  const contests = [...content.contests.filter((other) => fieldOf(other, "contest") !== entry.contest), entry];
  const text = serializeContent({ ...content, contests });
  if (contests.length > DIRECTORY_ENTRIES_MAX || Buffer.byteLength(text) > DIRECTORY_BYTES_MAX)
    throw new DirectoryError(`${source} is full; remove old contests with \`dikast directory remove\``);
  return text;
}

/** `wanted` is a contest's name or the start of its id. @throws DirectoryError unless exactly one entry matches */
export function withoutEntry(bytes: Uint8Array, source: string, wanted: string): string {
  const content = parse(bytes, source);
  const contests = content.contests.filter(
    (entry) => wanted === "" || (fieldOf(entry, "name") !== wanted && !fieldOf(entry, "contest").startsWith(wanted)),
  );
  const count = content.contests.length - contests.length;
  if (count === 0) throw new DirectoryError(`${source} lists no contest "${wanted}"`);
  if (count > 1) throw new DirectoryError(`"${wanted}" matches ${count} contests in ${source}; use the contest id`);
  return serializeContent({ ...content, contests });
}

/** A file with as many of the entries as every release can read, the first ones first. */
export function directoryText(entries: readonly DirectoryEntry[], announcements: readonly Announcement[] = []): string {
  const lines: string[] = [];
  const announced = JSON.stringify(announcements.slice(0, ANNOUNCEMENTS_MAX).map(({ entry }) => entry));
  // The margin is for the text around the entries.
  let room = DIRECTORY_BYTES_MAX - 1024 - announced.length;
  for (const entry of entries.slice(0, DIRECTORY_ENTRIES_MAX)) {
    const line = JSON.stringify(entry);
    room -= Buffer.byteLength(line) + 2;
    if (room < 0) break;
    lines.push(line);
  }
  return `{"dikastDirectory":${FORMAT},"contests":[\n${lines.join(",\n")}\n],"announced":${announced}}\n`;
}

function parse(bytes: Uint8Array, source: string): Content {
  const decoded = decodeText(bytes);
  if (decoded.type === "refused") throw new DirectoryError(`${source} ${decoded.reason}`);
  let content: Partial<Content> | null;
  try {
    content = JSON.parse(decoded.text) as Partial<Content> | null;
  } catch {
    const hint = decoded.text.trimStart().startsWith("<")
      ? "; it is a web page, so use a contest's whole link, or the link to a directory's raw file"
      : "";
    throw new DirectoryError(`${source} is not valid JSON${hint}`);
  }
  if (typeof content?.dikastDirectory === "number" && content.dikastDirectory > FORMAT)
    throw new DirectoryError(`${source} was written by a newer version of dikast; upgrade to read it`);
  if (content?.dikastDirectory !== FORMAT || !Array.isArray(content.contests))
    throw new DirectoryError(`${source} is not a dikast contest directory`);
  if (content.contests.length > DIRECTORY_ENTRIES_MAX)
    throw new DirectoryError(`${source} has more than ${DIRECTORY_ENTRIES_MAX} entries`);
  return content as Content;
}

function startOf({ start }: ListedContest): number {
  return start === null ? Number.MAX_SAFE_INTEGER : Date.parse(start);
}

function fieldOf(entry: unknown, key: string): string {
  const value = (entry as Readonly<Record<string, unknown>> | null)?.[key];
  return typeof value === "string" ? value : "";
}

function serializeContent(content: Content): string {
  return `${JSON.stringify(content, null, 2)}\n`;
}
