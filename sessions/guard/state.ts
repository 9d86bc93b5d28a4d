import type { GuardedStep } from "../../protocol/model/doubts.ts";
import type { BodyOf, Instant, NodeId } from "../../protocol/model/index.ts";
import type { AdminCommand } from "../administration/commands.ts";

export interface Guard {
  /** The latest report of each organizer's machine or member that was asked. */
  readonly reports: Map<NodeId, BodyOf<"sync-report">>;
  /** The organizer's machines that have stopped after the end. */
  readonly signOffs: Map<NodeId, BodyOf<"sign-off">>;
  /** People's commands that wait for reports, by request. They are not signed yet. */
  readonly waiting: Map<string, WaitingStep>;
  /** The changes of machines after which witnesses have confirmed this log, by `gapId`. */
  readonly closedGaps: Set<string>;
  /** When this machine continued from a copy or after a loss of data. Null once witnesses have confirmed its log. */
  copiedAt: number | null;
  /** True while the final tests are due and this machine leaves the decision to a person. */
  withholdsFinalTests: boolean;
}

export interface WaitingStep {
  readonly step: GuardedStep;
  readonly command: AdminCommand;
  /** The reasons that a person has accepted. */
  readonly despite: readonly string[] | undefined;
  readonly since: Instant;
  /** Counted in timer ticks, because the clock may be corrected meanwhile. */
  waitedMs: number;
  /** It was let through although there were doubts. */
  readonly hasDoubts?: true;
}

export function newGuard(): Guard {
  return {
    reports: new Map(),
    signOffs: new Map(),
    waiting: new Map(),
    closedGaps: new Set(),
    copiedAt: null,
    withholdsFinalTests: false,
  };
}

/** No final tests are due now. If they have to wait later, the organizer is told again. */
export function stopWithholdingFinalTests(guard: Guard): void {
  guard.withholdsFinalTests = false;
}
