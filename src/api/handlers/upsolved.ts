/** Who has solved which problem after the end. The scoreboard itself never counts practice. */
import { FAVOURITE_CHARACTERS, isOverForAll } from "../../../protocol/contest/index.ts";
import { countedDetailsOf } from "../../../protocol/ledger/administration/teams.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { ServiceNode } from "./node-info.ts";

type Solves = ReadonlyMap<string, ReadonlySet<string>>;

/** Every open scoreboard asks, so the log is searched once for each block. */
const latest = new WeakMap<ServiceNode, { readonly head: string; readonly solves: Solves }>();

/** In the order of `teams`, which are the ends of ids. During a freeze, practice would hint at the hidden results. */
export function upsolvedBy(node: ServiceNode, teams: readonly string[], guest: NodeId | null): readonly string[][] {
  const { live, now } = node.stateNow();
  if (live === null || node.status().frozen || !isOverForAll(live.ledger.administration.timeline, now))
    return teams.map(() => []);

  const head = live.chain.committed.head.hash;
  const cached = latest.get(node);
  const solves = cached?.head === head ? cached.solves : solvesIn(live.ledger);
  latest.set(node, { head, solves });

  // A node judges its owner's practice alone, so that is in no log.
  const local = guest === null ? node.practice.submissions.views().filter(({ verdict }) => verdict === "AC") : [];
  return teams.map((team) => {
    const own = team === node.id.slice(-FAVOURITE_CHARACTERS) ? local.map(({ problem }) => problem) : [];
    return [...new Set([...(solves.get(team) ?? []), ...own])];
  });
}

function solvesIn(ledger: Ledger): Solves {
  const solves = new Map<string, Set<string>>();
  for (const { practice, dismissed, submitter, problem, verdict, override } of ledger.submissions.values()) {
    if (!practice || dismissed || (override?.verdict ?? verdict?.statement.verdict) !== "AC") continue;
    if (countedDetailsOf(ledger, submitter).hidden === true) continue;
    const team = submitter.slice(-FAVOURITE_CHARACTERS);
    solves.set(team, (solves.get(team) ?? new Set<string>()).add(problem));
  }
  return solves;
}
