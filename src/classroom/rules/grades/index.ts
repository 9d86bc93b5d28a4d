/** The grades of one contest, the grade book of a class, and the standings of several contests added up. */
export {
  type BookCell,
  type BookPerson,
  type BookRow,
  bookSheet,
  type GradeBook,
  gradeBookOf,
  hasResult,
} from "./book.ts";
export { byRank, type CombinedContest, combinedSheet, contestantsIn, SOLVED_POINTS } from "./combined.ts";
export { gradeSheet } from "./grades.ts";
export {
  decisionKey,
  isMarked,
  lateWorkDoubts,
  lateWorkWarnings,
  mergedBy,
  percentOf,
  type ProblemGrade,
  totalOf,
} from "./marks.ts";
export {
  compareNames,
  type ContestResults,
  type Decision,
  type Entrant,
  type GradeDoubt,
  type ListedTeam,
  type Marks,
  MICROS,
  pointsFrom,
  type Sheet,
} from "./sheet.ts";
export {
  type ContestGrades,
  contestGradesOf,
  emptyGrade,
  type EntrantGrade,
  getsGrade,
  hasWorkOrMarks,
} from "./summary.ts";
export { isDue, isGraded, wasAbsent, weightedTotal } from "./total.ts";
export { bookOfContest, type Platform, PLATFORMS, platformSheet } from "./platforms.ts";
