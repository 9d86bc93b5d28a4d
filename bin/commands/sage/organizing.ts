/**
 * Turns the folder that `dikast sage` was given into a signed contest.
 *
 * An *organized* contest is what a sage stores: the manifest and the problems' keys. With `--replace`, the new contest
 * succeeds an `old` one, and may have been *staged*: prepared while the old one still ran. A contest may take its
 * roster from a class. `root` is the data directory that holds all of this machine's contests.
 */
import { existsSync } from "node:fs";
import { readdir, rm } from "node:fs/promises";
import path from "node:path";
import { currentTime } from "../../../system/clock/index.ts";
import { unstated, withAssumed } from "../../../protocol/contest/settings/index.ts";
import type { Manifest } from "../../../protocol/model/index.ts";
import { LANGUAGE_NAMES } from "../../../protocol/model/language-table.ts";
import { packLanguagesOf } from "../../../sandbox/packs/using/index.ts";
import { effectiveSettings } from "../../../src/api/views/index.ts";
import { ROSTER_FILE } from "../../../src/classroom/rules/roster/index.ts";
import { keepInitialClass, readRegistry } from "../../../src/classroom/store/index.ts";
import type { DaemonContext } from "../../../src/host/contest-run.ts";
import { inherit } from "../../../src/host/inheritance.ts";
import { previousRoundOf } from "../../../src/host/previous-round.ts";
import { BundleFiles } from "../../../src/node/bundles/index.ts";
import { contestsIn, type KnownContest, rootOf } from "../../../src/node/config/index.ts";
import {
  keepDueDate,
  loadOrganized,
  openContestSource,
  organize,
  type OrganizedContest,
  rosterHashIn,
  titledEntriesOf,
} from "../../../src/node/organizer/index.ts";
import { keepInitialGhosts } from "../../../src/node/runtime/index.ts";
import { ghostsOf, printGhosts } from "../contest/ghosts.ts";
import { initialRoster, keepInitialRoster } from "../../../src/node/roster/index.ts";
import { isFile, move, statOf } from "../../../system/files/index.ts";
import { keepCopy } from "../../../system/files/replaced/index.ts";
import { CommandError, isTerminal, print, printable, printNote, styled } from "../../support/output.ts";
import { rulesSummary } from "../../support/rules-summary.ts";
import { checkedForSigning, judgingTable } from "../contest/folder-check.ts";
import { capacityLine } from "./capacity.ts";
import { problemsText } from "./greeting.ts";
import type { SageOptions } from "./options.ts";

/** A scratch folder in the contest's data directory, for unpacking and staging. Backups leave it out. */
export const WORK_FOLDER = "contest-source";

type Context = Pick<DaemonContext, "settings" | "root" | "signer" | "sandbox">;

interface NewContest {
  readonly organized: OrganizedContest;
  /** Whether the teams of the contest that it replaces stay. */
  readonly keepsRoster: boolean;
}

/** Signs a new contest, or takes over the one that has been prepared. The contest that it replaces has stopped. */
export async function createContest(context: DaemonContext, options: SageOptions): Promise<OrganizedContest> {
  const { settings, root, signer, store } = context;
  const { organized, keepsRoster } =
    options.staged === undefined
      ? await organizeNew(options, context)
      : await adoptStaged(options.staged, settings.dataDirectory);

  const old = replacedBy(options, root);
  if (old !== undefined) await inherit(old, { organized, signer, store, settings, keepsRoster });
  return organized;
}

/** Moves the staged contest's files into its data directory. */
async function adoptStaged(staged: NonNullable<SageOptions["staged"]>, directory: string): Promise<NewContest> {
  for (const name of await readdir(staged.directory))
    await move(path.join(staged.directory, name), path.join(directory, name));
  const organized = await loadOrganized(directory);
  if (organized === undefined) throw new CommandError("DIKAST_NO_CONTEST", "the prepared changes are gone; try again");
  return { organized, keepsRoster: staged.keepsRoster };
}

