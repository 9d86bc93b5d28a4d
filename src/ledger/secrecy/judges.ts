/** Trusted judges are the sages and the machines that the organizer has approved. One signature certifies a verdict. */
import { isSecretLevel } from "../../model/secrecy.ts";
import type { NodeId } from "../../model/index.ts";
import type { Ledger } from "../state.ts";

export function isTrustedJudge({ administration, secrecy }: Ledger, node: NodeId): boolean {
  return administration.seats.isHolder(node) || secrecy.judges.get(node)?.trusted === true;
}

/** Sorted. They need not be members. */
export function trustedJudges({ administration, secrecy }: Ledger): readonly NodeId[] {
  const approved = [...secrecy.judges].flatMap(([node, { trusted }]) => (trusted ? [node] : []));
  return [...new Set([...administration.seats.holders(), ...approved])].sort();
}

/** Whether the node is, or once was, a trusted judge. */
export function wasTrustedJudge({ administration, secrecy }: Ledger, node: NodeId): boolean {
  return administration.seats.wasSage(node) || secrecy.judges.has(node);
}

/** Whether tests and sources are secret now. Once the keys are published, ordinary clusters judge the upsolving. */
export function keepsSecrets({ basis, secrecy }: Ledger): boolean {
  return isSecretLevel(basis.manifest) && secrecy.rootKeys.size === 0;
}
