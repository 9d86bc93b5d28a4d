/** Trusted judges are the sages and the machines that the organizer has approved. One signature certifies a verdict. */
import { isSecretLevel } from "../../model/secrecy.ts";
import type { EntryOf, NodeId } from "../../model/index.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import { rotateSourceKey } from "./source-keys.ts";

export function isTrustedJudge({ administration, secrecy }: Ledger, node: NodeId): boolean {
  return administration.seats.isHolder(node) || secrecy.judges.get(node)?.trusted === true;
}

/** Sorted, and without those that have left. They need not be members. */
export function trustedJudges({ administration, secrecy }: Ledger): readonly NodeId[] {
  const approved: NodeId[] = [];
  for (const [node, { trusted }] of secrecy.judges) if (trusted && !secrecy.away.has(node)) approved.push(node);
  return [...new Set([...administration.seats.holders(), ...approved])].sort();
}

/** The leader's word is enough, because this entry gives and takes no right. */
export function applyJudgeRoll({ secrecy }: Ledger, { left, back }: EntryOf<"judge-roll">): LedgerChange {
  const nodes = left.filter((node) => secrecy.judges.get(node)?.trusted === true);
  for (const node of nodes) secrecy.away.add(node);
  for (const node of back) secrecy.away.delete(node);
  return { type: "absent", nodes };
}

/** Whether the log has approved or removed the node, so that the judges' invite changes nothing. */
export function isDecidedJudge({ secrecy }: Ledger, node: NodeId): boolean {
  return secrecy.judges.has(node) && !secrecy.lockedOut.has(node);
}

/** Every sage accepts a stolen invite, so the log cannot tell a thief's judges from the organizer's. */
export function lockOutJudges(ledger: Ledger): void {
  const { judges, away, lockedOut } = ledger.secrecy;
  // A thief who had only a judge or the judges' invite does not know the spare source keys.
  if ([...judges.values()].some(({ trusted }) => trusted))
    for (const { id } of ledger.basis.manifest.problems) rotateSourceKey(ledger, id);
  for (const [node, { name, trusted }] of judges) {
    if (!trusted) continue;
    judges.set(node, { name, trusted: false });
    lockedOut.add(node);
  }
  away.clear();
}

/** Whether the node is, or once was, a trusted judge. */
export function wasTrustedJudge({ administration, secrecy }: Ledger, node: NodeId): boolean {
  return administration.seats.wasSage(node) || secrecy.judges.has(node);
}

/** Whether tests and sources are secret now. Once the keys are published, ordinary clusters judge the upsolving. */
export function keepsSecrets({ basis, secrecy }: Ledger): boolean {
  return isSecretLevel(basis.manifest) && secrecy.rootKeys.size === 0;
}
