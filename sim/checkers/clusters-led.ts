/**
 * Invariant 7 for clusters: a cluster that has a leader gets work. Most cluster leaders become known only through the
 * log, which only the central leader writes (protocol.md §4).
 */
import { DEFAULT_TIMING } from "../../sessions/index.ts";
import type { Host } from "../world/host.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "7-clusters-led";

/** Messages get lost, and are resent after `suspectMs`. */
const TRIES = 12;

/** A cluster leader and a central leader that have both been up and connected throughout. */
interface Wait {
  readonly round: number;
  readonly term: number;
  readonly incarnation: number;
  readonly sinceMs: number;
}

export const clustersLed: CheckerMaker = ({ contest, isHonest, excuses }) => {
  const { scenario, world } = contest;
  const limitMs = TRIES * { ...DEFAULT_TIMING, ...scenario.timing }.suspectMs;
  const waits = new Map<Host, Wait>();
  return {
    name: NAME,
    survivesForks: true,
    checkpoint() {
      const central = world.hosts.find(
        (host) =>
          host.status === "up" && isHonest(host.index) && contest.stateOf(host)?.live?.leading?.status === "active",
      );
      const leading = central === undefined ? undefined : contest.stateOf(central)?.live;
      // Without a majority of its council it logs nothing.
      const isStuck = leading?.leading?.inFlight != null;
      const isDisturbed = world.network.extraLoss > 0 || world.network.latencyFactor > 1;
      if (
        central === undefined ||
        leading?.leading == null ||
        excuses("no-majority", isStuck) ||
        excuses("faults-continue", isDisturbed)
      ) {
        waits.clear();
        return;
      }
      const { term } = leading.leading;
      for (const host of world.hosts) {
        const live = host.status === "up" && isHonest(host.index) ? contest.stateOf(host)?.live : undefined;
        const view = live?.sessions[0];
        const certificate = view?.leaders.get(view.cluster ?? -1);
        const isAwaited =
          live?.leader?.leader === central.id &&
          live.leader.session === view?.session &&
          certificate?.leader === host.id &&
          live.clusterElection?.role.type === "settled" &&
          !leading.ledger.excluded.has(host.id) &&
          !world.network.severed(host.index, central.index) &&
          (leading.ledger.leaders.get(view.cluster ?? -1)?.round ?? -1) < certificate.round;
        const known = waits.get(host);
        if (!isAwaited) waits.delete(host);
        else if (known?.round !== certificate.round || known.term !== term || known.incarnation !== host.incarnation) {
          waits.set(host, { round: certificate.round, term, incarnation: host.incarnation, sinceMs: world.now / 1000 });
        } else if (world.now / 1000 - known.sinceMs > limitMs) {
          const what = `cluster ${view.cluster} of session ${view.session}`;
          throw new Violation(
            NAME,
            `node ${host.index} leads ${what}, and the log of node ${central.index} does not say so`,
          );
        }
      }
    },
  };
};
