/** `/health` tells monitoring whether the contest works here. `/readyz` tells an orchestrator about this node alone. */
import type { ServerResponse } from "node:http";
import { sendData } from "./responses.ts";
import type { NodeReadings, ToolsBackend } from "./backend.ts";

export interface Health {
  readonly status: "ok" | "degraded";
  readonly phase: string;
  /** One sentence for each problem. */
  readonly faults: readonly string[];
}

export function healthOf({ status, peers, needsPeers = true, diskWarning, isDamaged }: NodeReadings): Health {
  const faults: string[] = [];
  if (status.phase === "running") {
    if (needsPeers && peers.connected === 0) faults.push("no other node is connected");
    if (status.central === null) faults.push("this node knows of no central leader");
  }
  // This response is public, so it names no paths.
  if (diskWarning !== null) faults.push("disk space is low");
  if (isDamaged === true)
    faults.push("stored data is damaged and not repaired yet; `dikast repair` says what is missing");
  return { status: faults.length === 0 ? "ok" : "degraded", phase: status.phase, faults };
}

/** The process is ready if all of these contests are. */
export async function sendReadiness(response: ServerResponse, backends: readonly ToolsBackend[]): Promise<void> {
  const reasons = await Promise.all(backends.map(async (backend) => await backend.whyNotReady?.()));
  const reason = backends.length === 0 ? "no contest is online" : reasons.find((each) => each != null);
  if (reason === undefined) sendData(response, 200, { status: "ok" });
  else sendData(response, 503, { status: "not-ready", reason });
}

/** Sends 503 while something is wrong, because container engines and load balancers look only at the status. */
export function sendHealth(response: ServerResponse, readings: NodeReadings): void {
  const health = healthOf(readings);
  sendData(response, health.status === "ok" ? 200 : 503, health);
}
