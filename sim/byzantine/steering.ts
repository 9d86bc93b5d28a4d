/** Leaders that try to choose the draw, or the cluster that judges a task, or to hold the contest up. */
import { CENTRAL_ELECTION_TIMER, CLUSTER_ELECTION_TIMER } from "../../sessions/index.ts";
import type { Interceptor } from "../world/machine.ts";
import type { Plotter } from "./capturing.ts";

/** As leader it leaves the sages' reveals out of the log, which gives it another draw. */
export function bias(name: string): Interceptor {
  return {
    name,
    inbound: (event) => (event.type === "message-received" && event.message.kind === "reveal" ? undefined : event),
  };
}

/** As leader it keeps a task from the cluster that got it first, and assigns it again at once. */
export function steer(name: string, { state }: Plotter): Interceptor {
  const steered = new Set<string>();
  return {
    name,
    inbound(event) {
      const live = state()?.live;
      for (const { id, assignments } of live?.leading == null ? [] : live.ledger.pending.values()) {
        if (assignments.length !== 1 || steered.has(id)) continue;
        steered.add(id);
        live?.leading?.queue.push({ type: "assign", id, after: 1 });
      }
      return event;
    },
    outbound(effects) {
      const pending = [...(state()?.live?.ledger.pending.values() ?? [])];
      const hasMoved = pending.some(({ assignments }) => assignments.at(-1)?.cluster !== assignments[0]?.cluster);
      return hasMoved
        ? effects
        : effects.filter((effect) => effect.type !== "send" || effect.message.kind !== "assign");
    },
  };
}

/** As leader it logs receipts, but ignores verdicts. */
export function shelve(name: string): Interceptor {
  return {
    name,
    inbound: (event) => (event.type === "message-received" && event.message.kind === "verdict" ? undefined : event),
  };
}

const CLING_MS = 2000;

/** As leader it ignores submissions, and has itself elected again before the council's deadline. */
export function cling(name: string, { state }: Plotter): Interceptor {
  return {
    name,
    inbound(event) {
      const machine = state();
      const live = machine?.live;
      if (machine === undefined || live?.leading == null) return event;
      const isDue = live.leading.status === "active" && machine.now - live.leading.openedAt >= CLING_MS;
      if (isDue && event.type === "timer-fired" && event.timer === CENTRAL_ELECTION_TIMER) live.leading = null;
      return event.type === "message-received" && event.message.kind === "submission" ? undefined : event;
    },
  };
}

/** As cluster leader it ignores its tasks, and has itself elected again at every heartbeat. */
export function squat(name: string, { state }: Plotter): Interceptor {
  return {
    name,
    inbound(event) {
      if (event.type === "message-received" && event.message.kind === "assign") return undefined;
      const machine = state();
      const election = machine?.live?.clusterElection;
      if (machine === undefined || election?.role.type !== "settled" || event.type !== "timer-fired") return event;
      if (election.role.certificate.leader !== machine.self || !event.timer.startsWith("heartbeat")) return event;
      election.role = { type: "voter", candidate: machine.self, voteLockedUntil: machine.now };
      return { ...event, timer: CLUSTER_ELECTION_TIMER };
    },
  };
}
