/** The time before the start, in networks where nodes register, and how soon they can then read the problems. */
import { type Gauge, spreadOf, type Watched } from "./gauge.ts";
import { watchUploads } from "./uploads.ts";

export function lobbyGauge(watched: Watched): Gauge {
  const { world, scenario } = watched.contest;
  const { lobby, sages, participants } = scenario;
  if (lobby === undefined) return { read: () => ({}) };
  const uploads = watchUploads(watched, 0, lobby.startMs);
  const openedMs = new Map<number, number>();
  return {
    noticed(atMs, { index }, { type }) {
      if (type === "keys-released" && !openedMs.has(index)) openedMs.set(index, atMs);
    },
    read() {
      const waits = world.hosts.slice(sages, sages + participants).map(({ index }) => ({
        ms: (openedMs.get(index) ?? world.now / 1000) - lobby.startMs,
        isCutOff: !openedMs.has(index),
      }));
      return { lobbyUpload: uploads()[0] ?? Number.NaN, ...spreadOf("openingTime", waits) };
    },
  };
}
