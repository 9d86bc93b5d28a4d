/**
 * A device's submissions for one problem keep their order (docs/internals/results.md).
 *
 * A header names the previous submission by its hash, which proves that the two existed in that order. Suppose that Ann
 * sends a draft and then her solution, and the draft's stamp is lost with a laptop. The solution's stamp vouches for
 * the draft too, so the draft counts just before it. No submission is ever moved to a later time.
 */
import type { Hash } from "../model/index.ts";
import type { SubmissionFact } from "./facts.ts";
import type { Timed } from "./outcomes.ts";

/**
 * A predecessor that arrives later than this keeps its own time. Otherwise a team could hold back its first program,
 * see the second one fail, and release the first without a penalty. For this long it gets no verdict (`gaps.ts`).
 */
export const OVERTAKING_MS_MAX = 15_000;

type Submitted = Timed<SubmissionFact>;

/** Gives each of one team's submissions the time of its successor, if that has overtaken it. */
export function inDeviceOrder(submissions: Submitted[]): Submitted[] {
  if (submissions.every(({ fact, ownTime }) => fact.previous === undefined && ownTime === undefined))
    return submissions;
  const successors = new Map<Hash, readonly Submitted[]>();
  // A successor is signed later, so it has its final time when its predecessor's turn comes.
  return submissions.sort(latestSignedFirst).map(({ fact, time, ownTime = time }) => {
    let timed: Submitted = { fact, time: ownTime };
    for (const next of successors.get(fact.id) ?? []) {
      const isOvertaken = next.time.at < timed.time.at && ownTime.at - next.time.at <= OVERTAKING_MS_MAX;
      // An earlier time must not take a submission off the scoreboard, as it would just before the team's window.
      const wasOpen = next.time.wasOpen || ownTime.wasOpen;
      if (isOvertaken && follows(next.fact, fact)) timed = { fact, time: { ...next.time, wasOpen }, ownTime };
    }
    if (fact.previous !== undefined) successors.set(fact.previous, [...(successors.get(fact.previous) ?? []), timed]);
    return timed;
  });
}

function latestSignedFirst({ fact: a }: Submitted, { fact: b }: Submitted): number {
  return b.signedAt - a.signedAt || (a.id < b.id ? -1 : 1);
}

/** Any other link is ignored. With equal logins, a stamp that found the contest open for one did so for both. */
function follows(next: SubmissionFact, fact: SubmissionFact): boolean {
  return next.problem === fact.problem && next.login === fact.login && next.signedAt > fact.signedAt;
}

/** Whether its time can depend on that of another of the team's submissions, or the other way round. */
export function isLinked({ id, previous }: SubmissionFact, ofTeam: readonly Submitted[]): boolean {
  return previous !== undefined || ofTeam.some(({ fact }) => fact.previous === id);
}
