/** What a node believes and holds back while the facts of a losing branch are on their way into the log. */
import type { Council } from "../../protocol/ledger/attestation.ts";
import type { Live, Machine } from "../state.ts";
import { hasFact } from "../../protocol/ledger/facts/state.ts";
import { decisionIn } from "../../protocol/result/reading.ts";

/** A merge takes a few round trips. After this long, the sage has probably gone. */
const MERGE_WAIT_MIN_MS = 10_000;
const MERGE_WAIT_DEAD_PERIODS = 4;

function mergeWaitMs(m: Machine): number {
  return Math.max(MERGE_WAIT_MIN_MS, MERGE_WAIT_DEAD_PERIODS * m.timing.deadMs);
}

/**
 * This sage believes the times of a losing branch. A council that only that branch had may have attested submissions
 * which never got a receipt there, and the log cannot verify that proof. For a short time, the sage therefore does.
 * A member that has left the branch remembers its councils too, so that it knows which proofs to show to the sage.
 */
export function believeCouncils(m: Machine, { forks }: Live, councils: readonly Council[]): void {
  forks.droppedCouncils = { until: m.now + mergeWaitMs(m), councils };
}

export function believedCouncils(m: Machine, { forks: { droppedCouncils } }: Live): readonly Council[] {
  return droppedCouncils !== null && m.now < droppedCouncils.until ? droppedCouncils.councils : [];
}

/** Whether this node has seen a freeze that the log lacks. A submission that it sent now might not be encrypted. */
export function isBeingMerged({ requests }: Machine, { ledger }: Live): boolean {
  for (const [id, { message, clearance }] of requests) {
    const type =
      clearance?.type === "forced" && !hasFact(ledger.facts, id) ? decisionIn(message)?.action.type : undefined;
    if (type === "freeze" || type === "extend") return true;
  }
  return false;
}
