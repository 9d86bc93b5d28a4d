/** Generates organized contests in which a machine loses its authority, mostly while it is cut off and in use. */
import { SEAT_STEPS } from "../contest/organizer.ts";
import type { PlannedStep, Scenario } from "../contest/scenario.ts";
import { Randomness } from "../engine/random.ts";
import { drawContest, STARTED_MS } from "./generate-organized.ts";

const REMOVALS = [
  { type: "remove-standby", by: 0, removed: 1 },
  { type: "replace-key", by: 0, removed: 1 },
  { type: "replace-key", by: 1, removed: 0 },
] as const;

export function drawRemovalScenario(seed: number): Scenario {
  const random = new Randomness(seed).stream(-1, "removal");
  const contest = drawContest(seed, { sages: 2 });
  const { steps = [], requests = [], closesMs = null } = contest.agenda ?? {};
  const removal = { ...random.pick(REMOVALS), atMs: random.between(STARTED_MS, contest.safetyMs - STARTED_MS) };
  const faults = contest.faults.map((fault) => {
    if (fault.type !== "isolate-sages") return fault;
    // In the agenda, seat 0 is the machine that stays, and seat 1 is the other one.
    if (random.chance(0.4)) return { ...fault, seats: 1 };
    const side = [removal.removed, random.between(2, contest.participants)];
    return { type: "partition" as const, atMs: fault.atMs, forMs: fault.forMs, side, oneWay: false };
  });
  const unauthorized = (["notice", "extend", "disqualify"] as const).map(
    (type): PlannedStep => ({ type, seat: 1, atMs: random.between(removal.atMs, contest.safetyMs) }),
  );
  const agenda = { steps: [...steps.filter(({ type }) => !SEAT_STEPS.has(type)), ...unauthorized], requests, closesMs };
  return { ...contest, appointed: { 1: "standby" }, removal, faults, agenda };
}
