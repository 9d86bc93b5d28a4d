/** The folder in which a data directory's backup is kept current, and how the last attempt went. */
import { statSync } from "node:fs";
import path from "node:path";
import * as v from "valibot";
import { attempt, ifUnreadable, stateFile } from "../../../system/files/index.ts";
import { formatTime } from "../../../system/platform/index.ts";

export const LATEST_BACKUP = "latest.dikast-backup";

/** The passphrase protects the drive. This machine holds the same data without one. */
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
});
export const BACKUP_STATE_FILE = stateFile("backup-state.json", backupState, { hasSpare: false });
/** When `dikast backup FILE` last ran. */
export const BACKUP_TIME_FILE = stateFile("backup-time.json", v.object({ savedAt: v.number() }), { hasSpare: false });

export function backupStateIn(root: string): v.InferOutput<typeof backupState> {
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
  readonly isEncrypted: boolean;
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
    isEncrypted: passphrase !== null,
    isOnSameDisk,
    savedAt: state.savedAt,
    fault: state.fault ?? faultOnDrive(folder, state),
  };
}

const sizeOf = (file: string): number | undefined => attempt(() => statSync(file).size, ifUnreadable(undefined));

function faultOnDrive(folder: string, { bytes, nextSnapshot }: v.InferOutput<typeof backupState>): BackupFault | null {
  if (sizeOf(folder) === undefined) return missingDrive(folder);
  const size = sizeOf(path.join(folder, LATEST_BACKUP));
  // The file grows during a save, and may then be rewritten.
  if (size !== undefined && (size >= bytes || nextSnapshot !== "")) return null;
  return { type: "failed", message: `${folder} no longer has the last save` };
}

export function keptBackupText({ folder, savedAt, fault: failure }: KeptBackup): string {
  const saved = savedAt === null ? "" : `; last saved ${formatTime(savedAt)}`;
  return (failure === null ? `kept current in ${folder}` : `not current: ${failure.message}`) + saved;
}
