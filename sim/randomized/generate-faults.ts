/** Draws the faults of a randomized contest. */
import { nodesFrom } from "../contest/scenario.ts";
import { Randomness, type RandomStream } from "../engine/random.ts";
import { FAULT_TYPES, type Fault, type FaultType, WORDS } from "../faults/fault.ts";

/** Registration and the first elections are over by then, usually; some faults come earlier on purpose. */
export const WARM_UP_MS = 4000;

export function drawFaults(randomness: Randomness, nodes: number, safetyMs: number): Fault[] {
  const swarm = randomness.stream(-1, "draw/swarm");
  const enabled = FAULT_TYPES.filter(() => swarm.chance(0.4));
  if (enabled.length === 0) return [];
  const count = swarm.integer(16);
  const early = swarm.chance(0.2);
  const faults: Fault[] = [];
  for (let index = 0; index < count; index += 1) {
    // A stream for each fault: leaving one out shifts no other.
    const random = randomness.stream(index, "draw/fault");
    const atMs = random.between(early ? 0 : WARM_UP_MS, safetyMs);
    faults.push(drawFault(random.pick(enabled), atMs, nodes, random));
  }
  return faults;
}

/** Restarts at the steps of elections and of blocks, one after another. */
export function drawRestarts(randomness: Randomness, safetyMs: number): Fault[] {
  const swarm = randomness.stream(-1, "draw/restarts");
  if (swarm.chance(0.6)) return [];
  return Array.from({ length: swarm.between(1, RESTARTS_MAX) }, (_, index) => {
    const random = randomness.stream(index, "draw/restart");
    return {
      type: "crash-speaker",
      atMs: random.between(WARM_UP_MS / 2, safetyMs),
      word: random.pick(WORDS),
      skip: random.pick([0, 0, 1, 2, 5]),
      downMs: random.pick([20, 200, 1000, 5000, 20_000, 100_000]),
    };
  });
}

const RESTARTS_MAX = 8;

/**
 * People come and go: sessions as in traces, many short ones and a few long ones. Each crash stands alone, as any
 * fault.
 */
export function drawChurn(randomness: Randomness, sages: number, nodes: number, safetyMs: number): Fault[] {
  const random = randomness.stream(-1, "draw/churn");
  if (random.chance(0.85)) return [];
  const shape = 0.48 + 0.34 * random.fraction();
  const scaleMs = random.pick([3000, 10_000]);
  return nodesFrom(sages, nodes - sages).flatMap((node) => {
    const own = randomness.stream(node, "draw/churn");
    if (own.chance(0.5)) return [];
    const faults: Fault[] = [];
    let atMs = WARM_UP_MS;
    while (faults.length < CHURN_PER_NODE_MAX) {
      atMs += Math.round(500 + scaleMs * own.weibull(shape));
      if (atMs >= safetyMs) break;
      const downMs = Math.round(100 + 2000 * own.exponential());
      faults.push({ type: "churn", atMs, node, downMs });
      atMs += downMs;
    }
    return faults;
  });
}

const CHURN_PER_NODE_MAX = 6;

export function drawFault(type: FaultType, atMs: number, nodes: number, random: RandomStream): Fault {
  const node = random.integer(nodes);
  const duration = (): number => random.pick([50, 400, 1500, 5000, 12_000]);
  const cluster = random.chance(0.6) ? null : random.integer(3);
  const side = (): number[] => nodesFrom(0, nodes).filter(() => random.chance(0.5));
  switch (type) {
    case "crash":
    case "wipe":
    case "churn":
      return { type, atMs, node, downMs: duration() };
    case "stall":
    case "closed-lid":
      return { type, atMs, node, forMs: duration() };
    case "full-queue":
      return { type, atMs, node, queueMs: random.pick([200, 500, 1000, 2000]), forMs: 3 * duration() };
    case "stop": {
      const stopped = random.pick<readonly (number | "leader")[]>([
        [node],
        ["leader"],
        side(),
        nodesFrom(1, nodes - 1),
        nodesFrom(0, nodes),
      ]);
      return { type, atMs, nodes: stopped, downMs: duration() };
    }
    case "crash-all":
      return { type, atMs, downMs: nodesFrom(0, nodes).map(() => random.between(1, 6000)) };
    case "crash-leader":
      return { type, atMs, cluster, downMs: duration() };
    case "crash-speaker":
      return { type, atMs, word: random.pick(WORDS), skip: random.integer(3), downMs: duration() };
    case "pause-leader":
    case "isolate-leader":
      return { type, atMs, cluster, forMs: duration() };
    case "pause":
      return { type, atMs, node, forMs: duration() };
    case "partition":
      return { type, atMs, side: random.chance(0.3) ? [node] : side(), oneWay: random.chance(0.3), forMs: duration() };
    case "isolate-sages":
      return { type, atMs, seats: 3, members: random.integer(nodes), forMs: duration() };
    case "flapping":
      return { type, atMs, side: side(), periodMs: random.pick([100, 500, 2000]), times: random.between(2, 6) };
    case "loss":
      return { type, atMs, extra: random.pick([0.05, 0.2, 0.5]), forMs: duration() };
    case "slow-network":
      return { type, atMs, factor: random.pick([2, 5, 20]), forMs: duration() };
    case "slow-disk":
      return { type, atMs, node, micros: random.pick([20_000, 300_000]), forMs: duration() };
    case "clock-jump":
      return { type, atMs, node, byMs: random.pick([-2000, -200, 200, 2000]) };
  }
}

/** The sages are cut off with a few members, or most members leave at once. */
export function drawOutage(randomness: Randomness, sages: number, nodes: number, safetyMs: number): Fault[] {
  const random = randomness.stream(-1, "draw/outage");
  if (random.chance(0.8)) return [];
  const atMs = random.between(WARM_UP_MS, Math.max(WARM_UP_MS + 1, safetyMs / 3));
  const forMs = random.between(8000, 60_000);
  const members = random.shuffle(nodesFrom(sages, nodes - sages));
  const few = members.splice(0, random.integer(4));
  if (random.chance(0.5)) return members.map((node) => ({ type: "crash", atMs, node, downMs: forMs }));
  return [{ type: "partition", atMs, side: [...nodesFrom(0, sages), ...few], oneWay: false, forMs }];
}
