/** `/health`: whether this node can do its part, for whatever restarts or watches it. */
import type { ServerResponse } from "node:http";
import { sendJson } from "./answers.ts";
import type { NodeReadings } from "./backend.ts";

export interface Health {
  readonly status: "ok" | "degraded";
  readonly phase: string;
  /** A sentence for each thing that keeps it from its part. */
  readonly faults: readonly string[];
}

export function healthOf({ status, peers, diskWarning }: NodeReadings): Health {
  const faults: string[] = [];
  if (status.phase === "running") {
    if (peers.connected === 0) faults.push("no other node is connected");
    if (status.central === null) faults.push("the contest has no leader that this node knows");
  }
  // Everybody may read this: no paths.
  if (diskWarning !== null) faults.push("there is little room left on its disk");
  return { status: faults.length === 0 ? "ok" : "degraded", phase: status.phase, faults };
}

/** 503 while something is wrong: container engines and load balancers read nothing else. */
export function sendHealth(response: ServerResponse, readings: NodeReadings): void {
  const health = healthOf(readings);
  sendJson(response, health.status === "ok" ? 200 : 503, health);
}
