/** Operations that let a contest outlive the organizer's machine. */
import * as v from "valibot";
import type { NodeId } from "../../model/index.ts";
import type { Risk, SageMachine } from "../../model/survival.ts";
import { type Contracts, typed } from "./operation.ts";
import { nodeId, text } from "./schemas.ts";

export interface StandbyView extends SageMachine {
  readonly node: NodeId;
  /** A partner holds a seat of its own, so it cannot be removed. */
  readonly role: "main" | "standby" | "partner";
}

export interface StandbysReply {
  readonly type: "standbys";
  readonly machines: readonly StandbyView[];
  readonly risk: Risk | null;
  /** Whether this machine has the recovery key, which it needs to add or remove standbys. */
  readonly hasKey: boolean;
  /** How many connected machines hold the current data that the recovery key opens. */
  readonly copies: number;
}

export const STANDBY_OPERATIONS = {
  standbys: {
    reply: typed<StandbysReply>(),
    allow: ["organizer"],
    when: "online",
    invalidatedBy: ["authority-passed", "network-changed", "judges-changed"],
  },
  /** The machine that joins with this invite gets all of the organizer's rights. */
  "standby-invite": {
    reply: typed<{ type: "standby-invite"; invite: string; expiresAt: number; hasGuests: boolean }>(),
    allow: ["organizer"],
    when: "online",
  },
  "remove-standby": { request: v.object({ node: nodeId }), allow: ["organizer"], when: "online" },
  "recovery-key": { reply: typed<{ type: "recovery-key"; key: string; name: string }>(), allow: ["organizer"] },
  /** Whether submissions would have to wait if this node stopped. */
  "is-last-judge": { reply: typed<{ type: "is-last-judge"; isLast: boolean }>(), allow: ["socket", "owner"] },
  /** Connects this node to the machine that has replaced a lost sage. */
  connect: { request: v.object({ address: text(300) }), allow: ["socket", "owner"], when: "online" },
} satisfies Contracts;
