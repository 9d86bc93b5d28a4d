/** A node's state about guests and their hosts. */
import type { Instant, NodeId, SignedMessage } from "../../src/model/index.ts";
import type { Fact } from "../../src/model/messages/merge.ts";

export interface Guests {
  /** The addresses where guests open this node's page. Empty if it serves no guests. */
  pages: readonly string[];
  /** The other nodes that serve guests. */
  readonly hosts: Map<NodeId, GuestHost>;
  /** The admissions of guests who registered here, until the log or the member list has them. */
  readonly admissions: Map<NodeId, SignedMessage>;
  /** Commands that wait for a sage's answer, by guest. */
  readonly registering: Map<NodeId, string>;
  /** At a sage: what browsers have given back, until it is merged. */
  readonly returned: Map<string, Fact>;
  /** Sages are asked in turn. */
  attempt: number;
}

export interface GuestHost {
  readonly pages: readonly string[];
  /** The host's own clock reading. A newer message replaces an older one. */
  readonly at: number;
  readonly heardAt: Instant;
}

export function newGuests(): Guests {
  return {
    pages: [],
    hosts: new Map(),
    admissions: new Map(),
    registering: new Map(),
    returned: new Map(),
    attempt: 0,
  };
}
