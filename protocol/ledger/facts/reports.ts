/** What the organizer, the scoreboard and an auditor are told about the facts. Older contests have none of this. */
import type { Hash, NodeId } from "../../model/index.ts";
import type { Finding } from "../../model/messages/facts.ts";
import { hasAuthority } from "../../result/authority.ts";
import { actionInForce, compareDecisions } from "../../result/decisions.ts";
import { type Decision, outageKey } from "../../result/facts.ts";
import { type FinalSet, finalSetOf, missingFor } from "../../result/finalization.ts";
import type { Outcome } from "../../result/outcomes.ts";
import { believedTime, COUNCIL_LEAD_MS, covers, isVouched } from "../../result/times.ts";
import type { Ledger } from "../state.ts";
import { lateDecisions } from "./finalizing.ts";
import { markedTimes } from "./marked-times.ts";
import type { FactBook } from "./state.ts";

export interface OutageRecord {
  readonly machine: NodeId;
  readonly from: number;
  readonly until: number;
  /** The parts of it in which the machine was switched off or asleep. In the rest it was only cut off. */
  readonly off: readonly { readonly from: number; readonly until: number }[];
  readonly isRejected: boolean;
  /** The record is not about an outage, but about the receipts of a machine that has lost its authority. */
  readonly lockedOut?: true;
  /** The submissions whose outcomes rest on a time for which only a council, or that machine, vouches. */
  readonly submissions: readonly Hash[];
}

interface Group extends Omit<OutageRecord, "until" | "submissions"> {
  until: number;
  /** When the last of its times was found. The council was out of sight until then. */
  foundAt: number;
  readonly submissions: Set<Hash>;
}

/**
 * The times that no trusted machine has seen for itself, in groups that one decision rejects. A signed outage only
 * gives its group a name. In the order of their beginnings.
 */
export function outagesOf(ledger: Ledger): readonly OutageRecord[] {
  const { result } = ledger.facts;
  const groupOf = (record: Omit<OutageRecord, "submissions">): Group => ({
    ...record,
    foundAt: record.until,
    submissions: new Set(),
  });
  const groups = outageTimesOf(ledger).map(groupOf);
  for (const { machine, from, until, lockedOut } of result.decided.rejections) {
    const signed = groups.find((each) => each.machine === machine && each.from === from && !lockedOut);
    if (signed !== undefined) signed.until = until ?? signed.until;
    else if (until !== undefined)
      groups.push(groupOf({ machine, from, until, off: [], isRejected: true, ...(lockedOut && { lockedOut }) }));
  }
  for (const { at, until, source, stamp, submissions } of markedTimes(result)) {
    const lockedOut = source === "locked-out" || undefined;
    const open = groups.filter((each) => !each.isRejected && each.lockedOut === lockedOut);
    let group =
      open.find((each) => each.machine === stamp.by && (lockedOut ?? each.from === stamp.outage?.from)) ??
      open.find((each) => !lockedOut && each.from <= at && at <= each.foundAt);
    if (group === undefined) {
      group = groupOf({
        machine: stamp.by,
        from: at,
        until: at,
        off: [],
        isRejected: false,
        ...(lockedOut && { lockedOut }),
      });
      groups.push(group);
    }
    group.until = Math.max(group.until, until);
    group.foundAt = Math.max(group.foundAt, stamp.at);
    for (const id of submissions) group.submissions.add(id);
  }
  return groups
    .map(({ foundAt: _foundAt, submissions, ...record }) => ({ ...record, submissions: [...submissions] }))
    .sort((a, b) => a.from - b.from);
}

/** The outages that the organizer's machines have signed. */
export function outageTimesOf({ facts }: Ledger): readonly Omit<OutageRecord, "submissions">[] {
  const { outages, authority, decided } = facts.result;
  const records = new Map<string, Omit<OutageRecord, "submissions">>();
  for (const stamp of outages.values()) {
    if (stamp.outage === undefined || !hasAuthority(authority, stamp)) continue;
    const { from, until, off } = stamp.outage;
    const key = outageKey(stamp.by, from);
    const known = records.get(key);
    const others = known?.off.filter((period) => period.from !== off?.from) ?? [];
    records.set(key, {
      machine: stamp.by,
      from,
      until: Math.max(until, known?.until ?? until),
      off: off === undefined ? others : [...others, off].sort((a, b) => a.from - b.from),
      isRejected: actionInForce(decided, "reject-outage", key)?.out === true,
    });
  }
  return [...records.values()].sort((a, b) => a.from - b.from);
}

/** The submissions whose times no machine of the organizer's has seen for itself, or only one that is locked out. */
export function restingOnCouncil({ facts }: Ledger): readonly Pick<Outcome, "fact" | "time">[] {
  return countedTimes(facts).filter(({ time }) => time.stamp !== undefined || time.source === "council");
}

