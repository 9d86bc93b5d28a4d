/** Where the official rules differ from the manifest's. */
import { type Difference, formatAdjustment } from "../../contest/index.ts";
import { affectsRanking, subjectOf } from "../../result/decisions.ts";
import type { Decision } from "../../result/facts.ts";
import { countedDecisions } from "../../result/result.ts";
import { clockText, type Context, decidedBy, labelOf, unexplainedUnless } from "./context.ts";

export function ruleDifferences(context: Context): readonly Difference[] {
  const { ledger, decisions } = context;
  // Verdicts from replaced tests outlast the authority of the machine that replaced them.
  const replacements = [...ledger.facts.result.decisions.values()].filter(
    ({ action }) =>
      action.type === "replace" &&
      ledger.administration.revisions.get(action.problem)?.some((each) => each.sealedBundle === action.sealedBundle),
  );
  const changes = [...decisions, ...replacements].flatMap((decision) => {
    const change = changeBy(context, decision);
    return change === undefined ? [] : [{ ...change, ...decidedBy(decision) }];
  });
  return [...changes, ...pauses(context), ...ignored(context)];
}

/** A change of time is listed even if it was taken back, because what was submitted meanwhile still counts. */
function changeBy(
  context: Context,
  decision: Decision,
): Pick<Difference, "type" | "team" | "problem" | "change"> | undefined {
  const { action } = decision;
  const { ledger, decided } = context;
  if (action.type === "extend" && action.durationMs !== undefined)
    return {
      type: "duration",
      change: [ledger.basis.manifest.durationMs, action.durationMs].map(clockText).join(" → "),
    };
  if (action.type === "extra-time") return { type: "extra-time", team: action.node, change: clockText(action.extraMs) };
  if (action.type === "restart-window") return { type: "window", team: action.node };
  if (action.type === "replace") return { type: "tests", problem: labelOf(context, action.problem) };

  if (decided.inForce.get(subjectOf(action) ?? "") !== decision) return undefined;
  if (action.type === "withdraw" && action.out) return { type: "withdrawn", problem: labelOf(context, action.problem) };
  if (action.type !== "adjust" || (action.pointsMicros === 0 && action.penaltyMinutes === 0)) return undefined;
  const ranked = ledger.standings.rules.type === "ioi" ? { ...action, penaltyMinutes: 0 } : action;
  return { type: "adjusted", team: action.node, change: formatAdjustment(ranked) };
}

/** A `resume` that names a beginning makes a pause too. */
function pauses({ decisions, timeline }: Context): readonly Difference[] {
  const commands = decisions.filter(({ action }) => action.type === "pause" || action.type === "resume");
  return (timeline.pauses ?? []).flatMap(({ from, until }) => {
    const decision = commands.find(({ at }) => at >= from) ?? commands.at(-1);
    const length = until === null ? {} : { change: clockText(until - from) };
    return decision === undefined ? [] : [{ type: "pause", ...length, ...decidedBy(decision) }];
  });
}

/** Everyone has seen these take effect, so dropping one takes another decision. */
function ignored(context: Context): readonly Difference[] {
  const { ledger, blocks, horizon, signer } = context;
  const { result, final } = ledger.facts;
  if (final === null) return [];
  return countedDecisions(result).flatMap(({ id, by, action }) => {
    const block = blocks.get(id) ?? 0;
    if (!affectsRanking(action) || final.decisions.has(id) || block > final.block) return [];
    // A transfer of authority can make another machine's decision count long after it was logged.
    const wasUnseen = block > horizon || (by !== signer && ledger.administration.seats.chain.length > 0);
    return [{ type: "ignored", decision: id, change: action.type, ...unexplainedUnless(context, wasUnseen) }];
  });
}
