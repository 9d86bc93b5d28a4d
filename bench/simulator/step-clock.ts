/**
 * What each step of one simulated node costs the processor: messages are read and written as on the wire, and nothing
 * that another node has parsed or verified is at hand. No network and no disk.
 */
import type { Host } from "../../sim/index.ts";
import { decodeMessage, encodeMessage, type Event, SUBMISSION_BYTES_MAX } from "../../protocol/model/index.ts";

/** `finished` gets this thread's processor time in microseconds, which a busy machine does not affect. */
export function clockSteps(host: Host, finished: (event: Event, micros: number) => void): void {
  let startedAt = 0;
  host.interceptors = [
    {
      name: "step clock",
      inbound(event) {
        const bytes = event.type === "message-received" ? Uint8Array.from(encodeMessage(event.message)) : undefined;
        startedAt = cpuMicros();
        if (bytes === undefined || event.type !== "message-received") return event;
        const message = decodeMessage(bytes, SUBMISSION_BYTES_MAX * 4);
        return message === undefined ? undefined : { ...event, message };
      },
      outbound(effects, event) {
        const said = effects.flatMap((each) => (each.type === "send" || each.type === "publish" ? [each.message] : []));
        for (const message of new Set(said)) encodeMessage(message);
        const tookMicros = cpuMicros() - startedAt;
        finished(event, tookMicros);
        return effects;
      },
    },
  ];
}

function cpuMicros(): number {
  const { user, system } = process.threadCpuUsage();
  return user + system;
}
