/**
 * Recovery after a majority of a council is lost (protocol.md §5), when no node can win a term or commit a block.
 *
 * Each sage watches the council (`takeover.ts`). If that is silent or failing, the sage proposes that the sages replace
 * it, starting from the highest committed head that it has seen. Once a majority of the seats has signed, the new
 * council elects a leader, whose first block records the signatures.
 *
 * A sage signs one statement per head, and another only after four times the timeout. The log would fork if the earlier
 * council had only been unreachable for the sages all that time.
 *
 * The head is the last committed block. If the sages are gone too, the members can sign a recovery themselves
 * (`byMembers`). In `live.recovery`, `signed` is this sage's latest statement, and `known` is the latest complete
 * recovery. `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 *
 * A statement names the new council and its `base`, the head from which that continues. A recovery is a statement with
 * enough signatures, and is in force while its base is the head. Its `attempt` orders it among the others. One that
 * `overrules` replaces a council that is reachable but does not do its job.
 */
import { isByRemovedSages } from "../../protocol/ledger/log-rules.ts";
import {
  codec,
  later,
  type NodeId,
  type Recovery,
  recovery as recoveryShape,
  RECOVERY_VOTE_KIND,
  type RecoveryStatement,
  recoveryStatement,
} from "../../protocol/model/index.ts";
import { notify, publish, sendAll, setTimer, signed, store } from "../effects.ts";
import { standDown } from "../council/leading.ts";
import { deposeCentralLeader, watchOrStand } from "../election/central-election.ts";
import { isSage, sagesOf } from "../joining/joining.ts";
import { sayHello } from "../liveness/heartbeats.ts";
import { noteHead } from "../log/catch-up.ts";
import type { Live, Machine } from "../state.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import { checkReplacement, countMemberVote, hearsCouncil, scheduleMemberPoll } from "./by-members.ts";
import { isInForce, isNewRecovery, RECOVERY_KEY, RECOVERY_TIMER, sameStatement, SIGNED_KEY } from "./councils.ts";
import { checkForTakeover, checkIntervalMs, type RecoveryProposal, takeoverCauseOf } from "./takeover.ts";
import { stopFollowing } from "../council/watches.ts";
import { isFutureAttempt, leaveFutureBlocks } from "../log/future.ts";
import { retryDeadLetters } from "../confirmation/retrying.ts";
import { isOver } from "../../protocol/contest/index.ts";
import { checkForClosing, scheduleClosing } from "./closing.ts";

/** A sage signs another statement for the same head after this many timeouts. */
const SIGN_AGAIN_TIMEOUTS = 4;

/** Starts the timers with which members and sages watch the council. */
export function startWatching(m: Machine, live: Live): void {
  scheduleMemberPoll(m, live);
  if (!isSage(m, m.self)) return;
  live.recovery.watchedSince = m.now;
  setTimer(m, RECOVERY_TIMER, checkIntervalMs(m));
}

/** A sage's periodic check of the council. */
export function onRecoveryTimer(m: Machine, live: Live): void {
  if (!sagesOf(m).includes(m.self)) return;
  setTimer(m, RECOVERY_TIMER, checkIntervalMs(m));
  leaveFutureBlocks(m, live);
  // The council's silence counts only from the start.
  if (m.now < live.basis.startsAt) {
    live.recovery.watchedSince = m.now;
    return;
  }

  const { known: latest } = live.recovery;
  // The new council has committed nothing yet, so it may have missed its appointment.
  if (latest !== null && isInForce(live, latest)) sendAll(m, latest.statement.council, "recovery", latest);
  // The same timer retries the submissions that no cluster could judge.
  retryDeadLetters(m, live);
  const proposal = lookAtCouncil(m, live);
  if (proposal !== undefined) propose(m, live, proposal);
  scheduleClosing(m, live);
}

/** Around the end, contestants switch their machines off, so a sage checks the council more often. */
export function onClosingTimer(m: Machine, live: Live): void {
  const proposal = checkForClosing(m, live);
  if (proposal !== undefined) propose(m, live, proposal);
  // Final results are in no hurry, so the usual checks are frequent enough until one finds the council silent.
  if (live.ledger.administration.finalized === null || live.recovery.closing !== null) scheduleClosing(m, live);
}

