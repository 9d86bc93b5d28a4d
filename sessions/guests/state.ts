/** A node's state about guests and their hosts. */
import type { BodyOf, Hash, Instant, NodeId, SignedMessage } from "../../protocol/model/index.ts";
import type { MerkleLog } from "../../protocol/model/merkle-log.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";

export interface Guests {
  /** The addresses where guests open this node's page. Empty if it serves no guests. */
  pages: readonly string[];
  /** The other nodes that serve guests. */
  readonly hosts: Map<NodeId, GuestHost>;
  /** Whether this node takes channels from browsers. */
  isCarrying: boolean;
  /** The other nodes that do. See `carrying.ts`. */
  readonly carriers: Map<NodeId, Omit<GuestHost, "pages">>;
  /** The test results that this node has recently sent to guests, oldest first. See `hosts.ts`. */
  readonly sentDetails: SentDetail[];
  /** When this host last asked each judge to leave out the reports' padding. See `trimming.ts`. */
  readonly askedToTrim: Map<NodeId, Instant>;
  /** When each sage last asked this judge. */
  readonly trimsFor: Map<NodeId, Instant>;
  /** The admissions of guests who registered here, until the log or the member list has them. */
  readonly admissions: Map<NodeId, SignedMessage>;
  /** Commands that wait for a sage's answer, by guest. */
  readonly registering: Map<NodeId, string>;
  /** Sages are asked in turn. */
  attempt: number;
  checkpoints: Checkpoints | null;
}

/** See `checkpoints.ts`. */
export interface Checkpoints {
  readonly ledger: Ledger;
  readonly tree: MerkleLog;
  /** The leaf of each submission's last verdict. */
  readonly places: Map<Hash, number>;
  /** Each sage's largest checkpoint that matches the tree. */
  readonly signed: Map<NodeId, { readonly size: number; readonly message: SignedMessage }>;
  askedAt: number;
}

export interface GuestHost {
  readonly pages: readonly string[];
  /** The host's own clock reading. A newer message replaces an older one. */
  readonly at: number;
  readonly heardAt: Instant;
}

export interface SentDetail {
  readonly detail: BodyOf<"detail">;
  readonly bytes: number;
  readonly at: Instant;
  /** The hosts that it was sent to. */
  readonly hosts: Set<NodeId>;
}

export function newGuests(): Guests {
  return {
    pages: [],
    hosts: new Map(),
    isCarrying: false,
    carriers: new Map(),
    sentDetails: [],
    askedToTrim: new Map(),
    trimsFor: new Map(),
    admissions: new Map(),
    registering: new Map(),
    attempt: 0,
    checkpoints: null,
  };
}
