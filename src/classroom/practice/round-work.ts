/** What each team submitted in a club's finished round. It is kept beside the round's store, which stays closed. */
import { statSync } from "node:fs";
import path from "node:path";
import * as v from "valibot";
import { stateFile, writeIn } from "../../../system/files/index.ts";
import { logOf } from "../../../sessions/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { judged, type LedgerSubmission } from "../../../protocol/ledger/submission.ts";
import { confirmationStatus } from "../../../protocol/ledger/views.ts";
import type { PracticeAttempt } from "../../api/views/index.ts";
import type { RunningNode } from "../../node/runtime/index.ts";
import { readRegistry, withMemberIds } from "../store/index.ts";
import { isSolved } from "./catalog.ts";

export interface RoundAttempt extends Pick<PracticeAttempt, "id" | "at" | "language" | "verdict" | "isSolved"> {
  readonly problem: string;
  readonly isPractice: boolean;
}

export interface RoundWork {
  readonly name: string;
  readonly startsAt: number;
  /** Members must not learn its verdicts yet. */
  readonly isFrozen: boolean;
  readonly problems: readonly { readonly id: string; readonly label: string; readonly name: string }[];
  readonly teams: readonly {
    readonly team: NodeId;
    readonly person?: string | undefined;
    /** The names in its row of the scoreboard. */
    readonly members?: readonly string[] | undefined;
    readonly memberIds?: readonly (string | null)[];
    readonly attempts: readonly RoundAttempt[];
  }[];
}

const schema = v.custom<RoundWork>((value) => v.is(v.object({ teams: v.array(v.unknown()) }), value));
const FILE = stateFile("round-work.json", schema, { hasSpare: false });
/** Every member's list needs all rounds, so they are parsed only when they change. */
const CACHED_MAX = 1_000;
const cache = new Map<string, { readonly stamp: string; readonly work: RoundWork | undefined }>();

export function roundWorkIn(directory: string): RoundWork | undefined {
  const stats = statSync(path.join(directory, FILE.name), { throwIfNoEntry: false });
  const stamp = `${stats?.ino} ${stats?.mtimeMs} ${stats?.size}`;
  if (cache.size >= CACHED_MAX) cache.clear();
  if (cache.get(directory)?.stamp !== stamp) cache.set(directory, { stamp, work: FILE.read(directory) });
  return cache.get(directory)?.work;
}

export function hasRoundWork(directory: string): boolean {
  return roundWorkIn(directory) !== undefined;
}

/** Does nothing unless this machine organizes a club's round that has ended. */
export async function saveRoundWork(node: RunningNode): Promise<void> {
  const { organizing, settings } = node;
  const { club, root } = organizing.classLink;
  const ledger = organizing.isOrganizer && logOf(node.state)?.ledger;
  const { phase, frozen, startsAt } = node.status();
  if (!ledger || club === undefined || phase !== "ended") return;

  const counted = [...ledger.submissions.values()].filter((each) => counts(ledger, each));
  const rows = Array.from(
    Map.groupBy(counted, ({ submitter }) => submitter),
    ([team, own]) => ({
      team,
      person: organizing.access.personOf(team),
      members: organizing.roster.recordOf(team)?.isErased ? [] : (ledger.standings.teams.get(team)?.members ?? []),
      attempts: own.map((each) => attemptOf(ledger, each)),
    }),
  );
  const teams = withMemberIds(rows, settings.dataDirectory, readRegistry(root), club.id);
  const { name, problems } = ledger.basis.manifest;
  const titles = node.named(problems).map((each) => ({ id: each.id, label: each.label, name: each.name }));
  const work = { name, startsAt: startsAt ?? 0, isFrozen: frozen, problems: titles, teams };
  await writeIn(settings.dataDirectory, async () => await FILE.write(settings.dataDirectory, work));
}

function counts({ administration }: Ledger, { dismissed, heldOut, practice, submitter }: LedgerSubmission): boolean {
  return !dismissed && heldOut !== "old-login" && (practice || !administration.disqualified.has(submitter));
}

/** Only contestants' machines have judged it. The organizer's confirms nothing in the log after finalizing. */
export function isUnconfirmedPractice(ledger: Ledger, submission: LedgerSubmission): boolean {
  const { practice, override } = submission;
  return practice && override === undefined && confirmationStatus(ledger, submission) === "unconfirmed";
}

function attemptOf(ledger: Ledger, submission: LedgerSubmission): RoundAttempt {
  const { id, problem, at, language, practice, override } = submission;
  const { verdict = null, scoreMicros = 0 } = isUnconfirmedPractice(ledger, submission) ? {} : judged(submission);
  const entry = ledger.basis.manifest.problems.find((each) => each.id === problem);
  const full = override !== undefined || entry === undefined ? null : fullScoreOf(entry);
  return { id, problem, at, language, verdict, isSolved: isSolved(verdict, scoreMicros, full), isPractice: practice };
}

/** Null if there is no score to reach, because lower ones are better or there is no maximum. */
export function fullScoreOf(entry: {
  readonly fullScoreMicros: number | null;
  readonly worstScoreMicros?: number | undefined;
}): number | null {
  return entry.worstScoreMicros === undefined ? entry.fullScoreMicros : null;
}