/** An outage that is rejected after a finalization keeps its times on the scoreboard until the next one. */
function countedTimes(facts: FactBook): readonly Pick<Outcome, "fact" | "time">[] {
  const { result, final } = facts;
  const outcomes = [...result.outcomes.values()];
  if (final === null) return outcomes.filter(({ status }) => status === "counts");
  const named = outcomes.filter(({ fact }) => final.submissions.has(fact.id));
  if (lateDecisions(facts).length === 0) return named;
  const asFinalized = { ...result, decided: final.decided };
  return named.map(({ fact, time }) => ({ fact, time: believedTime(asFinalized, fact) ?? time }));
}

/** Whether the organizer has rejected the times of a receipt for what a team signed at that moment. */
export function isInRejectedPeriod({ facts }: Ledger, signedAt: number): boolean {
  return facts.result.decided.rejections.some(
    (rejection) => covers(rejection, signedAt + COUNCIL_LEAD_MS) || covers(rejection, signedAt),
  );
}

/** Whether the submission counts from before its team says that it made it. */
export function precedesOwnTime({ facts }: Ledger, id: Hash): boolean {
  const outcome = facts.result.outcomes.get(id);
  return outcome !== undefined && outcome.at < outcome.fact.signedAt - COUNCIL_LEAD_MS;
}

export interface DistantStamp {
  readonly submission: Hash;
  readonly machine: NodeId;
  readonly stampedAt: number;
  readonly councilAt: number;
}

/** Where an organizer's machine and the council disagree without an outage. One of the two is wrong, or is lying. */
export function distantStamps({ facts }: Ledger): readonly DistantStamp[] {
  const { outcomes, marks, councilStamps, authority } = facts.result;
  return [...outcomes.values()].flatMap(({ fact, time }) => {
    const councilAt = Math.min(...(councilStamps.get(fact.id) ?? []).map(({ at }) => at));
    if (time.source !== "organizer" || Math.abs(councilAt - time.at) <= COUNCIL_LEAD_MS) return [];
    const counted = marks.get(fact.id)?.filter(({ stamp }) => hasAuthority(authority, stamp)) ?? [];
    const [first] = counted.sort((a, b) => a.at - b.at);
    // An outage explains the difference, even if the organizer has rejected it.
    return first === undefined || counted.some(isVouched)
      ? []
      : [{ submission: fact.id, machine: first.stamp.by, stampedAt: time.at, councilAt }];
  });
}

export interface Conflict {
  readonly inForce: Decision;
  /** Made on the same subject by machines that did not know of each other. A new decision settles it. */
  readonly overruled: readonly Decision[];
}

export function conflictsOf({ facts }: Ledger): readonly Conflict[] {
  const { inForce, overruled } = facts.result.decided;
  return [...overruled].flatMap(([subject, losers]) => {
    const winner = inForce.get(subject);
    return winner === undefined ? [] : [{ inForce: winner, overruled: losers }];
  });
}

/** The decisions that machines signed without authority, and that the organizer has not looked at. */
export function ignoredDecisions({ facts }: Ledger): readonly Decision[] {
  const { decisions, authority } = facts.result;
  const all = [...decisions.values()];
  const ignored = all.filter((decision) => !hasAuthority(authority, decision));
  if (ignored.length === 0) return [];
  const settled = new Set(all.flatMap((decision) => (hasAuthority(authority, decision) ? decision.replaces : [])));
  return ignored.filter(({ id }) => !settled.has(id)).sort(compareDecisions);
}

export interface FinalizationRecord {
  readonly finalization: Decision;
  /** Compared with the finalization before it. The first one adds everything. */
  readonly added: readonly Hash[];
  readonly removed: readonly Hash[];
  /** Their time or their verdict is different. */
  readonly changed: readonly Hash[];
  readonly decisions: readonly Decision[];
}

/** Every finalization whose facts the log has, the one in force last. */
export function finalizationsOf({ facts }: Ledger): readonly FinalizationRecord[] {
  const { result } = facts;
  const complete = result.decided.finalizations.filter((each) => missingFor(result, each).length === 0);
  const sets = complete.map((each) => finalSetOf(result, each));
  return sets.map(({ finalization, submissions, decisions }, place) => {
    const before: FinalSet | undefined = sets[place - 1];
    const ids = [...submissions.keys()];
    const isKnown = (id: Hash): boolean => before?.submissions.has(id) === true;
    const isChanged = (id: Hash): boolean => differ(before?.submissions.get(id), submissions.get(id));
    return {
      finalization,
      added: ids.filter((id) => !isKnown(id)),
      removed: [...(before?.submissions.keys() ?? [])].filter((id) => !submissions.has(id)),
      changed: ids.filter((id) => isKnown(id) && isChanged(id)),
      decisions: [...decisions].flatMap((id) =>
        before?.decisions.has(id) === true ? [] : (result.decisions.get(id) ?? []),
      ),
    };
  });
}

/** A finalization does not name a verdict that is still encrypted, so the next one does not change it by naming it. */
function differ(before: Finding | undefined, after: Finding | undefined): boolean {
  if (before?.at !== after?.at) return true;
  if (before?.figures === undefined || after?.figures === undefined) return false;
  return JSON.stringify(before.figures) !== JSON.stringify(after.figures);
}
