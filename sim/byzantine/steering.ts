/** Central leaders that try to choose the draw, or the cluster that judges a task. */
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
