/** The folders in which a data directory's backups are kept current, and how the last attempts went. */
import { existsSync, statSync } from "node:fs";
import path from "node:path";
import * as v from "valibot";
import { attempt, ifUnreadable, stateFile } from "../../../system/files/index.ts";
import { formatTime } from "../../../system/platform/index.ts";
import { contestsIn } from "./contests.ts";

/** The registry of classes. 0.11.0 and earlier kept it in `classes.json`. */
export const PEOPLE_FILE = "people.jsonl";
export const LATEST_BACKUP = "latest.dikast-backup";

/** It also has that backup's state file. */
export function localBackupFolder(root: string): string {
  return path.join(root, "local-backup");
}

/** A contestant's node gets everything back from the others, but an organizer's data may be the only copy. */
export function needsLocalBackup(root: string): boolean {
  const files = [
    localBackupFolder(root),
    ...[PEOPLE_FILE, "classes.json", "made.json", "bank"].map((name) => path.join(root, name)),
  ];
  return files.some((file) => existsSync(file)) || contestsIn(root).some(({ role }) => role === "sage");
}

/** It is in every backup, like the key that it is about. */
const KEY_CONFIRMED_FILE = stateFile("backup-key.json", v.object({ isConfirmed: v.boolean() }), { hasSpare: false });

/** Whether the owner has said that she keeps the backup key somewhere else. */
export function isBackupKeyConfirmed(root: string): boolean {
  return KEY_CONFIRMED_FILE.read(root)?.isConfirmed === true;
}

export async function confirmBackupKey(root: string): Promise<void> {
  await KEY_CONFIRMED_FILE.write(root, { isConfirmed: true });
}

/** The passphrase protects only the drive, because this machine has the same data. Null stands for the backup key. */
export const BACKUP_FOLDER_FILE = stateFile(
  "backup-folder.json",
  v.object({ folder: v.string(), passphrase: v.nullable(v.string()), isOnSameDisk: v.boolean() }),
);

const fault = v.object({ type: v.picklist(["missing", "full", "failed"]), message: v.string() });
export type BackupFault = v.InferOutput<typeof fault>;

const backupState = v.object({
  savedAt: v.nullable(v.number()),
  bytes: v.number(),
  fault: v.nullable(fault),
  /** The contents of the last generation that was saved, and of one that is being saved. */
  snapshot: v.optional(v.string(), ""),
  nextSnapshot: v.optional(v.string(), ""),
  /** How the data directory's files looked at `snapshot`. */
  stamps: v.optional(v.record(v.string(), v.string()), {}),
  /** The files and folders that could not be read then. */
  unreadable: v.optional(v.array(v.string()), []),
  verifiedAt: v.optional(v.number(), 0),
  /** The size and time of the backup's file, unless it has a damaged record. */
  intactFile: v.optional(v.string(), ""),
  /** For the local backup: how many people had been erased, and the contests that still had their work. */
  erasures: v.optional(v.object({ people: v.number(), unfinished: v.array(v.string()) }), {
    people: 0,
    unfinished: [],
  }),
});
export type BackupState = v.InferOutput<typeof backupState>;
export const BACKUP_STATE_FILE = stateFile("backup-state.json", backupState, { hasSpare: false });
/** When `dikast backup FILE` last ran. */
export const BACKUP_TIME_FILE = stateFile("backup-time.json", v.object({ savedAt: v.number() }), { hasSpare: false });

export function backupStateIn(root: string): BackupState {
  return BACKUP_STATE_FILE.read(root) ?? v.parse(backupState, { savedAt: null, bytes: 0, fault: null });
}

/** The time of the last backup of either kind. */
export function lastBackupAt(root: string): number | null {
  return Math.max(backupStateIn(root).savedAt ?? 0, BACKUP_TIME_FILE.read(root)?.savedAt ?? 0) || null;
}

export function missingDrive(folder: string): BackupFault {
  return { type: "missing", message: `${folder} is missing; plug its drive in again` };
}

export interface KeptBackup {
  readonly folder: string;
  readonly isEncrypted: true;
  /** The backup opens only with the backup key, and its owner has not confirmed that she has it. */
  readonly needsKey: boolean;
  /** If so, it helps against a damaged file, but not against the loss of the machine. */
  readonly isOnSameDisk: boolean;
  readonly savedAt: number | null;
  /** Why the backup is not current. */
  readonly fault: BackupFault | null;
}

/** Null if no folder is chosen. */
export function keptBackupIn(root: string): KeptBackup | null {
  const chosen = BACKUP_FOLDER_FILE.read(root);
  if (chosen === undefined) return null;
  const { folder, passphrase, isOnSameDisk } = chosen;
  const state = backupStateIn(root);
  return {
    folder,
    isEncrypted: true,
    needsKey: passphrase === null && !isBackupKeyConfirmed(root),
    isOnSameDisk,
    savedAt: state.savedAt,
    fault: state.fault ?? faultOnDrive(folder, state),
  };
}

export interface LocalBackup {
  readonly savedAt: number | null;
  readonly fault: BackupFault | null;
}

export function localBackupIn(root: string): LocalBackup {
  const state = backupStateIn(localBackupFolder(root));
  return { savedAt: state.savedAt, fault: state.fault };
}

const sizeOf = (file: string): number | undefined => attempt(() => statSync(file).size, ifUnreadable(undefined));

function faultOnDrive(folder: string, { bytes, nextSnapshot }: BackupState): BackupFault | null {
  if (sizeOf(folder) === undefined) return missingDrive(folder);
  const size = sizeOf(path.join(folder, LATEST_BACKUP));
  // The file grows during a save, and may then be rewritten.
  if (size !== undefined && (size >= bytes || nextSnapshot !== "")) return null;
  return { type: "failed", message: `${folder} no longer has the last save` };
}

export function keptBackupText({ folder, savedAt, fault: failure, needsKey }: KeptBackup): string {
  const advice = needsKey ? "; print its key with `dikast backup --key`" : "";
  const saved = (savedAt === null ? "" : `; last saved ${formatTime(savedAt)}`) + advice;
  return (failure === null ? `kept current in ${folder}` : `not current: ${failure.message}`) + saved;
}
