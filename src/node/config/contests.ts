/**
 * The contests of a data directory. The first is stored in the directory itself. Each further one has a folder below
 * `contests/` with its own store, problems, log and socket. All of them share the directory's key.
 */
import { existsSync, readdirSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import { attempt, ifMissing, stateFile } from "../../../system/files/index.ts";
import { type ContestId, type NodeId, parseHash, parseNodeId } from "../../../protocol/model/index.ts";
import { holderIn } from "../store/lock.ts";

const FOR_GUESTS_FILE = "for-guests";
const LEFT_FILE = "left";
const CONTESTS_FOLDER = "contests";
/** Enough digits of an id to distinguish a data directory's contests. */
const FOLDER_DIGITS = 12;
const PREFIX_DIGITS_MIN = 4;
const ROLES = ["participant", "juror", "observer", "sage"] as const;

const optionalText = v.nullish(v.string(), null);
const nodeId = v.custom<NodeId>((id) => typeof id === "string" && parseNodeId(id) !== undefined);
const sourceStamp = v.object({
  /** The id that dikast gave the folder when it created it. A copy has it too. */
  folderId: optionalText,
  /** The contests that the folder had when this one was created from it with `--new`. */
  supersedes: v.optional(v.array(v.string())),
  /** When the contest was first stamped. */
  since: v.number(),
  /** The hash of the roster.csv that the folder had then. */
  roster: v.optional(v.string()),
});
export type SourceStamp = v.InferOutput<typeof sourceStamp>;
const saved = v.object({
  role: v.picklist(ROLES),
  contest: v.custom<ContestId>((id) => typeof id === "string" && parseHash(id) !== undefined),
  sages: v.array(v.object({ id: nodeId, addresses: v.array(v.string()) })),
  ...v.entriesFromList(["token", "name", "displayName", "source"], optionalText),
  usedAt: v.nullish(v.number(), null),
  stamp: v.optional(sourceStamp),
});
const MEMBERSHIP_FILE = stateFile("membership.json", saved);
const DELETED_FILE = stateFile("deleted.json", v.array(v.string()));

/** The contest that a node takes part in. It is saved so that the node can restart without the invite. */
export interface Membership {
  readonly role: (typeof ROLES)[number];
  readonly contest: ContestId;
  readonly sages: readonly { readonly id: NodeId; readonly addresses: readonly string[] }[];
  readonly token: string | null;
  /** The contest's name, if it is known yet. */
  readonly name?: string | null;
  /** This node's name on the scoreboard. */
  readonly displayName?: string | null;
  readonly usedAt?: number | null;
  /** At a sage, the folder or file that the contest was created from. */
  readonly source?: string | null;
  /** What `source` is recognized by. 0.8.0 and earlier did not record it. */
  readonly stamp?: SourceStamp | undefined;
}

export interface KnownContest extends Membership {
  /** Holds this contest's store, problems, log and socket. */
  readonly directory: string;
  readonly isRunning: boolean;
}

export async function saveMembership(directory: string, membership: Membership): Promise<void> {
  const { role, contest, sages, token, name, displayName, usedAt, source, stamp } = membership;
  await MEMBERSHIP_FILE.write(directory, { role, contest, sages, token, name, displayName, usedAt, source, stamp });
}

/** The last membership of a contest folder; undefined if there is none or its file is damaged. */
export function membershipIn(directory: string): Membership | undefined {
  return MEMBERSHIP_FILE.read(directory);
}

/** Running contests come first, then the most recently used. */
export function contestsIn(root: string): readonly KnownContest[] {
  const places = [root, ...foldersIn(path.join(root, CONTESTS_FOLDER))];
  const known = places.flatMap((directory): readonly KnownContest[] => {
    const membership = membershipIn(directory);
    return membership === undefined ? [] : [{ ...membership, directory, isRunning: isRunning(directory) }];
  });
  return known.toSorted((a, b) => Number(b.isRunning) - Number(a.isRunning) || (b.usedAt ?? 0) - (a.usedAt ?? 0));
}

function foldersIn(folder: string): readonly string[] {
  return attempt(() => readdirSync(folder), ifMissing([])).map((name) => path.join(folder, name));
}

function isRunning(directory: string): boolean {
  return holderIn(directory) !== undefined;
}

/** Notes at each start whether a contest was opened only for its guests. Commands do not take it for the one meant. */
export async function markForGuests(directory: string, isSo: boolean): Promise<void> {
  const file = path.join(directory, FOR_GUESTS_FILE);
  await (isSo ? writeFile(file, "") : rm(file, { force: true }));
}

export function isOpenForGuests(directory: string): boolean {
  return existsSync(path.join(directory, FOR_GUESTS_FILE));
}

/** A contest that its user has left is not resumed, and opens only for reading, until they join it again. */
export async function markLeft(directory: string, isSo: boolean): Promise<void> {
  const file = path.join(directory, LEFT_FILE);
  await (isSo ? writeFile(file, "", { flush: true }) : rm(file, { force: true }));
}

export function hasLeft(directory: string): boolean {
  return existsSync(path.join(directory, LEFT_FILE));
}

/** The key outlives a deleted contest. If it joins that contest again, it no longer knows what it has signed there. */
export function deletedIn(root: string): readonly string[] {
  return DELETED_FILE.read(root) ?? [];
}

export async function noteDeleted(root: string, contest: ContestId): Promise<void> {
  await DELETED_FILE.write(root, [...new Set([...deletedIn(root), contest])]);
}

/** The contests that match a name, a short name, the folder that they came from, or an id prefix. */
export function contestsNamed(root: string, text: string): readonly KnownContest[] {
  const all = contestsIn(root);
  const wanted = text.trim().toLowerCase();
  const spellings: readonly ((known: KnownContest) => string | undefined)[] = [
    ({ name }) => name?.toLowerCase(),
    ({ directory }) => (directory === root ? undefined : path.basename(directory).toLowerCase()),
    ({ name }) => shortNameOf(name ?? "") || undefined,
    ({ source }) => (source == null ? undefined : path.basename(source).toLowerCase()),
  ];
  const [byName = [], byPlace = [], ...others] = spellings.map((spell) => all.filter((each) => spell(each) === wanted));
  const bySource = all.filter(({ source }) => wanted !== "" && source === path.resolve(text));
  const found = [[...new Set([...byName, ...byPlace])], ...others, bySource].find(({ length }) => length > 0);
  if (found !== undefined) return found;
  return wanted.length < PREFIX_DIGITS_MIN ? [] : all.filter(({ contest }) => (contest as string).startsWith(wanted));
}

/** A name as one word that needs no quotes in any shell: `round-1`. */
export function shortNameOf(name: string): string {
  return (name.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).join("-");
}

/** The folder in which this contest is or will be stored. */
export function placeOfContest(root: string, contest: string): string {
  return (
    contestsIn(root).find((known) => known.contest === contest)?.directory ??
    freePlace(root, contest.slice(0, FOLDER_DIGITS))
  );
}

/** Chooses the directory for a new contest: the root itself if it has never held one. */
export function freePlace(root: string, name: string): string {
  const isTaken = membershipIn(root) !== undefined || existsSync(path.join(root, "contest.json"));
  if (!isTaken && deletedIn(root).length === 0) return root;
  const folder =
    name
      .toLowerCase()
      .replaceAll(/[^a-z0-9-]+/g, "-")
      .replaceAll(/^-+|-+$/g, "")
      .slice(0, 40) || "contest";
  for (let number = 1; ; number += 1) {
    const place = path.join(root, CONTESTS_FOLDER, number === 1 ? folder : `${folder}-${number}`);
    if (!existsSync(place)) return place;
  }
}

/** The data directory of a contest folder, in case the user named the folder itself. */
export function rootOf(directory: string): string {
  const above = path.dirname(directory);
  const root = path.dirname(above);
  const isPlace =
    path.basename(above) === CONTESTS_FOLDER && ["key", "key.spare"].some((name) => existsSync(path.join(root, name)));
  return isPlace && !existsSync(path.join(directory, "key")) ? root : directory;
}

/** In the data directory. The page restores generations here, each as a data directory of its own. */
export const RESTORED_FOLDER = "restored-backups";

/** In a hosted contest's folder: the data directory with which its organizer joins it on the same machine. */
export const OWN_CONTESTANT_FOLDER = "own-contestant";
