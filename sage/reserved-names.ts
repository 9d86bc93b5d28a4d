/**
 * Names that only certain nodes may register with. A club's members who have a node of their own register themselves,
 * so their names must be kept free for them until then.
 *
 * `s` is the sage's state. A name's `lookAlikeKeys` are shared by the names that look like it, so those are kept free
 * too.
 */
import { generatedNameOf } from "../protocol/model/display-name.ts";
import { lookAlikeKeys, type NodeId, type Register } from "../protocol/model/index.ts";
import { refuse, type Refused } from "./refusals.ts";
import type { Sage } from "./state.ts";
import type { ReservedName } from "./types.ts";

/** Replaces the earlier reservations. A node that has one of the names already keeps it. */
export function reserveNames(s: Sage, names: readonly ReservedName[]): void {
  s.reservedNames.clear();
  s.memberNames.clear();
  for (const { name, nodes } of names) {
    for (const key of lookAlikeKeys(name)) s.reservedNames.set(key, [...(s.reservedNames.get(key) ?? []), ...nodes]);
    for (const node of nodes) s.memberNames.set(node, name);
  }
}

/** A member who joins without choosing a name gets the one that the club knows, unless another node has it. */
export function withMemberName(s: Sage, request: Register, node: NodeId): Register {
  const name = s.memberNames.get(node);
  if (name === undefined || request.displayName !== generatedNameOf(node)) return request;
  const isFree = lookAlikeKeys(name).every((key) => (s.names.get(key) ?? node) === node);
  return isFree ? { ...request, displayName: name } : request;
}

/** Refuses a name that is reserved for other nodes, unless this node has it already. */
export function reservationRefusal(s: Sage, name: string, node: NodeId): Refused | undefined {
  const isForAnother = (key: string): boolean =>
    s.names.get(key) !== node && s.reservedNames.get(key)?.includes(node) === false;
  if (!lookAlikeKeys(name).some(isForAnother)) return undefined;
  return refuse("name-taken", `the name ${name} is kept for a member's node; choose another one, or ask the organizer`);
}
