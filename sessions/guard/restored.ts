/**
 * A machine that was set up from a backup or from another node's copy may lack part of the log. It assumes so at every
 * start, until it has stored that earlier machines confirmed its log.
 */
import { AUTHORITY_KIND, decodeBody, type NodeId, STORED } from "../../src/model/index.ts";
import { ELECTORS_MAX } from "../../src/model/messages/recovery.ts";
import { store } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { isInOwnLog, isMerging, otherOrganizers, requestReports } from "./reports.ts";

/** The record names its machine, so one that came with a backup does not count for the successor. */
export function restoreGuard(m: Machine, stored: (key: string) => Uint8Array | undefined): void {
  const appointment = m.config.authorities
    ?.map(({ body }) => decodeBody(AUTHORITY_KIND, body))
    .find((each) => each?.to === m.self && each.seat !== m.self && each.recoveryKey === undefined);
  if (appointment === undefined) return;
  m.guard.appointedAt = appointment.at;
  m.guard.mayBeBehind = stored(STORED.caughtUp + m.self) === undefined;
}

/** Called every few seconds. Looks at the reports so far, and asks again if they are not enough. */
export function askWitnesses(m: Machine, live: Live): void {
  checkWitnesses(m, live);
  if (!m.guard.mayBeBehind || live.ledger.administration.finalized !== null) return;
  requestReports(m, live, [...otherOrganizers(m), ...membersToAsk(live)]);
}

export function checkWitnesses(m: Machine, live: Live): void {
  if (!m.guard.mayBeBehind || live.forks.probe !== null || isMerging(m, live) || !isConfirmed(m, live)) return;
  m.guard.mayBeBehind = false;
  store(m, { key: STORED.caughtUp + m.self, value: new Uint8Array(1) });
}

function membersToAsk({ ledger }: Live): readonly NodeId[] {
  return [...ledger.maps.members.keys()].filter((node) => !ledger.excluded.has(node)).slice(0, ELECTORS_MAX);
}

function isConfirmed(m: Machine, live: Live): boolean {
  const { reports, appointedAt } = m.guard;
  // A node that came after the takeover has its log from this machine, so its agreement proves nothing.
  const isEarlier = (node: NodeId): boolean => (reports.get(node)?.followsSince ?? 0) <= (appointedAt ?? 0);
  const agrees = (node: NodeId): boolean => {
    const report = reports.get(node);
    if (report === undefined || report.followsSince === null) return false;
    return report.unlogged !== "commands" && isInOwnLog(live, report.head);
  };
  if (otherOrganizers(m).filter(isEarlier).some(agrees)) return true;
  // One member is not enough, because it may have been offline since before the backup.
  const members = membersToAsk(live).filter(isEarlier);
  return 2 * members.filter(agrees).length > members.length;
}
