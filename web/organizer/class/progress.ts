/** How far a pupil has come with a problem. */
import { type JudgedSubmission, pointsOf, type ScoredProblem } from "../../../protocol/contest/index.ts";

/** This many attempts in a row without more points suggest that the pupil is guessing. */
const UNSUCCESSFUL_ATTEMPTS = 3;
/** A pupil who has submitted nothing for this long after a failure may have given up. */
const SILENT_MS = 10 * 60_000;

/**
 * `attempts` are those at one unsolved problem, oldest first. `lastActiveAt` is the time of the pupil's latest
 * submission to any problem: someone who has moved on is not stuck here.
 */
export function seemsStuck(
  problem: ScoredProblem,
  attempts: readonly JudgedSubmission[],
  lastActiveAt: number,
  now: number,
): boolean {
  const last = attempts.at(-1);
  if (last?.verdict === undefined || last.verdict === "JE" || last.at < lastActiveAt) return false;
  let [best, unsuccessful] = [0, 0];
  for (const attempt of attempts) {
    const points =
      attempt.scoreMicros === undefined && attempt.awardedMicros === undefined ? 0 : pointsOf(problem, attempt);
    unsuccessful = points > best ? 0 : unsuccessful + 1;
    best = Math.max(best, points);
  }
  return unsuccessful >= UNSUCCESSFUL_ATTEMPTS || now - last.at >= SILENT_MS;
}
