/** Reads receipts and admin commands from an entry, including those that it merges from another branch. */
import {
  type Action,
  decodeBody,
  type Hash,
  type LogEntry,
  type NodeId,
  requestIdOf,
} from "../../protocol/model/index.ts";
import type { Fact, ReceiptFact } from "../../protocol/model/messages/merge.ts";

export interface LoggedCommand {
  readonly id: Hash;
  readonly by: NodeId;
  /** The time of its first block, on whichever branch. */
  readonly at: number;
  readonly action: Action;
}

function factsIn(entry: LogEntry): readonly Fact[] {
  return entry.type === "merge" ? (decodeBody("merge", entry.message.body)?.facts ?? []) : [];
}

export function mergedReceiptsIn(entry: LogEntry): readonly ReceiptFact[] {
  return factsIn(entry).filter((fact) => fact.type === "receipt");
}

function bodiesIn(entry: LogEntry, kind: "authority" | "admission"): readonly Uint8Array[] {
  const signed = entry.type === kind ? [entry] : factsIn(entry).filter((fact) => fact.type === "signed");
  return signed.flatMap(({ message }) => (message.kind === kind ? [message.body] : []));
}

export function newHoldersIn(entry: LogEntry): readonly NodeId[] {
  return bodiesIn(entry, "authority").flatMap((body) => decodeBody("authority", body)?.to ?? []);
}

export function removesMachine(entry: LogEntry): boolean {
  const changes = bodiesIn(entry, "authority").flatMap((body) => decodeBody("authority", body) ?? []);
  return changes.some(({ standby, recoveryKey }) => standby === false || recoveryKey !== undefined);
}

/** Whether the organizer confirms a removed machine's commands with this entry. */
export function isConfirmation(entry: LogEntry): boolean {
  return entry.type === "merge" && decodeBody("merge", entry.message.body)?.decision === "confirm";
}

/** The teams that an entry admits or imports. */
export function newcomersIn(entry: LogEntry): readonly NodeId[] {
  const admitted = bodiesIn(entry, "admission").flatMap((body) => decodeBody("admission", body)?.node ?? []);
  const imported = commandsIn(entry, 0).flatMap(({ action }) => (action.type === "teams" ? action.teams : []));
  return [...admitted, ...imported.map(({ id }) => id)];
}

export function commandsIn(entry: LogEntry, blockAt: number): readonly LoggedCommand[] {
  const signed =
    entry.type === "order"
      ? [{ message: entry.message, at: blockAt }]
      : factsIn(entry).filter((fact) => fact.type === "signed");
  return signed.flatMap(({ message, at }) => {
    const order = message.kind === "order" ? decodeBody("order", message.body) : undefined;
    if (order === undefined) return [];
    // A decision has its signer's time, and any other command that of its block.
    const givenAt = order.decision === undefined ? Math.min(at, blockAt) : order.at;
    return [{ id: requestIdOf(message), by: message.signer, at: givenAt, action: order.action }];
  });
}
