/**
 * Rules of a contest as pure folds: scoring (ICPC, IOI), the board, the freeze, the contest's time.
 *
 * ```ts
 * const standings = newStandings(rules, teams);
 * record(standings, { id, submitter, problem: "hello", at, index: 0, verdict: "AC", scoreMicros: 1_000_000 });
 * boardOf(standings, null).rows[0].solved; // 1
 * ```
 */
export {
  DECISION_TEXTS,
  decisionText,
  isDisqualification,
  type Placement,
  type TeamDecision,
} from "./decision-text.ts";
export {
  type Appearance,
  isAmongTeams,
  type Organization,
  type ProblemAppearance,
  type TeamGroup,
} from "./appearance.ts";
export {
  type Award,
  awardsOf,
  DEFAULT_MEDALS,
  unusedMedalNotes,
  type Medal,
  hasScored,
  type MedalCounts,
  type Medals,
  medalsIn,
} from "./awards.ts";
export { type Balloon, balloonsIn, compareSolves, type Solve, solvesOf } from "./balloons.ts";
export { type Closing, closingOf } from "./closing.ts";
export { countedSubmissions } from "./counted.ts";
export {
  boardOfDivision,
  divisionNamed,
  divisionsOf,
  rankedTogether,
  type DivisionStart,
  divisionStarts,
  lineOfPlace,
  sectionsOf,
  unknownDivisionText,
} from "./divisions.ts";
export { formatAdjustment, formatPenalty } from "./row-text.ts";
export { roundedPoints } from "./precision.ts";
export type { Board, BoardCell, BoardRow } from "./board.ts";
export { cellOf, hasMaximum, isFull, isPending, measuredIn, pointsOf, runningPointsOf, scoreFor } from "./cell.ts";
export { lastCounted } from "./relative.ts";
export { type Ceremony, ceremonyOf, firstStage, type Happened, nextStage, type Stage } from "./ceremony.ts";
export {
  decodePrintRequest,
  PRINTED_CHARACTERS_MAX,
  encodePrintRequest,
  printFlagOf,
  type PrintRequest,
} from "./print-requests.ts";
export { type OverrideView, withOverride } from "./overrides.ts";
export { type Packed, packed, packedOne, type PackedSubmission, unpacked } from "./packed.ts";
export { rulesShownTo, withOvertimeMark } from "./private-decisions.ts";
export { type Replay, replayedAt, replayFrom, replayFrozenFrom } from "./replay.ts";
export { compareRows, type Order, orderOf, type UnrankedRow } from "./rows.ts";
export type { Adjustment, JudgedSubmission, ScoredProblem, ScoringRules, Team } from "./rules.ts";
export {
  boardOf,
  copyOfStandings,
  forget,
  newStandings,
  rankingOf,
  record,
  recordTeam,
  setRules,
  signedBoardOf,
  type Standings,
  setTeam,
  setTeams,
  shareTeams,
  teamChangesIn,
} from "./standings.ts";
export { competesForRank, rankText, type TeamDetails, teamDetailsOf, unhidden } from "./team-details.ts";
export { elapsedMs, endOf, instantOf, isOver, isPaused, type Pause, type Timeline } from "./timeline.ts";
export {
  awaitsStart,
  currentStart,
  extraTimeFromNow,
  isOverFor,
  isOverForAll,
  isScored,
  ownElapsedMs,
  ownTimeline,
  ownTimelineAt,
  withoutOwnTimes,
  withOvertime,
} from "./windows.ts";
export {
  coresNeeded,
  describeCores,
  describeLevel,
  type JudgingLoad,
  SOLVERS_NEEDED,
} from "./secrecy-advice.ts";
export { type PastSubmission, pastSubmissionOf } from "./history.ts";
export {
  type BoardPart,
  FAVOURITE_CHARACTERS,
  FAVOURITES_MAX,
  FILTER_CHARACTERS_MAX,
  type FilterChoices,
  filterChoicesIn,
  filterChoicesOf,
  PART_ROWS_MAX,
  leadersOf,
  partOf,
  partOfRanking,
  type RowFilter,
} from "./board-part.ts";
export { overallRankOf, placeOfTeam, rankedRow, type Ranking, wholeBoardOf } from "./ranking.ts";
export { compareText, countBefore, replaceIn } from "./sorted.ts";
export { countsLast } from "./cell.ts";
export {
  changesText,
  type FinalizationSummary,
  outageNoteLines,
  resultNoteLines,
  type ResultNotes,
  resultNotes,
} from "./result-notes.ts";
export * from "./check-text.ts";
export * from "./differences.ts";
export * from "./own-work.ts";
export { FIELD_AUDIENCES, type FieldAudience, maySee, visibleTo } from "./field-audiences.ts";
export { capacitiesFor, type ContestLoad, describeCapacity, type RoundKind } from "./capacity.ts";
