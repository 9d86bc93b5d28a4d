import path from "node:path";

/** In their order. `join` always runs, and `start` and `settle` run if a later phase does. */
export const PHASES = [
  "join",
  "waiting",
  "start",
  "settle",
  "idle",
  "busy",
  "session",
  "kill",
  "churn",
  "end",
] as const;
export type PhaseName = (typeof PHASES)[number];

export const DEFAULTS = {
  /** Contestants, without the sage. */
  nodes: 10,
  phases: PHASES as readonly PhaseName[],
  /** The clocks move in steps of this length. With 0 they are real. */
  stepMs: 20,
  /** Data arrives after half to all of this time. Without it, a node with its own process wins every race. */
  latencyMs: 0,
  /** The length of `waiting`, `idle` and `busy`. */
  seconds: 10,
  /** How long the crowd is left alone after the last download, and after the start. */
  settleSeconds: 5,
  /** A phase fails if it waits longer for something, on the nodes' clocks. */
  timeoutSeconds: 90,
  /** Contestants who join in a second. */
  arrivals: 50,
  /** Submissions in a second. */
  rate: 2,
  sourceBytes: 1500,
  problems: 6,
  /** Random test data in all, which does not compress. */
  testBytes: 0,
  /** As in contest.yaml: `solvers` and `organizers` are the secret levels. */
  evaluators: "all",
  /** So many contestants accept no connections, and cannot punch holes. */
  relayed: 0,
  /** So many contestants run `dikast join` in a process of their own. */
  alone: 0,
  /** The others share processes. Each node needs about 50 file descriptors. */
  perProcess: 250,
  /** With `process`, the nodes of a process verify each signature only once. Their processor time is then too low. */
  verify: "node",
  /** The checkout that the nodes run. */
  checkout: path.join(import.meta.dirname, "../.."),
  /** Another checkout, which every second contestant runs. */
  mix: "",
  /** A folder in which the data directories and logs are kept. */
  keep: "",
  /** A folder for each process's processor profile of each phase. */
  profile: "",
};

export type CrowdOptions = Readonly<typeof DEFAULTS>;
