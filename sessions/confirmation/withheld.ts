/**
 * A sage remembers the sources that it could not get while their keepers were online. After a restart it could
 * not tell those from sources that went home with their owners while it was offline.
 */
import { hasConfirmations } from "../../protocol/ledger/confirmation/status.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { type Hash, STORED } from "../../protocol/model/index.ts";
import { store } from "../effects.ts";
import type { Live, Machine } from "../state.ts";

/** Finalizing stops waiting for a source, or for other machines, after this many `deadMs`. */
export const STALLED_AFTER = 24;

export function noteUnanswered(m: Machine, { ledger, confirming }: Live, submission: LedgerSubmission): void {
  const { id, loggedAt, council, practice } = submission;
  if (!hasConfirmations(ledger) || practice || confirming.withheld.has(id)) return;
  const isRecent = m.now - (submission.verdict?.at ?? loggedAt) < STALLED_AFTER * m.timing.deadMs;
  if (!isRecent && !council.some((node) => m.peers.get(node)?.connected === true)) return;
  confirming.withheld.add(id);
  store(m, { key: STORED.withheld + id, value: Uint8Array.of(1) });
}

export function noteCollected(m: Machine, { confirming }: Live, id: Hash): void {
  if (confirming.withheld.delete(id)) store(m, { key: STORED.withheld + id, value: undefined });
}

export function restoreWithheld({ confirming }: Live, key: string): void {
  if (key.startsWith(STORED.withheld)) confirming.withheld.add(key.slice(STORED.withheld.length) as Hash);
}
