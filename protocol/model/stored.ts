/**
 * The keys of the records that a node's machines store, below `machine/` in its database. Later versions, archives and
 * audits read them, so their meaning must never change. A key that ends in `/` is followed by an id or a number.
 */
export const STORED = {
  /** The contest's signed manifest. */
  manifest: "session/manifest",
  /** The certificate of the member list. */
  roster: "session/roster",
  /** Transfers of the sages' seats. */
  seats: "session/seats",
  /** The message that opens the problems. */
  problemKeys: "session/problem-keys",
  /** Keys that this node was sent as a trusted judge or a solver, by their hash. */
  judgeKey: "session/judge-key/",
  /** This solver's share of the key of a problem's tests, by that key's hash. */
  keyShare: "session/key-share/",
  /** This node's admission, and a late joiner's signed one. */
  admission: "session/admission",
  signedAdmission: "session/signed-admission",
  /** The owner's own withdrawal. */
  withdrawal: "session/removal",
  /** Present once the owner has signed in as a team. */
  signedIn: "session/signed-in",
  /** Committed groups of blocks, by the first one's number. */
  log: "session/log/",
  /** Blocks that are stored and not committed. */
  tail: "session/tail/",
  /** Void entries of the log. */
  void: "session/void/",
  /** Submissions with their sources. */
  body: "session/body/",
  /** By submission: a sage could not get its source while the nodes that keep it were online. */
  withheld: "session/withheld/",
  /** This node's submissions, and the other signed facts that it holds, until they are in the log. */
  outbox: "session/outbox/",
  letter: "session/letter/",
  /** By the fingerprint of a request with an idempotency key: the submission that it has made. */
  fingerprint: "session/fingerprint/",
  /** Decisions, questions and admissions from before the start, until the log has them. */
  lobby: "session/lobby/",
  /** Queued commands that failed, until their author has had time to see that. */
  failedCommands: "session/failed-commands",
  /** This node's promise and vote, which stay binding after a restart. */
  promise: "session/promise",
  clusterVote: "session/vote/cluster",
  recovery: "session/recovery",
  recoveryVote: "session/recovery-vote",
  /** Present while the store may lack things that this node has signed (`forgotten.ts`). */
  forgotten: "session/forgotten",
  /** The highest term in which it may have signed them. */
  fence: "session/fence",
  /** By node: earlier machines have confirmed the log of this standby or successor. */
  caughtUp: "session/caught-up/",
  /** By node: when this sage continued from a copy of its store, until others have confirmed its log. */
  copiedAt: "session/copied-at/",
  /** By node: the last word of another organizer's machine, which stopped after the end. */
  signOff: "session/sign-off/",
  /** Forks that this node has seen, by their first block. */
  fork: "session/fork/",
  /** With `/` and an id: what the log lacks of a branch that this node has left. Alone: such a branch of 0.5. */
  dropped: "session/dropped",
  /** The highest block that this node acknowledged, if its log no longer reaches that far. */
  acknowledged: "session/acknowledged",
  /** The evidence that lets votes count which dropped an acknowledged block. */
  justification: "session/justification",
  /** Submissions and attestations that this node holds until the log has their time. */
  attested: "session/attested/",
  /** When this organizer's machine was last running, and when it was last in touch with the council. */
  contact: "session/contact",
  /** The contestants' nodes that this organizer's machine has not heard since before the end. */
  roll: "session/roll",
  /** The encrypted results of this node's sandbox, by a secret hash of what was run. */
  run: "run/",
  /** The parts of each judge profile that this node has run with, by the profile's hash. */
  judge: "judge/",
  /** The sage's records. */
  sageAdmission: "sage/admission/",
  sageRemoval: "sage/removal/",
  sageAuthorities: "sage/authorities",
  sageBallots: "sage/ballots",
  sageClosed: "sage/closed",
  sageRoster: "sage/roster",
} as const;
