/** Operations that let a contest outlive the organizer's machine. */
import * as v from "valibot";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { IfStopped } from "../../../protocol/model/if-stopped.ts";
import type { SecondPaths } from "../../../protocol/model/second-paths.ts";
import type { Precaution, Risk, SageMachine } from "../../../protocol/model/survival.ts";
import { BACKUP_KEY_OPERATIONS } from "./home.ts";
import { type Contracts, typed } from "./operation.ts";
import { nodeId, text } from "./schemas.ts";
import type { OrganizerView } from "../views/index.ts";
import type { Board } from "../../../protocol/contest/index.ts";

/** One of the organizer's machines. A standby is a second sage, which continues if the main one fails. */
export interface StandbyView extends SageMachine {
  readonly node: NodeId;
  /** A partner holds a seat of its own, so it cannot be removed. */
  readonly role: "main" | "standby" | "partner";
}

/** Where browsers can open the contest at another machine. */
export interface SpareAddresses {
  /** For those on this machine's network. */
  readonly nearby?: string;
  readonly outside?: string;
}

export interface StunView {
  /** The servers that the organizer has chosen, as `HOST:PORT`. */
  readonly chosen: readonly string[];
  /** Whether one of them was chosen in the page or with `dikast invite`, and so can be dropped without a restart. */
  readonly canStop?: true;
  /** Whether the link is public, and no STUN server can answer the browsers that open it. */
  readonly isMissing: boolean;
}

export interface StandbysReply {
  readonly type: "standbys";
  readonly machines: readonly StandbyView[];
  readonly risk: Risk | null;
  /** Whether this machine has the recovery key, which it needs to add or remove standbys. */
  readonly hasKey: boolean;
  /** How many connected machines hold the current data that the recovery key opens. */
  readonly copies: number;
  readonly precautions: readonly Precaution[];
  /** Those of the organizer's other machines that are ready. */
  readonly spare: SpareAddresses;
  readonly stun: StunView;
  /** Absent once the results are final. */
  readonly ifStopped?: IfStopped;
  /** How many passwords each of the organizer's machines holds. */
  readonly logins?: number;
  /** Absent while this machine has no guests. */
  readonly secondPaths?: SecondPaths;
  /** Whether there are other machines, which browsers could reach if the contest had a STUN server. */
  readonly needsStun?: boolean;
}

export interface InChargeReply {
  readonly type: "in-charge";
  /** The machines that can give admin commands. */
  readonly machines: readonly OrganizerView[];
  /** Set if this machine was one of them: whether it can take its seat back, or needs a new invite. */
  readonly former: "may-reclaim" | "removed" | null;
}

export const STANDBY_OPERATIONS = {
  standbys: {
    reply: typed<StandbysReply>(),
    allow: ["organizer"],
    when: "online",
    invalidatedBy: ["authority-passed", "network-changed", "judges-changed", "desk-changed"],
  },
  /** The machine that joins with this invite gets all of the organizer's rights. */
  "standby-invite": {
    reply: typed<{
      type: "standby-invite";
      invite: string;
      expiresAt: number;
      /** True if the standby will serve guests as this machine does. */
      hasGuests: boolean;
      /** True if this machine has a certificate, a proxy or one address for them, so the standby serves none. */
      limitsGuests: boolean;
      stun: StunView;
    }>(),
    allow: ["organizer"],
    when: "online",
  },
  /** `server` is `public`, `none`, or what `--stun` takes. Servers that a machine was started with stay. */
  "choose-stun": {
    request: v.object({ server: text(600) }),
    reply: typed<{ type: "stun" } & StunView>(),
    allow: ["organizer"],
    when: "online",
  },
  "remove-standby": { request: v.object({ node: nodeId }), allow: ["organizer"], when: "online" },
  "recovery-key": {
    reply: typed<{ type: "recovery-key"; key: string; name: string; isEarlier?: true }>(),
    allow: ["organizer"],
  },
  ...BACKUP_KEY_OPERATIONS,
  /** Makes the old key useless, and removes the organizer's other machines, which `removed` names. */
  "replace-recovery-key": {
    reply: typed<{ type: "recovery-key"; key: string; name: string; removed: readonly string[] }>(),
    allow: ["organizer"],
    when: "online",
  },
  /** The unfrozen scoreboard of a contest without secrets that has ended and has lost its organizer. */
  "unofficial-board": { reply: typed<{ type: "board"; board: Board }>(), allow: ["socket", "owner"] },
  "in-charge": { reply: typed<InChargeReply>(), allow: ["socket", "owner"] },
  /** Whether submissions would have to wait if this node stopped. */
  "is-last-judge": {
    reply: typed<{ type: "is-last-judge"; isLast: boolean; lateUnjudged?: number }>(),
    allow: ["socket", "owner"],
  },
  /** Connects this node to the machine that has replaced a lost sage. */
  connect: { request: v.object({ address: text(300) }), allow: ["socket", "owner"], when: "online" },
} satisfies Contracts;
