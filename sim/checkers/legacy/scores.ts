/** Invariant 17 before protocol 7, where the model also works out from the logged commands what counts. */
import type { CheckerMaker } from "../checker.ts";
import { newcomersIn } from "../logged-facts.ts";
import { scoresBy } from "../scores.ts";
import { adjustmentsOf, attemptsOf, rankedTeams } from "./attempts.ts";
import { wrongFreeze } from "./freeze.ts";

export const loggedScores: CheckerMaker = (context) => {
  const admittedAt = new Map<string, number>();
  const checker = scoresBy(context, (ledger, from, now) => {
    // A team that came after the finalization gets no row. Invariant 15 checks that the final rows stay the same.
    const finalizedAt = ledger.administration.finalized?.at ?? Number.POSITIVE_INFINITY;
    const teams = rankedTeams(ledger);
    return {
      teams,
      requiredTeams: [...teams].filter((team) => (admittedAt.get(team) ?? 0) < finalizedAt),
      attempts: attemptsOf(ledger),
      adjustments: adjustmentsOf(ledger),
      faults: [...wrongFreeze(ledger, from, now)],
    };
  });
  return {
    ...checker,
    committed(committed, ledger) {
      const { entries, at } = committed.block;
      for (const team of entries.flatMap(newcomersIn)) admittedAt.set(team, Math.max(at, admittedAt.get(team) ?? 0));
      checker.committed?.(committed, ledger);
    },
  };
};
