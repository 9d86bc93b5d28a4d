/** Looks up a message kind's priority in the message table. */
import { priorityOf } from "../../../protocol/model/index.ts";
import type { Lane } from "../driver/index.ts";

export function laneOf(kind: string): Lane {
  return priorityOf(kind);
}
