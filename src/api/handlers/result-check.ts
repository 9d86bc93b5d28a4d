/** A node's own check of the final results. It is made once for all readers, in short slices. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { monotonicTime } from "../../../system/clock/index.ts";
import {
  boardOf,
  type Difference,
  ownSubmissionOf,
  type ResultCheck,
  withOwnWork,
} from "../../../protocol/contest/index.ts";
import { hiddenFrom } from "../../../protocol/ledger/administration/orders.ts";
import { comparisonSteps, outdatedIn, type ResultComparison } from "../../../protocol/ledger/comparison/compare.ts";
import { checkFor, hasEncryptedResults } from "../../../protocol/ledger/comparison/reader.ts";
import { hasLateFacts, mayCount } from "../../../protocol/ledger/facts/finalizing.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { toBase64 } from "../../../protocol/model/base64.ts";
import { encodeMessage, type NodeId, requestIdOf } from "../../../protocol/model/index.ts";
import { isClosed, type ParticipantState, type SubmissionView, refusalOf, reasonOf } from "../../../sessions/index.ts";
import type { CheckProgress } from "../views/index.ts";

const SLICE_MS = 10;
/** The keys of frozen verdicts normally follow an unfreeze within seconds. */
const UNFREEZING_MS = 60_000;

interface Attempt {
  readonly inputs: readonly unknown[];
  /** Undefined if the results changed meanwhile. */
  readonly outcome: Promise<ResultComparison | undefined>;
}

const attempts = new WeakMap<Ledger, Attempt>();
/** How many steps the running comparison has taken. It takes one for each team, and then a few more. */
const stepCounts = new WeakMap<Ledger, { count: number }>();

/** Undefined unless the final results are being checked now. */
export function checkProgressOf(ledger: Ledger): CheckProgress | undefined {
  const [steps, total] = [stepCounts.get(ledger), ledger.standings.teams.size];
  return steps && { done: Math.min(steps.count, total), total };
}

/** What the comparison depends on. Practice after the end changes none of it. */
function inputsOf({ standings, facts, secrecy, administration: { claims }, pending }: Ledger): readonly unknown[] {
  const { decisions, outages } = facts.result;
  const unjudged = [...pending.values()].filter((each) => mayCount(each) || claims.has(each.id));
  return [
    claims.size,
    unjudged.length,
    facts.final,
    boardOf(standings, null),
    facts.late.size,
    decisions.size,
    outages.size,
    secrecy.rootKeys.size,
  ];
}

function isCurrent(ledger: Ledger, inputs: readonly unknown[]): boolean {
  return inputsOf(ledger).every((part, index) => part === inputs[index]);
}

async function compareInSlices(ledger: Ledger, inputs: readonly unknown[]): Attempt["outcome"] {
  const steps = comparisonSteps(ledger);
  const taken = { count: 0 };
  stepCounts.set(ledger, taken);
  try {
    for (await nextTurn(); isCurrent(ledger, inputs); await nextTurn()) {
      for (const endMs = monotonicTime() + SLICE_MS; monotonicTime() < endMs; taken.count += 1) {
        const step = steps.next();
        if (step.done === true) return step.value;
      }
    }
  } finally {
    if (stepCounts.get(ledger) === taken) stepCounts.delete(ledger);
  }
  if (attempts.get(ledger)?.inputs === inputs) attempts.delete(ledger);
  return undefined;
}

export async function comparisonOf(ledger: Ledger): Promise<ResultComparison> {
  for (;;) {
    let attempt = attempts.get(ledger);
    if (attempt === undefined || !isCurrent(ledger, attempt.inputs)) {
      const inputs = inputsOf(ledger);
      attempt = { inputs, outcome: compareInSlices(ledger, inputs) };
      attempts.set(ledger, attempt);
    }
    const comparison = await attempt.outcome;
    if (comparison !== undefined) return comparison;
  }
}

/** Empty unless the results are final, and finalizing again would change a rank. */
export async function outdatedResults(ledger: Ledger): Promise<readonly Difference[]> {
  return ledger.facts.final === null ? [] : outdatedIn(await comparisonOf(ledger));
}

export async function mayFinalizeAgain(ledger: Ledger): Promise<boolean> {
  return hasLateFacts(ledger) || (await outdatedResults(ledger)).length > 0;
}

function isUnfreezing(ledger: Ledger, now: number): boolean {
  const { freeze } = ledger.administration;
  return freeze.type === "off" && Math.abs(now - freeze.at) < UNFREEZING_MS && hasEncryptedResults(ledger);
}

/** The comparison is the same on every node, so it lacks the encrypted reasons. */
function withReadableReasons(state: ParticipantState, { facts }: Ledger, all: ResultComparison): ResultComparison {
  const differences = all.differences.map((each) => {
    const action = each.decision && each.reason === "" ? facts.result.decisions.get(each.decision)?.action : undefined;
    return action !== undefined && "privateReason" in action ? { ...each, reason: reasonOf(state, action) } : each;
  });
  return { ...all, differences };
}

/** @param unsent what a node that has signed in as the team still holds */
export async function resultCheckFor(
  state: ParticipantState,
  reader: NodeId,
  unsent: readonly SubmissionView[] = [],
): Promise<{ readonly check: ResultCheck | null; readonly evidence: readonly string[] }> {
  const ledger = state.live?.ledger;
  if (ledger?.facts.final == null) return { check: null, evidence: [] };
  const { block, finalization } = ledger.facts.final;
  const comparison = await comparisonOf(ledger);
  const isFrozen = hiddenFrom(ledger, state.now) !== null || isUnfreezing(ledger, state.now) || isClosed(state);
  const check = checkFor(ledger, withReadableReasons(state, ledger, comparison), reader, isFrozen);
  const waiting = [...state.outbox.of(reader)].map(([submission, item]) => {
    const { problem, at: sentAt } = item.submission;
    return { submission, problem, sentAt, refusal: refusalOf(item) };
  });
  const unlogged = [...waiting, ...unsent]
    .filter(({ submission }) => !ledger.submissions.has(submission))
    .map((each) => ownSubmissionOf(each, ledger.basis.manifest.problems));
  // It has the hash of the unfrozen scoreboard, from which a few frozen verdicts could be guessed.
  const signed = isFrozen
    ? undefined
    : ledger.history.commands.findLast(
        ({ index, message }) => index <= block && requestIdOf(message) === finalization.id,
      );
  return {
    check: withOwnWork(check, unlogged),
    evidence: signed === undefined ? [] : [toBase64(encodeMessage(signed.message))],
  };
}
