/** The backup that is kept current in a folder. */
import { translated } from "../translated.ts";

export const backupTexts = translated("backup", {
  title: "Automatic backup",
  more: "Keeps a current backup in a folder, such as a USB stick. If this machine is lost, another one can continue from it.",
  folder: "Folder for the backup",
  turnOn: "Turn on",
  turnOff: "Turn off",
  saved: (time: string) => `Last saved: ${time}.`,
  missing: "The backup's folder is missing. Plug its drive in again.",
  full: "The backup's drive is full. It needs room for two backups.",
  failed: (reason: string) => `The backup could not be saved: ${reason}.`,
  showGenerations: "Show earlier generations",
  generation: "Generation",
  lastCopyOf: (names: string) => `last copy of ${names}`,
  bringBack: (name: string) => `Bring back “${name}”`,
  restoreBeside: "Restore into a new folder",
  restoredBeside: "Your present data is unchanged. Open the restored copy with:",
  damagedGenerations: "Some generations are damaged and are not listed. Replace the drive.",
  unencrypted: (files: string) => `These older backups are not encrypted: ${files}`,
  hasDamage: (details: string) => `The backup contains damaged data, so keep your older backups: ${details}`,
  sameDisk: "This folder is on the same disk as your data, and would be lost with it.",
});
