/**
 * Tasks that none of the session's clusters judges. The log names the reserved cluster `TRUSTED` for the trusted
 * judges, and `PANEL` for a cluster of solvers.
 */
import {
  DISPUTE_PANEL,
  type EntryOf,
  type NodeId,
  PANEL,
  rule,
  TRUSTED,
  type VerdictCertificate,
} from "../../model/index.ts";
import type { CertificateCheck } from "../certificates/leader.ts";
import { validateVerdict } from "../certificates/verdict.ts";
import { electorate } from "../disputes/quarantine.ts";
import { isForSolvers, juryOf } from "../scheduling/placement.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { keepsSecrets, trustedJudges } from "./judges.ts";

type Assigned = LedgerSubmission["assignments"][number];

export function isReservedCluster(cluster: number | undefined): boolean {
  return cluster === TRUSTED || cluster === PANEL;
}

/**
 * Who judges an assignment to a reserved cluster. The leader chose before its block was folded. If that block freezes
 * the submission or replaces the tests, the solvers must not see it, and the trusted judges take it.
 */
export const delegationOf = rule(
  (
    ledger: Ledger,
    submission: LedgerSubmission,
    { cluster, solverCluster }: EntryOf<"assignment">,
    at: number,
  ): Pick<Assigned, "cluster" | "jury" | "solverCluster"> => {
    if (solverCluster === undefined || !isForSolvers(ledger, submission, at)) return { cluster: TRUSTED, jury: null };
    const jury = juryOf(ledger, submission, solverCluster);
    return jury === undefined ? { cluster: TRUSTED, jury: null } : { cluster, jury, solverCluster };
  },
);

/** Whether one trusted judge decides this task alone. At a secret level they also hear the disputes. */
export function isDecidedAlone(ledger: Ledger, cluster: number): boolean {
  return cluster === TRUSTED || (cluster === DISPUTE_PANEL && keepsSecrets(ledger));
}

/** The nodes that may sign the verdict. For trusted judges that is decided when the verdict is logged. */
export function signersOf(ledger: Ledger, assigned: Assigned, certificate?: VerdictCertificate): readonly NodeId[] {
  if (assigned.jury !== null) return assigned.jury;
  // A judge's last verdict can be logged after it has left, and its first one before it is back.
  const away = (certificate?.votes ?? [])
    .map(({ evaluator }) => evaluator)
    .filter((node) => ledger.secrecy.away.has(node));
  return [...trustedJudges(ledger), ...away];
}

export function validateReservedVerdict(
  ledger: Ledger,
  check: CertificateCheck,
  certificate: VerdictCertificate,
  { submitter }: LedgerSubmission,
  assigned: Assigned,
): string | undefined {
  const signers = signersOf(ledger, assigned, certificate);
  const needed =
    assigned.cluster === TRUSTED ? { quorum: 1 } : { electors: electorate(ledger, signers, submitter, assigned.index) };
  return validateVerdict(check, certificate, signers, submitter, needed);
}
