/** Which marked times the organizer is asked about before finalizing. */
import type { Action, NodeId } from "../../model/index.ts";
import { INSTANT_MAX } from "../../model/messages/manifest.ts";
import { changesScore, scoreAfter } from "../claims.ts";
import type { Ledger } from "../state.ts";
import { type OutageRecord, outagesOf } from "./reports.ts";

/** An outage with more submissions is not scored, because it almost certainly matters. */
const SCORED_MAX = 200;

/**
 * The outages whose rejection would change a score, alone or together with others. Suppose that a council and a thief
 * give a late solution the same early time. Rejecting either of them alone changes nothing.
 */
export function decisiveOutages(ledger: Ledger, now: number): readonly OutageRecord[] {
  const open = outagesOf(ledger).filter(({ isRejected }) => !isRejected);
  const teamsIn = ({ submissions }: OutageRecord): readonly NodeId[] => [
    ...new Set(submissions.flatMap((id) => ledger.submissions.get(id)?.submitter ?? [])),
  ];
  const decidesAlone = (outage: OutageRecord): boolean =>
    outage.submissions.length > SCORED_MAX ||
    teamsIn(outage).some((team) => changesScore(ledger, team, [rejectionOf(outage)], now));
  const asked = open.filter(decidesAlone);

  const lockedOut = [...ledger.facts.result.authority.departures.keys()].map((machine) =>
    rejectionOf({ machine, from: 0, until: 0, lockedOut: true }),
  );
  const decidesWithOthers = (outage: OutageRecord): boolean => {
    const all = [rejectionOf({ machine: outage.machine, from: 0, until: INSTANT_MAX }), ...lockedOut];
    const someOnly = asked.map(rejectionOf);
    return teamsIn(outage).some(
      (team) => scoreAfter(ledger, team, someOnly, now) !== scoreAfter(ledger, team, all, now),
    );
  };
  return open.filter((outage) => asked.includes(outage) || decidesWithOthers(outage));
}

type Period = Pick<OutageRecord, "machine" | "from" | "until" | "lockedOut">;

function rejectionOf({ machine, from, until, lockedOut }: Period): Action {
  return { type: "reject-outage", machine, from, until, ...(lockedOut && { lockedOut }), out: true, reason: "" };
}
