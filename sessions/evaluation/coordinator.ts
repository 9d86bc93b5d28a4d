/**
 * How a cluster's leader reaches a verdict (protocol.md §6.4–6.6). A task is one attempt to judge a submission.
 * `opening.ts` begins a task, and `asking.ts` chooses its judges.
 *
 * So that no judge can copy another's result, each first sends only a commitment, which is a hash of its result. The
 * leader freezes the set of commitments, and the judges in that set reveal their results. A quorum of equal results
 * makes the verdict certificate, which goes to the central leader for the log. A judge that cannot judge abstains. To
 * hedge is to ask a spare judge because one is slow.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 *
 * A `tally` is the leader's record of one task, and its electors are the judges whose results count. A judge is
 * outpaced if it takes much longer than the fastest, and hung if it has shown no work for too long. A judge on
 * probation was quarantined, and must prove itself.
 */
import {
  abstention,
  type BodyOf,
  codec,
  commitmentOf,
  type CommitmentSet,
  DISPUTE_PANEL,
  equalBytes,
  type NodeId,
  PANEL,
  RESULT_KIND,
  type SignedMessage,
  statement,
  type Task,
} from "../../protocol/model/index.ts";
import { COVERED } from "../../protocol/model/messages/batch.ts";
import { type Commitment, commitmentTo } from "../../protocol/model/messages/evaluation.ts";
import { addToBatch } from "../batching/lists.ts";
import { challengeVerdict } from "../disputes/challenge.ts";
import { reportTrial } from "../disputes/trial.ts";
import { sameFinding } from "../../protocol/ledger/disputes/finding.ts";
import { clearTimer, forward, notify, setTimer } from "../effects.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { CoordinatedTask, Live, Machine, SignedStatement } from "../state.ts";
import { accuse } from "../evidence/accusation.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import { largestAgreement } from "./agreement.ts";
import { isStalled, markHungMembers, noteWork } from "./hung-judges.ts";
import { dropDeputyTask } from "./deputy.ts";
import { areFarBehind, hedgeAfterMs, markOutpaced, noteCommitted } from "./slow-judges.ts";
import { CHECKS_PER_TIMEOUT, HEDGE_TIMER_PREFIX, TASK_TIMER_PREFIX, taskId } from "./task.ts";
import { longestRetryDelayMs } from "../submissions/retries.ts";
import { nextVotingStep, votingRuleFor, type VotingStep } from "./study-voting.ts";
import type { RevealedResult } from "./signing.ts";
import { ask, askMore, askWithSource, electorsIn, isLate, LONG_QUEUE } from "./asking.ts";
import { reportNoVerdictReason, reportStalled, sendVerdict } from "./reports.ts";

/** A judge has finished, and its result is still secret. A commitment counts only once it is in a frozen set. */
export function onCommitment(m: Machine, live: Live, body: Commitment, signer: NodeId): Validity {
  const tally = live.tasks.get(taskId(body));
  if (tally === undefined || tally.certificate !== null) return ignore("unknown-task");
  if (body.session !== tally.task.session || body.cluster !== tally.task.cluster) return reject("other-task");
  const asked = tally.asked.get(signer);
  if (asked === undefined) return ignore("not-asked");
  asked.heardAt = m.now;

  const previous = tally.commitments.get(signer);
  if (previous?.frozen === true) {
    // The evaluator lost the request, or has restarted.
    requestReveals(m, tally, [signer]);
    return ACCEPT;
  }

  tally.commitments.set(signer, { commitment: body.commitment, frozen: false });
  tally.abstained.delete(signer);
  const tookMs = m.now - asked.askedAt;
  tally.fastestMs ??= tookMs;
  noteWork(m, live, signer);
  noteCommitted(live, tally, signer, tookMs);

  // The first judge's time shows how long the others should take.
  if (tally.allowedMs === undefined && live.tasks.size < LONG_QUEUE) {
    tally.allowedMs = hedgeAfterMs(m, tally, tookMs);
    if (tally.allowedMs !== undefined) setTimer(m, HEDGE_TIMER_PREFIX + taskId(body), tally.allowedMs - tookMs);
    markOutpaced(m, live, tally);
  }
  advance(m, live, tally);
  return ACCEPT;
}

