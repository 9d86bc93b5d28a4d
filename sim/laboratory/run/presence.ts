/** Machines that leave, and what that does to the contest. */
import type { Gauge, Watched } from "./gauge.ts";

const SAMPLES_MAX = 2000;
const INTERVAL_MIN_MS = 50;

/** `share` of the contestants' nodes leave together, `afterMs` into the measured time. */
export function scheduleDeparture(
  { contest: { world, scenario }, fromMs }: Watched,
  share: number,
  afterMs: number,
): void {
  if (share === 0) return;
  const nodes = Array.from({ length: scenario.participants }, (_, index) => scenario.sages + index);
  const leaving = world.randomness
    .stream(-1, "laboratory/departure")
    .shuffle(nodes)
    .slice(0, Math.round(share * nodes.length));
  world.at((fromMs + afterMs) * 1000, () => {
    for (const node of leaving) world.crash(node);
  });
}

/** Samples who is up, and whether some leader could commit a block. */
export function presenceGauge({ contest, fromMs, toMs }: Watched): Gauge {
  const { hosts } = contest.world;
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
      return 2 * council.filter((member) => isUp(contest.nodeOf.get(member))).length > council.length;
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
