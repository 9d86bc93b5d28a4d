/** Classes and clubs: lasting lists of people, each with one login for all contests (docs/guides/people.md). */
export { bookOf, contestsForBook, GRADES_FILE, type SavedGrades } from "./book.ts";
export {
  draftRegistry,
  editRegistry,
  isIntactJournal,
  markForErasing,
  readRegistry,
  saveEdit,
  withRegistryLocked,
} from "./file.ts";
export { ClassLink, classOfFolder, keepInitialClass } from "./link.ts";
export { isPseudonym } from "./pseudonyms.ts";
export { createMemberFinder, type TeamMember, withMemberIds } from "./team-members.ts";
export { type Mentions, MENTIONS_FILE, mentionsIn } from "./mentions.ts";
export { MemberAccess } from "./member-access.ts";
export { type ClubRound, roundsOfClub } from "./rounds.ts";
export { clubRatings, SeasonReader } from "./season.ts";
export { SeasonSharing } from "./season-sharing.ts";
export {
  CLASS_PEOPLE_MAX,
  classNamed,
  type ClassRecord,
  emptyRegistry,
  everyoneIn,
  isErased,
  isMember,
  isPerson,
  membersOf,
  newId,
  peopleOf,
  type Person,
  personBehind,
  personNamed,
  put,
  refuse,
  type Registry,
} from "./records.ts";
