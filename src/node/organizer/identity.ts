/**
 * Which contests were created from a folder. A new or copied folder is a new contest, and a moved one is the same
 * contest. Hosting writes nothing into the folder, which may be read-only, or serve several data directories.
 */
import { hash } from "node:crypto";
import { mkdtemp, readFile, realpath, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { currentTime } from "../../../system/clock/index.ts";
import { folderIdIn, readContest } from "../../../problems/packages/index.ts";
import { CONTEST_SETTINGS } from "../../../protocol/contest/settings/index.ts";
import { codec, manifest, MANIFEST_BYTES_MAX } from "../../../protocol/model/index.ts";
import { ifError } from "../../../system/errors/index.ts";
import { exists, ifUnreadable, isFolder } from "../../../system/files/index.ts";
import { ROSTER_FILE } from "../../classroom/rules/roster/index.ts";
import {
  contestsIn,
  isFinished,
  type KnownContest,
  rootOf,
  scheduleIn,
  type SourceStamp,
  stageOf,
} from "../config/index.ts";
import { fingerprintsOf, knownSourcesIn } from "./changes.ts";
import { openContestSource } from "./contest-source.ts";
import { loadOrganized } from "./organizer.ts";
import { packedFolderNames } from "./packed-problems.ts";
import { REPLACED_FILE } from "./swapping.ts";

interface Contents {
  readonly name: string;
  /** The packages' fingerprints by short name. Early releases and machines that took over have none. */
  readonly problems: ReadonlyMap<string, string | undefined>;
}

interface Source {
  readonly path: string;
  readonly folderId: string | null;
  /** Undefined if it cannot be read. The files whose hashes the contest in `directory` knows are not read. */
  readonly contents: (directory: string) => Promise<Contents | undefined>;
}

/** What a folder has in common with a signed contest. */
interface Likeness {
  readonly hasSameTitle: boolean;
  /** Every new contest has the same title, so only another one says something. */
  readonly hasOwnTitle: boolean;
  readonly sharesProblem: boolean;
  /** A package is unchanged. */
  readonly sharesPackage: boolean;
  /** It has the same title and problems, and not all of them were edited. */
  readonly isAlike: boolean;
}

const ifInvalid = ifError(["ContestError", "PackageError", "OrganizerError", "ZipError", "BundleError"]);

/** `before` is undefined for a new contest, and for one of 0.8.0 or earlier. */
export async function stampOf(root: string, source: string, before?: SourceStamp): Promise<SourceStamp> {
  const folderId = folderIdIn(source) ?? before?.folderId ?? null;
  if (before !== undefined) return { ...before, folderId };
  const roster = await rosterHashIn(source);
  return {
    folderId,
    since: currentTime(),
    ...(roster !== undefined && { roster }),
    supersedes: (await contestsFrom(root, source)).map(({ contest }) => contest),
  };
}

/** Undefined if the folder has no roster.csv. */
export async function rosterHashIn(folder: string): Promise<string | undefined> {
  const bytes = await readFile(path.join(folder, ROSTER_FILE)).catch(ifUnreadable(undefined));
  return bytes && hash("sha256", bytes);
}

/** The contests of a data directory that were created from this folder or file, the newest first. */
export async function contestsFrom(root: string, folder: string, keyFile?: string): Promise<readonly KnownContest[]> {
  const source = await sourceAt(folder, keyFile);
  const hosted = hostedIn(root);
  const here = await filtered(hosted, async (known) => await isInPlace(known, source));
  // Only a folder's newest contest follows it when it moves, so the earlier ones always seem to have lost theirs.
  const latest = hosted.filter(({ contest }) => !hosted.some((other) => supersedes(other, contest)));
  if (here.length > 0) {
    // A folder that moves back brings its newest contest along.
    const newer = latest.filter((known) => !here.includes(known) && here.some((old) => supersedes(known, old.contest)));
    return [...(await filtered(newer, async (known) => await isMoved(known, source))), ...here];
  }
  // Suppose that the organizer has hosted a copy to try something, and has deleted it. That contest has lost its folder
  // too, and is newer, but it must not take the place of the round under way.
  const underWay = await filtered(
    latest.filter((known) => isInterrupted(known) && !hasOtherId(known, source)),
    async (known) => (await isMoved(known, source)) || (await isRedeployed(known, source)),
  );
  if (underWay.length > 0) return underWay;
  const moved = await filtered(latest, async (known) => await isMoved(known, source));
  // One that has merely lost its id on the way is the weaker match.
  const exact = moved.filter(({ stamp }) => (stamp?.folderId ?? null) === source.folderId);
  if (exact.length > 0) return exact;
  return moved.length > 0 ? moved : await filtered(latest, async (known) => await isRedeployed(known, source));
}

/**
 * For a folder that has no contest: a round under way that it may be meant to resume. A new contest would take that
 * round's address, and its teams would find an empty one.
 */
export async function roundInDoubt(root: string, folder: string, keyFile?: string): Promise<KnownContest | undefined> {
  const source = await sourceAt(folder, keyFile);
  for (const known of hostedIn(root).filter(isInterrupted)) {
    if (await isAtPathOf(known, source)) return known;
    if (!(await hasLostFolder(known, source))) continue;
    const likeness = await likenessOf(known, source);
    if (hasSameId(known, source) || likeness?.hasOwnTitle === true || likeness?.sharesPackage === true) return known;
  }
  return undefined;
}

function hostedIn(root: string): readonly KnownContest[] {
  return contestsIn(root)
    .filter(({ role }) => role === "sage")
    .toSorted((a, b) => (b.stamp?.since ?? 0) - (a.stamp?.since ?? 0));
}

function supersedes(newer: KnownContest, contest: string): boolean {
  return newer.contest !== contest && newer.stamp?.supersedes?.includes(contest) === true;
}

async function sourceAt(folder: string, keyFile?: string, fingerprint = fingerprintsOf): Promise<Source> {
  let reading: Promise<Contents | undefined> | undefined;
  return {
    path: await realPathOf(folder),
    folderId: folderIdIn(folder),
    contents: async (directory) =>
      await (reading ??= contentsOf(folder, keyFile, directory, fingerprint).catch(ifInvalid)),
  };
}

async function filtered(
  contests: readonly KnownContest[],
  matches: (known: KnownContest) => Promise<boolean>,
): Promise<readonly KnownContest[]> {
  const results = await Promise.all(contests.map(matches));
  return contests.filter((_, index) => results[index]);
}

function hasSameId({ stamp }: KnownContest, { folderId }: Source): boolean {
  return folderId !== null && folderId === stamp?.folderId;
}

/** A folder can lose its hidden id on the way, but it gets another one only as a new contest. */
function hasOtherId({ stamp }: KnownContest, { folderId }: Source): boolean {
  return folderId !== null && stamp !== undefined && folderId !== stamp.folderId;
}

async function isAtPathOf(known: KnownContest, source: Source): Promise<boolean> {
  return known.source != null && (await realPathOf(known.source)) === source.path;
}

/** The round has started and is not over, but its sage is not running. */
function isInterrupted({ directory, isRunning }: KnownContest): boolean {
  const schedule = scheduleIn(directory);
  return !isRunning && schedule !== undefined && stageOf(schedule, currentTime()) === "running";
}

/**
 * The folder was edited or put back. Suppose that a container restarts in the middle of a contest, and clones its
 * folder again: it must resume. Next week's problems at that path must not.
 */
async function isInPlace(known: KnownContest, source: Source): Promise<boolean> {
  if (hasOtherId(known, source) || !(await isAtPathOf(known, source))) return false;
  if (hasSameId(known, source) || !(await isFolder(source.path))) return true;
  const isOfEarlierRelease = known.stamp === undefined;
  if (isOfEarlierRelease && source.folderId === null) return true;
  const likeness = await likenessOf(known, source);
  // A broken folder must not keep its contest from resuming.
  if (likeness === undefined) return true;
  if (isOfEarlierRelease) return likeness.isAlike;
  if (isFinished(known.directory)) return likeness.sharesPackage || (likeness.sharesProblem && likeness.hasSameTitle);
  return likeness.sharesProblem || likeness.hasOwnTitle;
}

/** The folder has left its old path, and may have been edited since. */
async function isMoved(known: KnownContest, source: Source): Promise<boolean> {
  if (hasOtherId(known, source) || !(await hasLostFolder(known, source))) return false;
  const likeness = await likenessOf(known, source);
  if (likeness === undefined) return hasSameId(known, source);
  // An old round's folder is often the start of the next one, so a finished contest needs more proof.
  if (known.stamp === undefined || isFinished(known.directory)) return likeness.isAlike;
  return likeness.sharesProblem && (hasSameId(known, source) || likeness.hasSameTitle);
}

/** In the middle of a round, a deployment may keep the old folder, or generate the same one again with a new id. */
async function isRedeployed(known: KnownContest, source: Source): Promise<boolean> {
  if (!isInterrupted(known)) return false;
  // `contest copy` leaves the original in place, and means a new contest.
  if (hasOtherId(known, source) && !(await hasLostFolder(known, source))) return false;
  return (await likenessOf(known, source))?.isAlike === true;
}

async function hasLostFolder(known: KnownContest, candidate: Source): Promise<boolean> {
  const { source, directory } = known;
  if (source == null || !(await exists(source).catch(ifUnreadable(false)))) return true;
  // A club has dozens of old folders, whose tests must not all be read.
  const own = await sourceAt(source, undefined, async () => ({}));
  // A backup brings its own copy of the folder, and the organizer may have brought the original too.
  const inRoot = (await realPathOf(rootOf(directory))) + path.sep;
  if (own.path.startsWith(inRoot) && !candidate.path.startsWith(inRoot)) return true;
  return !(await isInPlace(known, own));
}

/** Undefined if either cannot be read. */
async function likenessOf(known: KnownContest, source: Source): Promise<Likeness | undefined> {
  const [signed, now] = [await signedContentsOf(known), await source.contents(known.directory)];
  if (signed === undefined || now === undefined) return undefined;
  const shared = [...signed.problems].filter(([id]) => now.problems.has(id));
  const hasSameTitle = signed.name === now.name;
  const sharesPackage = shared.some(([id, print]) => print === undefined || print === now.problems.get(id));
  const hasSameProblems = shared.length === signed.problems.size && shared.length === now.problems.size;
  return {
    hasSameTitle,
    hasOwnTitle: hasSameTitle && now.name !== CONTEST_SETTINGS.name.example,
    sharesProblem: shared.length > 0,
    sharesPackage,
    isAlike: hasSameTitle && hasSameProblems && sharesPackage,
  };
}

async function signedContentsOf({ directory }: KnownContest): Promise<Contents | undefined> {
  const organized = await loadOrganized(directory).catch(ifInvalid);
  const signed = organized && codec.decode(manifest, organized.manifest.body, MANIFEST_BYTES_MAX);
  if (signed === undefined) return undefined;
  const replaced = new Map(Object.entries(REPLACED_FILE.read(directory) ?? {}));
  const problems = signed.problems.map(({ id }) => {
    const { shortName = organized?.folderNames?.[id] ?? id, fingerprint = organized?.files?.[id] } =
      replaced.get(id) ?? {};
    return [shortName, fingerprint] as const;
  });
  return { name: signed.name, problems: new Map(problems) };
}

async function contentsOf(
  source: string,
  keyFile: string | undefined,
  directory: string,
  fingerprint: typeof fingerprintsOf,
): Promise<Contents> {
  const work = await mkdtemp(path.join(tmpdir(), "dikast-source-"));
  try {
    const opened = await openContestSource(source, work, keyFile);
    const contest = opened.type === "folder" ? await readContest(opened.directory) : opened.contest;
    const fingerprints = await fingerprint(contest, knownSourcesIn(directory));
    const listed: readonly { readonly id: string }[] = "entries" in contest ? contest.entries : contest.problems;
    const names = "entries" in contest ? await packedFolderNames(contest) : {};
    return { name: contest.name, problems: new Map(listed.map(({ id }) => [names[id] ?? id, fingerprints[id]])) };
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Whether problems may be taken from this folder without the organizer's saying so. */
export async function isFolderOf(known: KnownContest, folder: string): Promise<boolean> {
  const owners = await contestsFrom(rootOf(known.directory), folder);
  if (owners.length > 0) return owners.some(({ contest }) => contest === known.contest);
  // A copy with a correction is welcome, but next week's folder has its own id or title.
  const source = await sourceAt(folder);
  if (known.source != null && known.stamp?.folderId != null && hasOtherId(known, source)) return false;
  const likeness = await likenessOf(known, source);
  return likeness === undefined || (likeness.hasSameTitle && likeness.sharesProblem);
}

/** The contest's source, unless another contest's folder has taken that path. */
export async function ownSourceOf(directory: string): Promise<string | null> {
  const root = rootOf(directory);
  const { source = null, role } = contestsIn(root).find((known) => known.directory === directory) ?? {};
  if (source === null || role !== "sage") return source;
  return (await contestsFrom(root, source)).some((known) => known.directory === directory) ? source : null;
}

async function realPathOf(file: string): Promise<string> {
  return await realpath(file).catch(ifUnreadable(path.resolve(file)));
}
