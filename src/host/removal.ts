/** Deletes one contest from a data directory. The key, the other contests and the contest's source folder stay. */
import { readdir, rm } from "node:fs/promises";
import path from "node:path";
import { ApiError } from "../api/client/index.ts";
import type { ContestLosses } from "../api/operations/home.ts";
import { ROSTER_FILE } from "../classroom/rules/roster/index.ts";
import { FILE_ERRORS, logRoutine } from "../../system/errors/index.ts";
import { exists, ifMissing } from "../../system/files/index.ts";
import { forgottenRecord } from "../../protocol/model/forgotten.ts";
import {
  deletedIn,
  isFinished,
  keptBackupIn,
  type KnownContest,
  localBackupIn,
  markLeft,
  needsLocalBackup,
  noteDeleted,
  OWN_CONTESTANT_FOLDER,
  rootOf,
  scheduleIn,
} from "../node/config/index.ts";
import { lockSoon, section, type Store } from "../node/store/index.ts";
import { historyIn } from "./summary.ts";
import { askProcess } from "./control-client.ts";

/** A node has handed over and closed its store by then. */
const STOP_MS_MAX = 30_000;

/**
 * The first contest shares its folder with the data directory's own files, and perhaps with the user's. These are the
 * names that belong to the contest, by subfolder.
 */
const OF_FIRST_CONTEST: Readonly<Record<string, RegExp>> = {
  "": /^(?:store(?:\.partial|\.rebuilt)?|damaged|bundles|editor|guest-drafts|upsolving|contest-source|for-guests|own-contestant|read-only|api\.sock|(?:contest|resume|schedule|history|guests|helpers|login|classroom|appearance|initial-roster|initial-ghosts|last-import|initial-class|due-date|grades|round-work|mentions|season|hooks|damage|replaced-problems)\.json(?:\..*)?)$/,
  problems: /^(?:[0-9a-f]{64}|(?:source|bundle)-hashes\.json$)/,
  log: /^dikast.*\.log/,
};
/** These go last, so that an interrupted deletion leaves a contest that stays off and can be deleted again. */
const LAST = ["membership.json.spare", "membership.json", "left"];

/** Whether an entry of the data directory belongs to its first contest. */
export function isOfFirstContest(name: string): boolean {
  return OF_FIRST_CONTEST[""]?.test(name) === true || [...LAST, ROSTER_FILE].includes(name);
}

/** Reads only the small files beside the store, so it also works for a contest that can no longer be opened. */
export async function lossesOf({ directory, role, source }: KnownContest): Promise<ContestLosses> {
  const history = await historyIn(directory);
  return {
    // A node that a sage has transferred its authority to has this file too.
    organizes: role === "sage" || (await exists(path.join(directory, "contest.json"))),
    isOver: isFinished(directory),
    submissions: history.length,
    unjudged: history.filter(({ verdict }) => verdict === null).length,
    hasDrafts: await exists(path.join(directory, "editor")),
    keptSource: source != null && (await exists(source)) ? source : null,
  };
}

export interface LastCopies {
  readonly isLocal: boolean;
  readonly isKept: boolean;
}

/** The automatic backups can be minutes behind, and a deletion is their last chance. Says which are current. */
export async function saveLastCopies(root: string, save: () => Promise<unknown>): Promise<LastCopies | undefined> {
  const [kept, local] = [keptBackupIn(root), localBackupIn(root)];
  if (kept === null && !needsLocalBackup(root)) return undefined;
  // A fault may be about another contest, so the times tell more.
  await save().catch(logRoutine(FILE_ERRORS, "save the backups before a deletion"));
  return {
    isLocal: localBackupIn(root).savedAt !== local.savedAt,
    isKept: keptBackupIn(root)?.savedAt !== kept?.savedAt,
  };
}

/** An organizer counts on undoing a deletion, unless she has been told otherwise. @throws ApiError */
export function assertLastCopy(copies: LastCopies | undefined, remedy: string): void {
  if (copies === undefined || copies.isLocal || copies.isKept) return;
  throw new ApiError("DIKAST_BACKUP", `nothing was deleted, because no backup could save the contest first; ${remedy}`);
}

/** `stop` asks the contest's node to stop, if it is running. @throws LockError if it does not */
export async function deleteContest(known: KnownContest, stop: () => Promise<void>): Promise<void> {
  const { contest, directory } = known;
  const root = rootOf(directory);
  await markLeft(directory, true);
  await stopOwnContestant(path.join(directory, OWN_CONTESTANT_FOLDER));
  await stop();
  const lock = await lockSoon(directory, STOP_MS_MAX);
  try {
    await keepInBank(known).catch(logRoutine(FILE_ERRORS, "keep a deleted contest's problems in the bank"));
    await noteDeleted(root, contest);
    const files =
      directory === root ? await filesOfFirst(known) : await filesIn(directory, /^(?!lock|left|membership)/);
    if (files.includes(path.join(root, ROSTER_FILE)))
      await (await import("../node/roster/index.ts")).keepUsersRoster(root);
    for (const file of [...files, ...LAST.map((name) => path.join(directory, name))]) await remove(file);
  } finally {
    await lock.release();
  }
  if (directory !== root) await remove(directory);
}

/** The bank must still know afterwards who has seen these problems. */
async function keepInBank({ role, directory }: KnownContest): Promise<void> {
  if (role !== "sage" || scheduleIn(directory)?.startsAt == null) return;
  await (await import("../classroom/bank/index.ts")).updateBank(rootOf(directory));
}

async function stopOwnContestant(root: string): Promise<void> {
  if (!(await exists(root))) return;
  await askProcess(root, { type: "stop" });
  await (await lockSoon(root, STOP_MS_MAX)).release();
}

/** A node that rejoins a deleted contest must catch up first, or it could contradict its own signatures. */
export async function guardIfDeleted(root: string, contest: string, newStore: Store): Promise<void> {
  if (deletedIn(root).includes(contest)) await section(newStore, "machine/").write([forgottenRecord()]);
}

async function filesOfFirst({ directory, role, source }: KnownContest): Promise<readonly string[]> {
  const files = role === "sage" && source !== directory ? [path.join(directory, ROSTER_FILE)] : [];
  for (const [folder, pattern] of Object.entries(OF_FIRST_CONTEST))
    files.push(...(await filesIn(path.join(directory, folder), pattern)));
  return files;
}

async function filesIn(folder: string, pattern: RegExp): Promise<readonly string[]> {
  const names = await readdir(folder).catch(ifMissing<string[]>([]));
  return names.filter((name) => pattern.test(name)).map((name) => path.join(folder, name));
}

/** On Windows, a virus scanner may have a file open for a moment. */
async function remove(file: string): Promise<void> {
  await rm(file, { recursive: true, force: true, maxRetries: 5 });
}
