/** The simple model that the real system must agree with. */

/** The roster. Cleo is not on it: she joins with a node and a name of her own. */
export const PASSWORDS = { ada: "pear-lamp-7", bo: "plum-desk-9" };
export const CONTESTS_MAX = 3;

export function newModel(stepsLeft) {
  return { contests: [], stepsLeft };
}

/** `given` is `{ id, name, folder, invite, level, hasWindows, isHidden, hasRoster, hasRightTests }`. */
export function newContest(given) {
  return {
    ...given,
    /** Then running, ended and final. */
    stage: "upcoming",
    isPaused: false,
    /** The pupil who uses the node for this contest. The others use a browser. */
    onNode: null,
    signedIn: new Set(),
    /** Those who have started their individual window. */
    begun: new Set(),
    extraMs: new Map(),
    /** `{ id, user, program, judged, override, isPractice, notBefore }`, and `at` once the time is known. */
    submissions: [],
  };
}

/** What the contest's present tests say about a program that is meant to get that verdict. */
export function judge({ hasRightTests }, program) {
  return program === "AC" && !hasRightTests ? "WA" : program;
}

export function verdictOf({ override, judged }) {
  return override ?? judged;
}

export function counted({ submissions }) {
  return submissions.filter(({ isPractice }) => !isPractice);
}

/** Those who have solved the problem, in alphabetical order. */
export function solversOf(contest) {
  const accepted = counted(contest).filter((each) => verdictOf(each) === "AC");
  return [...new Set(accepted.map(({ user }) => user))].map(String).toSorted();
}

export function maySubmit({ stage, isPaused, hasWindows, signedIn, begun }, user) {
  return stage === "running" && !isPaused && signedIn.has(user) && (!hasWindows || begun.has(user));
}
