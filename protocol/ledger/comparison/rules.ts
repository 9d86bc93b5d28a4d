/** Lists every decision that can affect a ranking. One that was undone is listed too, because it held for a while. */
import { type Difference, formatAdjustment } from "../../contest/index.ts";
import { type Hash, unreachable } from "../../model/index.ts";
import { hasAuthority } from "../../result/authority.ts";
import { affectsRanking, compareDecisions, subjectOf } from "../../result/decisions.ts";
import type { Decision } from "../../result/facts.ts";
import { countedDecisions } from "../../result/result.ts";
import { lateDecisions } from "../facts/finalizing.ts";
import { clockText, type Context, decidedBy, labelOf, unexplainedUnless } from "./context.ts";
import { type EntryChanges, entryChangesOf } from "./teams.ts";

type Change = Pick<Difference, "type" | "team" | "submission" | "problem" | "change">;

export function ruleDifferences(context: Context): readonly Difference[] {
  const { decisions, authority } = context.ledger.facts.result;
  const sorted = [...decisions.values()].sort(compareDecisions);
  const entries = entryChangesOf(context, sorted);
  const listed = sorted.flatMap((decision) =>
    changesBy(context, entries, decision).map(
      (change): Difference => ({
        ...change,
        ...decidedBy(decision),
        ...(!isInForce(context, decision) && { isInForce: false }),
        // Someone who has stolen a removed machine must not be able to write to the contestants.
        ...(!hasAuthority(authority, decision) && { reason: "" }),
      }),
    ),
  );
  return [...listed, ...ignored(context)];
}

function changesBy(context: Context, entries: EntryChanges, { id, at, action }: Decision): readonly Change[] {
  const { ledger, timeline } = context;
  switch (action.type) {
    case "extend": {
      const lengths = [ledger.basis.manifest.durationMs, action.durationMs ?? timeline.durationMs];
      return [{ type: "duration", change: lengths.map(clockText).join(" → ") }];
    }
    case "pause": {
      const until = timeline.pauses?.findLast(({ from }) => from <= at)?.until;
      return [{ type: "pause", ...(until != null && { change: clockText(until - at) }) }];
    }
    case "resume":
      return [{ type: "resumed", change: clockText((action.until ?? at) - (action.from ?? at)) }];
    case "extra-time":
      return [{ type: "extra-time", team: action.node, change: clockText(action.extraMs) }];
    case "restart-window":
      return [{ type: "window", team: action.node }];
    case "disqualify":
      return [{ type: action.out ? "disqualified" : "reinstated", team: action.node }];
    case "adjust": {
      const ranked = ledger.standings.rules.type === "ioi" ? { ...action, penaltyMinutes: 0 } : action;
      return [{ type: "adjusted", team: action.node, change: formatAdjustment(ranked) || "0" }];
    }
    case "teams":
      return entries.get(id) ?? [];
    case "withdraw":
      return [{ type: action.out ? "withdrawn" : "restored", problem: labelOf(context, action.problem) }];
    case "replace":
      return [{ type: "tests", problem: labelOf(context, action.problem) }];
    case "accept-time":
      return [{ type: "time-accepted", ...aboutSubmission(context, action.submission) }];
    case "dismiss":
      return [{ type: "dismissed", ...aboutSubmission(context, action.submission) }];
    case "override":
      return [{ type: "ruling", ...aboutSubmission(context, action.submission) }];
    case "rejudge": {
      const { submission, problem } = action.selection;
      if (submission !== null) return [{ type: "rejudging", ...aboutSubmission(context, submission) }];
      return [{ type: "rejudging", ...(problem !== null && { problem: labelOf(context, problem) }) }];
    }
    case "reject-outage":
      return [{ type: action.out ? "outage-rejected" : "outage-accepted" }];
    case "correct-clock":
      return [{ type: "clock", change: `${action.byMs < 0 ? "-" : "+"}${clockText(Math.abs(action.byMs))}` }];
    case "close-disputes":
      return [{ type: "disputes" }];
    case "finalize":
      return id === ledger.facts.final?.finalization.id ? [] : [{ type: "finalized" }];
    case "rejudge-apply":
    case "rejudge-cancel":
      // They decide whether their rejudging is in force.
      return [];
    case "final-tests":
    case "judge":
    case "missing-sources":
    case "open-verdicts":
    case "replay":
    case "switch-sandbox":
      // They only get submissions judged, and the verdicts are compared themselves.
      return [];
    case "answer":
    case "discard":
    case "freeze":
    case "message":
    case "notice":
    case "publish-keys":
    case "schedule":
    case "unfreeze":
      return [];
    default:
      return unreachable(action);
  }
}

function aboutSubmission(context: Context, submission: Hash): Omit<Change, "type"> {
  const logged = context.ledger.submissions.get(submission);
  return { submission, ...(logged && { team: logged.submitter, problem: labelOf(context, logged.problem) }) };
}

function isInForce({ ledger, decided }: Context, decision: Decision): boolean {
  const { id, action } = decision;
  const { result, final } = ledger.facts;
  if (action.type === "rejudge") return ledger.administration.rejudgings.get(id)?.status === "applied";
  if (action.type === "finalize") return id === final?.finalization.id;
  const isRanking = affectsRanking(action);
  const counts = isRanking && final !== null ? final.decisions.has(id) : hasAuthority(result.authority, decision);
  if (!counts) return false;
  const subject = subjectOf(action);
  // Pauses add up, so a later one does not replace an earlier one.
  if (subject === undefined || subject === "pause") return true;
  return (isRanking ? decided : result.decided).inForce.get(subject) === decision;
}

/** Everyone has seen these take effect, so dropping one takes another decision. */
function ignored(context: Context): readonly Difference[] {
  const { ledger, blocks, horizon, signer } = context;
  const { result, final } = ledger.facts;
  if (final === null) return [];
  const late = new Set(lateDecisions(ledger.facts).map(({ id }) => id));
  return countedDecisions(result).flatMap(({ id, by, action }) => {
    const block = blocks.get(id) ?? 0;
    if (!affectsRanking(action) || final.decisions.has(id)) return [];
    if (block > final.block && !late.has(id)) return [];
    // A transfer of authority can make another machine's decision count long after it was logged.
    const wasUnseen = block > horizon || (by !== signer && ledger.administration.seats.chain.length > 0);
    return [{ type: "ignored", decision: id, change: action.type, ...unexplainedUnless(context, wasUnseen) }];
  });
}
