/**
 * Which contests were created from a folder. A new or copied folder is a new contest, and a moved one is the same
 * contest. Hosting writes nothing into the folder, which may be read-only, or serve several data directories.
 */
import { mkdtemp, realpath, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { folderIdIn, readContest } from "../../../problems/packages/index.ts";
import { codec, manifest, MANIFEST_BYTES_MAX } from "../../../protocol/model/index.ts";
import { ifError } from "../../../system/errors/index.ts";
import { exists, ifUnreadable, isFolder } from "../../../system/files/index.ts";
import { contestsIn, isFinished, type KnownContest, rootOf, type SourceStamp } from "../config/index.ts";
import { fingerprintsOf } from "./changes.ts";
import { openContestSource } from "./contest-source.ts";
import { loadOrganized } from "./organizer.ts";
import { REPLACED_FILE } from "./swapping.ts";

interface Contents {
  readonly name: string;
  /** The packages' fingerprints by short name. Early releases and machines that took over have none. */
  readonly problems: ReadonlyMap<string, string | undefined>;
}

interface Source {
  readonly path: string;
  readonly stamp: SourceStamp;
  /** Undefined if it cannot be read. */
  readonly contents: () => Promise<Contents | undefined>;
}

const ifInvalid = ifError(["ContestError", "PackageError", "OrganizerError", "ZipError", "BundleError"]);

export async function stampOf(root: string, source: string, before?: SourceStamp): Promise<SourceStamp> {
  const since = before?.since ?? Date.now();
  return {
    folderId: folderIdIn(source) ?? before?.folderId ?? null,
    ...(await placeOnDisk(source)),
    rootInode: (await placeOnDisk(root)).inode,
    since,
  };
}

async function placeOnDisk(file: string): Promise<Pick<SourceStamp, "inode" | "device">> {
  const found = await stat(file, { bigint: true }).catch(ifUnreadable(undefined));
  // The number alone is not enough, because the next folder often gets that of a deleted one.
  if (found === undefined || found.birthtimeNs <= 0n) return { inode: null, device: null };
  return { inode: `${found.ino}@${found.birthtimeNs}`, device: String(found.dev) };
}

/** The contests of a data directory that were created from this folder or file, the newest first. */
export async function contestsFrom(root: string, folder: string, keyFile?: string): Promise<readonly KnownContest[]> {
  let reading: Promise<Contents | undefined> | undefined;
  const source: Source = {
    path: await realPathOf(folder),
    stamp: await stampOf(root, folder),
    contents: async () => await (reading ??= contentsOf(folder, keyFile).catch(ifInvalid)),
  };
  const candidates = contestsIn(root)
    .filter(({ role, stamp }) => role === "sage" && !isCreatedLater(source.stamp, stamp))
    .toSorted((a, b) => (b.stamp?.since ?? 0) - (a.stamp?.since ?? 0));
  const same = candidates.filter(({ stamp }) => stamp?.inode != null && stamp.inode === source.stamp.inode);
  if (same.length > 0) return same;
  for (const matches of [isPutBack, isCarriedOver]) {
    const results = await Promise.all(candidates.map(async (known) => await matches(known, source)));
    if (results.includes(true)) return candidates.filter((_, index) => results[index]);
  }
  return [];
}

/** A folder can lose its hidden id on the way, but it gets another one only as a new contest. */
function isCreatedLater({ folderId }: SourceStamp, recorded: SourceStamp | undefined): boolean {
  return folderId !== null && recorded !== undefined && folderId !== recorded.folderId;
}

/**
 * The path is the same, but the disk does not say that the folder is. Suppose that a container restarts in the middle
 * of a contest, and clones its folder again: it must resume. Next week's problems at that path must not.
 */
async function isPutBack(known: KnownContest, source: Source): Promise<boolean> {
  if (known.source == null || (await realPathOf(known.source)) !== source.path) return false;
  if (!(await isFolder(source.path))) return true;
  const isOfEarlierRelease = known.stamp === undefined;
  if (isOfEarlierRelease && source.stamp.folderId === null) return true;
  const [signed, now] = [await signedContentsOf(known), await source.contents()];
  // A broken folder must not keep its contest from resuming.
  if (signed === undefined || now === undefined) return true;
  if (isOfEarlierRelease || isFinished(known.directory)) return isAlike(signed, now);
  return [...now.problems.keys()].some((id) => signed.problems.has(id));
}

/** A move that the disk cannot show: to another disk or machine, or before the contest had a stamp. */
async function isCarriedOver(known: KnownContest, source: Source): Promise<boolean> {
  if (!(await mayHaveLeft(known, source.stamp))) return false;
  const [signed, now] = [await signedContentsOf(known), await source.contents()];
  return signed !== undefined && now !== undefined && isAlike(signed, now);
}

async function mayHaveLeft({ source, stamp, directory }: KnownContest, now: SourceStamp): Promise<boolean> {
  if (source == null) return true;
  const isSameRoot = stamp?.rootInode === now.rootInode;
  // On the same disk, a move would have kept the inode.
  if (isSameRoot && now.device !== null && stamp?.device === now.device) return false;
  // A backup brings its own copy of the folder, and the organizer may have brought the original too.
  if (!isSameRoot && source.startsWith(rootOf(directory) + path.sep)) return true;
  return !(await exists(source).catch(ifUnreadable(false)));
}

/** It has the same problems, and not all of them were edited. A title can only tell two contests apart. */
function isAlike(signed: Contents, now: Contents): boolean {
  if (signed.name !== now.name || signed.problems.size !== now.problems.size) return false;
  const problems = [...signed.problems];
  if (problems.some(([id]) => !now.problems.has(id))) return false;
  return problems.some(([id, fingerprint]) => fingerprint === undefined || fingerprint === now.problems.get(id));
}

async function signedContentsOf({ directory }: KnownContest): Promise<Contents | undefined> {
  const organized = await loadOrganized(directory).catch(ifInvalid);
  const signed = organized && codec.decode(manifest, organized.manifest.body, MANIFEST_BYTES_MAX);
  if (signed === undefined) return undefined;
  const replaced = new Map(Object.entries(REPLACED_FILE.read(directory) ?? {}));
  const problems = signed.problems.map(({ id }) => {
    const { shortName = id, fingerprint = organized?.files?.[id] } = replaced.get(id) ?? {};
    return [shortName, fingerprint] as const;
  });
  return { name: signed.name, problems: new Map(problems) };
}

async function contentsOf(source: string, keyFile: string | undefined): Promise<Contents> {
  const work = await mkdtemp(path.join(tmpdir(), "dikast-source-"));
  try {
    const opened = await openContestSource(source, work, keyFile);
    const contest = opened.type === "folder" ? await readContest(opened.directory) : opened.contest;
    const fingerprints = await fingerprintsOf(contest);
    const listed: readonly { readonly id: string }[] = "entries" in contest ? contest.entries : contest.problems;
    return { name: contest.name, problems: new Map(listed.map(({ id }) => [id, fingerprints[id]])) };
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Whether problems may be taken from this folder without the organizer's saying so. */
export async function isFolderOf(known: KnownContest, folder: string): Promise<boolean> {
  const owners = await contestsFrom(rootOf(known.directory), folder);
  if (owners.length > 0) return owners.some(({ contest }) => contest === known.contest);
  const { source } = known;
  const isPacked = source != null && (await exists(path.join(source, "bundles")));
  if (source != null && !isPacked && (await isFolder(source))) return false;
  // A standby, or a sage of a packed contest, has no folder. Any other must have no more than a correction.
  const [signed, now] = [await signedContentsOf(known), await contentsOf(folder, undefined).catch(ifInvalid)];
  if (signed === undefined || now === undefined) return true;
  return signed.name === now.name && [...now.problems.keys()].every((id) => signed.problems.has(id));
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
