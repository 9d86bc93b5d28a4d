/** Why a result is what it is, what to try next, and the summary at the end. */
import { translated } from "../translated.ts";

export const outcomeTexts = translated("outcome", {
  marked: (points: string) => `Your teacher has given ${points} points for this problem. That mark is what counts.`,
  why: {
    compileError: "Your program could not be compiled, so no test was run.",
    sample: "Your program fails a sample.",
    samplesOnly: "Only the samples have run. The points come from the hidden tests, after the end.",
    pretests: "More tests will run after the end, and can change this result.",
    passed: "Your program solves this problem.",
    hidden: "Your program does not pass all of the judges' tests.",
    counted: (passed: number, total: number) =>
      `Hidden tests passed: ${passed} of ${total}. Each is worth the same share of the points.`,
  },
  next: {
    compileError: "Fix the first error below, then check with Run.",
    sample: "Fix that first, and check with Run before you submit again.",
    ownTests: "Try some inputs of your own, such as the smallest and the largest.",
    WA: "Look for a case that the samples do not cover, such as the smallest or the largest input, and run your program on it.",
    TLE: "It is too slow on a test. Run it on the largest input that the statement allows, and look for an endless loop or a faster method.",
    MLE: "It uses too much memory on a test. Run it on the largest input that the statement allows, and store less.",
    RE: "It crashes on a test. Look for an index out of range or a division by zero. If you find such an input, Run shows the line.",
    OLE: "It prints too much on a test. Look for an endless loop, or for debug output.",
  },
  summary: {
    title: "Your result",
    rank: (rank: number) => `Rank ${rank}`,
    solved: (solved: number, total: number) => `${solved} of ${total} solved`,
    undelivered: "This is not final: some of your submissions have not arrived yet. Keep this page open.",
    hiddenTests: "This is not final: the hidden tests have not finished yet.",
    teacher: "Your teacher can still change these points.",
    provisional: "This can still change until the organizers finalize the results.",
    claimed:
      "Some of your work was sent in time but arrived after the end. The organizers have yet to decide whether it counts.",
    final: "The organizers have finalized this result.",
    practice:
      "To practice, open a problem below and submit as before. That does not affect the scoreboard. In a club, the organizer sees your practice.",
    practiceInClass:
      "To practice, open a problem below and submit as before. Your teacher decides whether late work counts.",
  },
});
