/** Which marked times the organizer is asked about before finalizing. */
import { compareRows, orderOf, rankingOf, type UnrankedRow } from "../../contest/index.ts";
import type { Action, NodeId } from "../../model/index.ts";
import { INSTANT_MAX } from "../../model/messages/manifest.ts";
import { changesScore, scoreAfter } from "../claims.ts";
import type { Ledger } from "../state.ts";
import { supposing } from "../supposing.ts";
import { type OutageRecord, outagesOf } from "./reports.ts";

/** An outage with more submissions is not scored, because it almost certainly matters. */
const SCORED_MAX = 200;

/** What the contest gives its teams in the end: ranks, or scores that become grades. */
export type Stake = "rank" | "score";

/** The outages that the organizer is asked about. */
export function decisiveOutages(ledger: Ledger, now: number, stake: Stake): readonly OutageRecord[] {
  const open = outagesOf(ledger).filter(({ isRejected }) => !isRejected);
  const changing = changingScores(ledger, open, now);
  // Relative points depend on the other teams, so a team cannot be ranked from its own submissions.
  const isRelative = ledger.basis.manifest.problems.some(({ optimization }) => optimization !== undefined);
  if (stake === "score" || isRelative || changing.length === 0) return changing;
  const scored = changing.filter(({ submissions }) => submissions.length <= SCORED_MAX);
  const inDoubt = ranksInDoubt(ledger, scored, now);
  return changing.filter((each) => !scored.includes(each) || teamsIn(ledger, each).some((team) => inDoubt.has(team)));
}

function teamsIn(ledger: Ledger, { submissions }: OutageRecord): readonly NodeId[] {
  return [...new Set(submissions.flatMap((id) => ledger.submissions.get(id)?.submitter ?? []))];
}

/**
 * The teams that could pass or tie another one, if any of these times were false and the others true. Rejecting all of
 * them would not show that: Ann and Bob may both lose ten minutes then, although only Ann has lied.
 */
function ranksInDoubt(ledger: Ledger, outages: readonly OutageRecord[], at: number): ReadonlySet<NodeId> {
  const { standings } = supposing(ledger, { actions: [], at });
  const order = orderOf(standings.rules);
  const compare = (a: UnrankedRow, b: UnrankedRow): number => compareRows(order, a, b);
  const rowsOf = new Map(rankingOf(standings, null).rows.map((row) => [row.team, [row]]));
  for (const outage of outages)
    for (const only of teamsIn(ledger, outage))
      for (const actions of [[rejectionOf(outage)], allRejections(ledger, outage)])
        rowsOf.get(only)?.push(...rankingOf(supposing(ledger, { actions, at, only }).standings, null).rows);

  const spans = [...rowsOf].map(([team, rows]) => {
    rows.sort(compare);
    return { team, best: rows[0] as UnrankedRow, worst: rows.at(-1) as UnrankedRow };
  });
  const moving = spans.filter(({ best, worst }) => compare(best, worst) !== 0);
  const inDoubt = moving.filter((own) =>
    spans.some((other) => other !== own && compare(other.best, own.worst) <= 0 && compare(own.best, other.worst) <= 0),
  );
  return new Set(inDoubt.map(({ team }) => team));
}

/**
 * The outages whose rejection would change a score, alone or together with others. Suppose that a council and a thief
 * give a late solution the same early time. Rejecting either of them alone changes nothing.
 */
function changingScores(ledger: Ledger, open: readonly OutageRecord[], now: number): readonly OutageRecord[] {
  const decidesAlone = (outage: OutageRecord): boolean =>
    outage.submissions.length > SCORED_MAX ||
    teamsIn(ledger, outage).some((team) => changesScore(ledger, team, [rejectionOf(outage)], now));
  const asked = open.filter(decidesAlone);
  const decidesWithOthers = (outage: OutageRecord): boolean => {
    const [someOnly, all] = [asked.map(rejectionOf), allRejections(ledger, outage)];
    return teamsIn(ledger, outage).some(
      (team) => scoreAfter(ledger, team, someOnly, now) !== scoreAfter(ledger, team, all, now),
    );
  };
  return open.filter((outage) => asked.includes(outage) || decidesWithOthers(outage));
}

/** These leave no marked time at all. */
function allRejections({ facts }: Ledger, { machine }: OutageRecord): readonly Action[] {
  const lockedOut = [...facts.result.authority.departures.keys()].map((each) =>
    rejectionOf({ machine: each, from: 0, until: 0, lockedOut: true }),
  );
  return [rejectionOf({ machine, from: 0, until: INSTANT_MAX }), ...lockedOut];
}

type Period = Pick<OutageRecord, "machine" | "from" | "until" | "lockedOut">;

function rejectionOf({ machine, from, until, lockedOut }: Period): Action {
  return { type: "reject-outage", machine, from, until, ...(lockedOut && { lockedOut }), out: true, reason: "" };
}
