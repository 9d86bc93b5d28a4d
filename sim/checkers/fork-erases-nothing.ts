/**
 * "A team cannot use a fork to take back a wrong attempt" (protocol.md §5). The judge of results follows the honest
 * teams' submissions. This checker follows a cheater's, once an honest node has its receipt on any branch.
 */
import type { Hash } from "../../protocol/model/index.ts";
import { isCheater } from "../contest/scenario.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { longest } from "./one-log.ts";

const NAME = "fork-erases-nothing";

export const forkErasesNothing: CheckerMaker = ({ contest, isHonest }) => {
  const { scenario, world, plannedOf } = contest;
  // A machine that is removed may take the only copy of its branch along.
  if (scenario.cartel === undefined || scenario.removal !== undefined) return { name: NAME, kinds: [] };
  const received = new Set<Hash>();

  const awaited = (): string | undefined => {
    const up = world.hosts.filter((host) => isHonest(host.index) && host.status === "up");
    const submissions = longest(contest, up)?.ledger.submissions;
    const erased = [...received].find((id) => submissions?.has(id) === false);
    return erased && `${erased.slice(0, 6)} of a cheater had a receipt, and is gone after a fork`;
  };

  return {
    name: NAME,
    kinds: [],
    survivesForks: true,
    committed({ block }, ledger) {
      for (const entry of block.entries) {
        if (entry.type !== "receipt" || ledger.submissions.get(entry.submission)?.practice !== false) continue;
        const planned = plannedOf.get(entry.submission);
        if (planned !== undefined && isCheater(scenario, planned.node)) received.add(entry.submission);
      }
    },
    awaited,
    settled() {
      const what = awaited();
      if (what !== undefined) throw new Violation(NAME, what);
    },
  };
};
