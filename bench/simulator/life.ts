/**
 * Records one simulated node's events, and replays them on that node alone. As in a separate process, no other node
 * affects the caches or the collector. Messages are decoded and encoded as on the wire.
 */
import { PerformanceObserver } from "node:perf_hooks";
import type { Host } from "../../sim/index.ts";
import { decodeMessage, encodeMessage, type Event, SUBMISSION_BYTES_MAX } from "../../protocol/model/index.ts";
import type { Blueprint, Boot, Machine } from "../../sim/world/machine.ts";

type Heard = Extract<Event, { readonly type: "message-received" }>;
type Lived = Exclude<Event, Heard> | (Omit<Heard, "message"> & { readonly kind: string; readonly bytes: Uint8Array });

export interface Life {
  readonly boot: () => Machine;
  readonly events: readonly Lived[];
}

/** Before the host starts. */
export function recordLife(host: Host): Life {
  const blueprint = host.blueprint as { boot: Blueprint["boot"] };
  const bootOnce = blueprint.boot.bind(blueprint);
  let given: Boot | undefined;
  blueprint.boot = (boot) => bootOnce((given = { ...boot, records: [...boot.records] }));
  const events: Lived[] = [];
  host.interceptors = [
    {
      name: "life",
      inbound(event) {
        if (event.type === "message-received") {
          const { message, ...rest } = event;
          events.push({ ...rest, kind: message.kind, bytes: Uint8Array.from(encodeMessage(message)) });
        } else events.push(event);
        return event;
      },
    },
  ];
  return { events, boot: () => bootOnce(given as Boot) };
}

export interface Relived {
  /** What each event took, in microseconds. */
  readonly micros: Float64Array;
  /** What collecting garbage took of that. */
  readonly gcMicros: number;
}

/** @param stepped is called with each event and the notices that it caused */
export function relive({ boot, events }: Life, stepped: (index: number, notices: readonly string[]) => void): Relived {
  const machine = boot();
  const micros = new Float64Array(events.length);
  let gcMicros = 0;
  const gc = new PerformanceObserver(() => {});
  gc.observe({ entryTypes: ["gc"] });
  for (const [index, lived] of events.entries()) {
    const startedMs = performance.now();
    const { effects } = machine.step("bytes" in lived ? heard(lived) : lived);
    const said = new Set(
      effects.flatMap((each) => (each.type === "send" || each.type === "publish" ? [each.message] : [])),
    );
    for (const message of said) encodeMessage(message);
    micros[index] = (performance.now() - startedMs) * 1000;
    stepped(
      index,
      effects.flatMap((each) => (each.type === "notify" ? [each.notice.type] : [])),
    );
  }
  for (const { duration } of gc.takeRecords()) gcMicros += duration * 1000;
  gc.disconnect();
  return { micros, gcMicros };
}

function heard({ type, at, from, via, bytes }: Extract<Lived, { readonly bytes: Uint8Array }>): Event {
  const message = decodeMessage(bytes, SUBMISSION_BYTES_MAX * 4);
  if (message === undefined) throw new Error("a message cannot be read");
  return { type, at, from, via, message };
}
