/** Where a submission's official verdict differs from the one that its judges certified. */
import { type Difference, measuredIn, pointsOf } from "../../contest/index.ts";
import { formatMeasured, formatPoints } from "../../model/format.ts";
import { groupedBy } from "../../model/grouping.ts";
import { DISPUTE_PANEL, type Hash, TRUSTED } from "../../model/index.ts";
import type { Figures } from "../../model/messages/facts.ts";
import { isConcealed } from "../../model/sealed-verdict.ts";
import { isSecretLevel } from "../../model/secrecy.ts";
import { announcedCorrections } from "../administration/corrections.ts";
import { hiddenFrom } from "../administration/hidden-from.ts";
import { isErased } from "../administration/rejudging.ts";
import type { Rejudging } from "../administration/state.ts";
import { isConfirmed } from "../confirmation/status.ts";
import { isPretested } from "../secrecy/tests.ts";
import { mayScore, pretested, problemsWithPretests } from "../secrecy/final-tests.ts";
import { isSealed, type LedgerSubmission, type LedgerVerdict, openedVerdict, restsOnRuling } from "../submission.ts";
import { type Context, type Explanation, labelOf, unexplainedUnless } from "./context.ts";

export interface VerdictHistory {
  /** Each submission's verdicts, in the order in which they took effect. */
  readonly verdicts: ReadonlyMap<Hash, readonly LedgerVerdict[]>;
  readonly rejudgings: readonly Rejudging[];
  /** The rejudgings that were applied after the results were signed. */
  readonly appliedLater: ReadonlySet<Hash>;
  /** The submissions that the final tests should have run on. */
  readonly pretested: ReadonlySet<LedgerSubmission>;
  /** @see announcedCorrections */
  readonly announced: ReadonlySet<Hash>;
}

export function verdictHistoryOf({ ledger, blocks, horizon }: Context): VerdictHistory {
  const rejudgings = [...ledger.administration.rejudgings.values()].filter(({ status }) => status === "applied");
  const isLater = (block = 0): boolean => block > horizon;
  const appliedLater = new Set<Hash>();
  for (const { id, action } of ledger.facts.result.decisions.values())
    if (action.type === "rejudge-apply" && isLater(blocks.get(id))) appliedLater.add(action.rejudging);
  for (const { id, isApproved } of rejudgings) if (isApproved === true) appliedLater.add(id);
  return {
    verdicts: groupedBy(ledger.verdicts, ({ statement }) => statement.submission),
    rejudgings,
    appliedLater,
    announced: announcedCorrections(ledger),
    pretested: new Set(problemsWithPretests(ledger).flatMap((problem) => pretested(ledger, problem))),
  };
}

/** The same text for two results that no scoreboard can tell apart. */
export function scoredText({ measure }: Pick<LedgerSubmission, "measure">, figures: Figures | undefined): string {
  if (figures === undefined) return "";
  const { verdict, scoreMicros, groupScoresMicros, testValues } = figures;
  return [verdict, scoreMicros, groupScoresMicros, testValues, measuredIn(figures, measure).measured].join("/");
}

/**
 * Follows a submission from its first verdict to the official one, and lists each step that the organizer took.
 * `independent` is its verdict before the first such step, and `corrected` before the first that was not announced.
 */
