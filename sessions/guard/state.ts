import type { GuardedStep } from "../../src/model/doubts.ts";
import type { BodyOf, Instant, NodeId } from "../../src/model/index.ts";
import type { AdminCommand } from "../administration/commands.ts";

export interface Guard {
  /** The latest report of each organizer's machine or member that was asked. */
  readonly reports: Map<NodeId, BodyOf<"sync-report">>;
  /** People's commands that wait for reports, by request. They are not signed yet. */
  readonly waiting: Map<string, WaitingStep>;
  /** When this machine became one of the organizer's by its own appointment. Null for every other node. */
  appointedAt: number | null;
  /** True from such an appointment until earlier machines have confirmed the log. */
  mayBeBehind: boolean;
  /** True while the final tests are due and this machine leaves the decision to a person. */
  withholdsFinalTests: boolean;
}

export interface WaitingStep {
  readonly step: GuardedStep;
  readonly command: AdminCommand;
  readonly since: Instant;
  /** Counted in timer ticks, because the clock may be corrected meanwhile. */
  waitedMs: number;
}

export function newGuard(): Guard {
  return { reports: new Map(), waiting: new Map(), appointedAt: null, mayBeBehind: false, withholdsFinalTests: false };
}
