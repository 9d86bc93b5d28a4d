/** The words of the open items. An item names its phrases, so that the page can say them in another language. */
import { type ReasonToWait, doubtText } from "../../../protocol/model/doubts.ts";
import { LATE_FACTS_TEXT } from "../../../protocol/model/results-age.ts";
import { counted } from "../../../protocol/model/words.ts";

export const OPEN_WORDS = {
  doubts: (...doubts: ReasonToWait[]) => doubts.map(doubtText).join("; "),
  keysWait: (reason: string) => `the keys are not published yet, because ${reason}`,
  more: (count: number) => `and ${count} more`,
  names: (names: string, count: number) => `${names}${count > 0 ? ` and ${count} more` : ""}`,
  unheard: (names: string) => `work may be missing from those not heard since before the end: ${names}`,
  lines: (...lines: string[]) => lines.join("\n"),
  lastHeard: (name: string, time: string, hadEdits: boolean | null) =>
    `A device of ${name} was last heard at ${time}${hadEdits === null ? "" : `, with ${hadEdits ? "" : "no "}unsent edits`}.`,
  absent: (name: string) => `a pupil was absent from the exam: ${name}`,
  laterSitting:
    "You can also give a later sitting, on the pupil's page or with `dikast team extra-time NAME 90m --from-now`.",
  excuseAbsence: "Excuse",
  isExcused: "The exam is left out of the pupil's total.",
  countAsZero: "Count as zero",
  getsZero: "The pupil gets no points, and the grades still say “Absent”.",
  lostTime: (length: string, lost: string, names: string) =>
    `an outage of ${length} cost these contestants up to ${lost}: ${names}`,
  outage: (length: string, names: string) => `an outage of ${length} affected these contestants: ${names}`,
  ownWordOf: (count: number) =>
    `For ${counted(count, "contestant")}, only their own device says when the work was sent.`,
  pausedLonger: (length: string) => `teams that were out of reach stayed paused ${length} longer`,
  submissionsOf: (count: number, names: string) => `${counted(count, "submission")} of ${names}`,
  claim: (count: number, name: string, problem: string, delay: string, isLate: boolean) =>
    `${counted(count, "submission")} of ${name} to problem ${problem} arrived ${delay} after being sent${isLate ? ", and missed the end" : ""}`,
  swapped: (name: string, problem: string) => `submissions of ${name} to problem ${problem} arrived in the wrong order`,
  timeIsAccepted: (isFinal: boolean) =>
    `The work counts from when it was sent. This is logged.${isFinal ? " The results are then finalized again." : ""}`,
  timeIsDeclined: (isLate: boolean, isTold: boolean) =>
    `The work ${isLate ? "stays late" : "keeps the time of its arrival"}${isTold ? ", and its author is told" : ""}.`,
  lateWork: (name: string, problem: string, delay: string) =>
    `work of ${name} on problem ${problem} was submitted ${delay && `${delay} `}after the end`,
  draft: (name: string, problem: string, points: number) =>
    `the last draft of ${name} for problem ${problem} was not submitted, and would earn ${counted(points, "point")}`,
  unscoredDraft: (name: string, problem: string) =>
    `the last draft of ${name} for problem ${problem} was not submitted, and could not be scored`,
  untestedDrafts: (count: number, names: string) =>
    `${counted(count, "draft has", "drafts have")} yet to be tested: ${names}`,
  machine: (name: string) => `the machine "${name}"`,
  command: (command: string, machine: string) => `“${command}” on ${machine}`,
  conflict: (inForce: string, ...others: string[]) =>
    `the decision ${inForce} is in force, but was made without knowing of ${others.join(" and ")}`,
  lateFreeze: (machine: string) => `${machine} froze the scoreboard after the results were finalized elsewhere`,
  held: (command: string) => `a removed machine's decision has no effect unless you confirm it: ${command}`,
  outdatedRanks: "the log gives other ranks than the final results, which are incomplete until you finalize again",
  lateFacts: (...parts: string[]) => `${LATE_FACTS_TEXT}: ${parts.join("; ")}`,
  vouched: (machine: string, count: number, names: string) =>
    `${machine} was out of touch, so contestants' machines timed ${counted(count, "submission")}: ${names}`,
  lockedOutTimes: (machine: string, count: number, names: string) =>
    `${machine} is locked out, and no other machine confirms the time of ${counted(count, "submission")}: ${names}`,
  otherTimes: (machine: string, count: number, offset: string, isLater: boolean, names: string) =>
    `${machine} timed ${counted(count, "submission")} ${offset} ${isLater ? "later" : "earlier"} than the contestants' machines did: ${names}`,
  clockInDoubt: (offset: string) => `the contest's time is in doubt, by ${offset}`,
  ownTime: (time: string) => `By this machine's clock it is ${time}.`,
  contestTime: (time: string) => `By the contest's clock it is now ${time}.`,
  merged: (count: number) =>
    `merging the two sides of an outage left ${counted(count, "result")} to review under Submissions`,
  markOf: (points: number) => `a mark of ${points}`,
  lateRule: (deduction: number | null) => (deduction === null ? "no late work" : `late work minus ${deduction} %`),
  submission: (id: string) => `submission ${id}`,
  gradeUses: (mark: string) => `The grade uses ${mark}.`,
  outdatedMark: (name: string, problem: string, mark: string) =>
    `the tests changed after the work of ${name} on problem ${problem} got ${mark}`,
  twoMarks: (name: string, problem: string, kept: string, other: string) =>
    `the work of ${name} on problem ${problem} was marked on two machines, and the grade uses ${kept} instead of ${other}`,
  twoValues: (what: string, whose: string, kept: string, other: string) =>
    `two machines changed "${what}"${whose && ` for ${whose}`}, and it is now ${kept} instead of ${other}`,
  twoSecrets: (what: string, whose: string) =>
    `two machines changed "${what}"${whose && ` for ${whose}`}, and only one of the two values works`,
  extraTime: (names: string) => `extra time is still running for ${names}`,
  unjudged: (count: number, names: string) =>
    `${counted(count, "submission has", "submissions have")} no verdict yet: ${names}`,
  unjudgedLate: (count: number, names: string) =>
    `${counted(count, "late submission has", "late submissions have")} no verdict yet: ${names}`,
  disputed: (count: number, names: string) => `${counted(count, "verdict is", "verdicts are")} disputed: ${names}`,
  hearingBegins: (time: string) => `The hearing begins at ${time}.`,
  testsDue: (tests: string, problems: string) => `the ${tests} of problem ${problems} have not started`,
  testsRunning: (tests: string, problem: string) => `the ${tests} of problem ${problem} have not finished`,
  testsWithheld: (reasons: string) => `The final tests are waiting, because ${reasons}.`,
  startTests: (tests: string) => `Start the ${tests}`,
  stopTests: (tests: string) => `Stop the ${tests}`,
  withheld: (name: string, problem: string) =>
    `the source of a submission of ${name} to problem ${problem} has not reached you, so its verdict may be false`,
  askToConnect: "Ask the team to connect to one of your machines. Other contestants may be withholding it.",
  finalTestError: (name: string, problem: string, tests: string) =>
    `a submission of ${name} to problem ${problem} got no verdict on the ${tests}`,
  judgeError: (name: string, problem: string) => `a submission of ${name} to problem ${problem} could not be judged`,
  judgesReported: (error: string) => `The judges reported: ${error}`,
  judgesWereSilent: "No judge answered in time, or the judges never reached a majority.",
  question: (name: string) => `a question of ${name} is not answered`,
  quote: (text: string) => `“${text}”`,
  progress: (count: number, total: number) => `So far, ${count} of ${total} are judged.`,
  rejudging: (count: number) => `a rejudging of ${counted(count, "submission")} has not been applied`,
  replacedTests: (count: number, problem: string) =>
    `${counted(count, "verdict")} of problem ${problem} came from tests that were replaced`,
  unconfirmed: (count: number, names: string) =>
    `${counted(count, "verdict")} of contestants' machines cannot be confirmed, and may be false: ${names}`,
  rerunDiffers: (name: string, problem: string, judged: string, found: string) =>
    `a majority of contestants reran the submission of ${name} for problem ${problem} and found ${judged === found ? "other test results" : found}, where your machine found ${judged}`,
  rerunSplit: (name: string, problem: string, judged: string, found: string) =>
    `the contestants' reruns of the submission of ${name} for problem ${problem} have no majority: some found ${judged}, like your machine, and some ${judged === found ? "other test results" : found}`,
  rerunBeforeFinalizing: "No one is accused. Rejudge the submission to see which result is right.",
  rerunAfterFinalizing:
    "No one is accused, and the final results stay. To see which result is right, audit the archive with --reexecute all on another machine.",
  cannotConfirm: (reason: string) => `The reason is that ${reason}.`,

  mailRefused: (names: string, reason: string) => `the mail server refused the message to ${names}: ${reason}`,
  backupFails: (reason: string) => `nothing new is being backed up: ${reason}`,
  backupNeedsKey:
    "on another machine, your backup opens only with its key, and you have not confirmed that you have it",
  confirmBackupKey: "Print and confirm it with `dikast backup --key`.",
  makeRoom: "Make room or choose another drive, and then run `dikast backup --keep`.",
  mailWaits: (reason: string) => `no mail is being sent: ${reason}`,
  correctAddress: "Correct the address under People, or with `dikast team edit NAME --email ADDRESS`.",
  checkMailServer: "Nothing is lost. Check the server under People → Mail, or with `dikast mail setup`.",
  sendAgain: "Send again",
  isSentAgain: "The message goes to the present address.",
  isNotSent: "The message is not sent.",

  stopWaiting: "Stop waiting",
  decline: "Decline",
  solutionFails: (problem: string, outcome: string) => `${problem}: the jury's solution ${outcome}`,
  correctProblem: (problem: string) =>
    `Correct the package, and then run \`dikast contest replace ${problem} FOLDER\`.`,
  problemStays: "The problem stays as it is.",
  resultsStay: "The results stay as they are.",
  askToReturn:
    "Ask them to open the contest again on each device that they used, or import the file that their page saved.",
  laterWorkIsListed:
    "The results stay as they are. Work that arrives later is still listed, with the time that it claims.",
  giveTimeBack: "Give the time back",
  timeIsGivenBack:
    "Everyone gets the time that they lost. If their time is over, it starts again now, so tell them first. Work from the outage counts from when it was sent, and late work stays late.",
  countWork: "Count the work from when it was sent",
  workCounts: "All work from the outage counts from when it was sent. This is logged. The end stays as it is.",
  changeNothing: "Change nothing",
  firstSeenCounts: "All work counts from when another machine first had it. The end stays as it is.",
  tooLateToGiveBack: "It is too late to give the time back, but you can give marks.",
  giveNoTimeBack: "Give no time back",
  endStays: "The end stays as it is.",
  isExtended: "The contest is extended by that much for everyone.",
  ownWord: "Only their own device vouches for the earlier time.",
  unfreeze: "Unfreeze",
  acceptTime: "Accept the time",
  countIt: "Count it",
  becomesMark: "Its points become a mark. They count in the grades, but not on the scoreboard.",
  draftIsLate: "It arrived after the end. Only their own device says that it was written in time.",
  readDraft: "Read it under Grades, and give a mark.",
  giveMark: "Give a mark",
  openToTest: "Open the contest to have them tested.",
  ignoreThem: "Ignore them",
  lateWorkUnjudged: "some late work that counts has no verdict yet",
  lateWorkUnconfirmed: "some late work that counts has been judged only by contestants' machines",
  stillAsks: "The results stay as they are. A step that cannot be undone will still ask first.",
  publishKeys: "Publish the keys",
  keysOpen: "Everyone can then read the tests and the programs. This cannot be undone.",
  takesEffect: "It takes effect now.",
  useOverruled: "Use the overruled one",
  keep: "Keep as it is",
  confirm: "Confirm",
  discard: "Discard",
  include: "Include it",
  isRevised: "The scoreboard changes for everyone, and says that it was revised.",
  leaveOut: "Leave it out",
  finalResultsStay: "The final results stay, and the scoreboard says that they lack some work.",
  keepTimes: "Keep these times",
  rejectTimes: "Reject these times",
  timesAreRejected:
    "The submissions count from five seconds before your machines got them. Do this only if you suspect cheating.",
  correctClock: "Correct its clock",
  clockIsCorrected:
    "Their times count instead. Do this only if you know that the clock was wrong, because cheating looks the same.",
  keepClock: "Keep its times",
  trustContest: "That time is right",
  trustOwn: "This machine's clock is right",
  followsClock: "The contest follows that time, and keys that are due by it are published.",
  removeMark: "Remove the mark",
  useOtherMark: "Use the other mark",
  keepMark: "Keep the mark",
  keepValue: "Keep the current value",
  useOtherValue: "Use the other value",
  otherValueDropped: "The other value is dropped.",
  keptValueDropped: "The current value is dropped.",
  noValue: "empty",
  quoted: (text: string) => `"${text}"`,
  noMark: "no mark",
  excuse: "an excuse",
  running: "the contest has not ended yet",
  endNow: "End now",
  endExtraTime: "End the extra time",
  endsSoon: "The time is up in five seconds.",
  delivering: "submissions or commands from an outage are still being recorded",
  dismissUnjudged: "Dismiss without a verdict",
  areDismissed: "They will not count. This cannot be undone, so do it only if no machine can judge them.",
  hearingHasBegun: "The hearing has begun.",
  closeDisputes: "Close without a hearing",
  verdictsAreFinal: "The verdicts stand, and cannot be disputed again.",
  hiddenTests: "hidden tests",
  finalTests: "final tests",
  noExtension: "After that, the contest cannot be extended.",
  mayBeExtended: "another machine may have extended the contest",
  countPretests: "Count the pretests",
  pretestsCount: "It gets its result on the pretests, or no points in an optimization problem.",
  countUnchecked: (verdict: string) => `Count it as ${verdict} without checking`,
  untilSourceArrives: "If the source arrives before you finalize, its true verdict counts instead.",
  countAsWrong: "Count it as wrong",
  earnsNothing: "It becomes a wrong answer without points.",
  repairJudge: "Repair the judge, or replace the problem's tests.",
  judgeAgain: "Judge again",
  isQueued: "It goes back into the queue.",
  dismiss: "Dismiss",
  isDismissed: "It will not count. This cannot be undone.",
  writeAnswer: "Write an answer",
  noComment: "Answer “No comment”",
  isPrivate: "This answer is sent privately.",
  partIsApplied: "The results so far are applied.",
  cancelRejudging: "Cancel the rejudging",
  oldVerdictsStand: "The old verdicts stand.",
  apply: "Apply",
  newVerdictsCount: "The new verdicts replace the old ones.",
  rejudge: "Rejudge and apply",
  isRejudged: "The problem is judged again, and the new verdicts count as soon as all are there.",
  cannotRejudge: "They cannot be judged again, so give a mark instead.",
  keepVerdicts: "Keep the verdicts",

  points: "points",
  penalty: "penalty",
  rank: "rank",
  noRank: "none",
  needsJudging: "The points depend on tests that have yet to run.",
  noChange: "No points or ranks change now.",
};
export type OpenWords = typeof OPEN_WORDS;

export interface Phrase {
  readonly key: keyof OpenWords;
  readonly values: readonly unknown[];
}

/** Another phrase can stand for any string. */
type Nested<Values extends unknown[]> = {
  [Index in keyof Values]: Values[Index] extends string ? string | Phrase : Values[Index];
};
type ValuesOf<Entry> = Entry extends (...values: infer Values) => string ? Nested<Values> : [];

export function say<Key extends keyof OpenWords>(key: Key, ...values: ValuesOf<OpenWords[Key]>): Phrase {
  return { key, values };
}

export function phraseText({ key, values }: Phrase, words: OpenWords = OPEN_WORDS): string {
  const entry = words[key] as string | ((...values: unknown[]) => string);
  if (typeof entry === "string") return entry;
  return entry(...values.map((value) => (isPhrase(value) ? phraseText(value, words) : value)));
}

function isPhrase(value: unknown): value is Phrase {
  return typeof value === "object" && value !== null && "key" in value;
}
