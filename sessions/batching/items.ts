/** The lists that a node collects for its peers (`lists.ts`). */
import type { Assignment, Hash, NodeId, SignedMessage, Task, VerdictCertificate } from "../../protocol/model/index.ts";
import type { Commitment, FrozenCommitment, JudgingRequest } from "../../protocol/model/messages/evaluation.ts";
import type { OwnResult } from "../evaluation/state.ts";

export interface Arrival {
  readonly message: SignedMessage;
  readonly at: number;
  /** Who gets the attestation. */
  readonly to: NodeId;
}

/** What each kind of list holds. */
export interface Items {
  readonly assign: Assignment;
  readonly ask: JudgingRequest;
  readonly "source-request": Task;
  readonly commitment: Commitment;
  readonly "reveal-request": FrozenCommitment;
  readonly results: OwnResult;
  readonly verdict: VerdictCertificate;
  /** A trusted judge's results, which become verdicts with its signature alone. */
  readonly "own-verdict": OwnResult;
  /** Sources that the receiver has asked for. */
  readonly submissions: SignedMessage;
  /** What this node is about to attest. The list is addressed to itself, so that all receivers share a signature. */
  readonly attestation: Arrival;
  /** Submissions whose sender has missed the leader or a receipt. One answer serves them all. */
  readonly bearings: Hash;
}

export interface List<Kind extends keyof Items = keyof Items> {
  readonly kind: Kind;
  readonly to: NodeId;
  readonly items: Items[Kind][];
}
