/**
 * The events that a node reports to its user, its pages and its log, as plain data that can be written as JSON
 * (`notify` effects).
 *
 * A round is one attempt to elect a leader. A scope is where an election takes place. A fact is something signed that
 * the log must get, such as a submission or a command. `attempt` numbers the times that a submission was assigned, and
 * `index` is a block's place in the log.
 */
import type { Outcome } from "../protocol/ledger/disputes/state.ts";
import type { Action, Hash, Instant, NodeId, Offence, Verdict } from "../protocol/model/index.ts";
import type { ClockWarning } from "./clock/state.ts";
import type { Choice } from "../protocol/ledger/submission.ts";
import type { ReasonToWait } from "../protocol/model/doubts.ts";
import type { FactType, FailedCommand } from "./unlogged/state.ts";
import type { ReviewReason } from "./review/state.ts";

export type Notice =
  /** A participant joined the running contest. */
  | { readonly type: "latecomer"; readonly node: NodeId; readonly displayName: string }
  /** The manifest has arrived, so problems can be fetched. */
  | { readonly type: "contest-known"; readonly name: string }
  /** The sage `by` has admitted this node under `name`. `registered` is the number of registrations so far. */
  | { readonly type: "registered"; readonly by: NodeId; readonly name: string; readonly registered: number }
  | {
      readonly type: "registration-rejected";
      readonly by: NodeId;
      readonly code: string;
      readonly reason: string;
      /** The node keeps running, so that its owner can sign in. */
      readonly maySignIn?: true;
    }
  /** The request for a new name was refused. This node keeps the name `stays`. */
  | { readonly type: "name-refused"; readonly name: string; readonly stays: string; readonly reason: string }
  /** A sage's seat has a new holder. `from` equals `to` if this node has seen only a reclaim. */
  | {
      readonly type: "authority-passed";
      /** Present if `to` became a standby or stopped being one. `from` then keeps the seat. */
      readonly standby?: boolean;
      readonly seat: NodeId;
      readonly from: NodeId;
      readonly to: NodeId;
    }
  /**
   * A sage reclaimed its seat and opened the contest with a different member list, so no one else accepts this node's.
   */
  | { readonly type: "roster-superseded" }
  /** At an organizer's machine: the final tests are due, and wait for other machines or for a person. */
  | { readonly type: "final-tests-withheld"; readonly doubts: readonly ReasonToWait[] }
  /** The member list is known. */
  | { readonly type: "roster"; readonly epoch: number; readonly members: number; readonly startsAt: Instant }
  /** The keys that decrypt the problems have arrived. */
  | { readonly type: "keys-released"; readonly keys: readonly { readonly problem: string; readonly key: string }[] }
  | {
      readonly type: "session-started";
      readonly session: number;
      readonly endsAt: Instant;
      readonly clusters: readonly (readonly NodeId[])[];
      /** This node's cluster, or null. */
      readonly cluster: number | null;
    }
  | {
      readonly type: "vote-cast";
      readonly scope: ElectionScope;
      readonly session: number;
      readonly round: number;
      readonly candidate: NodeId;
    }
  | {
      readonly type: "leader-elected";
      readonly scope: ElectionScope;
      readonly session: number;
      readonly round: number;
      readonly leader: NodeId;
      readonly voters: readonly NodeId[];
    }
  /** A round ended without a leader, or the leader fell silent. */
  | {
      readonly type: "re-election";
      readonly scope: ElectionScope;
      readonly session: number;
      readonly round: number;
      readonly reason: "timeout" | "leader-silent";
    }
  /** This node has started or stopped committing blocks. */
  | { readonly type: "leading"; readonly term: number; readonly council: readonly NodeId[] }
  | { readonly type: "stood-down"; readonly term: number }
  | {
      readonly type: "submission-accepted";
      readonly submission: Hash;
      readonly submitter: NodeId;
      readonly problem: string;
      readonly at: Instant;
    }
  /** `retryMs` is how long to wait before sending it again, if the refusal says so. */
  | {
      readonly type: "submission-refused";
      readonly submission: Hash;
      readonly code: string;
      readonly retryMs: number | null;
    }
  /** One of this node's submissions is waiting for machines. The reason is a sentence for people. */
  | { readonly type: "submission-waits"; readonly submission: Hash; readonly reason: string }
  /** A cluster has been given the submission to judge. */
  | {
      readonly type: "assigned";
      readonly submission: Hash;
      readonly attempt: number;
      readonly cluster: number;
      readonly choice?: Choice;
    }
  /** This node's own run of a submission has begun or, in the next notice, ended. */
  | { readonly type: "evaluation-started"; readonly submission: Hash; readonly attempt: number }
  | {
      readonly type: "evaluation-finished";
      readonly submission: Hash;
      readonly attempt: number;
      readonly verdict: Verdict | "abstained";
      readonly reason: string | null;
    }
  /** At the cluster leader: one member's result. */
  | {
      readonly type: "result-received";
      readonly submission: Hash;
      readonly attempt: number;
      readonly evaluator: NodeId;
      readonly verdict: Verdict;
      readonly digest: Hash;
    }
  /** At the cluster leader: more judges were asked than at first. */
  | { readonly type: "escalated"; readonly submission: Hash; readonly attempt: number; readonly asked: number }
  /** At a host: a sage removed one of its guests before the start. */
  | { readonly type: "guest-removed"; readonly guest: NodeId; readonly reason: string }
  /** `done` of the `total` tests have run. */
  | { readonly type: "progress"; readonly submission: Hash; readonly done: number; readonly total: number }
  /** The verdict is in the log. `voters` signed it, and `scoreMicros` is in millionths. */
  | {
      readonly type: "verdict-settled";
      readonly submission: Hash;
      readonly submitter: NodeId;
      readonly problem: string;
      readonly attempt: number;
      readonly cluster: number;
      readonly verdict: Verdict;
      readonly scoreMicros: number;
      readonly voters: readonly NodeId[];
      /** From the receipt to the block that settles it. */
      readonly tookMs: number;
    }
  /** No one could judge the submission, so its verdict is a judging error. */
  | { readonly type: "dead-letter"; readonly submission: Hash; readonly submitter: NodeId; readonly problem: string }
  | {
      readonly type: "block-committed";
      readonly index: number;
      readonly hash: Hash;
      readonly term: number;
      readonly entries: number;
    }
  | { readonly type: "board-changed"; readonly index: number }
  /** A silent peer is first suspected, and then taken for dead. */
  | { readonly type: "suspected"; readonly peer: NodeId; readonly scope: ElectionScope }
  | { readonly type: "died"; readonly peer: NodeId; readonly scope: ElectionScope }
  | { readonly type: "returned"; readonly peer: NodeId; readonly scope: ElectionScope }
  /** This node has fetched the blocks `from` to `to`, which it had missed. */
  | { readonly type: "caught-up"; readonly from: number; readonly to: number }
  /** The node was proved to have lied, and can no longer lead or count towards a quorum. */
  | { readonly type: "excluded"; readonly node: NodeId; readonly offence: Offence }
  /**
   * A majority of the council is gone for good, and the sages named another one. `council-recovered` follows once it is
   * logged. With `isClosing`, the contest is over, so that was to be expected.
   */
  | {
      readonly type: "recovery";
      readonly attempt: number;
      readonly council: readonly NodeId[];
      readonly isClosing?: true;
    }
  /** At a sage: these members have replaced a council that was working. The sage overrules them. */
  | { readonly type: "false-recovery"; readonly voters: readonly NodeId[] }
  | { readonly type: "council-recovered"; readonly council: readonly NodeId[] }
  /**
   * Two different blocks were committed at this index. `partition`: the sages took over while the peers were still at
   * work. `lie`: some node signed for both branches. `switched`: this node was on the branch that does not count.
   */
  | { readonly type: "fork"; readonly index: number; readonly switched: boolean; readonly cause: "partition" | "lie" }
  /** At an organizer: facts have arrived that a person should look at. */
  | { readonly type: "review-needed"; readonly reason: ReviewReason }
  /** The blocks from this index on were replaced. Anything derived from the log must be built again. */
  | { readonly type: "log-replaced"; readonly from: number }
  /** One of this node's submissions has no receipt yet, but its time is safe. */
  | { readonly type: "submission-attested"; readonly submission: Hash; readonly at: Instant }
  /** The submission now counts at another time. */
  | { readonly type: "submission-retimed"; readonly submission: Hash; readonly at: Instant }
  /** At the submitter and the organizers: it counts at `at`, since no one attested the earlier time that it claims. */
  | {
      readonly type: "submission-delayed";
      readonly submission: Hash;
      readonly submitter: NodeId;
      readonly claimedAt: Instant;
      readonly at: Instant;
    }
  /** A submission that no one could judge is being tried again. */
  | { readonly type: "dead-letter-retried"; readonly submission: Hash }
  /** At an organizer: the other nodes heard late that a pause had ended, so teams have lost time. */
  | { readonly type: "resume-unheard" }
  /** After a loss of data. `outdated`: the node has found that it runs from an old copy. */
  | { readonly type: "repair"; readonly stage: "outdated" | "stuck" | "done" }
  | { readonly type: "contest-ended" }
  /** A contestant's individual window has opened. */
  | { readonly type: "window-opened"; readonly team: NodeId; readonly at: Instant }
  /** The jury has set or removed an override. */
  | { readonly type: "verdict-overridden"; readonly submission: Hash }
  /** This node has been sent keys of secret tests. The driver reads them with `lockedBundlesOf`. */
  | { readonly type: "keys-received" }
  /** At a sage: a trusted judge was approved before the start, or has begun or ceased to report. */
  | { readonly type: "judges-changed" }
  /** The decisions or questions from before the start have changed, or have moved into the log. */
  | { readonly type: "lobby-changed" }
  /** Null if the last warning no longer applies. */
  | { readonly type: "clock-changed"; readonly warning: ClockWarning | null }
  /** The organizers have made an announcement. */
  | { readonly type: "notice-posted"; readonly id: Hash; readonly problem: string | null; readonly text: string }
  | {
      readonly type: "question-asked";
      readonly question: Hash;
      readonly asker: NodeId;
      readonly problem: string | null;
    }
  /** Test data to fetch and open. It is announced again after a restart. */
  | {
      readonly type: "problem-replaced";
      /** It was replaced before the start, so no one has seen the old one. */
      readonly isEarly?: true;
      readonly problem: string;
      readonly revision: number;
      readonly sealedBundle: Hash;
      readonly package: Hash | null;
      /** In hex. */
      readonly key: string;
      /** Present if `sealedBundle` lacks the public tests. Its key is in hex too. */
      readonly publicTests?: { readonly bundle: Hash; readonly content: Hash; readonly key: string };
    }
  | { readonly type: "question-answered"; readonly question: Hash; readonly toAll: boolean }
  /** An admin command took effect, and may have changed the end, the freeze, the ranked teams or verdicts. */
  | {
      readonly type: "contest-changed";
      readonly by: NodeId;
      readonly at: Instant;
      readonly change: Action["type"];
      /** `replace` only: the problem with new tests. */
      readonly problem?: string;
    }
  | {
      /** An organizer's command was logged, but was invalid by then and has no effect. */
      readonly type: "order-void";
      readonly order: Hash;
      readonly by: NodeId;
      readonly action: Action["type"];
      readonly fault: string;
    }
  /** An organizer's command that was waiting for the log has failed, and its author must be told. */
  | ({ readonly type: "queued-command-failed" } & FailedCommand)
  /** A quota of unlogged facts is full, so this node cannot deliver the fact, or the end of the branch. */
  | { readonly type: "fact-refused"; readonly fact: FactType }
  /** Judged again; the old verdict stays until the rejudging is applied. */
  | { readonly type: "rejudged"; readonly submission: Hash; readonly before: Verdict; readonly after: Verdict }
  /**
   * The node repeatedly contradicted verdicts, so its results do not count until it passes probation. `index` is the
   * block.
   */
  | { readonly type: "quarantined"; readonly node: NodeId; readonly index: number }
  /** Its results count again. `acquitted`: a panel had excluded it, and an organizer's machine found no lie. */
  | { readonly type: "released"; readonly node: NodeId; readonly index: number; readonly acquitted?: true }
  /** An organizer's machine ran these again. A correction also has a notice `dispute-heard`. */
  | { readonly type: "verdicts-confirmed"; readonly by: NodeId; readonly submissions: readonly Hash[] }
  /**
   * A verdict is disputed, and a panel of `session` or a later one hears it. `by` is null for an outvoted evaluator or
   * a random check.
   */
  | {
      readonly type: "disputed";
      readonly submission: Hash;
      readonly attempt: number;
      readonly by: NodeId | null;
      readonly dissenters: readonly NodeId[];
      readonly session: number;
    }
  /** A dispute panel was drawn. It decides once `quorum` of its members agree. */
  | {
      readonly type: "jury-drawn";
      readonly submission: Hash;
      /** The disputed attempt, and the dispute panel's attempt. */
      readonly disputed: number;
      readonly attempt: number;
      readonly session: number;
      readonly members: readonly NodeId[];
      readonly quorum: number;
    }
  /** `after` is the current verdict. Nodes whose results differ from the panel's are excluded. */
  | {
      readonly type: "dispute-heard";
      readonly submission: Hash;
      readonly outcome: Outcome;
      readonly by: NodeId | null;
      readonly before: Verdict;
      readonly after: Verdict;
      readonly liars: readonly NodeId[];
      /** The organizer's machine that decided it, if no panel did. */
      readonly confirmedBy?: NodeId;
    }
  /** A peer's message was rejected for a noteworthy reason. The driver's log level limits these. */
  | { readonly type: "refused"; readonly kind: string; readonly from: NodeId; readonly code: string };

/** A cluster's index, or the central scope. */
export type ElectionScope = number | "central";
