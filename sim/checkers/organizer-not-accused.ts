/** Invariant 22: no node's check of the results accuses an honest organizer, at any block of any branch. */
import { differenceText, isUnexplained } from "../../protocol/contest/index.ts";
import { compareResults } from "../../protocol/ledger/comparison/compare.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "22-organizer-not-accused";

export const organizerNotAccused: CheckerMaker = ({ contest }) => {
  const check = (ledger: Ledger): void => {
    const accusation = compareResults(ledger).differences.find(isUnexplained);
    if (accusation !== undefined) throw new Violation(NAME, differenceText(accusation));
  };
  return {
    name: NAME,
    kinds: [],
    survivesForks: true,
    committed(_block, after) {
      if (after.facts.final !== null) check(after);
    },
    // An archive can be audited without a finalization too.
    settled() {
      const live = contest.world.hosts.flatMap((host) => contest.stateOf(host)?.live ?? []);
      for (const ledger of new Map(live.map((each) => [each.chain.committed.head.hash, each.ledger])).values())
        check(ledger);
    },
  };
};
