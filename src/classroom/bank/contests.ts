/**
 * Records which problems this machine's contests have had, and copies those of a club's rounds into the bank. Each
 * package is read once, so most updates read only the contests' small files.
 */
import { mkdtemp } from "node:fs/promises";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import Mutex from "p-mutex";
import { currentTime } from "../../../system/clock/index.ts";
import { FILE_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import { planPackageBundle } from "../../../problems/packages/bundle/index.ts";
import type { GivenOut } from "../../api/views/index.ts";
import { contestsIn, type KnownContest, type Schedule, scheduleIn, stageOf } from "../../node/config/index.ts";
import { hostedProblems, REPLACED_FILE, unpackHostedProblem } from "../../node/organizer/index.ts";
import { readRegistry } from "../store/index.ts";
import { type Bank, editBank, type HostedContest, type HostedProblem, readBank, withWorkFolder } from "./file.ts";
import { copyPackage, placePackages, ProblemFinder, type ReadyPackage } from "./packages.ts";
import { isSameProblem, summaryIn } from "./summary.ts";

type Signed = Awaited<ReturnType<typeof hostedProblems>>[number];
type Replacements = NonNullable<ReturnType<typeof REPLACED_FILE.read>>;

export type ContestPlace = Pick<KnownContest, "contest" | "directory" | "source">;

export interface Round {
  readonly contest: string;
  readonly name: string;
  readonly startsAt: number;
  readonly problems: readonly {
    /** Its id in the manifest. */
    readonly problem: string;
    readonly label: string;
    /** Its id in the bank. */
    readonly id: string;
    /** Null while its tests are secret. */
    readonly givenOut: GivenOut | null;
  }[];
}

/** The rounds that have started, oldest first. A problem that was swapped out is not among their problems. */
export function roundsOf({ contests }: Bank, club: string): readonly Round[] {
  const rounds = [...contests.values()].flatMap(({ contest, name, group, startsAt, problems, givenOut }) => {
    if (group !== club || startsAt === null) return [];
    const current = latestVersions(problems).flatMap(({ problem, label, id }) =>
      id === undefined ? [] : { problem, label, id, givenOut: givenOutOf({ givenOut }, problem) ?? null },
    );
    return { contest, name, startsAt, problems: current };
  });
  return rounds.sort((a, b) => a.startsAt - b.startsAt);
}

export function latestVersions(problems: readonly HostedProblem[]): readonly HostedProblem[] {
  return [...new Map(problems.map((version) => [version.problem, version])).values()];
}

export function givenOutOf({ givenOut }: Pick<HostedContest, "givenOut">, problem: string): GivenOut | undefined {
  return Object.hasOwn(givenOut, problem) ? givenOut[problem] : undefined;
}

const updateLock = new Mutex();
/** A manifest never changes, and loading it is slow. By the contest's folder and id. */
const signedProblems = new Map<string, readonly Signed[]>();

/** @throws BankError */
export async function updateBank(root: string): Promise<Bank> {
  return await updateLock.withLock(async () => {
    const hosted = contestsIn(root).filter(({ role }) => role === "sage");
    if (hosted.length > 0) {
      const { contests, classes } = readRegistry(root);
      for (const known of hosted) {
        const group = contests.get(known.contest) ?? null;
        await updateContest(root, known, group, classes.get(group ?? "")?.kind === "club");
      }
    }
    const abandoned = [...readBank(root).contests.values()].filter(
      ({ contest, startsAt }) => startsAt === null && !hosted.some((known) => known.contest === contest),
    );
    if (abandoned.length > 0)
      await editBank(root, (bank) => abandoned.forEach(({ contest }) => bank.contests.delete(contest)));
    return readBank(root);
  });
}

async function updateContest(root: string, known: KnownContest, group: string | null, isClub: boolean): Promise<void> {
  const { contest, directory } = known;
  const signed = signedProblems.get(directory + contest) ?? (await hostedProblems(directory));
  if (signed.length === 0) return;
  signedProblems.set(directory + contest, signed);

  const before = readBank(root).contests.get(contest);
  const schedule = scheduleIn(directory);
  const hasStarted = schedule !== undefined && stageOf(schedule, currentTime()) !== "upcoming";
  const startsAt = hasStarted ? (schedule.startsAt ?? 0) : (before?.startsAt ?? null);
  const replaced = REPLACED_FILE.read(directory) ?? {};
  const givenOut = hasStarted ? givenOutBy(schedule, signed) : (before?.givenOut ?? {});
  const header = { contest, name: known.name ?? "", group, startsAt, givenOut };

  const problems: HostedProblem[] = [];
  for (const entry of signed) {
    const recorded = before?.problems.filter(({ problem }) => problem === entry.id) ?? [];
    const revisions = revisionsOf(replaced, entry.id, startsAt, before?.startsAt == null ? [] : recorded);
    for (const revision of revisions) {
      const version = recorded.find((each) => each.revision === revision);
      const isKept = isClub && startsAt !== null && revision === revisions.at(-1);
      const read =
        version !== undefined && (!isKept || version.id !== undefined)
          ? version
          : await readVersion(root, { known, entry, revision, replaced }, isKept).catch(
              logRoutine(FILE_ERRORS, "read a problem of a contest for the bank"),
            );
      const latest = read ?? version;
      if (latest !== undefined) problems.push(latest);
    }
  }
  const after: HostedContest = { ...header, problems };
  if (!isDeepStrictEqual(before, after)) await editBank(root, (bank) => bank.contests.set(contest, after));
}

/** The versions that contestants have had or will get, oldest first. */
function revisionsOf(
  replaced: Replacements,
  problem: string,
  startsAt: number | null,
  recorded: readonly HostedProblem[],
): readonly string[] {
  if (!Object.hasOwn(replaced, problem)) return [""];
  const { fingerprint = "", at = Infinity } = replaced[problem] ?? {};
  const first = recorded.length === 0 && at > (startsAt ?? Infinity) ? [""] : [];
  const earlier = [...first, ...recorded.map(({ revision }) => revision)];
  return [...earlier.filter((revision) => revision !== fingerprint), fingerprint];
}

function givenOutBy({ testsGivenOut, isFinal }: Schedule, signed: readonly Signed[]): HostedContest["givenOut"] {
  const all = (how: GivenOut): HostedContest["givenOut"] => Object.fromEntries(signed.map(({ id }) => [id, how]));
  if (signed.every(({ secretTests }) => secretTests === undefined)) return all("public");
  // A contest that was last opened by 0.11.0 does not say. Most publish their tests when they are finalized.
  return testsGivenOut ?? (isFinal ? all("published") : {});
}

/** The problems of a contest that the bank has not recorded yet. */
export async function signedVersions(root: string, known: ContestPlace): Promise<readonly HostedProblem[]> {
  const versions: HostedProblem[] = [];
  for (const entry of await hostedProblems(known.directory))
    versions.push(await readVersion(root, { known, entry, revision: "", replaced: {} }, false));
  return versions;
}

interface Version {
  readonly known: ContestPlace;
  readonly entry: Signed;
  readonly revision: string;
  readonly replaced: Replacements;
}

/** With `isKept`, the bank gets the package too. */
async function readVersion(root: string, version: Version, isKept: boolean): Promise<HostedProblem> {
  const { entry, revision, replaced } = version;
  return await withWorkFolder(root, async (work) => {
    const found = await findPackage(version, work);
    const read = { ...found.summary, problem: entry.id, label: entry.label, revision };
    if (!isKept) return read;

    // A correction during the round must reach those who practise the problem later.
    const known = new ProblemFinder(readBank(root).problems.values()).find(found.summary);
    const isCorrection =
      revision !== "" && found.isUnpacked !== true && (replaced[entry.id]?.at ?? 0) > (known?.addedAt ?? 0);
    if (known !== undefined && !isCorrection) return { ...read, id: known.id };
    const directory = path.join(await mkdtemp(path.join(work, "copy-")), entry.shortName ?? entry.id);
    await copyPackage(found.directory, directory);
    const ready = [{ directory, summary: await summaryIn(directory) }];
    const [placed] = await editBank(root, async (bank) => await placePackages(root, bank, ready, isCorrection));
    return { ...read, id: placed?.id };
  });
}

/**
 * The contest's folder may have been edited, reused or deleted since, and then only the signed bundles say what the
 * problem was. The folder's package is preferred while it is the same problem, because only it has the solutions.
 */
async function findPackage(version: Version, work: string): Promise<ReadyPackage & { readonly isUnpacked?: true }> {
  const { known, entry, revision, replaced } = version;
  const name = entry.shortName ?? entry.id;
  const inFolder = await packageInFolder(version);
  if (inFolder !== undefined) {
    const isSwap = revision !== "" && (replaced[entry.id]?.shortName ?? name) !== name;
    const { contentHash } = await planPackageBundle(inFolder.directory);
    if (isSwap || contentHash === (revision || entry.fingerprint)) return inFolder;
  }

  const directory = path.join(work, name);
  await unpackHostedProblem(known.directory, known.source ?? null, entry.id, directory);
  const summary = await summaryIn(directory);
  if (inFolder === undefined || !isSameProblem(inFolder.summary, summary))
    return { directory, summary, isUnpacked: true };
  return revision === "" ? { ...inFolder, summary: { ...inFolder.summary, tests: summary.tests } } : inFolder;
}

async function packageInFolder({ known, entry, revision, replaced }: Version): Promise<ReadyPackage | undefined> {
  const { source = null } = known;
  const name = entry.shortName ?? entry.id;
  const replacement = revision === "" ? undefined : replaced[entry.id]?.directory;
  const places = source === null ? [] : [path.join(source, name), path.join(source, "problems", name), source];
  for (const directory of replacement === undefined ? places : [replacement]) {
    const summary = await summaryIn(directory).catch(logRoutine(FILE_ERRORS, "look for a contest's package"));
    if (summary !== undefined) return { directory, summary };
  }
  return undefined;
}
