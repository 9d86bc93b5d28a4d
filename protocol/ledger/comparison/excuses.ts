/** What an outage can excuse: only what the machine that signed the results cannot have seen. */
import type { Hash } from "../../model/index.ts";
import type { Outcome } from "../../result/outcomes.ts";
import { COUNCIL_LEAD_MS, type Mark } from "../../result/times.ts";
import { earliestStamp } from "../facts/state.ts";
import type { Context } from "./context.ts";

/** Whether the signer may have lacked this submission, whichever block it names as the end of its log. */
export function mayHaveMissed(context: Context, id: Hash): boolean {
  const { submissions, facts } = context.ledger;
  const block = submissions.get(id)?.block ?? 0;
  if (facts.final === null || block <= context.horizon) return false;
  if (block > facts.final.block) return true;
  const mark = witnessedMark(context, id);
  return mark === undefined || mark.stamp.at + COUNCIL_LEAD_MS >= facts.final.finalization.at;
}

/**
 * Whether a lost branch can have given the submission a time that no stamp in this log supports. Suppose that the sage
 * sleeps at 9:05, stamps a friend's solution at 11:01, and signs results that count it at 9:10. The nap is no excuse.
 */
export function mayHaveHadTime(context: Context, { fact, at: loggedAt }: Outcome, at: number): boolean {
  const { ledger, isForked } = context;
  if (!isForked) return false;
  if (Math.abs(at - loggedAt) <= COUNCIL_LEAD_MS) return true;
  if (ownMarks(context, fact.id).length === 0) return true;
  // No one can have had it before it existed.
  if (at < Math.min(fact.signedAt, earliestStamp(ledger.facts, fact.id)) - COUNCIL_LEAD_MS) return false;
  if (witnessedMark(context, fact.id) === undefined) return true;
  // An earlier stamp from another of the organizer's machines may still be on its way.
  const hasOtherMachines = ledger.basis.manifest.sages.length > 1 || ledger.administration.seats.chain.length > 0;
  return hasOtherMachines && at < loggedAt;
}

function ownMarks({ ledger, signer }: Context, id: Hash): readonly Mark[] {
  return (ledger.facts.result.marks.get(id) ?? []).filter(({ stamp }) => stamp.by === signer);
}

/** The signer's stamp, if it shows that the signer was following this log when the submission entered it. */
function witnessedMark(context: Context, id: Hash): Mark | undefined {
  const { submissions, facts, history } = context.ledger;
  const logged = submissions.get(id);
  if (logged === undefined) return undefined;
  // After a takeover, the signer may have followed another council.
  if (context.isForked && history.recoveries.length + history.replacements.length > 0) return undefined;
  const at = history.times[logged.block] ?? 0;
  // A machine that was restored from a backup has forgotten its stamps, and signs an outage for that time.
  for (const { outage } of facts.result.outages.values()) {
    if (outage === undefined) continue;
    if (outage.from - COUNCIL_LEAD_MS <= at && at <= outage.until + COUNCIL_LEAD_MS) return undefined;
  }
  return ownMarks(context, id).find(
    ({ stamp }) => stamp.isSingle !== true && Math.abs(stamp.at - at) <= COUNCIL_LEAD_MS,
  );
}