export function compareVerdict(
  context: Context,
  history: VerdictHistory,
  submission: LedgerSubmission,
): {
  readonly independent: LedgerVerdict | null;
  readonly corrected: LedgerVerdict | null;
  readonly differences: readonly Difference[];
} {
  const { id, resultKey, finalFigures, override } = submission;
  if (isSealed(submission)) return { independent: null, corrected: null, differences: withheld(context, submission) };
  const verdicts = (history.verdicts.get(id) ?? []).map((each) => (resultKey ? openedVerdict(each, resultKey) : each));
  const isSame = (a?: Figures, b?: Figures): boolean => scoredText(submission, a) === scoredText(submission, b);
  const textOf = (figures?: Figures): string => figuresText(context, submission, figures);
  const differences: Difference[] = [];
  const add = (type: Difference["type"], change: string, explanation: Explanation): void => {
    differences.push({ type, submission: id, problem: labelOf(context, submission.problem), change, ...explanation });
  };

  let independent = verdicts[0] ?? null;
  let corrected = independent;
  for (const [place, verdict] of verdicts.entries()) {
    const before = verdicts[place - 1]?.statement;
    if (before === undefined || isSame(before, verdict.statement)) continue;
    const explanation = explainStep(context, history, verdict);
    if (explanation !== undefined) add("verdict", `${textOf(before)} → ${textOf(verdict.statement)}`, explanation);
    else if (differences.length === 0) independent = verdict;
    if (differences.every(({ decision }) => decision !== undefined && history.announced.has(decision)))
      corrected = verdict;
  }

  const logged = verdicts.at(-1)?.statement;
  const figures = finalFigures ?? logged;
  if (!isSame(figures, logged)) {
    const isUnseen = (verdict: LedgerVerdict): boolean =>
      verdict.block > context.horizon || history.appliedLater.has(rejudgingOf(history, verdict)?.id as Hash);
    const wasInForce = verdicts.some(
      (each, place) => isUnseen(each) && isSame(figures, verdicts[place - 1]?.statement),
    );
    const explanation = unexplainedUnless(context, wasInForce || mayDifferOnLostBranch(context, submission));
    add("verdict", `${textOf(logged)} → ${textOf(figures)}`, explanation);
  }

  if (override !== undefined && (figures !== undefined || restsOnRuling(submission))) {
    const { verdict, pointsMicros, by: signer, reason } = override;
    const ruled = pointsMicros === null ? verdict : `${verdict} ${formatPoints(pointsMicros)}`;
    add("verdict", `${textOf(figures)} → ${ruled}`, { basis: "decision", signer, decision: override.id, reason });
  } else if (
    context.ledger.facts.final !== null &&
    (!figures || figures.verdict === "JE" || hasMissedFinalTests(context, history, submission))
  ) {
    // Nothing checks a frozen verdict's key when it is logged, so a false one would erase a rival's solution.
    const hasFalseKey = logged?.cluster === TRUSTED && figures === logged && isConcealed(logged);
    const { id: decision, by: signer } = context.ledger.facts.final.finalization;
    add("unjudged", textOf(figures), hasFalseKey ? { basis: "none", signer } : { basis: "decision", signer, decision });
  }
  return { independent, corrected, differences };
}

/** The final tests skip a team that the organizer has marked as erased, and it keeps its points from the pretests. */
function hasMissedFinalTests({ ledger }: Context, history: VerdictHistory, submission: LedgerSubmission): boolean {
  if (!isErased(ledger, submission)) return history.pretested.has(submission);
  return isPretested(ledger, submission) && mayScore(ledger, submission);
}

/** A frozen verdict whose key does not follow the unfreeze scores nothing. */
function withheld(context: Context, { id, problem }: LedgerSubmission): readonly Difference[] {
  const { ledger, signer } = context;
  const decision = ledger.facts.final?.finalization.id;
  if (decision === undefined || hiddenFrom(ledger, ledger.blockAt) !== null) return [];
  return [
    { type: "unjudged", submission: id, problem: labelOf(context, problem), basis: "decision", signer, decision },
  ];
}

/** A confirmed verdict from before the split is the same on both sides, unless one of them has judged it again. */
function mayDifferOnLostBranch({ ledger, isForked, horizon }: Context, submission: LedgerSubmission): boolean {
  if (!isForked) return false;
  if (!isConfirmed(submission) || (submission.verdict?.block ?? 0) > horizon) return true;
  return (
    !ledger.basis.manifest.deterministic || ledger.administration.rejudgings.size > 0 || isPretested(ledger, submission)
  );
}

function rejudgingOf({ rejudgings }: VerdictHistory, { statement }: LedgerVerdict): Rejudging | undefined {
  return rejudgings.find(({ results }) => results.get(statement.submission)?.statement.attempt === statement.attempt);
}

/** Undefined if the organizer had no say in it: a panel of peers heard a dispute, or the final tests ran. */
function explainStep(context: Context, history: VerdictHistory, verdict: LedgerVerdict): Explanation | undefined {
  const rejudging = rejudgingOf(history, verdict);
  if (rejudging !== undefined) {
    const { id, by, reason } = rejudging;
    return context.ledger.secrecy.finalRuns.has(id)
      ? undefined
      : { basis: "decision", signer: by, decision: id, reason };
  }
  const { statement, voters } = verdict;
  // At a secret level, the panel consists of the organizer's machines.
  const isOfPeers = voters.length > 1 && !isSecretLevel(context.ledger.basis.manifest);
  if (statement.cluster === DISPUTE_PANEL && isOfPeers) return undefined;
  return { basis: "correction", signer: voters[0] ?? context.signer };
}

function figuresText(
  { ledger }: Context,
  { measure, problem }: LedgerSubmission,
  figures: Figures | undefined,
): string {
  if (figures === undefined) return "–";
  const { rules } = ledger.standings;
  const scale = rules.type === "ioi" ? rules.problems.find(({ id }) => id === problem) : undefined;
  const { measured } = measuredIn(figures, measure);
  const parts = [
    figures.verdict,
    scale && formatPoints(pointsOf(scale, figures)),
    measure && measured !== undefined && formatMeasured(measured, measure),
  ];
  return parts.filter(Boolean).join(" ");
}
