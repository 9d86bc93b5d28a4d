/**
 * Invariant 23, for worlds in which each node has its own line: however slow those are, work keeps getting done, and a
 * receipt keeps its time. It has no exemptions.
 */
import { TOLERANCE_MS } from "../results/promises.ts";
import { nameOf } from "../results/submissions.ts";
import { EPOCH_MS } from "../world/clock.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { longest } from "./one-log.ts";

const NAME = "23-slow-lines";
/** The slowest line copies the largest program to ten nodes in a third of this time. */
const STALL_MS = 60_000;

export const slowLines: CheckerMaker = ({ contest, history }) => {
  if (contest.scenario.lines === undefined) return { name: NAME, kinds: [], survivesForks: true };
  const logged = () => longest(contest, contest.world.hosts)?.ledger.submissions;
  let progress = { verdicts: 0, atMs: 0 };
  return {
    name: NAME,
    kinds: [],
    survivesForks: true,
    checkpoint() {
      const verdicts = [...(logged()?.values() ?? [])].filter(({ verdict }) => verdict !== null).length;
      const waiting = contest.taken.length - verdicts;
      if (waiting <= 0 || verdicts > progress.verdicts) progress = { verdicts, atMs: history.nowMs };
      if (history.nowMs - progress.atMs <= STALL_MS) return;
      throw new Violation(
        `${NAME}/stall`,
        `${waiting} submissions wait, and no verdict came after ${progress.atMs} ms`,
      );
    },
    settled() {
      for (const truth of history.submissions.values()) {
        const found = logged()?.get(truth.id);
        if (found?.verdict == null) throw new Violation(`${NAME}/lost`, `${nameOf(truth)} has no verdict`);
        // An attestation may still bring it closer to the moment at which it was sent.
        const promisedMs = Math.min(...truth.receipts.map(({ atMs }) => atMs));
        const movedMs = found.at - EPOCH_MS - promisedMs;
        if (movedMs > TOLERANCE_MS)
          throw new Violation(`${NAME}/moved`, `${nameOf(truth)} counts ${movedMs} ms later than its receipt said`);
      }
    },
  };
};