/** Returns a new council to propose, if the present one has to be replaced. */
function lookAtCouncil(m: Machine, live: Live): RecoveryProposal | undefined {
  checkReplacement(m, live);
  return checkForTakeover(m, live, m.joining.seats?.holders() ?? []);
}

/** A sage that needs no other vote has nothing to wait for if the council that it named has failed too. */
function mayRecoverAgainAtOnce({ joining, self }: Machine): boolean {
  return joining.seats?.areMajority([self]) === true;
}

/** Signs a statement for this proposal, unless this sage must still wait for votes on its last one. */
function propose(m: Machine, live: Live, proposal: RecoveryProposal): void {
  const { signed: ownVote, known: latest } = live.recovery;
  const { head } = live.chain.committed;
  const hasSignedThisHead = ownVote !== null && ownVote.statement.base.hash === head.hash;
  if (
    hasSignedThisHead &&
    !mayRecoverAgainAtOnce(m) &&
    m.now - ownVote.at < m.timing.recoveryMs * SIGN_AGAIN_TIMEOUTS
  ) {
    // The vote is still open, and the others may have missed it.
    sendAll(m, otherSages(m), RECOVERY_VOTE_KIND, ownVote.statement);
    return;
  }

  // A machine that was added later knows earlier attempts only from the log.
  const logged = live.ledger.history.recoveries.at(-1)?.attempt ?? 0;
  const attempt = Math.max(ownVote?.statement.attempt ?? 0, latest?.statement.attempt ?? 0, logged) + 1;
  sign(m, live, { attempt, base: head, ...proposal });
}

function otherSages(m: Machine): readonly NodeId[] {
  return sagesOf(m).filter((sage) => sage !== m.self);
}

/** Stores this sage's vote before sending it, so that a restart cannot make it forget the vote. */
function sign(m: Machine, live: Live, statement: RecoveryStatement): void {
  live.recovery.signed = { statement, at: m.now };
  store(m, { key: SIGNED_KEY, value: codec.encode(recoveryStatement, statement) });
  const message = signed(m, RECOVERY_VOTE_KIND, statement);
  live.recovery.votes.clear();
  live.recovery.votes.set(m.self, message.signature);
  for (const sage of otherSages(m)) m.effects.push({ type: "send", to: sage, message });
  announceIfComplete(m, live);
}

/** A member votes, or another sage proposes or agrees. */
export function onRecoveryVote(
  m: Machine,
  live: Live,
  body: RecoveryStatement,
  signer: NodeId,
  signature: Uint8Array,
): Validity {
  if (body.byMembers === true) {
    const recovery = countMemberVote(live, body, signer, signature);
    if (recovery !== undefined && live.rules.isCouncil(body.council) && live.rules.isRecovery(recovery))
      announce(m, live, recovery);
    return ACCEPT;
  }

  if (!isSage(m, m.self) || !sagesOf(m).includes(signer)) return reject("not-a-sage");
  const { signed: ownVote, known: latest } = live.recovery;
  // The other sage agrees with the statement that this one has signed.
  if (ownVote !== null && sameStatement(ownVote.statement, body)) {
    live.recovery.votes.set(signer, signature);
    announceIfComplete(m, live);
    return ACCEPT;
  }

  // It is a new proposal. This sage signs it only for its own head, and first catches up if it is behind.
  noteHead(m, live, signer, body.base.index);
  if (body.base.hash !== live.chain.committed.head.hash) return ignore("other-head");
  const maySign =
    ownVote === null ||
    ownVote.statement.base.hash !== body.base.hash ||
    m.now - ownVote.at >= m.timing.recoveryMs * SIGN_AGAIN_TIMEOUTS;
  if (!maySign || !agrees(m, live, body) || !live.rules.isCouncil(body.council)) return ignore("disagrees");
  if (body.attempt <= Math.max(ownVote?.statement.attempt ?? 0, latest?.statement.attempt ?? 0))
    return ignore("old-attempt");

  sign(m, live, body);
  live.recovery.votes.set(signer, signature);
  announceIfComplete(m, live);
  return ACCEPT;
}

