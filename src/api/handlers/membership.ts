/** Which contests only their members may read, and who those are. */
import { guestNameOf } from "../../../sessions/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { needsMembership } from "../../node/readers/index.ts";
import type { ServiceNode } from "./node-info.ts";

export function isForMembersOnly(node: ServiceNode): boolean {
  return needsMembership(node.manifest(), node.organizing.classLink.record !== undefined);
}

/** The name of a registered guest, or of a member of the class or club who visits this contest. */
export function readerNameOf(node: ServiceNode, key: NodeId): string | undefined {
  return node.organizing.access.visitorOf(key)?.person.name ?? guestNameOf(node.state, key);
}

/** Until the start there is no log, and a host knows only the people who have come to it or whom its roster has. */
export function isMember(node: ServiceNode, key: NodeId): boolean {
  if (readerNameOf(node, key) !== undefined) return true;
  if (node.organizing.roster.recordOf(key) !== null) return true;
  // A node that has signed in as a team is that team's last host.
  return node.state.joining.teamProof?.team === key;
}
