/** The user's submissions that the contest has not received. This machine knows them without asking another. */
import type { ServiceOptions } from "./node-info.ts";

export interface Undelivered {
  readonly count: number;
  /** Why they wait, once that is known. */
  readonly reason: string | null;
}

export function undeliveredAt({ node, teamLogin }: Pick<ServiceOptions, "node" | "teamLogin">): Undelivered {
  const { undelivered, waits, isCentralLeader } = node.status();
  const isAlone = !isCentralLeader && !node.peers().some(({ connected }) => connected);
  const reason = waits ?? (isAlone ? "this machine is not connected to any other" : null);
  return { count: undelivered + (teamLogin?.team?.undelivered ?? 0), reason };
}
