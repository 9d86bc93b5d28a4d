/** What the parts of the comparison share: the official rules, and how much of the log their signer must have known. */
import { type Difference, formatPenalty, type Timeline } from "../../contest/index.ts";
import { decodeBody, type Hash, type LogHead, type NodeId, ORDER_KIND, requestIdOf } from "../../model/index.ts";
import { affectsRanking, compareDecisions, type Decided } from "../../result/decisions.ts";
import type { Decision } from "../../result/facts.ts";
import { countedDecisions } from "../../result/result.ts";
import { hashIn } from "../forks.ts";
import type { Ledger } from "../state.ts";

export type Explanation = Pick<Difference, "basis" | "signer" | "decision" | "reason">;

export interface Context {
  readonly ledger: Ledger;
  /** The decisions behind the official scoreboard, in order, and what follows from them. */
  readonly decisions: readonly Decision[];
  readonly decided: Decided;
  readonly timeline: Timeline;
  /** The machine that signed the final results. */
  readonly signer: NodeId;
  /** The last block that this machine must have had by then. */
  readonly horizon: number;
  /** Whether results were signed on a branch that has since lost a fork. */
  readonly isForked: boolean;
  /** The block that logged each decision. */
  readonly blocks: ReadonlyMap<Hash, number>;
}

export function contextOf(ledger: Ledger): Context {
  const { result, final, loggedAt } = ledger.facts;
  const { decided, timeline } = final ?? result;
  const blocks = new Map<Hash, number>();
  const heads = new Map<Hash, LogHead>();
  for (const { index, at, message } of ledger.history.commands) {
    const id = requestIdOf(message);
    // An earlier copy may have been void.
    if (loggedAt.get(id) !== at || blocks.has(id)) continue;
    blocks.set(id, index);
    const head = result.decisions.get(id)?.action.type === "finalize" && decodeBody(ORDER_KIND, message.body)?.head;
    if (head) heads.set(id, head);
  }
  const named = final && [...final.decisions].flatMap((id) => result.decisions.get(id) ?? []);
  const decisions = (named ?? countedDecisions(result)).filter(({ action }) => affectsRanking(action));
  return {
    ledger,
    decisions: decisions.sort(compareDecisions),
    decided,
    timeline,
    signer: final?.finalization.by ?? ledger.basis.manifest.organizer,
    ...horizonOf(ledger, heads, blocks),
    blocks,
  };
}

/**
 * A finalization names the end of its signer's log, and an honest one omits nothing before that. Suppose that the hall
 * is finalized at block 90, and the lab's work arrives in block 95. That is no fault of the organizer's, but leaving
 * out a solution from block 40 is.
 *
 * A cheat could name an older block, or one that does not exist. So everything that it lists counts as seen, and
 * an unknown block is believed only if the log shows that the network was split.
 */
function horizonOf(
  ledger: Ledger,
  heads: ReadonlyMap<Hash, LogHead>,
  blocks: Context["blocks"],
): Pick<Context, "horizon" | "isForked"> {
  const { facts, history, submissions } = ledger;
  if (facts.final === null) return { horizon: Number.POSITIVE_INFINITY, isForked: false };
  const isLogged = ({ index, hash }: LogHead): boolean => hashIn(history, index) === hash;
  const split = [...heads.values()].every(isLogged) ? undefined : blockBeforeFirstSplit(ledger);
  const isForked = split !== undefined;
  const head = heads.get(facts.final.finalization.id);
  if (head === undefined || !isLogged(head)) return { horizon: split ?? facts.final.block, isForked };
  let horizon = head.index;
  for (const id of facts.final.submissions.keys()) horizon = Math.max(horizon, submissions.get(id)?.block ?? 0);
  for (const id of facts.final.decisions) horizon = Math.max(horizon, blocks.get(id) ?? 0);
  return { horizon, isForked };
}

/** Undefined if no council was replaced, and none of the organizer's machines was ever out of touch. */
function blockBeforeFirstSplit({ history, facts }: Ledger): number | undefined {
  let from = Number.POSITIVE_INFINITY;
  for (const { outage } of facts.result.outages.values()) from = Math.min(from, outage?.from ?? from);
  const firsts = [
    history.times.findIndex((at) => at >= from),
    history.recoveries[0]?.index,
    history.replacements[0]?.index,
  ];
  const known = firsts.filter((index): index is number => index !== undefined && index >= 0);
  return known.length === 0 ? undefined : Math.min(...known) - 1;
}

export function decidedBy({ id, by, action }: Decision): Explanation {
  return { basis: "decision", signer: by, decision: id, ...("reason" in action && { reason: action.reason }) };
}

/** For a difference that only the finalization makes. */
export function unexplainedUnless({ signer }: Context, wasUnseen: boolean): Explanation {
  return { basis: wasUnseen ? "unseen" : "none", signer };
}

export function labelOf({ ledger }: Context, problem: string): string {
  return ledger.basis.manifest.problems.find(({ id }) => id === problem)?.label ?? problem;
}

/** `1:02:10` */
export function clockText(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  return formatPenalty({ penaltyMinutes: Math.floor(seconds / 60), penaltySeconds: seconds });
}
