/**
 * A member's part in the reruns by majority (protocol.md §7, "Reruns"). The log says who runs what, so no leader asks
 * for it, and a node that starts again continues where the log stands.
 */
import { awaitsMajority, awaitsVote, rerunnersOf } from "../../protocol/ledger/confirmation/majority.ts";
import type { Ledger, LedgerChange } from "../../protocol/ledger/state.ts";
import type { LedgerSubmission, LedgerVerdict } from "../../protocol/ledger/submission.ts";
import { memo, type NodeId } from "../../protocol/model/index.ts";
import type { CheckedVerdict } from "../../protocol/model/messages/confirmation.ts";
import { readableVerdict } from "../secrecy/readable.ts";
import type { Live, Machine } from "../state.ts";
import type { Finding } from "./state.ts";

/** All members report to one leader, so they gather their votes for longer in a larger contest. */
const GATHER_MS_PER_MEMBER = 10;
const GATHER_MS_MAX = 60_000;
/** The members that a majority does not need wait this long after the others' reports were due. */
const SPARE_MS = 30_000;

export function voteGatheringMs({ ledger }: Live): number {
  return Math.min(GATHER_MS_MAX, GATHER_MS_PER_MEMBER * ledger.maps.members.size);
}

/** Whether this node is among the first that make a majority. The order turns with each submission. */
export function votesFirst({ ledger }: Live, submission: LedgerSubmission, node: NodeId): boolean {
  const { voters = [], quorum = 0 } = rerunnersOf(ledger, submission) ?? {};
  const present = voters.filter((voter) => voter === node || !ledger.attendance.absent.has(voter));
  const turn = Math.floor(submission.index / Math.max(1, ledger.scheduler.clusters.length));
  return (present.indexOf(node) + turn) % present.length < quorum;
}

export function voteDelayMs(live: Live, submission: LedgerSubmission, node: NodeId): number {
  return votesFirst(live, submission, node) ? 0 : voteGatheringMs(live) + SPARE_MS;
}

/** The members that the log wants a vote from. */
export function awaitedVoters(ledger: Ledger, submission: LedgerSubmission): readonly NodeId[] {
  const voters = awaitsMajority(ledger, submission) ? (rerunnersOf(ledger, submission)?.voters ?? []) : [];
  return voters.filter((node) => awaitsVote(ledger, submission, node));
}

export function voteFor(m: Machine, submission: LedgerSubmission, finding: Finding): Pick<CheckedVerdict, "found"> {
  if (finding.agrees) return {};
  // A frozen result is signed encrypted, although its key is public by now.
  const own = { ...(submission.verdict as LedgerVerdict), statement: finding.statement };
  const { verdict, scoreMicros } = readableVerdict(m, submission, own).statement;
  return { found: { verdict, scoreMicros } };
}

/** A new draw, a member that comes or goes, or a command such as the one that publishes the tests. */
const SHIFTING: ReadonlySet<LedgerChange["type"]> = new Set([
  "term",
  "map",
  "absent",
  "present",
  "excluded",
  "quarantined",
  "released",
  "ordered",
]);

/** Nodes in one process share the answer. */
const shifts = memo<readonly LedgerChange[], boolean>();

/** Whether these changes may give a member earlier verdicts to rerun. */
export function mayShiftVotes(changes: readonly LedgerChange[]): boolean {
  const mayShift = shifts.get(changes) ?? changes.some(({ type }) => SHIFTING.has(type));
  shifts.set(changes, mayShift);
  return mayShift;
}
