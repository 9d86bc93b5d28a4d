/** Contest directories: JSON files that list contests. The web server or forum that hosts one need not be trusted. */
export {
  ANNOUNCED_FILE,
  type Announcement,
  isAnnouncement,
  openAnnouncement,
  roundIdOf,
  signAnnouncement,
} from "./announcement.ts";
export { checkedPosting, DESCRIPTION_CHARACTERS_MAX, type Details, ORGANIZER_CHARACTERS_MAX } from "./details.ts";
export {
  type DirectoryEntry,
  type ListedContest,
  openEntry,
  type OpenedEntry,
  signEntry,
  type Stage,
  stageOfListed,
  verifyEntry,
} from "./entry.ts";
export {
  DIRECTORY_BYTES_MAX,
  DIRECTORY_ENTRIES_MAX,
  DirectoryError,
  directoryText,
  type Listing,
  listAnnouncements,
  listContests,
  withEntry,
  withoutEntry,
} from "./file.ts";
export {
  downloadDirectory,
  FORUM_FILE,
  FORUM_PAGE_START,
  FORUM_POSTS,
  postEntry,
  readDirectoryFile,
} from "./source.ts";
