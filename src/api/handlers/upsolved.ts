/**
 * Who has solved which problem after the end. The scoreboard itself never counts practice.
 *
 * A team is named by the last `FAVOURITE_CHARACTERS` characters of its id, as among a scoreboard's favourites. `guest`
 * is the browser that asks, or null for the node's owner.
 */
import { FAVOURITE_CHARACTERS, isOverForAll } from "../../../protocol/contest/index.ts";
import { countedDetailsOf } from "../../../protocol/ledger/administration/teams.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { ServiceNode } from "./node-info.ts";

/** The problems that were solved in practice, by team. */
type Solves = ReadonlyMap<string, ReadonlySet<string>>;

/** Every open scoreboard asks, so the log is searched once for each block. */
const solvesCache = new WeakMap<ServiceNode, { readonly head: string; readonly solves: Solves }>();

/** Lists each team's upsolved problems. It lists none during a freeze, when they would hint at the hidden results. */
export function upsolvedBy(node: ServiceNode, teams: readonly string[], guest: NodeId | null): readonly string[][] {
  const { live, now } = node.stateNow();
  if (live === null || node.status().frozen || !isOverForAll(live.ledger.administration.timeline, now))
    return teams.map(() => []);

  const head = live.chain.committed.head.hash;
  const cached = solvesCache.get(node);
  const solves = cached?.head === head ? cached.solves : solvesIn(live.ledger);
  solvesCache.set(node, { head, solves });

  // A node judges its owner's practice alone, so that is in no log.
  const localSolves = guest === null ? node.practice.submissions.views().filter(({ verdict }) => verdict === "AC") : [];
  return teams.map((team) => {
    const ownProblems = team === node.id.slice(-FAVOURITE_CHARACTERS) ? localSolves.map(({ problem }) => problem) : [];
    return [...new Set([...(solves.get(team) ?? []), ...ownProblems])];
  });
}

function solvesIn(ledger: Ledger): Solves {
  const solves = new Map<string, Set<string>>();
  for (const { practice, dismissed, submitter, problem, verdict, override } of ledger.submissions.values()) {
    // The jury's override of a verdict counts instead of the judges' verdict.
    if (!practice || dismissed || (override?.verdict ?? verdict?.statement.verdict) !== "AC") continue;
    if (countedDetailsOf(ledger, submitter).hidden === true) continue;
    const team = submitter.slice(-FAVOURITE_CHARACTERS);
    solves.set(team, (solves.get(team) ?? new Set<string>()).add(problem));
  }
  return solves;
}
