/**
 * Invariant 7 for the central scope: a live majority elects a central leader within a few of the longest rounds,
 * whatever happens to the others. Also, an eligible node that follows no live leader has a timer that makes it stand.
 * This needs its own check, because the next session's election would hide one that never ends.
 */
import { CENTRAL_ELECTION_TIMER, DEFAULT_TIMING, type ParticipantState, type Timing } from "../../sessions/index.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import { CLUSTER_SIZE_MIN } from "../../protocol/ledger/clusters/cluster-map.ts";
import { nodeCount } from "../contest/scenario.ts";
import type { Host } from "../world/host.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { isVoting, longestWaitMs, reserveMs, roundsMs } from "./rounds.ts";

const NAME = "7-central-leader";

/** Nodes that have been up and connected throughout. */
interface Wait {
  readonly sinceMs: number;
  readonly session: number;
  readonly living: ReadonlyMap<Host, number>;
}

export const centralLeader: CheckerMaker = ({ contest, isHonest, excuses }) => {
  const { scenario, world } = contest;
  const timing = { ...DEFAULT_TIMING, ...scenario.timing };
  const graceMs = Object.keys(scenario.liars).length === 0 ? 0 : GIVEN_UP_AFTER * timing.censorshipMs;
  // The first clusters may all be gone.
  const clusters = Math.ceil(nodeCount(scenario) / CLUSTER_SIZE_MIN);
  const hasReserve = timing.standingClusters < clusters;
  const limitMs = centralLimitMs(timing) + graceMs + (hasReserve ? reserveMs(timing, 0) : 0);
  const longestMs = longestWaitMs(timing) + reserveMs(timing, clusters);
  // An identity that runs twice may lead the only cluster with a log that no other node shares. It runs for election
  // again and again, and never wins.
  const hasTwinInOnlyCluster = scenario.twin !== null && nodeCount(scenario) - scenario.sages < 2 * CLUSTER_SIZE_MIN;
  let wait: Wait | undefined;

  /** The honest nodes that are up, grouped by their side of a partition. */
  const sides = (): readonly (readonly Host[])[] => {
    const found: Host[][] = [];
    for (const host of world.hosts) {
      if (!isVoting(contest, host) || !isHonest(host.index)) continue;
      const side = found.find(([first]) => first !== undefined && !world.network.severed(first.index, host.index));
      if (side === undefined) found.push([host]);
      else side.push(host);
    }
    return found;
  };

  /**
   * All nodes are in one session, with a majority of each council in force and of at least one cluster, so a candidate
   * can win.
   */
  const sessionOfMajority = (living: readonly Host[]): number | undefined => {
    const states = living.map((host) => contest.stateOf(host)).filter((state) => state !== undefined);
    const nodes = new Set<NodeId>(living.map(({ id }) => id));
    const holds = (members: readonly NodeId[]): boolean =>
      members.filter((member) => nodes.has(member)).length > members.length / 2;
    const sessions = new Set(
      states.map((state) => state.live?.sessions[0]?.session).filter((one) => one !== undefined),
    );
    const [session] = sessions;
    if (session === undefined || sessions.size > 1) return undefined;
    const followed = states.flatMap((state) => (state.live === null ? [] : [state.live]));
    const councils = followed.flatMap(({ chain }) => [
      ...chain.committed.councils,
      ...chain.tail.flatMap(({ view }) => view.councils),
    ]);
    if (councils.length === 0 || !councils.every(holds)) return undefined;
    const clusters = followed.map(({ sessions: [view] }) => view?.drawn.map.clusters ?? []);
    return clusters.every((each) => each.some(holds)) ? session : undefined;
  };

  const isLed = (living: readonly Host[]): boolean =>
    world.hosts.some((host) => {
      if (host.status !== "up" || contest.stateOf(host)?.live?.leading?.status !== "active") return false;
      return living.some((other) => other === host || !world.network.severed(other.index, host.index));
    });

  const isDisturbed = (): boolean => world.network.extraLoss > 0 || world.network.latencyFactor > 1;

  const look = (): void => {
    const nowMs = world.now / 1000;
    if (excuses("faults-continue", isDisturbed())) {
      wait = undefined;
      return;
    }
    for (const side of sides()) {
      // A node that restarted meanwhile does not count, and the others must manage without it.
      const before = wait;
      const stayed = before === undefined ? side : side.filter((host) => before.living.get(host) === host.incarnation);
      const session = sessionOfMajority(stayed);
      if (before !== undefined && session === before.session) {
        if (isLed(side)) wait = undefined;
        else if (nowMs - before.sinceMs > limitMs && !excuses("twin", hasTwinInOnlyCluster)) {
          const who = stayed.map(({ index }) => index).join(", ");
          throw new Violation(NAME, `nodes ${who} have had no central leader for ${nowMs - before.sinceMs} ms`);
        }
        return;
      }
      const begun = sessionOfMajority(side);
      if (begun === undefined) continue;
      wait = isLed(side)
        ? undefined
        : { sinceMs: nowMs, session: begun, living: new Map(side.map((host) => [host, host.incarnation])) };
      return;
    }
    wait = undefined;
  };

  return {
    name: NAME,
    survivesForks: true,
    checkpoint() {
      for (const host of world.hosts) {
        const state = isHonest(host.index) && isVoting(contest, host) ? contest.stateOf(host) : undefined;
        if (state === undefined || !mayStand(state)) continue;
        const inMicros = host.timerIn(CENTRAL_ELECTION_TIMER);
        if (inMicros === undefined || inMicros > longestMs * 1000) {
          const { role, round, session } = state.live?.centralElection ?? {};
          const where = `round ${round} of session ${session}`;
          throw new Violation(NAME, `node ${host.index} may stand, and waits for ever as ${role?.type} in ${where}`);
        }
      }
      look();
    },
  };
};

/** True if it leads its cluster but not the contest. */
function mayStand({ self, live, stopping }: ParticipantState): boolean {
  const view = live?.sessions[0];
  if (live === null || view === undefined || view.cluster === null || live.leading !== null) return false;
  if (live.ledger.excluded.has(self) || live.centralElection.session !== view.session) return false;
  if (stopping !== null && live.ledger.attendance.absent.has(self)) return false;
  return view.leaders.get(view.cluster)?.leader === self;
}

/** A cluster first elects its leader, who may then stand. Its rounds can take equally long. */
function centralLimitMs(timing: Timing): number {
  return 2 * roundsMs(timing, ROUNDS) + timing.centralOpenMs + timing.suspectMs;
}

/**
 * A live leader that commits nothing is abandoned after this many times `censorshipMs` (sessions/council/distrust.ts).
 */
const GIVEN_UP_AFTER = 2;

/** The number of longest rounds that an election may take in each scope. */
const ROUNDS = 2;
