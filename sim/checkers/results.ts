/** Invariant 21: the results keep the promises, as the independent judge in `sim/results/` finds. */
import { Judge } from "../results/judge.ts";
import { type Finding, PROMISES } from "../results/promises.ts";
import type { Host } from "../world/host.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { longest } from "./one-log.ts";

const NAME = "21-results";

export const results: CheckerMaker = ({ contest, isHonest, history, excuses }) => {
  const judge = new Judge(history);
  const watched = (): readonly Host[] =>
    contest.world.hosts.filter((host) => isHonest(host.index) && host.status === "up");
  const firstFinding = (): Finding | undefined => {
    const shown = longest(contest, watched())?.ledger;
    for (const finding of shown === undefined ? [] : judge.conclude(shown))
      if (!excuses("right-clock", history.hasUsedWrongClock && isAboutTime(finding))) return finding;
    return undefined;
  };
  return {
    name: NAME,
    kinds: [],
    survivesForks: true,
    checkpoint() {
      for (const host of watched()) for (const finding of judge.watch(host)) throw violationOf(finding);
    },
    awaited: () => firstFinding()?.what,
    settled() {
      const finding = firstFinding();
      if (finding !== undefined) throw violationOf(finding);
    },
  };
};

function isAboutTime({ promise, isAboutTime: isMarked = false }: Finding): boolean {
  return isMarked || promise === "true-times" || promise === "outages" || promise === "limits";
}

function violationOf({ promise, what }: Finding): Violation {
  const [page, ...sentences] = PROMISES[promise];
  return new Violation(`${NAME}/${promise}`, `${what} (${page}: "${sentences.join(" … ")}")`);
}
