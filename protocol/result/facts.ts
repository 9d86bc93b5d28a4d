/** The facts from which the result follows, decoded and with their signatures checked (docs/internals/results.md). */
import type { Action, Hash, Instant, Manifest, NodeId } from "../model/index.ts";
import type { Answerer, Findings, Outage, StampItem } from "../model/messages/facts.ts";

export interface ResultBasis {
  readonly manifest: Manifest;
  readonly startsAt: Instant;
}

interface SignedByTeam {
  readonly id: Hash;
  readonly team: NodeId;
  /** The team's own time. */
  readonly signedAt: number;
  /** The login key that countersigned it, after a reset. */
  readonly login: NodeId | undefined;
}

export interface SubmissionFact extends SignedByTeam {
  readonly type: "submission";
  readonly problem: string;
  /** What its device submitted before it. A cheater can name anything here (`order.ts`). */
  readonly previous?: Hash;
}

/** A team opens its individual window. */
export interface StartFact extends SignedByTeam {
  readonly type: "start";
  /** The contest's start in the team's room. */
  readonly startsAt?: number;
}

export type TeamFact = SubmissionFact | StartFact;

/** A machine's stamps form one chain, and its decisions another. */
export interface ChainLink {
  readonly type: "stamp" | "decision";
  readonly id: Hash;
  readonly by: NodeId;
  readonly at: number;
  readonly previous: Hash | null;
}

export interface StampFact extends ChainLink {
  readonly type: "stamp";
  readonly outage?: Outage | undefined;
  readonly inTouchAt?: number | undefined;
  readonly answer?: Answerer | undefined;
  readonly items: readonly StampItem[];
  /** An attestation, which a machine hands to the submitter at once. It is not part of that machine's chain. */
  readonly isSingle?: true;
}

/** The one fact that neither a team nor an organizer's machine has signed. The current log vouches for it. */
export interface CouncilStamp {
  readonly type: "council-stamp";
  readonly fact: Hash;
  readonly at: number;
  /** By the facts that this council had. */
  readonly isOpen: boolean;
  readonly council: readonly NodeId[];
}

export interface Decision extends ChainLink {
  readonly type: "decision";
  readonly counter: number;
  /** The decisions on the same subject that its signer knew. */
  readonly replaces: readonly Hash[];
  readonly action: Action;
}

export interface FindingsFact extends Findings {
  readonly type: "findings";
  readonly id: Hash;
}

export type Fact = TeamFact | StampFact | CouncilStamp | Decision | FindingsFact;

/** Names an outage, however many stamps describe it. */
export function outageKey(machine: NodeId, from: number): string {
  return `${machine}/${from}`;
}
