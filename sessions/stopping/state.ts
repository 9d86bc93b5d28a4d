/** The state of a clean stop (liveness.md, "Clean stops"). */
import type { Instant, NodeId, SignedMessage } from "../../protocol/model/index.ts";

/** With the time to close its store, a node stops within the 30 s that Kubernetes gives a pod. */
export const HAND_OVER_MS_MAX = 20_000;

export type HandOverOutcome = "done" | "no-successor" | "timed-out";

/** At the node that stops. None of it is stored, so a restart ends it. */
export interface Stopping {
  readonly since: Instant;
  /** The commands that wait for the outcome. */
  readonly requests: string[];
  /** When this node last turned to the leader. */
  askedAt: number;
  /** This node or the leader has found that no one can take its place. */
  isRefused: boolean;
  /** Since when this node has led only because no other could stand. */
  waitsForCandidateSince: Instant | null;
  /** When this node told the organizer's other machines that it has nothing to add. */
  signedOffAt: Instant | null;
}

/** At the central leader: a node's wish to leave. */
export interface Departure {
  readonly message: SignedMessage;
  readonly since: Instant;
  status: "waiting" | "queued" | "refused";
}

export type Departures = Map<NodeId, Departure>;
