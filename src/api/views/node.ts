import type { NodeId } from "../../../protocol/model/index.ts";
import type { MandateStatus } from "../../../sessions/index.ts";

/** Describes a node and its judge. */
export interface NodeInfo {
  readonly type: "node";
  readonly node: string;
  readonly role: string;
  /** The name that this node registers with. */
  readonly displayName?: string;
  /** Absent unless its owner has named one. */
  readonly region?: string;
  /** Expected judging time that it has given to others, and that its submissions have used. Absent if none. */
  readonly work?: { readonly givenMs: number; readonly usedMs: number };
  /** Whether this node judges and votes for the team that has signed in on it. Absent if none has. */
  readonly teamSeat?: MandateStatus;
  readonly contest: string;
  readonly pid: number;
  readonly version: string;
  readonly dataDirectory: string;
  readonly addresses: readonly string[];
  /** Null unless the node is a sage. */
  readonly invite: string | null;
  /** What each problem is worth. Null if the contest gives no points or is not known yet. */
  readonly points:
    | readonly {
        readonly id: string;
        readonly pointsMicros: number;
        /** The score of a full solution. Null if scores are points. */
        readonly fullScoreMicros: number | null;
        readonly worstScoreMicros?: number;
        /** A submission's score is then its average value, and its points depend on the other teams. */
        readonly optimization?: "max" | "min";
        /** With `score_mode: last`: which program counts. */
        readonly last?: "submitted" | "compiled";
      }[]
    | null;
  /** A node judges only if its profile (64 hex digits) equals the contest's. */
  readonly judge: {
    /** wasm, docker or fake. */
    readonly sandbox: string;
    readonly profile: string;
    /** Null until the contest is known. */
    readonly contestProfile: string | null;
    readonly costPerVirtualMs: number;
    /** Set at a sage that judges when too few other machines can. */
    readonly isFallback?: true;
  };
  /** The number of problems that this node has decrypted. */
  readonly problemsOpen: number;
  /** Present if the contest is of an earlier protocol, and so is open only for reading. */
  readonly isEarlier?: true;
  /** Null unless disk space is low. */
  readonly diskWarning: string | null;
  /** Present if a host is unplugged, or a contestant has stopped judging because the battery is low. */
  readonly batteryWarning?: string;
  /** Says that the line or the judges are falling behind, and what would help. */
  readonly loadWarnings?: readonly string[];
  /** Says who has to upgrade. `loadWarnings` has it too. */
  readonly versionWarning?: string;
  /** Absent unless stored data was found damaged. */
  readonly damage?: DamageView;
  readonly counters: unknown;
}

/** A node that serves guests. */
export interface GuestHost {
  readonly node: NodeId;
  readonly name: string;
  /** URLs such as `http://192.168.1.7:8080`, best first. */
  readonly addresses: readonly string[];
}

export interface DamageView {
  /** True while a part of the log or a bundle is missing. */
  readonly isRepairing: boolean;
  /** One sentence for each damaged file. */
  readonly findings: readonly string[];
  /** What the log lacks, and what to do if no reachable machine has it. */
  readonly missing: string | null;
  readonly advice: string | null;
  /** The folder with the damaged files. */
  readonly keptIn: string;
}
