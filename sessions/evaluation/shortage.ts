/**
 * Too few machines (protocol.md §6). If no cluster has enough live members for a majority without the submitter,
 * another attempt would fail like the last one. The submission waits and keeps its attempts, and its submitter learns
 * why. The cluster leader asks members that come back, and a later session draws clusters from the live nodes.
 */
import { noteShortage } from "../submissions/details.ts";
import type { codec, NodeId, shortage } from "../../protocol/model/index.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { mapOf } from "../../protocol/ledger/clusters/history.ts";
import { electorate } from "../../protocol/ledger/disputes/quarantine.ts";
import { isReservedCluster } from "../../protocol/ledger/secrecy/route.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { notify, send, setTimer } from "../effects.ts";
import { deadNodes, isDead } from "../liveness/dead-nodes.ts";
import type { Live, Machine } from "../state.ts";
import type { Shortage } from "../submissions/state.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import { mayFallBack } from "./fallback.ts";
import { canJudge } from "./task.ts";

export const SHORTAGE_TIMER = "shortage";
/** Waiting submissions are checked, and their submitters notified, after this many `deadMs` periods. */
const CHECK_PERIODS = 2;
/** Only the submitters of the oldest waiting submissions are notified. */
const NOTIFIED_MAX = 256;
/** A shortage report expires after this many checks. */
const SERVES = 4;

export function lookAgainMs(m: Machine): number {
  return CHECK_PERIODS * m.timing.deadMs;
}

/** Runs at the leader while any task is in progress. */
export function watchMachines(m: Machine, live: Live): void {
  if (live.leading === null || live.leading.watchesMachines) return;
  live.leading.watchesMachines = true;
  setTimer(m, SHORTAGE_TIMER, lookAgainMs(m));
}

export function onShortageTimer(m: Machine, live: Live): void {
  if (live.leading === null) return;
  live.leading.watchesMachines = false;
  reportShortages(m, live);
  if (live.ledger.pending.size > 0) watchMachines(m, live);
}

/** Returns whether any submission waits for machines. */
function reportShortages(m: Machine, live: Live): boolean {
  let looked = 0;
  let lacks = false;
  for (const submission of live.ledger.pending.values()) {
    if (!needsCluster(submission) || mayFallBack(m, live, submission)) continue;
    // Usually all members are present, and the first cluster shows it.
    const waits = waitsForMachines(m, live, submission);
    if (!waits && looked === 0 && deadNodes(m, live).size === 0) break;
    lacks ||= waits;
    looked += 1;
    if (looked >= NOTIFIED_MAX) break;
  }
  return lacks;
}

/** A task is not even assigned while its clusters have no leader. */
function needsCluster({ phase, assignments }: LedgerSubmission): boolean {
  return phase !== "assigned" || !isReservedCluster(assignments.at(-1)?.cluster);
}

/** What the best-staffed cluster of this session lacks. Null if there are enough machines, or if it is unknown. */
export function shortageOf(m: Machine, live: Live, submission: LedgerSubmission): Shortage | null {
  const { ledger, chain } = live;
  const clusters = mapOf(ledger.maps, ledger.scheduler.session)?.map.clusters ?? [];
  let least: Shortage | null = null;
  for (const members of clusters) {
    const able = electorate(ledger, members, submission.submitter, chain.committed.head.index + 1).filter((member) =>
      canJudge(live, member, submission.language),
    );
    const needed = majorityOf(members.length);
    const there = able.filter((member) => !live.dead.has(member) && !isDead(m, live, member)).length;
    if (there >= needed) return null;
    if (least === null || needed - there < least.needed - least.there) least = { there, needed };
  }
  return least;
}

/** At the leader, returns whether the submission has to wait for machines, and if so tells its submitter. */
export function waitsForMachines(m: Machine, live: Live, submission: LedgerSubmission): boolean {
  const found = shortageOf(m, live, submission);
  if (found === null) return false;
  send(m, submission.submitter, "shortage", { submission: submission.id, ...found });
  return true;
}

/** At the submitter. */
export function onShortage(
  m: Machine,
  live: Live,
  { submission, ...lack }: codec.ShapeOf<typeof shortage>,
  signer: NodeId,
): Validity {
  const detail = m.details.get(submission);
  if (signer !== live.leader?.leader) return ignore("not-leading");
  if (detail === undefined || !m.outbox.has(submission)) return ignore("not-mine");
  const before = shortageMessage(m, detail.shortage);
  const { there, needed } = lack;
  noteShortage(detail, { ...lack, until: m.now + SERVES * lookAgainMs(m) });
  if (before?.there !== there || before.needed !== needed) {
    notify(m, { type: "submission-waits", submission, reason: shortageText(lack) });
  }
  return ACCEPT;
}

/** The most recent shortage report. */
export function shortageMessage(
  m: Machine,
  report: (Shortage & { readonly until: number }) | null | undefined,
): Shortage | null {
  return report === null || report === undefined || m.now >= report.until ? null : report;
}

export function shortageText({ there, needed, trusted }: Shortage): string {
  if (trusted === true)
    return "no trusted judge can be reached; the submission keeps its time and is judged when one is back";
  const here = there === 0 ? "none is there" : there === 1 ? "1 is there" : `${there} are there`;
  return `too few machines: it takes ${needed} others to judge it, and ${here}; it is judged as soon as there are enough`;
}

/** Why a submission without a receipt waits. */
export const LEADERLESS =
  "too few machines are answering; the submission is received as soon as enough of them are back";
