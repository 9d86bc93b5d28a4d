/** Contest directories: static JSON files that list contests. The web server that hosts one need not be trusted. */
export { type DirectoryEntry, type ListedContest, signEntry, verifyEntry } from "./entry.ts";
export {
  DIRECTORY_BYTES_MAX,
  DIRECTORY_ENTRIES_MAX,
  DirectoryError,
  type Listing,
  listContests,
  withEntry,
  withoutEntry,
} from "./file.ts";
export { downloadDirectory, readDirectoryFile } from "./source.ts";
