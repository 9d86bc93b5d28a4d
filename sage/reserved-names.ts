/** A club's member who has a node is not enrolled in advance, so her name must wait for her. */
import { lookAlikeKeys, type NodeId } from "../protocol/model/index.ts";
import { refuse, type Refused } from "./refusals.ts";
import type { Sage } from "./state.ts";
import type { ReservedName } from "./types.ts";

/** Replaces the earlier reservations. A node that has one of the names already keeps it. */
export function reserveNames(s: Sage, names: readonly ReservedName[]): void {
  s.reservedNames.clear();
  for (const { name, nodes } of names)
    for (const key of lookAlikeKeys(name)) s.reservedNames.set(key, [...(s.reservedNames.get(key) ?? []), ...nodes]);
}

export function reservationRefusal(s: Sage, name: string, node: NodeId): Refused | undefined {
  const isForAnother = (key: string): boolean =>
    s.names.get(key) !== node && s.reservedNames.get(key)?.includes(node) === false;
  if (!lookAlikeKeys(name).some(isForAnother)) return undefined;
  return refuse("name-taken", `the name ${name} is kept for a member's node; choose another one, or ask the organizer`);
}
