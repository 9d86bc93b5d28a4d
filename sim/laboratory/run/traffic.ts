/** What each node sends, and what messages cost its processor: by node and kind. */
import type { Event } from "../../../protocol/model/index.ts";
import { OVERHEAD_BYTES } from "../../index.ts";
import { type Gauge, isMeasured, meanOf, type Watched } from "./gauge.ts";

/** By kind of message, for one node. */
export type NodeTraffic = ReadonlyMap<string, { readonly messages: number; readonly bytes: number }>;

export interface TrafficGauge extends Gauge {
  /** In the measured time. */
  readonly byNode: () => readonly NodeTraffic[];
}

/** @param costOf an event's processor time in microseconds, or undefined if it is not modelled */
export function trafficGauge(watched: Watched, costOf: ((event: Event) => number) | undefined): TrafficGauge {
  const { contest, fromMs, toMs } = watched;
  const { world } = contest;
  const counts = world.hosts.map(() => new Map<string, { messages: number; bytes: number }>());
  const busyMicros = world.hosts.map(() => 0);
  let leader: number | undefined;
  let leaderMicros = 0;
  world.carried = (from, _to, { kind }, bytes) => {
    if (!isMeasured(watched, world.now / 1000)) return;
    const own = counts[from];
    const count = own?.get(kind);
    if (count === undefined) own?.set(kind, { messages: 1, bytes: bytes + OVERHEAD_BYTES });
    else {
      count.messages += 1;
      count.bytes += bytes + OVERHEAD_BYTES;
    }
  };
  if (costOf !== undefined) {
    for (const host of world.hosts) {
      host.costOf = (event) => {
        const cost = costOf(event);
        if (!isMeasured(watched, world.now / 1000)) return cost;
        busyMicros[host.index] = (busyMicros[host.index] ?? 0) + cost;
        if (host.index === leader) leaderMicros += cost;
        return cost;
      };
    }
  }
  const seconds = (toMs - fromMs) / 1000;
  return {
    noticed(_atMs, host, notice) {
      if (notice.type === "leading") leader = host.index;
    },
    byNode: () => counts,
    read() {
      const messages = counts.map((own) => [...own.values()].reduce((sum, each) => sum + each.messages, 0) / seconds);
      const busy = busyMicros.map((micros) => micros / 1e6 / seconds);
      return {
        messages: meanOf(messages),
        processor: costOf === undefined ? Number.NaN : meanOf(busy),
        leaderProcessor: costOf === undefined || leader === undefined ? Number.NaN : leaderMicros / 1e6 / seconds,
        busiestProcessor: costOf === undefined ? Number.NaN : busy.reduce((most, each) => Math.max(most, each), 0),
      };
    },
  };
}
