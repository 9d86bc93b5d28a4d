/** `/health`: whether this node is working, for supervisors and monitoring. */
import type { ServerResponse } from "node:http";
import { sendData } from "./responses.ts";
import type { NodeReadings } from "./backend.ts";

export interface Health {
  readonly status: "ok" | "degraded";
  readonly phase: string;
  /** One sentence for each problem. */
  readonly faults: readonly string[];
}

export function healthOf({ status, peers, diskWarning, isDamaged }: NodeReadings): Health {
  const faults: string[] = [];
  if (status.phase === "running") {
    if (peers.connected === 0) faults.push("no other node is connected");
    if (status.central === null) faults.push("this node knows of no central leader");
  }
  // This response is public, so it names no paths.
  if (diskWarning !== null) faults.push("disk space is low");
  if (isDamaged === true)
    faults.push("stored data is damaged and not repaired yet; `dikast repair` says what is missing");
  return { status: faults.length === 0 ? "ok" : "degraded", phase: status.phase, faults };
}

/** Sends 503 while something is wrong, because container engines and load balancers look only at the status. */
export function sendHealth(response: ServerResponse, readings: NodeReadings): void {
  const health = healthOf(readings);
  sendData(response, health.status === "ok" ? 200 : 503, health);
}
