/**
 * Invariant 7 for cluster elections: once faults have ended, a cluster has a leader within a few rounds. Whatever the
 * faults, a node without a leader has a timer that ends its round. The next session begins a new election, which would
 * hide one that never ends.
 */
import { CLUSTER_ELECTION_TIMER, DEFAULT_TIMING, isElecting, statusOf } from "../../sessions/index.ts";
import type { Host } from "../world/host.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { isVoting, longestWaitMs, roundsMs } from "./rounds.ts";

const NAME = "7-elections-end";

/** After all nodes crash, lossy links take seconds to reconnect (seed 430729). */
const ROUNDS = 4;

/** A period without a leader, within one session and one incarnation of a node. */
interface Wait {
  readonly session: number;
  readonly incarnation: number;
  readonly sinceMs: number;
}

export const electionsEnd: CheckerMaker = ({ contest, isHonest, excuses }) => {
  const { scenario, world } = contest;
  const waits = new Map<Host, Wait>();
  const timing = { ...DEFAULT_TIMING, ...scenario.timing };
  const limitMs = roundsMs(timing, ROUNDS);
  const longestMs = longestWaitMs(timing);
  return {
    name: NAME,
    survivesForks: true,
    checkpoint() {
      const nowMs = world.now / 1000;
      for (const host of world.hosts) {
        const state = isHonest(host.index) && isVoting(contest, host) ? contest.stateOf(host) : undefined;
        const view = state?.live?.sessions[0];
        if (state !== undefined && view !== undefined && view.cluster !== null && isElecting(state.live)) {
          const inMicros = host.timerIn(CLUSTER_ELECTION_TIMER);
          if (inMicros === undefined || inMicros > longestMs * 1000) {
            const where = `cluster ${view.cluster} of session ${view.session}`;
            throw new Violation(NAME, `node ${host.index} has no leader of ${where}, and waits for ever`);
          }
        }
        if (nowMs < scenario.safetyMs) continue;
        const status = state === undefined ? undefined : statusOf(state);
        // A cluster of two cannot elect anyone after a mishap. Invariant 18 checks that the sages judge instead.
        const members = view?.drawn.map.clusters[view.cluster ?? -1] ?? [];
        if (
          status === undefined ||
          status.session === null ||
          status.cluster === null ||
          status.cluster.leader !== null ||
          excuses("no-majority", members.length === 2 && members.some((id) => id === contest.mishap.victim?.id))
        ) {
          waits.delete(host);
          continue;
        }
        const known = waits.get(host);
        if (known?.session !== status.session || known.incarnation !== host.incarnation) {
          waits.set(host, { session: status.session, incarnation: host.incarnation, sinceMs: nowMs });
          continue;
        }
        if (nowMs - known.sinceMs <= limitMs) continue;
        const where = `cluster ${status.cluster.index} of session ${status.session}`;
        throw new Violation(NAME, `node ${host.index} has known no leader of ${where} for ${nowMs - known.sinceMs} ms`);
      }
    },
  };
};
