/** Faults as data. Each is independent, so any subset of a list is valid and failures can be shrunk. */

interface At {
  /** Virtual milliseconds. */
  readonly atMs: number;
}

export type Fault =
  | (At & { readonly type: "crash"; readonly node: number; readonly downMs: number })
  /** As `crash`, and the disk is empty afterwards: the node has forgotten what it promised. */
  | (At & { readonly type: "wipe"; readonly node: number; readonly downMs: number })
  /** A participant leaves and comes back, as people do; drawn in numbers from a Weibull distribution. */
  | (At & { readonly type: "churn"; readonly node: number; readonly downMs: number })
  /**
   * SIGTERM: each node hands over, exits, and comes back after `downMs`. `isPrompt` declares that the others have the
   * capacity to take over, so that no verdict may be late.
   */
  | (At & {
      readonly type: "stop";
      readonly nodes: readonly (number | "leader")[];
      readonly downMs: number;
      readonly isPrompt?: boolean;
    })
  /** SIGKILL of every node at once; node i comes back after `downMs[i]`. */
  | (At & { readonly type: "crash-all"; readonly downMs: readonly number[] })
  /** The leader of that moment. `cluster` null: the central leader. */
  | (At & { readonly type: "crash-leader"; readonly cluster: number | null; readonly downMs: number })
  /**
   * The node that sends the next message of this kind crashes, which restarts it at that step of an election or a
   * block.
   */
  | (At & { readonly type: "crash-speaker"; readonly word: Word; readonly skip: number; readonly downMs: number })
  | (At & { readonly type: "pause-leader"; readonly cluster: number | null; readonly forMs: number })
  /** The leader of that moment is cut off from all nodes. */
  | (At & { readonly type: "isolate-leader"; readonly cluster: number | null; readonly forMs: number })
  | (At & { readonly type: "pause"; readonly node: number; readonly forMs: number })
  /** Partitions `side` from the rest. If one-way, only messages from `side` are lost. */
  | (At & {
      readonly type: "partition";
      readonly side: readonly number[];
      readonly oneWay: boolean;
      readonly forMs: number;
    })
  /**
   * The holders of the first `seats` seats are cut off with up to `members` members, but never with a majority of that
   * moment's council. If this outlasts `recoveryMs`, both sides commit blocks. `withCouncil` gives them a bare
   * majority of the council instead, so that the other members replace it.
   */
  | (At & {
      readonly type: "isolate-sages";
      readonly seats: number;
      readonly members: number;
      readonly withCouncil?: boolean;
      readonly forMs: number;
    })
  /** A partition that comes and goes. */
  | (At & {
      readonly type: "flapping";
      readonly side: readonly number[];
      readonly periodMs: number;
      readonly times: number;
    })
  | (At & { readonly type: "loss"; readonly extra: number; readonly forMs: number })
  | (At & { readonly type: "slow-network"; readonly factor: number; readonly forMs: number })
  /** The node's line passes nothing and loses nothing. This and the next fault need a world with lines. */
  | (At & { readonly type: "stall"; readonly node: number; readonly forMs: number })
  /** Another upload in the same home takes half of the uplink, and everything waits `queueMs` in the router. */
  | (At & { readonly type: "full-queue"; readonly node: number; readonly queueMs: number; readonly forMs: number })
  /** The node sleeps, and its connections break. */
  | (At & { readonly type: "closed-lid"; readonly node: number; readonly forMs: number })
  | (At & { readonly type: "slow-disk"; readonly node: number; readonly micros: number; readonly forMs: number })
  | (At & { readonly type: "clock-jump"; readonly node: number; readonly byMs: number });

/** A protocol step, identified by its message kind and its scope. */
export interface Word {
  readonly kind: "vote-request" | "vote" | "leader" | "append" | "ack" | "committed";
  readonly central: boolean;
}

export const WORDS: readonly Word[] = [
  { kind: "vote-request", central: false },
  { kind: "vote", central: false },
  { kind: "leader", central: false },
  { kind: "vote-request", central: true },
  { kind: "vote", central: true },
  { kind: "leader", central: true },
  { kind: "append", central: true },
  { kind: "ack", central: true },
  { kind: "committed", central: true },
];

export type FaultType = Fault["type"];

export const FAULT_TYPES: readonly FaultType[] = [
  "crash",
  "wipe",
  "crash-all",
  "crash-leader",
  "pause-leader",
  "isolate-leader",
  "pause",
  "partition",
  "flapping",
  "loss",
  "slow-network",
  "slow-disk",
  "clock-jump",
];
