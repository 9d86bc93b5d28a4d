/** A central leader that assigns tasks to a cluster of its choice. */
import type { ParticipantState } from "../../sessions/index.ts";
import { addLoad } from "../../protocol/ledger/scheduling/scheduler.ts";
import type { Event } from "../../protocol/model/index.ts";
import type { RandomStream } from "../engine/random.ts";
import type { Interceptor } from "../world/machine.ts";

export interface Favouring {
  readonly state: () => ParticipantState | undefined;
  readonly random: RandomStream;
}

/** Messages that commit blocks. They are folded normally, also by the liar. */
const COMMITTING: ReadonlySet<string> = new Set(["ack", "append", "committed", "log-range"]);
/** More than the total load. */
const EASE = 1_000_000_000;

/** While it builds a block, and only then, its machine believes that one cluster has the least load. */
export function favour(name: string, { state, random }: Favouring): Interceptor {
  const liked = random.integer(3);
  let undo: (() => void) | undefined;
  return {
    name,
    inbound(event: Event) {
      const isCut = event.type === "timer-fired" || event.type === "message-received";
      if (!isCut || (event.type === "message-received" && COMMITTING.has(event.message.kind))) return event;
      const live = state()?.live;
      if (live?.leading?.status !== "active") return event;
      const { scheduler } = live.ledger;
      const { clusters } = scheduler;
      addLoad(scheduler, liked, -EASE);
      // Under the lot, loads decide nothing, so it also believes that the cluster is everybody's home.
      const { shares } = scheduler;
      scheduler.shares = shares.map((_, index) => (index < liked % shares.length ? 0 : 1));
      undo = () => {
        if (scheduler.clusters === clusters) scheduler.shares = shares;
        // A new session has different clusters.
        if (scheduler.clusters === clusters) addLoad(scheduler, liked, EASE);
      };
      return event;
    },
    outbound(effects) {
      undo?.();
      undo = undefined;
      return effects;
    },
  };
}
