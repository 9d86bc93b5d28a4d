/**
 * Checks that each task of a block went to the cluster that the logged loads require (protocol.md §6.3, §9). A leader
 * builds a block only from the log before it, so every node with that log can check.
 */
import { type Block, type EntryOf, type LogEntry, rule, TRUSTED, type Verifier } from "../../model/index.ts";
import { hasFallback } from "../clusters/attendance.ts";
import { planAssigned } from "./scheduler.ts";
import { costOf, type Ledger } from "../state.ts";
import { keepsSecrets } from "../secrecy/judges.ts";
import { isDeclined, type Placed, type Placement, placementOf } from "./placement.ts";
import type { Choice } from "../submission.ts";

type Assignment = EntryOf<"assignment">;

export interface Favour {
  readonly entry: Assignment;
  /** The cluster that should have received the task, or undefined if the task should have waited. */
  readonly wanted: number | undefined;
}

/**
 * The block's assignments that do not follow from the preceding log. Call this before folding the block's entries.
 * @param choices receives the loads behind the other assignments
 */
export function biasedAssignments(
  ledger: Ledger,
  block: Block,
  verifier: Verifier,
  choices?: Map<LogEntry, Choice>,
): readonly Favour[] {
  const { scheduler } = ledger;
  const undo: (() => void)[] = [];
  const favours: Favour[] = [];
  const received = new Map<string, EntryOf<"receipt">>();
  for (const entry of block.entries) {
    if (entry.type === "receipt") received.set(entry.submission, entry);
    if (entry.type !== "assignment") continue;
    const known = ledger.pending.get(entry.submission) ?? received.get(entry.submission);
    // The entry is void in any case.
    if (known === undefined || entry.session !== scheduler.session) continue;
    const {
      cluster: wanted,
      solverCluster,
      jury,
      choice,
    } = requiredPlacement(ledger, entry, known, block.at, verifier);
    if (wanted !== entry.cluster || solverCluster !== entry.solverCluster) {
      favours.push({ entry, wanted });
      continue;
    }
    if (choice !== undefined) choices?.set(entry, choice);
    undo.push(planAssigned(scheduler, entry.submission, entry.cluster, costOf(ledger, known), jury));
  }
  for (const step of undo.reverse()) step();
  return favours;
}

export const requiredPlacement = rule(
  (ledger: Ledger, entry: Assignment, task: Placed, at: number, verifier: Verifier): Placement => {
    // A leader gains nothing by choosing the organizer's machines, so it may do that at any time.
    if (entry.cluster === TRUSTED && (hasFallback(ledger.basis.manifest) || keepsSecrets(ledger)))
      return { cluster: TRUSTED };
    const { abstentions } = entry;
    const pending = abstentions && ledger.pending.get(entry.submission);
    const declined =
      abstentions !== undefined && pending !== undefined && isDeclined(ledger, pending, abstentions, verifier);
    return placementOf(ledger, task, at, declined);
  },
);
