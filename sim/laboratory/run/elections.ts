/** Clusters and their leaders: who was drawn, how long elections take, how long a leader's crash is felt. */
import type { Notice } from "../../../sessions/index.ts";
import type { Host } from "../../index.ts";
import type { Failures } from "./failures.ts";
import { type Gauge, isMeasured, meanOf, shareOf, spreadOf, type Wait, type Watched } from "./gauge.ts";

interface Election {
  readonly startedMs: number;
  /** Undefined until a leader is known. */
  tookMs: number | undefined;
  round: number;
}

export function electionGauge(watched: Watched): Gauge {
  const { contest, dishonest } = watched;
  const elections = new Map<string, Election>();
  const sessions = new Set<number>();
  const clusters: { readonly size: number; readonly isBad: boolean }[] = [];
  const drawn = (atMs: number, { session, clusters: maps }: Extract<Notice, { type: "session-started" }>): void => {
    if (sessions.has(session)) return;
    sessions.add(session);
    const isInForce = atMs < watched.toMs && atMs + contest.scenario.sessionMs > watched.fromMs;
    for (const [cluster, members] of maps.entries()) {
      const bad = members.filter((id) => dishonest.has(contest.nodeOf.get(id) ?? -1)).length;
      if (isInForce) clusters.push({ size: members.length, isBad: bad * 2 > members.length });
      if (isMeasured(watched, atMs))
        elections.set(`${cluster}/${session}`, { startedMs: atMs, tookMs: undefined, round: 0 });
    }
  };
  const waitOf = ({ startedMs, tookMs }: Election): Wait => ({
    ms: tookMs ?? Math.min(contest.scenario.sessionMs, contest.world.now / 1000 - startedMs),
    isCutOff: tookMs === undefined,
  });
  return {
    isWaiting: () =>
      [...elections.values()].map(waitOf).some(({ ms, isCutOff }) => isCutOff && ms < contest.scenario.sessionMs),
    noticed(atMs, _host, notice) {
      if (notice.type === "session-started") return drawn(atMs, notice);
      if (notice.type !== "leader-elected" || notice.scope === "central") return;
      const election = elections.get(`${notice.scope}/${notice.session}`);
      if (election === undefined || election.tookMs !== undefined) return;
      election.tookMs = atMs - election.startedMs;
      election.round = notice.round;
    },
    read() {
      const all = [...elections.values()];
      return {
        badClusters: shareOf(clusters, ({ isBad }) => isBad),
        clusterMembers: meanOf(clusters.map(({ size }) => size)),
        elections: all.length,
        electionRounds: {
          value: meanOf(all.map(({ round }) => round + 1)),
          isLowerBound: all.some(({ tookMs }) => tookMs === undefined),
        },
        lostRounds: shareOf(all, ({ round, tookMs }) => round > 0 || tookMs === undefined),
        ...spreadOf("electionTime", all.map(waitOf)),
      };
    },
  };
}

export interface CrashPlan {
  readonly centralEveryMs: number | undefined;
  readonly clusterEveryMs: number | undefined;
  readonly downMs: number;
}

type Scope = "central" | "cluster";

/** Crashes leaders until the run ends. Each crash in the measured time is timed until there is a leader again. */
export function failOverGauge(watched: Watched, plan: CrashPlan, failures: Failures): Gauge {
  const { contest, fromMs } = watched;
  const { world } = contest;
  const waits: Wait[] = [];
  const leaders = new Map<Scope, number>();
  const crashedMs = new Map<Scope, number>();
  let lastElection = -1;
  const crash = (scope: Scope): void => {
    const node = leaders.get(scope);
    if (node === undefined || world.hosts[node]?.status !== "up") return;
    leaders.delete(scope);
    if (isMeasured(watched, world.now / 1000)) crashedMs.set(scope, world.now / 1000);
    failures.crash(node, plan.downMs);
  };
  const schedule = (scope: Scope, everyMs: number | undefined): void => {
    if (everyMs === undefined) return;
    const random = world.randomness.stream(-1, `laboratory/crashes/${scope}`);
    // The delay keeps crashes from being aligned with heartbeats.
    failures.repeat(fromMs, everyMs, () =>
      world.after(random.fraction() * Math.min(1000, everyMs / 2) * 1000, () => crash(scope)),
    );
  };
  schedule("central", plan.centralEveryMs);
  schedule("cluster", plan.clusterEveryMs);
  const led = (scope: Scope, node: number, atMs: number): void => {
    const sinceMs = crashedMs.get(scope);
    if (sinceMs !== undefined) waits.push({ ms: atMs - sinceMs, isCutOff: false });
    crashedMs.delete(scope);
    leaders.set(scope, node);
  };
  return {
    isWaiting: () => crashedMs.size > 0,
    noticed(atMs, host: Host, notice) {
      if (notice.type === "leading") led("central", host.index, atMs);
      else if (notice.type === "leader-elected" && notice.scope === 0) {
        const node = contest.nodeOf.get(notice.leader);
        const election = notice.session * 65_536 + notice.round;
        if (node === undefined || election <= lastElection || world.hosts[node]?.status === "down") return;
        lastElection = election;
        led("cluster", node, atMs);
      }
    },
    read() {
      const open = [...crashedMs.values()].map((sinceMs) => ({ ms: world.now / 1000 - sinceMs, isCutOff: true }));
      return spreadOf("failOver", [...waits, ...open]);
    },
  };
}
