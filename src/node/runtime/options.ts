/** What a node is started with, and what it reports. */
import type {
  SignedMessage,
  ContestId,
  EvaluationOutcome,
  EvaluationRequest,
  NodeId,
} from "../../../protocol/model/index.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import type { NodeRole, ParticipantConfig } from "../../../sessions/index.ts";
import type { Settings } from "../config/index.ts";
import type { DriverCounters } from "../driver/index.ts";
import type { NetworkCounters, Budget, PortReach, SharedPorts } from "../network/index.ts";
import type { OrganizedContest } from "../organizer/index.ts";
import type { Store } from "../store/index.ts";
import type { Logger } from "./logging.ts";
import type { OtherRounds } from "./other-rounds.ts";
import type { Hardware } from "./slots.ts";

export interface NodeOptions {
  readonly settings: Settings;
  readonly secretKey: Uint8Array;
  readonly store: Store;
  readonly logger: Logger;
  readonly contest: ContestId;
  readonly role: NodeRole;
  readonly token: string | null;
  readonly sages: readonly { readonly id: NodeId; readonly addresses: readonly string[] }[];
  /** With the role `sage`. */
  readonly organized?: OrganizedContest;
  /** If the manifest has no start time, a sage opens the contest when this many nodes are registered. */
  readonly openAtRegistered?: number | null;
  readonly leadMs?: number;
  /** Opens the stored contest for reading. The node joins no network, and signs nothing that leaves it. */
  readonly isReadOnly?: boolean;
  /** Overrides the protocol's timers, so that benchmarks can run a node faster. */
  readonly timing?: ParticipantConfig["timing"];
  /** For tests: replaces this machine's cores and memory. */
  readonly hardware?: Hardware | undefined;
  /** The ports that it shares with the other contests of its process. */
  readonly ports?: SharedPorts | undefined;
  readonly otherRounds?: OtherRounds | undefined;
  /** Whether other networks reach it through those ports. */
  readonly reach?: () => PortReach;
  /** The upload budget that it shares with them. */
  readonly budget?: Budget | undefined;
  readonly sandbox: () => Promise<Sandbox>;
  /** For tests and measurements: sees every message that arrives, directly or by gossip. */
  readonly onMessage?: (message: SignedMessage) => void;
  /** For the demo and tests: replaces each result before the node signs it, which makes the node a liar. */
  readonly alterOutcome?: (
    request: EvaluationRequest,
    outcome: EvaluationOutcome,
  ) => EvaluationOutcome | Promise<EvaluationOutcome>;
  /** Called on an internal error or a disk failure. The process must then exit. */
  readonly onFatal: (error: unknown) => void;
}

/** A notice of the machines or of the node itself, as logs, the API and the demo see it. */
export interface NodeNotice {
  readonly type: string;
}
export type NoticeListener = (notice: NodeNotice) => void;

export interface NodeCounters {
  readonly network: NetworkCounters;
  readonly driver: DriverCounters;
}