/** Writes the contest's files to the data directory in `settings`, and only reads the contest that it replaces. */
export async function organizeNew(options: SageOptions, context: Context): Promise<NewContest> {
  if (options.contest === undefined) {
    throw new CommandError(
      "DIKAST_NO_CONTEST",
      "this data directory has no contest yet; give one with --contest DIR, or join another sage with --join INVITE",
    );
  }
  const work = path.join(context.settings.dataDirectory, WORK_FOLDER);
  await rm(work, { recursive: true, force: true });
  try {
    return await organizeFrom(options.contest, work, options, context);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Checks, packs and signs the contest at `contestPath`, which is a folder, a zip or a packed contest. */
async function organizeFrom(
  contestPath: string,
  work: string,
  options: SageOptions,
  { settings, root, signer, sandbox }: Context,
): Promise<NewContest> {
  const keys = options.keys === undefined ? undefined : path.resolve(options.keys);
  const source = await openContestSource(path.resolve(contestPath), work, keys);
  const checkOptions = { sandbox: settings.sandbox, shared: sandbox, isRehearsal: options.rehearsal === true };
  const read =
    source.type === "folder" ? await checkedForSigning(source.directory, contestPath, checkOptions) : source.contest;

  // A replacement keeps the defaults of its predecessor. A rehearsal shows clusters at work, so everyone judges there.
  const old = replacedBy(options, root);
  const replaced = old && (await loadOrganized(old.directory));
  const assumed = options.rehearsal === true ? ({ evaluators: "all" } as const) : replaced?.keptDefaults;
  const keptDefaults = unstated(read.stated, assumed ?? {});
  const contest = withAssumed(read, keptDefaults);

  // Store the class and the due date. A replacement that names no class keeps the old one, and a rehearsal ignores what
  // the folder says.
  const oldClass = (old && readRegistry(root).contests.get(old.contest)) ?? null;
  const folder = source.type === "folder" ? source.directory : null;
  const { class: className = oldClass, due } = options.rehearsal === true ? {} : contest.settings;
  const hasSameClass = (await keepInitialClass(className, settings.dataDirectory, root)) === oldClass;
  const untilDue = await keepDueDate(due, contest.start, settings.dataDirectory);
  if (className !== null && folder !== null && existsSync(path.join(folder, "roster.csv")))
    printNote("note: roster.csv is not used, because the contest belongs to a class\n");

  // Store the initial roster. No file is read if the teams come from a class, or stay those of the old contest.
  const rosterFolder = old === undefined ? folder : await rosterFolderFor(old, folder);
  const keepsOldList = hasSameClass && rosterFolder === old?.directory;
  const listFolder = className !== null || keepsOldList ? null : rosterFolder;
  for (const note of await keepInitialRoster(listFolder, settings.dataDirectory))
    printNote(`${styled("yellow", printable(`note: ${note}`))}\n`);
  // Without a new list, a team that is added while this contest is being prepared stays too.
  const keepsRoster = hasSameClass && (await initialRoster(settings.dataDirectory)) === undefined;

  // The sandbox's `profile` lists the languages that it can judge.
  const { profile } = await sandbox();
  const effective = effectiveSettings(contest, profile.languages);
  for (const language of effective.missingLanguages) {
    const remedy = packLanguagesOf(profile).includes(language)
      ? `\`dikast languages add ${language}\``
      : "--sandbox docker";
    printNote(`note: the contest will not offer ${LANGUAGE_NAMES[language]}, which needs ${remedy}\n`);
  }

  // Print a summary. Only a packed contest has `entries`.
  if (options.json !== true) {
    if (!("entries" in contest)) print(`${judgingTable(contest)}\n${capacityLine(contest, contestPath)}`);
    else if (isTerminal())
      print(`${printable(problemsText(titledEntriesOf(contest)))}\n${capacityLine(contest, contestPath)}`);
    print(`${rulesSummary(effective)}\n`);
  }

  if (!("entries" in contest)) {
    const ghosts = await ghostsOf(contest);
    if (ghosts !== undefined && options.json !== true) printGhosts(ghosts);
    if (ghosts !== undefined) await keepInitialGhosts(contest, settings.dataDirectory);
  }

  const organized = await organize({
    dataDirectory: settings.dataDirectory,
    files: new BundleFiles(path.join(settings.dataDirectory, "bundles")),
    contest,
    signer,
    profile,
    deterministic: profile.sandbox !== "docker",
    listen: settings.listen,
    announce: settings.announce,
    nowMs: currentTime(),
    replaced,
    keptDefaults,
    previousRound: className === null ? undefined : await previousRoundOf(root, className),
    overrides: { ...overridesOf(options), ...untilDue },
  });
  return { organized, keepsRoster };
}

/** The manifest's fields that the command's options override. */
export function overridesOf({
  sessionLength,
  clusterSize,
}: SageOptions): Partial<Pick<Manifest, "sessionMs" | "clusterSize">> {
  return {
    ...(sessionLength === undefined ? {} : { sessionMs: sessionLength }),
    ...(clusterSize === undefined ? {} : { clusterSize }),
  };
}

/** The contest that `--replace` has stopped, if any. */
export function replacedBy({ replaced }: SageOptions, root: string): KnownContest | undefined {
  return contestsIn(root).find(({ contest }) => contest === replaced);
}

/** The folder whose roster.csv the successor gets: the old contest's own, unless the organizer has edited theirs. */
export async function rosterFolderFor(old: KnownContest, folder: string | null): Promise<string | null> {
  // The file's time says less, because restoring or copying the folder changes that too.
  const hash = folder === null ? undefined : await rosterHashIn(folder);
  if (hash !== undefined && hash === old.stamp?.roster) return old.directory;
  const oldRoster = path.join(old.directory, ROSTER_FILE);
  if (!(await isFile(oldRoster))) return folder;
  const folderStats = folder === null ? undefined : await statOf(path.join(folder, ROSTER_FILE));
  // The folder has no list, or its list has not been edited since the old contest was made from it.
  if (folderStats === undefined || folderStats.ctimeMs < (old.stamp?.since ?? 0)) return old.directory;
  const copy = await keepCopy(rootOf(old.directory), oldRoster);
  printNote(`note: the teams come from the folder's roster.csv; the earlier logins are kept in ${printable(copy)}\n`);
  return folder;
}
