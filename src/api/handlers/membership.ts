/**
 * Which contests only their members may read, and who those are.
 *
 * The manifest is the contest's signed rules. A guest is a contestant in a browser, and a host is a node that serves
 * guests. The roster is the teams that the organizer has imported.
 */
import { guestNameOf } from "../../../sessions/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { ServiceNode } from "./node-info.ts";

/** False only if anyone may join. A node that has not received the manifest yet cannot tell, and so shows nothing. */
export function isForMembersOnly(node: ServiceNode): boolean {
  const registration = node.manifest()?.registration;
  if (registration?.policy !== "open" || registration.exam === true) return true;
  // A contest that belongs to a class is private, whatever its policy.
  return node.organizing.classLink.record !== undefined;
}

/** Until the start there is no log, and a host knows only the people who have come to it or whom its roster has. */
export function isMember(node: ServiceNode, key: NodeId): boolean {
  if (guestNameOf(node.state, key) !== undefined) return true;
  if (node.organizing.roster.recordOf(key) !== null) return true;
  // A node that has signed in as a team is that team's last host.
  return node.state.joining.teamProof?.team === key;
}
