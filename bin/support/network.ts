/** Describes network paths for people. */
import type { NodeId } from "../../protocol/model/index.ts";
import type { PeerPath } from "../../src/node/network/index.ts";
import { counted } from "./output.ts";

const TRANSPORTS = { tcp: "direct", websocket: "direct (WebSocket)", webrtc: "direct (hole punched)" } as const;

export function pathText(path: PeerPath, nameOf: (node: NodeId) => string): string {
  return path.type === "direct" ? TRANSPORTS[path.transport] : `relayed by ${nameOf(path.relay)}`;
}

/** Null if no node is cut off when this one stops. */
export function dependentsWarning({ dependents }: { readonly dependents: { readonly length: number } }): string | null {
  if (dependents.length === 0) return null;
  return `${counted(dependents.length, "node depends", "nodes depend")} on this machine and will be cut off if it stops`;
}
