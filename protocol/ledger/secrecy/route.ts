/**
 * Tasks that no cluster judges. The leader logs them for the reserved cluster `TRUSTED`. At `evaluators: solvers` the
 * fold passes such an assignment on to a panel if there is one, so the leader has no say in who judges.
 */
import { DISPUTE_PANEL, type NodeId, PANEL, TRUSTED, type VerdictCertificate } from "../../model/index.ts";
import type { CertificateCheck } from "../certificates/leader.ts";
import { validateVerdict } from "../certificates/verdict.ts";
import { electorate } from "../disputes/quarantine.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { keepsSecrets, trustedJudges } from "./judges.ts";
import { drawPanel } from "./solvers.ts";

type Assigned = LedgerSubmission["assignments"][number];

/** The cluster that every new assignment must name, or undefined if the scheduler chooses. */
export function reservedClusterFor(ledger: Ledger): typeof TRUSTED | undefined {
  return keepsSecrets(ledger) ? TRUSTED : undefined;
}

export function isReservedCluster(cluster: number | undefined): boolean {
  return cluster === TRUSTED || cluster === PANEL;
}

/** Who judges an assignment that the leader logged for `TRUSTED`. */
export function delegationOf(
  ledger: Ledger,
  submission: LedgerSubmission,
  session: number,
): Pick<Assigned, "cluster" | "jury"> {
  const panel = drawPanel(ledger, submission, session);
  return panel === undefined ? { cluster: TRUSTED, jury: null } : { cluster: PANEL, jury: panel };
}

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
  const rule =
    assigned.cluster === TRUSTED ? { quorum: 1 } : { electors: electorate(ledger, signers, submitter, assigned.index) };
  return validateVerdict(check, certificate, signers, submitter, rule);
}
