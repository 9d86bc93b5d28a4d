/** The jury's page for a team and for a problem. Both look behind the freeze. */
import { logFailure } from "../../../system/errors/index.ts";
import { rankingOf, disqualificationOf } from "../../../sessions/index.ts";
import { type BoardCell, type BoardRow, rankedRow } from "../../../protocol/contest/index.ts";
import { rankedOf } from "../../../protocol/ledger/clusters/history.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { findNamed } from "../../../protocol/model/find-named.ts";
import { ApiError } from "../client/errors.ts";
import { loggedSubmissions, nameOf, verdictOf } from "./jury.ts";
import type { ServiceNode } from "./node-info.ts";
import { timeOf } from "./team-times.ts";
import type { TeamTime } from "../views/index.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { submissionsBy } from "../../../protocol/ledger/submission-index.ts";

export interface TeamSummary extends TeamTime {
  readonly team: NodeId;
  readonly displayName: string;
  /** The reason, or null if the team is not disqualified. */
  readonly disqualified: string | null;
  readonly rules: "icpc" | "ioi";
  /** Null if the team is disqualified. */
  readonly row: BoardRow | null;
  readonly submissions: number;
  /** With late work, by problem. */
  readonly submitted: Readonly<Record<string, number>>;
  /** The problems to which a submission that would count could not be judged. */
  readonly judgingErrors: readonly string[];
}

/** `named` is a node id, a team's name or username, or a part of only one team's name. @throws ApiError */
export async function teamSummary(node: ServiceNode, named: string): Promise<TeamSummary> {
  const ledger = node.state.live?.ledger;
  if (ledger === undefined) throw new ApiError("DIKAST_NOT_FOUND", "the contest has not started");
  const id = named as NodeId;
  const found = ledger.standings.teams.has(id) ? { id, name: nameOf(node, id) } : await teamNamed(node, ledger, named);
  const ranking = rankingOf(node.state, true);
  const row = ranking?.rowOfTeam.get(found.id);
  const { timeline } = ledger.administration;
  const made = submissionsBy(ledger, found.id);
  const failed = made.filter(({ phase, practice, dismissed }) => phase === "dead-letter" && !practice && !dismissed);
  return {
    team: found.id,
    displayName: found.name,
    ...timeOf(timeline, found.id),
    disqualified: disqualificationOf(node.state, ledger, found.id),
    rules: ledger.basis.manifest.rules.type,
    row: ranking && row ? rankedRow(ranking, row) : null,
    submissions: made.length,
    submitted: tally(made.map(({ problem }) => problem)),
    judgingErrors: [...new Set(failed.map(({ problem }) => problem))],
  };
}

async function teamNamed(node: ServiceNode, ledger: Ledger, named: string): Promise<{ id: NodeId; name: string }> {
  // Only a sage has the logins.
  const roster = await node.organizing.roster.teams().catch(logFailure("read the teams' usernames", []));
  const usernames = new Map(roster.map(({ id, login }) => [id, login?.username]));
  const teams = rankedOf(ledger.maps).map(({ id }) => ({ id, name: nameOf(node, id), username: usernames.get(id) }));
  return findNamed(teams, named, { noun: "team", allowsPart: true, refuse: (...why) => new ApiError(...why) });
}

export interface ProblemSummary {
  readonly problem: string;
  readonly label: string;
  readonly name: string;
  /** Practice is left out of all counts. */
  readonly submissions: number;
  readonly verdicts: Readonly<Record<string, number>>;
  readonly languages: Readonly<Record<string, number>>;
  readonly teams: number;
  readonly tried: number;
  readonly solved: number;
  readonly first: { readonly team: NodeId; readonly displayName: string; readonly minutes: number } | null;
}

/** @throws ApiError */
export function problemSummary(node: ServiceNode, problem: string): ProblemSummary {
  const problems = node.manifest()?.problems ?? [];
  const column = problems.findIndex(({ id }) => id === problem);
  const entry = problems[column];
  if (entry === undefined) throw new ApiError("DIKAST_UNKNOWN_PROBLEM", "the contest has no such problem");
  const made = loggedSubmissions(node).filter((each) => each.problem === problem && !each.practice);
  const rows = rankingOf(node.state, true)?.rows ?? [];
  const cellOf = (row: Pick<BoardRow, "cells">): BoardCell | undefined => row.cells[column];
  const first = rows.find((row) => cellOf(row)?.first);
  return {
    problem,
    label: entry.label,
    name: entry.name,
    submissions: made.length,
    verdicts: tally(made.map(verdictOf)),
    languages: tally(made.map(({ language }) => language)),
    teams: rows.length,
    tried: new Set(made.map(({ submitter }) => submitter)).size,
    solved: rows.filter((row) => cellOf(row)?.solved).length,
    first:
      first === undefined
        ? null
        : { team: first.team, displayName: first.displayName, minutes: cellOf(first)?.minutes ?? 0 },
  };
}

/** The most frequent first. */
function tally(values: readonly string[]): Readonly<Record<string, number>> {
  const counts = new Map<string, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return Object.fromEntries([...counts].sort((a, b) => b[1] - a[1]));
}