/** Checks for judges that take much longer than the fastest, and asks spares. */
export function onHedgeTimer(m: Machine, live: Live, id: string): void {
  const tally = live.tasks.get(id);
  if (tally?.allowedMs === undefined || live.tasks.size >= LONG_QUEUE) return;
  markOutpaced(m, live, tally);
  advance(m, live, tally);
  // The checks become rarer, because a task that lacks its majority may wait for minutes.
  const waitedMs = m.now - Math.max(...[...tally.asked.values()].map(({ askedAt }) => askedAt));
  if (tally.certificate === null) setTimer(m, HEDGE_TIMER_PREFIX + id, Math.max(tally.allowedMs, waitedMs) / 4);
}

/** A judge reveals its result. Its signature is already verified, and goes into the certificate. */
export function onResult(m: Machine, live: Live, result: RevealedResult, signer: NodeId): Validity {
  const { statement: body, signature } = result;
  const tally = live.tasks.get(taskId(body));
  if (tally === undefined) return ignore("unknown-task");
  if (body.session !== tally.task.session || body.cluster !== tally.task.cluster) return reject("other-task");
  const previous = tally.results.get(signer);
  if (previous !== undefined) {
    // Two different signed results for one task prove that the judge lied.
    const previousMessage = resultMessage(signer, previous);
    if (!equalBytes(previousMessage.body, result.body))
      accuse(m, live, "double-result", signer, [previousMessage, resultMessage(signer, result)]);
    return ignore("known");
  }

  const committed = tally.commitments.get(signer);
  if (committed?.frozen !== true) return ignore("not-committed");
  if (committed.commitment !== commitmentTo(signer, result.body, result.nonce)) return reject("other-than-committed");

  tally.results.set(signer, { statement: body, signature });
  const { submission, attempt, verdict, digest } = body;
  notify(m, { type: "result-received", submission, attempt, evaluator: signer, verdict, digest });
  // A result that is too late to count may still contradict the verdict (§7).
  advance(m, live, tally);
  return ACCEPT;
}

function resultMessage(signer: NodeId, { statement: value, signature }: SignedStatement): SignedMessage {
  return { kind: RESULT_KIND, signer, body: codec.encode(statement, value), signature };
}

/** Records that a judge abstains, and forwards its message to the central leader. */
export function onAbstention(
  m: Machine,
  live: Live,
  body: codec.ShapeOf<typeof abstention>,
  signer: NodeId,
  message: SignedMessage,
): Validity {
  const tally = live.tasks.get(taskId(body));
  if (tally === undefined || !tally.asked.has(signer)) return ignore("unknown-task");
  if (!tally.commitments.has(signer)) tally.abstained.set(signer, { reason: body.reason, message });
  advance(m, live, tally);
  reportNoVerdictReason(m, live, tally);
  if (live.leader !== null && live.leader.leader !== m.self) forward(m, live.leader.leader, message);
  return ACCEPT;
}

export function onTaskProgress(m: Machine, live: Live, body: BodyOf<"progress">, signer: NodeId): void {
  const asked = live.tasks.get(taskId(body))?.asked.get(signer);
  if (asked === undefined) return;
  asked.heardAt = m.now;
  // A panel member sends a total of 0 on a timer, which does not prove that its sandbox works.
  if (body.total > 0) noteWork(m, live, signer);
}

/**
 * Certifies a verdict when enough agree, freezes when enough have committed, and asks more members when neither is
 * possible.
 */
