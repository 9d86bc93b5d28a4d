/** What each role puts on its line, with all headers and whatever it relays. */
import { type Gauge, isMeasured, meanOf, type Watched } from "./gauge.ts";

/** Returns a function that gives each node's bits per second in that time. */
export function watchUploads({ contest: { world } }: Watched, fromMs: number, toMs: number): () => readonly number[] {
  const { sentBytes } = world.network;
  let before: readonly number[] = [];
  let rates: readonly number[] = [];
  world.at(fromMs * 1000, () => (before = [...sentBytes]));
  world.at(toMs * 1000, () => {
    rates = before.map((bytes, node) => (8000 * ((sentBytes[node] as number) - bytes)) / (toMs - fromMs));
  });
  return () => rates;
}

export function uploadGauge(watched: Watched): Gauge {
  const { contest, fromMs, toMs } = watched;
  const { world, scenario } = contest;
  const uploads = watchUploads(watched, fromMs, toMs);
  const sentBy = (node: number): number => world.network.sentBytes[node] ?? 0;
  let leader = { node: -1, sentBefore: 0 };
  let leadersBytes = 0;
  const leaders = new Set<number>();
  const beginTurn = (node: number, countsLastTurn: boolean): void => {
    if (countsLastTurn && leader.node >= 0) {
      leadersBytes += sentBy(leader.node) - leader.sentBefore;
      leaders.add(leader.node);
    }
    leader = { node, sentBefore: sentBy(node) };
  };
  world.at(fromMs * 1000, () => beginTurn(leader.node, false));
  world.at(toMs * 1000, () => beginTurn(leader.node, true));
  return {
    noticed(atMs, host, { type }) {
      if (type === "leading") beginTurn(host.index, isMeasured(watched, atMs));
    },
    read() {
      const rates = uploads();
      return {
        traffic: meanOf(rates),
        busiestTraffic: rates.reduce((most, each) => Math.max(most, each), 0),
        sageUpload: rates[0] ?? Number.NaN,
        leaderUpload: leaders.size === 0 ? Number.NaN : (8000 * leadersBytes) / (toMs - fromMs),
        contestantUpload: meanOf(rates.slice(scenario.sages, scenario.sages + scenario.participants)),
        leaders: leaders.size,
      };
    },
  };
}
