/** The interface of an invariant checker: it observes the run, and throws when its invariant is violated. */
import type { Notice } from "../../sessions/index.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { Effect, Event, SignedMessage } from "../../protocol/model/index.ts";
import type { ContestWorld } from "../contest/contest-world.ts";
import type { History } from "../results/history.ts";
import type { Host } from "../world/host.ts";
import type { CommittedLog } from "./committed-log.ts";
import type { Excuse } from "./exemptions.ts";
import type { FoldedLog } from "./folded-log.ts";
import type { SeenMaps } from "./seen-maps.ts";
import type { CommittedBlock, LogModel } from "./log-model.ts";

/** An invariant is violated. */
export class Violation extends Error {
  override readonly name = "Violation";
  readonly code = "DIKAST_VIOLATION";
  /** Stable name of the invariant, to tell failures apart while shrinking. */
  readonly invariant: string;

  constructor(invariantName: string, what: string) {
    super(`${invariantName}: ${what}`);
    this.invariant = invariantName;
  }
}

export interface Checker {
  /** Stable name; the number is protocol.md's. */
  readonly name: string;
  /**
   * The message kinds that it checks, or all if absent. `sent` gets no others, and `stepped` skips steps that neither
   * involve one nor emit a notice, because most steps are heartbeats.
   */
  readonly kinds?: readonly string[];
  /**
   * It does not assume a single log, so one instance sees the blocks and nodes of every branch, and must not use
   * `model` or `folded`. Every other checker is made once for each branch.
   */
  readonly survivesForks?: boolean;
  /** Describes what it is still waiting for. A run does not end before that has happened, or its time is up. */
  readonly awaited?: () => string | undefined;
  /** After every step of every node, before its effects are carried out. */
  readonly stepped?: (host: Host, event: Event, effects: readonly Effect[]) => void;
  /** A message leaves its node, after any liar changed it. */
  readonly sent?: (host: Host, message: SignedMessage) => void;
  /** A new branch is shown the earlier notices, so `host.incarnation` may be later than the notice's `incarnation`. */
  readonly noticed?: (host: Host, notice: Notice, incarnation?: number) => void;
  /** Gets the ledger of the block's branch, before the block is applied to it. */
  readonly folding?: (committed: CommittedBlock, before: Ledger) => void;
  /** Gets the same ledger afterwards. */
  readonly committed?: (committed: CommittedBlock, after: Ledger) => void;
  /** Called periodically and at the end, for checks that are too expensive for every step. */
  readonly checkpoint?: () => void;
  /** Called when everything should have settled. */
  readonly settled?: () => void;
}

export interface CheckerContext {
  readonly contest: ContestWorld;
  /** What the people really did. */
  readonly history: History;
  /** The model of this branch of the log. It sees each block before the checkers do. */
  readonly model: LogModel;
  readonly folded: FoldedLog;
  readonly log: CommittedLog;
  readonly maps: SeenMaps;
  /**
   * Whether a node runs unmodified code, only once, and has never lost its disk. The guarantees cover only these nodes.
   */
  readonly isHonest: (node: number) => boolean;
  /** Dishonest nodes that have signed two contradictory statements. */
  readonly contradicted: Set<number>;
  /** The first index at which honest nodes committed different blocks, and whether a council was replaced. */
  readonly fork: { index: number | null; hasRecovery: boolean };
  /** Returns `applies`. If that is true, the run reports that it needed this exemption or premise. */
  readonly excuses: (excuse: Excuse, applies: boolean) => boolean;
}

export type CheckerMaker = (context: CheckerContext) => Checker;
