/** The worst case for finalizing: no verdict is confirmed yet when the organizer adds trusted judges. */
import type { PlannedSubmission } from "../../sim/index.ts";
import { defaultContest, FROM_MS, isAllConfirmed } from "./world.ts";

const PARTICIPANTS = 10;
const GAP_MS = 200;
const DAY_MICROS = 86_400e6;

export function secondsToConfirm(verdicts: number, judges: number): number {
  const workload = Array.from({ length: verdicts }, (_, index): PlannedSubmission => {
    const node = 1 + (index % PARTICIPANTS);
    return { atMs: FROM_MS + index * GAP_MS, node, problem: 0, verdict: "WA", costMs: 1000 };
  });
  const trustedAtMs = FROM_MS + verdicts * GAP_MS + 600_000;
  const jurors = Array.from({ length: judges }, (_, index) => 1 + PARTICIPANTS + index);
  const contest = defaultContest({
    participants: PARTICIPANTS,
    jurors: judges,
    checksPercent: 0,
    durationMs: trustedAtMs,
    workload,
    // The first verdicts only fill the backlog, so they are made with as few messages as possible.
    clusterSize: 3,
    councilSize: 3,
    machines: Object.fromEntries([
      [0, { slots: 0, speed: 1 }],
      ...Array.from({ length: PARTICIPANTS }, (_, index) => [index + 1, { slots: 8, speed: 10 }]),
      ...jurors.map((node) => [node, { slots: 1, speed: 1 }]),
    ]),
    orders: jurors.map((node) => ({ atMs: trustedAtMs, order: { type: "judge", node, trusted: true } })),
  });
  const { world } = contest;
  contest.begin();
  world.runUntil(trustedAtMs * 1000);
  world.runWhile(() => !isAllConfirmed(contest), DAY_MICROS, 5e6);
  if (!isAllConfirmed(contest)) throw new RangeError("some verdicts were never confirmed");
  return world.now / 1e6 - trustedAtMs / 1000;
}
