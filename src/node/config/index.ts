/**
 * A node's settings and invites. Small commands import this without loading the node.
 *
 * ```ts
 * const settings = await loadSettings({ flags, environment: process.env, workingDirectory: process.cwd() });
 * const invite = parseInvite(text); // or a sentence that says what is wrong
 * ```
 */
export {
  contestsIn,
  contestsNamed,
  deletedIn,
  hasLeft,
  markLeft,
  noteDeleted,
  isOpenForGuests,
  markForGuests,
  freePlace,
  type KnownContest,
  OWN_CONTESTANT_FOLDER,
  type SourceStamp,
  type Membership,
  membershipIn,
  placeOfContest,
  rootOf,
  saveMembership,
  shortNameOf,
  RESTORED_FOLDER,
} from "./contests.ts";
export { ANY_CHANGE, likelyContests, type Phase, phaseOf, type Purpose } from "./choice.ts";
export { EARLIER_CONTEST, EARLIER_INVITE, isEarlierNode, isKnownAsEarlier } from "./earlier.ts";
export { isFinished, type Schedule, SCHEDULE_FILE, scheduleIn, type Stage, stageOf, timeIn } from "./schedule.ts";
export { dashed, dataDirectoryOf, loadSettings, LOG_FILE, type SettingsSources } from "./load-settings.ts";
export { formatInvite, type Invite, parseInvite } from "./invite.ts";
export { isNodeAddress } from "./node-address.ts";
export { readGuestsUrl } from "./guests-url.ts";
export { type Link, parseLink, withoutClosingPunctuation } from "./link.ts";
export {
  GUESTS_PORT,
  type GuestsAddress,
  LOG_LEVELS,
  type LogLevel,
  type Settings,
  hasAutomaticSlots,
  ignoredSettingText,
  SETTINGS,
  SettingsError,
  TOOLS_PORT,
  type ToolsAddress,
  webPort,
} from "./settings.ts";
export {
  BACKUP_FOLDER_FILE,
  BACKUP_STATE_FILE,
  type BackupFault,
  BACKUP_TIME_FILE,
  type BackupState,
  backupStateIn,
  confirmBackupKey,
  isBackupKeyConfirmed,
  lastBackupAt,
  LATEST_BACKUP,
  type LocalBackup,
  localBackupFolder,
  localBackupIn,
  missingDrive,
  needsLocalBackup,
  PEOPLE_FILE,
  type KeptBackup,
  keptBackupIn,
  keptBackupText,
} from "./backup-folder.ts";