function advance(m: Machine, live: Live, tally: CoordinatedTask): void {
  if (tally.certificate !== null) return;
  const votingRule = votingRuleFor(live, tally.task);
  if (votingRule !== undefined) {
    takeStep(m, live, tally, nextVotingStep(m, live, tally, votingRule));
    return;
  }

  const needed = tally.quorum;
  const electors = electorsIn(live, tally);
  const results = [...tally.results].filter(([member]) => electors.includes(member));
  const agreed = largestAgreement(results);
  if (agreed.length >= needed) {
    conclude(m, live, tally, agreed);
    return;
  }

  // Count the judges that may still agree, by how far they have come.
  // `unfrozen` have committed, `unrevealed` are in the frozen set, and `working` and `slow` are still running it.
  const isSilent = (member: NodeId): boolean => isLate(m, live, member, tally.asked.get(member)?.heardAt ?? m.now);
  let unfrozen = 0;
  let unrevealed = 0;
  let working = 0;
  let slow = 0;
  for (const [member, { isOutpaced }] of tally.asked) {
    if (!electors.includes(member)) continue;
    const committed = tally.commitments.get(member);
    if (committed === undefined) {
      if (tally.abstained.has(member) || isSilent(member) || live.evaluator.hung.has(member)) continue;
      if (isOutpaced === true) slow += 1;
      else working += 1;
    } else if (!committed.frozen) unfrozen += 1;
    else if (!tally.results.has(member) && !isSilent(member)) unrevealed += 1;
  }

  // This many votes are possible without waiting for another run to end.
  const possible = agreed.length + unrevealed + unfrozen;
  // A spare is not waited for if the slow judge answers first.
  const isHedged = [...tally.asked.values()].some(({ isOutpaced }) => isOutpaced === true);
  const isDoneWaiting = working === 0 || isHedged;
  if (unfrozen > 0 && isDoneWaiting && possible >= needed) freeze(m, tally);
  else if (possible + working < needed) {
    // Even the judges at work cannot complete the quorum, so more are asked.
    const askedBefore = tally.asked.size;
    askMore(m, live, tally, needed - possible - working, slow === 0);
    // No one is left to break a tie, or to stand in for a slow judge.
    const needsHelp = slow === 0 ? agreed.length < results.length : areFarBehind(m, live, tally);
    if (tally.asked.size === askedBefore && needsHelp) reportStalled(m, live, tally);
  }
}

function takeStep(m: Machine, live: Live, tally: CoordinatedTask, step: VotingStep): void {
  if (step.type === "freeze") freeze(m, tally);
  else if (step.type === "give-up") reportStalled(m, live, tally);
  else if (step.type === "conclude") conclude(m, live, tally, step.agreed);
  else if (step.type === "ask") {
    ask(m, live, tally, step.members);
    // They may all be known to be down.
    advance(m, live, tally);
  }
}

/** Under a study's voting rule, no one is asked until the leader has both the assignment and its block. */
export function beginVoting(
  m: Machine,
  live: Live,
  { submission, attempt }: Pick<Task, "submission" | "attempt">,
): void {
  if (live.basis.studyRules?.voting === undefined) return;
  const tally = live.tasks.get(`${submission}/${attempt}`);
  if (tally !== undefined) advance(m, live, tally);
}

/** From now on only these commitments count, and their evaluators may reveal their results. */
function freeze(m: Machine, tally: CoordinatedTask): void {
  for (const [member, committed] of tally.commitments) {
    committed.frozen = true;
    const asked = tally.asked.get(member);
    if (asked !== undefined) asked.heardAt = m.now;
  }
  const unrevealed = [...tally.commitments.keys()].filter((member) => !tally.results.has(member));
  requestReveals(m, tally, unrevealed);
}

function requestReveals(m: Machine, { task, commitments }: CoordinatedTask, members: readonly NodeId[]): void {
  const frozen = [...commitments].filter(([, committed]) => committed.frozen);
  for (const [member, { commitment }] of frozen)
    if (members.includes(member))
      addToBatch(m, member, "reveal-request", { ...task, commitment, count: frozen.length });
}

/** The log's form of the frozen commitments, in which a revealed one is the hash of its signed result. */
function frozenSet({ task, commitments, results }: CoordinatedTask): CommitmentSet {
  const frozen = [...commitments]
    .filter(([, committed]) => committed.frozen)
    .map(([evaluator, committed]) => {
      const result = results.get(evaluator);
      const commitment = result === undefined ? committed.commitment : commitmentOf(resultMessage(evaluator, result));
      return { evaluator, commitment, signature: COVERED };
    });
  return { ...task, commitments: frozen };
}

