/**
 * Validates and folds the organizer's commands, such as a pause, an answer or a rejudging. An invalid one is void:
 * every node skips it, with the same error code.
 *
 * - The log's format calls a command an `order`. Its `action` says what to do.
 * - A decision is a command that affects the result. It is validated here before it is sent, but `facts/` folds it.
 *
 * A function in `rule(…)` is one that contests of an older protocol replace. Read `rule(f)` as `f`.
 */
import { elapsedMs, isOverForAll, isPaused, type Team } from "../../contest/index.ts";
import {
  type Action,
  type Block,
  codec,
  type EntryOf,
  type Hash,
  type Instant,
  type Order,
  order as orderShape,
  ORDER_BYTES_MAX,
  ORDER_KIND,
  requestIdOf,
  REVISIONS_MAX,
  rule,
  type SignedMessage,
  unreachable,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { isDecision } from "../../result/reading.ts";
import { validateTime } from "../attestation.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import { takesPart } from "../clusters/history.ts";
import { outagesOf } from "../facts/reports.ts";
import { hasLateFacts } from "../facts/finalizing.ts";
import { mayOrder } from "./authority.ts";
import { validateClockCorrection } from "./clock-corrections.ts";
import { validateFinalize } from "./finalization.ts";
import { answerable } from "./comments.ts";
import { isFreezeScheduled, latestTimeline } from "./latest.ts";
import { mayMatterAgain } from "../confirmation/status.ts";
import type { ActionOf } from "../../result/decisions.ts";
import { applyRejudging, cancelRejudging, replayable, requeue, revive, startRejudging } from "./rejudging.ts";
import { type LoggedAdminCommand, type AdminCommandError, REQUESTS_MAX } from "./state.ts";
import { applySecrecyCommand, validateAgainstSecrecy, validateSecrecyCommand } from "../secrecy/orders.ts";
import { onSolvesInDoubt } from "../secrecy/source-keys.ts";
import { isFinalReset, describedTeamsOf, validateTeams } from "./teams.ts";
import { validateOverride } from "./overrides.ts";
import { validateExtraTime, validateRestart } from "./windows.ts";
import { hiddenFrom } from "./hidden-from.ts";
import { closeDisputes, dismissible, mayApply, maySettle, SOURCE_WITHHELD } from "./settling.ts";
import { profilesAt, UPGRADES_MAX } from "../profiles.ts";
import { validateAdjustment } from "./adjustments.ts";
import { validateWithdrawal } from "./withdrawals.ts";
import { applyMissingSources, validateMissingSources } from "./missing-sources.ts";

export { boardHashOf, hasEncryptedVerdicts, unfinished, type Unfinished, verdictsHashOf } from "./finalization.ts";
export { hiddenFrom };

/** Decodes an admin command. Neither its signature nor its signer's authority is checked here. */
export function openOrder(message: SignedMessage): Order | undefined {
  return message.kind === ORDER_KIND ? codec.decode(orderShape, message.body, ORDER_BYTES_MAX) : undefined;
}

/** Most commands are decisions, which `facts/` folds. The others are routine work that belongs to this log alone. */
export const belongsToLog = rule((_ledger: Ledger, { action, decision }: Order): boolean => {
  return decision === undefined && !isDecision(action);
});

/** Folds an `order` entry: checks its signer and its signature, and carries the command out if it is valid. */
export function applyAdminCommand(
  ledger: Ledger,
  entry: EntryOf<"order">,
  block: Block,
  verifier: Verifier,
): LedgerChange {
  const { message } = entry;
  const { contest } = ledger.basis;
  const body = mayOrder(ledger, message.signer) ? openOrder(message) : undefined;
  if (body === undefined || !belongsToLog(ledger, body)) return { type: "void", entry: "order", fault: "not-entitled" };
  const id = requestIdOf(message);
  if (ledger.administration.requests.has(id)) return { type: "void", entry: "order", fault: "duplicate" };
  if (!verifyMessage(verifier, contest, message)) return { type: "void", entry: "order", fault: "forged" };

  // The id is recorded even if the command is invalid, so that no one can log it again when it would be valid.
  const at = block.at as Instant;
  const fault = validateAdminCommand(ledger, body.action, at);
  ledger.administration.requests.add(id);
  const command: LoggedAdminCommand = { id, by: message.signer, at, action: body.action };
  if (fault === undefined) {
    ledger.administration.orders.push(command);
    carryOut(ledger, command);
  }
  return { type: "ordered", order: command, fault: fault ?? null };
}

/**
 * Returns why an admin command would be void now. The sender checks this first, and every node checks it in the fold.
 */
export const validateAdminCommand = rule(
  (ledger: Ledger, action: Action, at: number): AdminCommandError | undefined => {
    const { administration } = ledger;
    // Contestants' questions must not use up the commands that finalizing needs.
    if (administration.requests.size >= 3 * REQUESTS_MAX) return "too-many";
    if (administration.finalized !== null && !staysPossible(ledger, action)) return "finalized";
    return validateAction(ledger, action, at) ?? validateAgainstSecrecy(ledger, action);
  },
);

/** Whether this action is still allowed after the contest has been finalized. */
export const staysPossible = rule((ledger: Ledger, action: Action): boolean => {
  // The only change to a team that remains possible is a reset of its login.
  if (action.type === "teams") return isFinalReset(ledger, action.teams);
  if (AFTER_FINALIZING.has(action.type)) return true;
  // These correct the facts, and take effect with the next finalization.
  if (CORRECTIONS.has(action.type)) return true;
  // A ruling on a submission is possible only if the submission arrived too late for the finalization.
  if (action.type === "dismiss") return ledger.facts.late.has(action.submission);
  if (action.type === "override") return ledger.facts.late.has(action.submission) || holdsUpFinalizing(ledger, action);
  return SETTLING.has(action.type) && hasLateFacts(ledger);
});

/**
 * The next finalization may rest on a verdict that the last one could ignore, and whose source is withheld. Only the
 * ruling for that case, or its removal, is possible. An encrypted ruling does not show its reason.
 */
export const holdsUpFinalizing = rule((ledger: Ledger, action: ActionOf<"override">): boolean => {
  const { ruling } = action;
  if (ruling.type === "open" && ruling.verdict !== null && ruling.reason !== SOURCE_WITHHELD) return false;
  const submission = ledger.submissions.get(action.submission);
  return submission !== undefined && mayMatterAgain(ledger, submission);
});

/** The actions that correct when a fact happened, or whether it counts. */
const CORRECTIONS = new Set<Action["type"]>(["accept-time", "correct-clock", "discard", "reject-outage"]);
/** The actions that settle open work. They are needed again if facts arrive after the finalization. */
const SETTLING = new Set<Action["type"]>([
  "answer",
  "close-disputes",
  "extend",
  "final-tests",
  "finalize",
  "rejudge-apply",
  "rejudge-cancel",
  "replay",
  "resume",
]);

/** The actions that are always allowed after the finalization. */
export const AFTER_FINALIZING = new Set<Action["type"]>([
  "notice",
  "message",
  "freeze",
  "unfreeze",
  "missing-sources",
  "open-verdicts",
  "publish-keys",
  "switch-sandbox",
]);

/** Returns why the contest's present state does not allow this action. */
export const validateAction = rule((ledger: Ledger, action: Action, at: number): AdminCommandError | undefined => {
  const { administration } = ledger;
  switch (action.type) {
    case "judge":
    case "open-verdicts":
    case "final-tests":
    case "publish-keys":
      return validateSecrecyCommand(ledger, action, at, hiddenFrom(ledger, at));
    case "notice":
      return action.problem !== null && !isProblem(ledger, action.problem) ? "unknown-problem" : undefined;
    case "message":
      if (!action.to.every((team) => takesPart(ledger.maps, team))) return "unknown-node";
      return action.problem !== null && !isProblem(ledger, action.problem) ? "unknown-problem" : undefined;
    case "adjust":
      return validateAdjustment(ledger, action);
    case "answer":
      return answerable(ledger, action.question, action.toAll) === undefined ? "unknown-question" : undefined;
    case "extend":
      return validateExtension(ledger, action.byMs, at);
    case "override":
      return validateOverride(ledger, action);
    case "extra-time":
      return validateExtraTime(ledger, action, at);
    case "withdraw":
      return validateWithdrawal(ledger, action);
    case "restart-window":
      return validateRestart(ledger, action.node, at);
    case "pause":
      if (isOverForAll(administration.timeline, at)) return "over";
      return isPaused(administration.timeline, at) ? "paused" : undefined;
    case "resume":
      return isPaused(latestTimeline(ledger), at) ? undefined : "not-paused";
    case "freeze":
      return hiddenFrom(ledger, at) === null ? undefined : "frozen";
    case "unfreeze":
      return validateUnfreeze(ledger, at);
    case "rejudge":
      return startRejudging(ledger, action.selection).length === 0 ? "nothing-selected" : undefined;
    case "rejudge-apply":
    case "rejudge-cancel":
      return validateRejudging(ledger, action.rejudging, action.type);
    case "replay":
      return replayable(ledger, action.submission).length === 0 ? "no-dead-letter" : undefined;
    case "accept-time": {
      const submission = ledger.submissions.get(action.submission);
      return submission === undefined ? "unknown-submission" : validateTime(ledger, submission, action.at);
    }
    case "dismiss":
      return dismissible(ledger, action.submission, at) === undefined ? "no-dead-letter" : undefined;
    case "switch-sandbox":
      if (action.judgeProfile === profilesAt(ledger).judgeProfile) return "nothing-selected";
      return administration.upgrades.length < UPGRADES_MAX ? undefined : "too-many";
    case "missing-sources":
      return validateMissingSources(ledger, action);
    case "close-disputes":
      return maySettle(ledger, at) ? undefined : "cannot-settle";
    case "replace":
      if (!isProblem(ledger, action.problem)) return "unknown-problem";
      // The command's key is public. Before the start it must be an early one, which opens nothing on its own.
      if (at < ledger.basis.startsAt && action.isEarly !== true) return "not-started";
      return (administration.revisions.get(action.problem)?.length ?? 0) >= REVISIONS_MAX ? "too-many" : undefined;
    case "teams":
      return validateTeams(ledger, action.teams);
    case "disqualify":
      if (!takesPart(ledger.maps, action.node)) return "unknown-node";
      // The team is already disqualified, or already is not. The code for this is part of the frozen fold.
      return administration.disqualified.has(action.node) === action.out ? "unknown-node" : undefined;
    case "reject-outage": {
      // `out` says whether the reported outage is to be rejected. A command that would change nothing is void.
      const outage = outagesOf(ledger).find(({ machine, from }) => machine === action.machine && from === action.from);
      return outage === undefined || outage.isRejected === action.out ? "nothing-selected" : undefined;
    }
    case "correct-clock":
      return validateClockCorrection(ledger, action, at);
    case "discard":
    case "schedule":
      return undefined;
    case "finalize":
      return validateFinalize(ledger, at);
    default:
      return unreachable(action);
  }
});

function isProblem(ledger: Ledger, problem: string): boolean {
  return ledger.basis.manifest.problems.some(({ id }) => id === problem);
}

/** A contest can be reopened after its end, but its end cannot be moved into the past. */
function validateExtension(ledger: Ledger, byMs: number, at: number): AdminCommandError | undefined {
  // The next finalization waits for this end, which a late decision may have moved since the last one.
  const timeline = latestTimeline(ledger);
  const durationMs = timeline.durationMs + byMs;
  const endsInPast = byMs < 0 && durationMs < elapsedMs(timeline, at);
  return durationMs < 1000 || endsInPast ? "too-short" : undefined;
}

function validateUnfreeze(ledger: Ledger, at: number): AdminCommandError | undefined {
  const { administration } = ledger;
  if (hiddenFrom(ledger, at) === null) return "not-frozen";
  // Unfreezing during the contest would show some contestants what others cannot see, so only a manual freeze may end
  // early.
  const isOver = isOverForAll(administration.timeline, at);
  return isOver || !isFreezeScheduled(ledger) ? undefined : "not-over";
}

export const validateRejudging = rule(
  (ledger: Ledger, id: Hash, type: "rejudge-apply" | "rejudge-cancel"): AdminCommandError | undefined => {
    const rejudging = ledger.administration.rejudgings.get(id);
    if (rejudging === undefined) return "unknown-rejudging";
    if (rejudging.status === "applied" || rejudging.status === "cancelled") return "rejudging-ended";
    // A run of the final tests can be ended at any time. Otherwise one test that no machine finishes would block all
    // results.
    if (ledger.secrecy.finalRuns.has(id)) return undefined;
    return type === "rejudge-apply" && !mayApply(ledger, rejudging) ? "still-judging" : undefined;
  },
);

/** Applies a valid command to the ledger. */
export const carryOut = rule((ledger: Ledger, command: LoggedAdminCommand): void => {
  const { id, by, at, action } = command;
  const { administration } = ledger;
  switch (action.type) {
    case "judge":
    case "open-verdicts":
    case "final-tests":
    case "publish-keys":
      applySecrecyCommand(ledger, command, action);
      return;
    case "notice":
      administration.notices.push({ id, by, at, problem: action.problem, text: action.text });
      return;
    case "accept-time":
    case "adjust":
    case "correct-clock":
    case "discard":
    case "dismiss":
    case "disqualify":
    case "extend":
    case "extra-time":
    case "finalize":
    case "freeze":
    case "override":
    case "pause":
    case "reject-outage":
    case "restart-window":
    case "resume":
    case "teams":
    case "unfreeze":
    case "withdraw":
      // The result decides what these mean, and `facts/` shows that in the ledger.
      return;
    case "schedule":
      // The member list has the start.
      return;
    case "message":
      // Views read messages from the list of commands.
      return;
    case "answer": {
      // `asked` is the text of the question, if it is published with the answer.
      const { toAll, asked, content } = action;
      const question = answerable(ledger, action.question, toAll);
      question?.answers.push({ id, by, at, toAll, asked, content });
      if (question !== undefined) administration.questions.set(question.id, question);
      return;
    }
    case "rejudge":
      requeue(ledger, { id, by, at, selection: action.selection, reason: action.reason });
      return;
    case "rejudge-apply":
      applyRejudging(ledger, action.rejudging);
      return;
    case "rejudge-cancel":
      cancelRejudging(ledger, action.rejudging);
      return;
    case "replay":
      for (const submission of replayable(ledger, action.submission)) revive(ledger, submission);
      return;
    case "switch-sandbox":
      administration.upgrades = [...administration.upgrades, { ...action, index: ledger.history.times.length - 1 }];
      return;
    case "missing-sources":
      applyMissingSources(ledger, action);
      return;
    case "close-disputes":
      closeDisputes(ledger, at);
      return;
    case "replace": {
      const { type: _type, reason: _reason, problem, ...bundles } = action;
      const revision = { ...bundles, at };
      administration.revisions.set(problem, [...(administration.revisions.get(problem) ?? []), revision]);
      onSolvesInDoubt(ledger, problem);
      return;
    }
    default:
      unreachable(action);
  }
});

/** The ranked teams. */
export function teamsOf(ledger: Ledger): readonly Team[] {
  return describedTeamsOf(ledger).filter(({ id }) => !ledger.administration.disqualified.has(id));
}
