/** Puts a published contest's teams and verdicts into a ledger, and reads its scoreboard and its event feed. */
import {
  type Board,
  boardOf,
  type Medals,
  setRules,
  setTeams,
  type TeamDetails,
} from "../../protocol/contest/index.ts";
import { teamsOf } from "../../protocol/ledger/administration/orders.ts";
import { setTeamEntries } from "../../protocol/ledger/administration/teams.ts";
import { plannedLedger } from "../../protocol/ledger/planned.ts";
import { type LedgerSubmission, rescore } from "../../protocol/ledger/submission.ts";
import type { ContestId, Hash, Instant, Manifest, NodeId, Verdict } from "../../protocol/model/index.ts";
import { plainManifest } from "../../sim/contest/plain-manifest.ts";
import { NO_KNOWLEDGE, resolverFeedOf, viewOf } from "../../src/clics/index.ts";
import { type ReadFeed, readFeed } from "./feed-reader.ts";

export interface PublishedSubmission {
  /** Its team's index. */
  readonly team: number;
  readonly problem: string;
  /** Since the start. */
  readonly ms: number;
  readonly verdict: Verdict;
  readonly scoreMicros?: number;
  readonly groupScoresMicros?: readonly number[];
}

export interface PublishedContest {
  readonly manifest: Pick<Manifest, "durationMs" | "problems" | "rules">;
  readonly teams: readonly (Pick<TeamDetails, "unofficial" | "division"> & { readonly deductedMicros?: number })[];
  /** In the order of their receipts. */
  readonly submissions: readonly PublishedSubmission[];
  readonly medals: Medals | null;
}

const STARTS_AT = Date.UTC(2026, 0, 1);
const NO_HASH = "0".repeat(64) as Hash;

const idOf = (team: number): NodeId => `${team}` as NodeId;

/** A team's id, on the scoreboard and in the feed, is its index as text. */
export function replayed({ manifest, teams, submissions, medals }: PublishedContest): {
  readonly board: Board;
  readonly feed: ReadFeed;
} {
  const ledger = plannedLedger(NO_HASH as ContestId, plainManifest(idOf(-1), { ...manifest, startsAt: STARTS_AT }), []);
  const entries = teams.map(({ deductedMicros: _deducted, ...details }, team) => ({
    id: idOf(team),
    revision: 1,
    displayName: `Team ${team}`,
    ...details,
  }));
  setTeamEntries(ledger, new Map(entries.map((entry) => [entry.id, entry])));
  setTeams(ledger.standings, teamsOf(ledger));
  const deductions = teams.flatMap(({ deductedMicros = 0 }, team) =>
    deductedMicros === 0
      ? []
      : [[idOf(team), { pointsMicros: -deductedMicros, penaltyMinutes: 0, reason: "deducted" }] as const],
  );
  if (deductions.length > 0)
    setRules(ledger.standings, { ...ledger.standings.rules, adjustments: Object.fromEntries(deductions) });
  for (const [index, published] of submissions.entries()) {
    const submission = logged(published, idOf(published.team), index);
    ledger.submissions.set(submission.id, submission);
    rescore(ledger.standings, submission);
  }
  const knowledge = {
    ...NO_KNOWLEDGE,
    appearance: { formalName: null, medals, problems: {}, organizations: [], groups: [] },
  };
  const view = viewOf({ ledger, at: STARTS_AT + manifest.durationMs, role: "admin", version: "2026-01", knowledge });
  return { board: boardOf(ledger.standings, null), feed: readFeed(resolverFeedOf(view)) };
}

function logged(published: PublishedSubmission, submitter: NodeId, index: number): LedgerSubmission {
  const { problem, ms, verdict, scoreMicros = 0, groupScoresMicros = [] } = published;
  const [id, at] = [`${index}` as Hash, (STARTS_AT + ms) as Instant];
  const task = { submission: id, attempt: 1, session: 0, cluster: 0 };
  const run = { costMax: 0, memoryBytesMax: 0, testsDone: 0, digest: NO_HASH, witness: null };
  return {
    id,
    submitter,
    problem,
    language: "cpp",
    at,
    loggedAt: at,
    claimedAt: undefined,
    index,
    block: 0,
    phase: "settled",
    assignments: [{ session: 0, cluster: 0, at, revision: 0, index: 0, jury: null }],
    verdict: { statement: { ...task, ...run, verdict, scoreMicros, groupScoresMicros }, voters: [], at, block: 0 },
    practice: false,
    council: [],
    triesFrom: 0,
    validFrom: 0,
    rejudging: null,
    dismissed: false,
    noVerdictReason: "",
    retries: 0,
  };
}
