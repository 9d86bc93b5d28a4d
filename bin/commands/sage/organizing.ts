/** Turns the folder that `dikast sage` was given into a signed contest. */
import { existsSync } from "node:fs";
import { readdir, rm } from "node:fs/promises";
import path from "node:path";
import { currentTime } from "../../../system/clock/index.ts";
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
  titledEntriesOf,
} from "../../../src/node/organizer/index.ts";
import { initialRoster, keepInitialRoster } from "../../../src/node/roster/index.ts";
import { isFile, move, statOf } from "../../../system/files/index.ts";
import { keepCopy } from "../../../system/files/replaced/index.ts";
import { CommandError, isTerminal, print, printable, printNote, styled } from "../../support/output.ts";
import { rulesSummary } from "../../support/rules-summary.ts";
import { checkedForSigning, judgingTable } from "../contest/folder-check.ts";
import { settleContest } from "../judging/contest-limits.ts";
import { capacityLine } from "./capacity.ts";
import { problemsText } from "./greeting.ts";
import type { SageOptions } from "./options.ts";

/** Backups leave it out. */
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

async function organizeFrom(
  given: string,
  work: string,
  options: SageOptions,
  { settings, root, signer, sandbox }: Context,
): Promise<NewContest> {
  const keys = options.keys === undefined ? undefined : path.resolve(options.keys);
  const source = await openContestSource(path.resolve(given), work, keys);
  const checking = { sandbox: settings.sandbox, shared: settings.sandbox === "wasm" ? sandbox : undefined };
  // Checked before waiting for the sandbox, so that a mistake in the files is reported at once.
  const read = source.type === "folder" ? await checkedForSigning(source.directory, given, checking) : source.contest;

  const old = replacedBy(options, root);
  const oldClass = (old && readRegistry(root).contests.get(old.contest)) ?? null;
  const folder = source.type === "folder" ? source.directory : null;
  const { class: className = oldClass, due } = options.rehearsal === true ? {} : read.settings;
  await keepInitialClass(className, settings.dataDirectory, root);
  const untilDue = await keepDueDate(due, read.start, settings.dataDirectory);
  if (className !== null && folder !== null && existsSync(path.join(folder, "roster.csv")))
    printNote("note: roster.csv is not used, because the contest belongs to a class\n");
  const rosterFolder = old === undefined ? folder : await rosterFolderFor(old, folder);
  const keepsOwnList = className === oldClass && rosterFolder === old?.directory;
  const listFolder = className !== null || keepsOwnList ? null : rosterFolder;
  for (const note of await keepInitialRoster(listFolder, settings.dataDirectory))
    printNote(`${styled("yellow", printable(`note: ${note}`))}\n`);
  // Without a new list, a team that is added while this contest is being prepared stays too.
  const keepsRoster = className === oldClass && (await initialRoster(settings.dataDirectory)) === undefined;

  const judging = await sandbox();
  const { profile } = judging;
  const effective = effectiveSettings(read, profile.languages);
  for (const language of effective.missingLanguages) {
    const remedy = packLanguagesOf(profile).includes(language)
      ? `\`dikast languages add ${language}\``
      : "--sandbox docker";
    printNote(`note: the contest will not offer ${LANGUAGE_NAMES[language]}, which needs ${remedy}\n`);
  }
  const contest =
    "entries" in read
      ? read
      : await settleContest(read, judging, ({ id }) =>
          printNote(`measuring a time limit for ${id}, because its package does not set one\n`),
        );
  if (options.json !== true) {
    if (!("entries" in contest)) print(`${judgingTable(contest)}\n${capacityLine(contest, given)}`);
    else if (isTerminal())
      print(`${printable(problemsText(titledEntriesOf(contest)))}\n${capacityLine(contest, given)}`);
    print(`${rulesSummary(effective)}\n`);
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
    replaced: old && (await loadOrganized(old.directory)),
    previousRound: className === null ? undefined : await previousRoundOf(root, className),
    overrides: { ...overridesOf(options), ...untilDue },
  });
  return { organized, keepsRoster };
}

export function overridesOf({
  sessionLength,
  clusterSize,
}: SageOptions): Partial<Pick<Manifest, "sessionMs" | "clusterSize">> {
  return {
    ...(sessionLength === undefined ? {} : { sessionMs: sessionLength }),
    ...(clusterSize === undefined ? {} : { clusterSize }),
  };
}

export function replacedBy({ replaced }: SageOptions, root: string): KnownContest | undefined {
  return contestsIn(root).find(({ contest }) => contest === replaced);
}

/** The folder whose roster.csv the successor gets: the old contest's own, unless the organizer has edited theirs. */
export async function rosterFolderFor(old: KnownContest, folder: string | null): Promise<string | null> {
  const hosted = path.join(old.directory, ROSTER_FILE);
  if (!(await isFile(hosted))) return folder;
  const own = folder === null ? undefined : await statOf(path.join(folder, ROSTER_FILE));
  if (own === undefined || own.ctimeMs < (old.stamp?.since ?? 0)) return old.directory;
  const copy = await keepCopy(rootOf(old.directory), hosted);
  printNote(`note: the teams come from the folder's roster.csv; the earlier logins are kept in ${printable(copy)}\n`);
  return folder;
}