/** A sage signs another's proposal only if it sees the fault itself. Overruling needs a council that is failing. */
export function agrees(m: Machine, live: Live, { overrules }: RecoveryStatement): boolean {
  const cause = takeoverCauseOf(m, live);
  return overrules === true ? cause === "failing" : cause !== undefined;
}

function announceIfComplete(m: Machine, live: Live): void {
  const { signed: ownVote, votes } = live.recovery;
  const { seats } = m.joining;
  if (ownVote === null || seats === null || !seats.areMajority(votes.keys())) return;
  const recovery: Recovery = {
    statement: ownVote.statement,
    votes: [...votes].map(([sage, signature]) => ({ sage, signature })),
  };
  announce(m, live, recovery);
}

function announce(m: Machine, live: Live, recovery: Recovery): void {
  if (!accept(m, live, recovery)) return;
  publish(m, signed(m, "recovery", recovery));
  sendAll(m, recovery.statement.council, "recovery", recovery);
}

/** Arrives by gossip or from a sage. Its signatures authenticate it. */
export function onRecovery(m: Machine, live: Live, body: Recovery, from: NodeId): Validity {
  if (!isNewRecovery(live, body)) return ignore("known");
  if (isFutureAttempt(m, live, body)) return ignore("from-the-future");
  // Only the log up to its base says which members may vote.
  if (body.statement.byMembers === true && !isInForce(live, body)) return ignore("other-head");
  // No certificate can prove that a council was silent, so each node checks that for itself.
  if (body.statement.byMembers === true && hearsCouncil(m, live)) return ignore("council-alive");

  const { seats } = m.joining;
  if (seats === null || !live.rules.isCouncil(body.statement.council)) return ignore("unknown-seats");
  // A removed sage may simply not have heard of its removal, so this is no fault.
  if (isByRemovedSages(live.ledger, body, seats)) return ignore("former-sage");
  // Someone with a stolen laptop could otherwise take over again and again, and its removal would never be logged.
  if (body.votes.every(({ sage }) => body.statement.byMembers !== true && seats.wasRemoved(sage)))
    return ignore("former-sage");
  if (!live.rules.isRecovery(body)) return reject("forged");

  // A node that knows a later committed block tells the sages, and needs no recovery.
  const { head } = live.chain.committed;
  if (head.index > body.statement.base.index) {
    sayHello(m, live, from);
    return ignore("outdated");
  }
  if (head.index < body.statement.base.index) noteHead(m, live, from, body.statement.base.index);
  accept(m, live, body);
  return ACCEPT;
}

/** Adopts a verified recovery. Returns whether it was new. */
function accept(m: Machine, live: Live, recovery: Recovery): boolean {
  if (!isNewRecovery(live, recovery)) return false;
  live.recovery.known = recovery;
  // Members must not be able to put off a sage's takeover by signing one recovery after another.
  if (recovery.statement.byMembers !== true || !isSage(m, m.self)) live.recovery.watchedSince = m.now;
  store(m, { key: RECOVERY_KEY, value: codec.encode(recoveryShape, recovery) });

  const { attempt, council, overrules, byMembers } = recovery.statement;
  // After the end, contestants switch their machines off, so losing the council is no cause for alarm.
  const isClosing = overrules !== true && byMembers !== true && isOver(live.ledger.administration.timeline, m.now);
  notify(m, { type: "recovery", attempt, council, ...(isClosing && { isClosing }) });
  // A leader that has outlived its council still sends heartbeats, but only a new term can log the recovery.
  if (isInForce(live, recovery) && recovery.statement.council.includes(m.self)) {
    standDown(m, live);
    if (live.leader !== null && live.leader.leader !== m.self) stopFollowing(live, live.leader);
    deposeCentralLeader(m, live);
  }
  // The set of voters has changed.
  watchOrStand(m, live);
  return true;
}

/** After a restart, the wait before this sage may sign again starts over. */
export function resumeSigned(m: Machine, live: Live): void {
  const { signed: ownVote } = live.recovery;
  if (ownVote !== null && ownVote.at > m.now)
    live.recovery.signed = { statement: ownVote.statement, at: later(m.now, 0) };
}
