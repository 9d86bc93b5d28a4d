/**
 * How a verdict was reached according to the log, and whether its certificate is valid. The certificate is always
 * checked again.
 */
import { validateVerdict } from "../protocol/ledger/certificates/verdict.ts";
import { majorityOf } from "../protocol/ledger/certificates/quorum.ts";
import { mapOf } from "../protocol/ledger/clusters/history.ts";
import { disputeQuorum } from "../protocol/ledger/disputes/panel.ts";
import { electorate } from "../protocol/ledger/disputes/quarantine.ts";
import {
  type Hash,
  type Instant,
  DISPUTE_PANEL,
  type NodeId,
  TRUSTED,
  type VerdictCertificate,
  type Verifier,
} from "../protocol/model/index.ts";
import type { Live, Machine } from "./state.ts";
import { isHidden } from "./submissions/view.ts";
import { isDecidedAlone } from "../protocol/ledger/secrecy/route.ts";
import { wasTrustedJudge } from "../protocol/ledger/secrecy/judges.ts";
import { isSecretLevel } from "../protocol/model/secrecy.ts";

export interface ProofView {
  readonly receipt: { readonly block: number; readonly at: Instant };
  readonly attempts: readonly AttemptView[];
  /** The block with the current verdict. Null if there is none yet, or if the freeze hides it. */
  readonly verdictBlock: number | null;
}

export interface AttemptView {
  /** From 1. */
  readonly attempt: number;
  readonly session: number;
  readonly cluster: number;
  /** True for a dispute panel that was drawn by lot, and false for a cluster. */
  readonly isJury: boolean;
  readonly at: Instant;
  /** The block that logged the assignment. */
  readonly block: number;
  /** Empty if the session is too old for this node to know its clusters. */
  readonly members: readonly NodeId[];
}

/** Returns undefined if the log has no receipt for it. */
export function proofView(m: Machine, id: Hash): ProofView | undefined {
  const { live } = m;
  const logged = live?.ledger.submissions.get(id);
  if (live === null || logged === undefined) return undefined;
  return {
    receipt: { block: logged.block, at: logged.at },
    attempts: logged.assignments.map(({ session, cluster, at, index, jury: disputePanel, members }, position) => ({
      attempt: position + 1,
      session,
      cluster,
      isJury: cluster === DISPUTE_PANEL,
      at,
      block: index,
      members: disputePanel ?? members ?? (cluster === TRUSTED ? everTrusted(live) : clusterOf(live, session, cluster)),
    })),
    verdictBlock: isHidden(m, logged) ? null : (logged.verdict?.block ?? null),
  };
}

/** The fold checked that the signer was a trusted judge at the time. It may have been removed since. */
function everTrusted({ ledger }: Live): readonly NodeId[] {
  const { seats } = ledger.administration;
  const known = [...seats.seats, ...seats.chain.map(({ signer }) => signer), ...seats.holders()];
  return [...new Set([...known, ...ledger.secrecy.judges.keys()])].filter((node) => wasTrustedJudge(ledger, node));
}

function clusterOf({ ledger }: Live, session: number, cluster: number): readonly NodeId[] {
  return mapOf(ledger.maps, session)?.map.clusters[cluster] ?? [];
}

/** The number of signers of the verdict that this attempt's panel reviewed. */
function suspectedVoters({ ledger }: Live, id: Hash, attempt: number): number {
  const heard = ledger.disputes.heard.find(
    ({ submission, after }) => submission === id && after?.statement.attempt === attempt,
  );
  return heard?.before.voters.length ?? 0;
}

export interface CertificateFinding {
  /** The number of matching results needed. */
  readonly quorum: number;
  readonly members: number;
  /** Undefined if the certificate is valid. */
  readonly fault: string | undefined;
}

/** Checks every signature of a verdict, and that each signer was eligible. */
export function checkVerdict(m: Machine, certificate: VerdictCertificate, verifier: Verifier): CertificateFinding {
  const { submission, attempt } = certificate.statement;
  const { live } = m;
  const logged = live?.ledger.submissions.get(submission);
  const assigned = logged?.assignments[attempt - 1];
  if (live === null || logged === undefined || assigned === undefined)
    return { quorum: 0, members: 0, fault: "not-assigned" };
  const { session, cluster, jury: disputePanel, index } = assigned;
  const members =
    disputePanel ?? assigned.members ?? (cluster === TRUSTED ? everTrusted(live) : clusterOf(live, session, cluster));
  if (members.length === 0) return { quorum: 0, members: 0, fault: "unknown-cluster" };
  const { submitter } = logged;
  const isAlone =
    isDecidedAlone(live.ledger, cluster) || (cluster === DISPUTE_PANEL && isSecretLevel(live.basis.manifest));
  const usual =
    cluster === DISPUTE_PANEL
      ? disputeQuorum(members.length, suspectedVoters(live, submission, attempt))
      : majorityOf(members.length);
  const quorum = isAlone ? 1 : usual;
  const electors = cluster === DISPUTE_PANEL || isAlone ? members : electorate(live.ledger, members, submitter, index);
  const check = { verifier, contest: m.contest };
  return {
    quorum,
    members: members.length,
    fault: validateVerdict(check, certificate, members, submitter, { quorum, electors }),
  };
}
