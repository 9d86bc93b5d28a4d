/**
 * Who speaks for a running contest (protocol.md §2). The log carries every seat transfer, so that all nodes accept the
 * same commands. This file folds them; `transfers.ts` gets them logged.
 */
import {
  type EntryOf,
  type LogEntry,
  type Manifest,
  type NodeId,
  rule,
  type Seats,
  type Verifier,
} from "../../model/index.ts";
import { lockOutJudges } from "../secrecy/judges.ts";
import type { Ledger, LedgerChange } from "../state.ts";

/**
 * True for the holder of a seat, and for an organizer whose key is not a seat. If the key is a seat, its right follows
 * the seat.
 */
export function speaksFor(seats: Seats, { organizer }: Pick<Manifest, "organizer">, node: NodeId): boolean {
  return seats.isHolder(node) || (node === organizer && !seats.seats.includes(node));
}

/** Whether the node may issue admin commands, according to the log so far. */
export function mayOrder(ledger: Ledger, node: NodeId): boolean {
  return speaksFor(ledger.administration.seats, ledger.basis.manifest, node);
}

/**
 * A seat's original key can attest and merge after it has lost the seat, so that a replaced laptop can
 * contribute what only it knows. That gives it no new power, because it could reclaim the seat.
 */
export const keepsVouching = rule(({ administration }: Ledger, node: NodeId): boolean => {
  return administration.seats.mayReclaim(node);
});

/** The nodes that can read questions and private answers, sorted. */
export function readersOf({ administration, basis }: Ledger): readonly NodeId[] {
  const { organizer } = basis.manifest;
  const { recoveryKey } = administration.seats;
  return [
    ...new Set([
      ...administration.seats.holders(),
      // A machine that the organizer adds later reads with this key.
      ...(recoveryKey === undefined ? [] : [recoveryKey]),
      ...(administration.seats.seats.includes(organizer) ? [] : [organizer]),
    ]),
  ].sort();
}

/** The key that a team's secrets are encrypted for. After a reset it is not the team's, which the old login has. */
export function readerOfTeam({ administration }: Ledger, team: NodeId): NodeId {
  return administration.teams.get(team)?.login ?? team;
}

/** Transfers apply once, in their seat's order. If a holder signs two different ones, the first in the log wins. */
export function applyAuthority(ledger: Ledger, { message }: EntryOf<"authority">, verifier: Verifier): LedgerChange {
  const entry: LogEntry["type"] = "authority";
  const { seats } = ledger.administration;
  const { recoveryKey } = seats;
  if (!seats.apply(message, verifier, ledger.basis.contest)) return { type: "void", entry, fault: "not-next" };
  if (seats.recoveryKey !== recoveryKey) lockOutJudges(ledger);
  return { type: "authority", message };
}
