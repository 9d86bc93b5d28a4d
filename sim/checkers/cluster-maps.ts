/**
 * Invariant 5 for clusters: nodes with the same log draw the same clusters. A node that learns a session's inputs late
 * enters the session again, so only its last report counts.
 */
import { type Notice, statusOf } from "../../sessions/index.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "5-cluster-maps";

export const clusterMaps: CheckerMaker = ({ contest, isHonest }) => {
  const last = new Map<number, { readonly session: number; readonly map: string }>();
  return {
    name: NAME,
    survivesForks: true,
    kinds: [],
    // Checked in the step, and not when the notice is delivered, which waits for the disk.
    stepped(host, _event, effects) {
      for (const effect of effects) {
        if (effect.type !== "notify") continue;
        const notice = effect.notice as Notice;
        if (notice.type !== "session-started") continue;
        last.set(host.index, { session: notice.session, map: JSON.stringify(notice.clusters) });
      }
    },
    settled() {
      const byLog = new Map<string, string>();
      for (const host of contest.world.hosts) {
        const state = contest.stateOf(host);
        const entered = last.get(host.index);
        if (state === undefined || entered === undefined || !isHonest(host.index)) continue;
        const place = `${entered.session} after ${statusOf(state).head}`;
        const other = byLog.get(place);
        if (other !== undefined && other !== entered.map) {
          throw new Violation(
            NAME,
            `node ${host.index} has other clusters in session ${entered.session} with the same log`,
          );
        }
        byLog.set(place, entered.map);
      }
    },
  };
};