/** Makes the certificate from the agreeing results and sends it. The timer resends it until it is logged. */
function conclude(
  m: Machine,
  live: Live,
  tally: CoordinatedTask,
  agreed: readonly (readonly [NodeId, SignedStatement])[],
): void {
  const [first] = agreed;
  if (first === undefined) return;
  const votes = agreed.map(([evaluator, { signature }]) => ({ evaluator, signature }));
  tally.certificate = { statement: first[1].statement, votes };
  sendVerdict(m, live, tally.certificate);
  setTimer(m, TASK_TIMER_PREFIX + taskId(tally.task), longestRetryDelayMs(m, 0));
}

/** Skips late members, and resends a finished verdict until it is in the log. */
export function onTaskTimer(m: Machine, live: Live, id: string): void {
  const tally = live.tasks.get(id);
  if (tally === undefined) return;
  tally.retries += 1;
  if (tally.certificate !== null) {
    sendVerdict(m, live, tally.certificate);
    setTimer(m, TASK_TIMER_PREFIX + id, longestRetryDelayMs(m, tally.retries));
    return;
  }

  // A panel is a group of judges that is drawn for one submission, and the central leader coordinates it.
  const isPanel = tally.task.cluster === DISPUTE_PANEL || tally.task.cluster === PANEL;
  if (isPanel && live.leader?.leader !== m.self) {
    // Panel members answer only the central leader, and the next leader asks them again.
    live.tasks.delete(id);
    return;
  }

  remindLate(m, live, tally);
  markHungMembers(m, live, tally);
  advance(m, live, tally);
  if (isStalled(m, live, tally)) reportStalled(m, live, tally);
  reportNoVerdictReason(m, live, tally);
  setTimer(m, TASK_TIMER_PREFIX + id, m.timing.evaluationSilentMs / CHECKS_PER_TIMEOUT);
}

/** Reminds the silent judges, which may have lost the assignment or the request to reveal. */
function remindLate(m: Machine, live: Live, tally: CoordinatedTask): void {
  // Behind a long queue, the first reminder waits for a whole timeout, and the intervals double.
  const timeouts = tally.retries / CHECKS_PER_TIMEOUT;
  const isReminderDue = timeouts >= 1 && Number.isInteger(Math.log2(timeouts));
  if (live.tasks.size >= LONG_QUEUE && !isReminderDue) return;

  for (const [member, asked] of tally.asked) {
    if (tally.results.has(member) || tally.abstained.has(member)) continue;
    if (m.now - asked.heardAt < m.timing.evaluationSilentMs / CHECKS_PER_TIMEOUT) continue;
    if (tally.commitments.get(member)?.frozen === true) requestReveals(m, tally, [member]);
    else if (!tally.commitments.has(member)) askWithSource(m, tally, member);
  }
}

/** Gives a dead member's tasks to others at once. */
export function onMemberDied(m: Machine, live: Live, member: NodeId): void {
  for (const tally of live.tasks.values()) {
    if (tally.certificate === null && tally.asked.has(member) && !tally.results.has(member)) advance(m, live, tally);
  }
}

/** Called when the verdict is in the log. Dissenting evaluators' signed results are kept as evidence. */
export function dropTask(m: Machine, live: Live, submission: LedgerSubmission): void {
  if (live.tasks.size + live.deputyTasks.size === 0) return;

  for (let attempt = 1; attempt <= submission.assignments.length; attempt += 1) {
    const id = `${submission.id}/${attempt}`;
    const tally = live.tasks.get(id);
    for (const [signer, result] of tally?.results ?? []) {
      const isOnProbation = live.ledger.quarantine.trials.has(signer);
      // The usual result agrees with the verdict, and matters only if its judge is on probation.
      if (!isOnProbation && submission.verdict !== null && sameFinding(submission.verdict.statement, result.statement))
        continue;
      // A result that contradicts the verdict disputes it, and one from a judge on probation is reported.
      const message = resultMessage(signer, result);
      challengeVerdict(m, live, submission, { ...result, message });
      if (tally !== undefined) reportTrial(m, live, frozenSet(tally), message);
    }
    if (live.tasks.delete(id)) clearTimer(m, TASK_TIMER_PREFIX + id);
    dropDeputyTask(m, live, id);
  }
}
