/** What a coalition gains by watching the log, and submitting when the next task would go to its cluster. */
import { nextJudgesOf } from "../../index.ts";
import { type Gauge, isMeasured, shareOf, type Watched } from "./gauge.ts";

export function steeringGauge(watched: Watched): Gauge {
  const { contest, dishonest } = watched;
  const coalition = new Set([...dishonest].flatMap((node) => contest.world.hosts[node]?.id ?? []));
  const unlucky = new Set(coalition);
  let seen = -1;
  return {
    noticed(atMs, host, { type }) {
      if (unlucky.size === 0 || (type !== "assigned" && type !== "verdict-settled") || !isMeasured(watched, atMs))
        return;
      const ledger = contest.stateOf(host)?.live?.ledger;
      // Any node may be the first to have a block, and the sage may be down.
      if (ledger === undefined || ledger.history.previous.length <= seen) return;
      seen = ledger.history.previous.length;
      for (const submitter of unlucky) {
        const members = nextJudgesOf(ledger, submitter);
        const friends = members.filter((member) => member !== submitter && coalition.has(member));
        if (2 * friends.length > members.length) unlucky.delete(submitter);
      }
    },
    read: () => ({ friendlyJudges: shareOf([...coalition], (member) => !unlucky.has(member)) }),
  };
}
