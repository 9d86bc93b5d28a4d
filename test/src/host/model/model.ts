/** The simple model that the real system must agree with. */
import { KINDS } from "./kinds.ts";

/** The roster. Cleo is not on it: she joins with a node and a name of her own. */
export const PASSWORDS = { ada: "pear-lamp-7", bo: "plum-desk-9" };
export const CONTESTS_MAX = 3;

export function newModel(stepsLeft) {
  return { contests: [], stepsLeft };
}

/** `given` is `{ id, name, folder, invite, kind, level, hasWindows, isHidden, hasRoster, hasRightTests }`. */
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
    /** `{ id, user, program, variant, judged, override, isPractice, notBefore }`, and `at` once the time is known. */
    submissions: [],
  };
}

/** What the contest's present tests say about a submission. */
export function judge(contest, submission) {
  return KINDS[contest.kind].judge(contest, submission);
}

export function verdictOf({ override, judged }) {
  return override ?? judged;
}

export function counted({ submissions }) {
  return submissions.filter(({ isPractice }) => !isPractice);
}

/** `{ solved }`, with `points` or `measured` if the contest has them. */
export function cellOf(contest, user) {
  const byUser = Map.groupBy(
    counted(contest).toSorted((a, b) => a.at - b.at),
    (each) => each.user,
  );
  return KINDS[contest.kind].cell(byUser.get(user) ?? [], [...byUser.values()]);
}

export function maySubmit({ stage, isPaused, hasWindows, signedIn, begun }, user) {
  return stage === "running" && !isPaused && signedIn.has(user) && (!hasWindows || begun.has(user));
}
