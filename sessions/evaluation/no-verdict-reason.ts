/** Why a submission has no verdict (protocol.md §6.8). Cluster leaders report the reason, and dead letters show it. */
import { FREE_ATTEMPTS_MAX, isOutOfAttempts } from "../../protocol/ledger/attempts.ts";
import { isDeclined } from "../../protocol/ledger/scheduling/placement.ts";
import type { LedgerSubmission } from "../../protocol/ledger/state.ts";
import {
  type abstention,
  type codec,
  type EntryOf,
  type NodeId,
  PANEL,
  type SignedMessage,
  TRUSTED,
} from "../../protocol/model/index.ts";
import type { CoordinatedTask, Live, Machine } from "../state.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";

/** The maximum number of stored reasons. The oldest are dropped first. */
const REASONS_MAX = 10_000;
const CHARACTERS_MAX = 300;

/** The reason as a sentence, or an empty string. */
export function failureReason({ abstained, asked, results }: CoordinatedTask): string {
  const counts = new Map<string, number>();
  for (const { reason } of abstained.values()) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  const [most] = [...counts].sort((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1));
  const digests = new Set([...results.values()].map(({ statement }) => statement.digest));
  const differing = digests.size > 1 ? `${digests.size} different results` : "";
  if (most === undefined) return differing;
  const end = `${differing === "" ? "" : `; ${differing}`} (${abstained.size} of ${asked.size} could not judge)`;
  return most[0].slice(0, CHARACTERS_MAX - end.length) + end;
}

/** At the central leader. */
export function onNoVerdictReason(
  _m: Machine,
  live: Live,
  { submission, session, cluster, reason, busy }: codec.ShapeOf<typeof abstention>,
  signer: NodeId,
): Validity {
  const { leading, ledger } = live;
  if (leading === null || !ledger.pending.has(submission)) return ignore("not-pending");
  const view = live.sessions.find((each) => each.session === session);
  if (view?.leaders.get(cluster)?.leader !== signer) return ignore("not-leading");
  if (busy === true) leading.stillJudged.add(submission);
  else leading.stillJudged.delete(submission);
  const { noVerdictReasons } = leading;
  // Keeps the map in order of recency.
  noVerdictReasons.delete(submission);
  noVerdictReasons.set(submission, reason);
  const [oldest] = noVerdictReasons.keys();
  if (noVerdictReasons.size > REASONS_MAX && oldest !== undefined) noVerdictReasons.delete(oldest);
  return ACCEPT;
}

/** The abstentions that let a task leave its cluster early, if the fold would accept them. */
export function proofOfDecline(live: Live, id: LedgerSubmission["id"]): readonly SignedMessage[] | undefined {
  const abstained = live.leading?.abstained.get(id);
  const submission = live.ledger.pending.get(id);
  if (abstained === undefined || submission === undefined) return undefined;
  const abstentions = [...abstained.members.values()];
  return isDeclined(live.ledger, submission, abstentions, live.rules.verifier) ? abstentions : undefined;
}

/** The entry that gives a submission up, if it is time for that. */
export function deadLetterFor(
  live: Live,
  submission: LedgerSubmission,
  mayFallBack: boolean,
): EntryOf<"dead-letter"> | undefined {
  const { basis, ledger, leading } = live;
  const { id, assignments, triesFrom } = submission;
  if (isOutOfAttempts(ledger, submission))
    return { type: "dead-letter", submission: id, reason: "it has been judged too many times" };
  if (leading === null || assignments.length - triesFrom < basis.manifest.attemptsMax) return undefined;
  const entry = { type: "dead-letter", submission: id, reason: leading.noVerdictReasons.get(id) ?? "" } as const;
  if (assignments.length >= FREE_ATTEMPTS_MAX) return entry;
  // Solvers may only lack a key, so a trusted judge has the last word, however long it is away.
  if (assignments.at(-1)?.cluster === PANEL) return undefined;
  if (mayFallBack && awaitsTrustedJudge(submission)) return undefined;
  return withProof(live, submission, entry, mayFallBack);
}

/** Cheaters can abstain, to keep a rival without a verdict or their own program away from new tests. */
function awaitsTrustedJudge({ assignments, triesFrom }: LedgerSubmission): boolean {
  return !assignments.slice(triesFrom).some(({ cluster }) => cluster === TRUSTED);
}

/** A timeout is never enough. The evaluators must have reported that they cannot judge it even at leisure. */
function withProof(
  { leading }: Live,
  { id, assignments }: LedgerSubmission,
  entry: EntryOf<"dead-letter">,
  mayFallBack: boolean,
): EntryOf<"dead-letter"> | undefined {
  const abstained = leading?.abstained.get(id);
  if (abstained?.attempt === assignments.length && abstained.moved) {
    return abstained.isBusy ? undefined : { ...entry, abstentions: [...abstained.members.values()] };
  }
  // If the evaluators only disagree, the organizer's machines can still decide.
  const isUndecided = mayFallBack && abstained === undefined && !assignments.some(({ cluster }) => cluster === TRUSTED);
  return entry.reason === "" || leading?.stillJudged.has(id) === true || isUndecided ? undefined : entry;
}
