/**
 * Generates organized contests with one outage of five minutes to an hour, and with real sessions and recovery times.
 * They are short contests in slow motion, so an hour costs only a few times as much as a minute does elsewhere.
 */
import { DEFAULT_TIMING } from "../../sessions/index.ts";
import type { Scenario } from "../contest/scenario.ts";
import { Randomness } from "../engine/random.ts";
import { drawContest, STARTED_MS } from "./generate-organized.ts";

/** A council's word on times lasts 21 minutes, so most outages are longer. */
const OUTAGE_MINUTES = [5, 15, 25, 35, 60];
/** When the outage begins and how long it lasts, before the contest is slowed down. */
const FROM_MS = 7000;
const FOR_MS = 22_000;
const TIMING = {
  heartbeatMs: 4000,
  suspectMs: 10_000,
  deadMs: 15_000,
  electionTimeoutMaxMs: 20_000,
  recoveryMs: DEFAULT_TIMING.recoveryMs,
};

export function drawLongOutageScenario(seed: number): Scenario {
  const random = new Randomness(seed).stream(-1, "long-outage");
  // The organizer is cut off with a few nodes, with most of the council, or from the standby.
  const cut = random.pick(["sage", "council", "standby"] as const);
  const participants = cut === "council" ? 7 : random.between(4, 6);
  const short = drawContest(seed, { sages: cut === "standby" ? 2 : 1, participants, isCalm: true });
  const forMs = random.pick(OUTAGE_MINUTES) * 60_000;
  const factor = Math.ceil(forMs / FOR_MS);
  const slowed = (ms: number): number => (ms <= STARTED_MS ? ms : STARTED_MS + (ms - STARTED_MS) * factor);
  const safetyMs = slowed(FROM_MS) + forMs + 60_000;
  const moved = (ms: number): number => Math.min(slowed(ms), safetyMs - 1000);
  const allMoved = <Planned extends { readonly atMs: number }>(all: readonly Planned[] = []): Planned[] =>
    all.map((each) => ({ ...each, atMs: moved(each.atMs) }));
  const { agenda, guests = [], freezeMs, manifest: { windowMs } = {} } = short;
  const members = random.integer(participants);
  return {
    ...short,
    ...(cut === "standby" && { appointed: { 1: "standby" } }),
    ...(freezeMs !== undefined && { freezeMs: freezeMs * factor }),
    ...(windowMs !== undefined && { manifest: { windowMs: windowMs * factor } }),
    sessionMs: 600_000,
    durationMs: Math.min(slowed(short.durationMs), 3 * 3_600_000),
    timing: TIMING,
    lateJoiners: {},
    workload: allMoved(short.workload),
    guests: guests.map((each) => ({ ...each, comesMs: moved(each.comesMs), submissions: allMoved(each.submissions) })),
    agenda: {
      steps: allMoved(agenda?.steps),
      requests: allMoved(agenda?.requests),
      closesMs: agenda?.closesMs == null ? null : moved(agenda.closesMs),
    },
    faults: [
      { type: "isolate-sages", atMs: slowed(FROM_MS), seats: 1, members, withCouncil: cut === "council", forMs },
    ],
    safetyMs,
    livenessMs: 1_500_000,
  };
}
