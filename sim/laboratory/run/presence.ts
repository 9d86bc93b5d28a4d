/** Which machines are up, and what that does to the contest. */
import type { Gauge, Watched } from "./gauge.ts";

const SAMPLES_MAX = 2000;
const INTERVAL_MIN_MS = 50;

/** Samples who is up, and whether some leader could commit a block. */
export function presenceGauge({ contest, fromMs, toMs }: Watched): Gauge {
  const { hosts, network } = contest.world;
  const { sages } = contest.scenario;
  const intervalMs = Math.max(INTERVAL_MIN_MS, (toMs - fromMs) / SAMPLES_MAX);
  const leaders = new Set<(typeof hosts)[number]>();
  let [samples, online, leaderless] = [0, 0, 0];
  const isUp = (node: number | undefined): boolean => hosts[node ?? -1]?.status === "up";
  const sample = (): void => {
    samples += 1;
    for (let node = sages; node < hosts.length; node += 1) if (isUp(node)) online += 1;
    const isLed = [...leaders].some((host) => {
      const live = host.status === "up" ? contest.stateOf(host)?.live : undefined;
      if (live?.leading?.status !== "active") return false;
      const { council } = live.ledger;
      const nodes = council.flatMap((member) => contest.nodeOf.get(member) ?? []);
      return 2 * nodes.filter((node) => isUp(node) && !network.severed(host.index, node)).length > council.length;
    });
    if (!isLed) leaderless += 1;
  };
  for (let atMs = fromMs; atMs < toMs; atMs += intervalMs) contest.world.at(Math.round(atMs * 1000), sample);
  return {
    noticed(_atMs, host, notice) {
      if (notice.type === "leading") leaders.add(host);
      else if (notice.type === "stood-down") leaders.delete(host);
    },
    read: () => ({ online: online / samples / (hosts.length - sages), leaderless: leaderless / samples }),
  };
}
