/** What a node remembers of the current session and the latest earlier ones. */
import type { LeaderCertificate } from "../protocol/model/index.ts";
import type { Live, SessionView } from "./state.ts";

/** Sessions whose clusters may still be judging: the current one and the ones before. */
const SESSIONS_KEPT = 3;

export function addSession(live: Live, view: SessionView): void {
  live.sessions = [view, ...live.sessions.filter(({ session }) => session !== view.session)].slice(0, SESSIONS_KEPT);
}

export function setClusterLeader(view: SessionView, cluster: number, certificate: LeaderCertificate): void {
  view.leaders.set(cluster, certificate);
}

/** The clock has stepped, so this node enters whichever session it is in now. */
export function forgetSessions(live: Live): void {
  live.sessions = [];
}
