/** The networks that a study can name. Their values are plausible assumptions, and not measurements. */
import type { Key, Value } from "./key.ts";

export interface NamedNetwork {
  /** Each node draws one of these uplinks. */
  readonly upMbit: readonly number[];
  /** How many times faster a downlink is than its uplink. */
  readonly downFactor: number;
  /** What a router queues before it drops packets. */
  readonly bufferMs: number;
  /** They replace the defaults of these keys. */
  readonly defaults: Readonly<Record<string, Value>>;
}

const NETWORKS: Readonly<Record<string, NamedNetwork>> = {
  hall: {
    upMbit: [20, 50, 100],
    downFactor: 1,
    bufferMs: 50,
    defaults: { sourceBytes: 1000, latency: 2, jitter: 0.5 },
  },
  homes: {
    upMbit: [2, 5, 10, 20, 40],
    downFactor: 5,
    bufferMs: 200,
    defaults: { sourceBytes: 1000, punching: 0.6, relayed: 0.1 },
  },
  mobile: {
    upMbit: [1, 2, 5, 10],
    downFactor: 4,
    bufferMs: 1000,
    defaults: { sourceBytes: 1000, latency: 60, jitter: 0.4, punching: 0.4, relayed: 0.6 },
  },
};

export const NETWORK_KEYS: readonly Key[] = [
  {
    section: "network",
    name: "connections",
    kind: ["ideal", ...Object.keys(NETWORKS)],
    standard: "ideal",
    about: "a name adds unequal lines, registration, handshakes and relays, and has its own defaults",
  },
  {
    section: "network",
    name: "sageUplink",
    kind: "bandwidth",
    standard: "none",
    mayBeNone: true,
    min: 1000,
    max: 1e12,
    about: "of the organizer's machines; none: like the others",
  },
  {
    section: "network",
    name: "punching",
    kind: "share",
    standard: "0 %",
    min: 0,
    max: 1,
    about: "contestants who cannot be dialled, but can punch holes",
  },
  {
    section: "network",
    name: "relayed",
    kind: "share",
    standard: "0 %",
    min: 0,
    max: 1,
    about: "contestants who can neither be dialled nor punch holes",
  },
  {
    section: "time",
    name: "lobby",
    kind: "duration",
    standard: "30 s",
    min: 15_000,
    max: 86_400_000,
    about: "the wait for the start, with named connections; nodes arrive in its first half",
  },
  {
    section: "work",
    name: "sourceBytes",
    kind: "count",
    standard: "0",
    min: 0,
    max: 60_000,
    about: "the size of a program after compression",
  },
];

/** Undefined for the ideal network. */
export function networkOf(settings: Readonly<Record<string, Value>>): NamedNetwork | undefined {
  return NETWORKS[String(settings["connections"])];
}
