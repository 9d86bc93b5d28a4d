/** The folder in which a data directory's backup is kept current, and how the last attempt went. */
import * as v from "valibot";
import { stateFile } from "../../files/index.ts";

/** The passphrase protects the drive. This machine holds the same data without one. */
export const BACKUP_FOLDER_FILE = stateFile(
  "backup-folder.json",
  v.object({ folder: v.string(), passphrase: v.nullable(v.string()), isOnSameDisk: v.boolean() }),
);

const fault = v.object({ type: v.picklist(["missing", "full", "failed"]), message: v.string() });
export type BackupFault = v.InferOutput<typeof fault>;

export const BACKUP_STATE_FILE = stateFile(
  "backup-state.json",
  v.object({ savedAt: v.nullable(v.number()), bytes: v.number(), fault: v.nullable(fault) }),
  { hasSpare: false },
);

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
  const state = BACKUP_STATE_FILE.read(root);
  return {
    folder,
    isEncrypted: passphrase !== null,
    isOnSameDisk,
    savedAt: state?.savedAt ?? null,
    fault: state?.fault ?? null,
  };
}

export function keptBackupText({ folder, savedAt, fault: failure }: KeptBackup): string {
  const saved = savedAt === null ? "" : `; last saved ${new Date(savedAt).toLocaleString()}`;
  return (failure === null ? `kept current in ${folder}` : `not current: ${failure.message}`) + saved;
}
