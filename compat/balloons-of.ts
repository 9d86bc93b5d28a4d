/** The released form of `balloonsIn`, which took no rules. It assumes a pass-fail contest that never ends. */
import { type Balloon, balloonsIn } from "../protocol/contest/balloons.ts";
import type { JudgedSubmission, ScoringRules, Team } from "../protocol/contest/rules.ts";
import { newStandings, record } from "../protocol/contest/standings.ts";
import type { Instant, NodeId } from "../protocol/model/index.ts";

export function balloonsOf(
  submissions: Iterable<JudgedSubmission>,
  teams: ReadonlyMap<NodeId, Team>,
): readonly Balloon[] {
  const judged = [...submissions].filter(({ verdict }) => verdict === "AC");
  const ids = new Set(judged.map(({ problem }) => problem));
  const rules: ScoringRules = {
    type: "icpc",
    startsAt: 0 as Instant,
    durationMs: Number.POSITIVE_INFINITY,
    penaltyMinutes: 0,
    freezeMs: null,
    compileErrorPenalty: false,
    scoreMode: "max",
    problems: [...ids].map((id) => ({ id, label: id, name: id, pointsMicros: 0, fullScoreMicros: null })),
  };
  const standings = newStandings(
    rules,
    [...teams].map(([id, team]) => ({ ...team, id })),
  );
  for (const submission of judged) record(standings, submission);
  return balloonsIn(standings);
}
