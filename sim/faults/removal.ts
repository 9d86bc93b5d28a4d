/** The organizer takes the authority from one of two machines, which keeps running (administration.md, "Removal"). */
import { signKeyReplacement, signStandby } from "../../sage/index.ts";
import type { ParticipantState } from "../../sessions/index.ts";
import { encodeBody, type Event, type Signer, signMessage } from "../../protocol/model/index.ts";
import type { IdealKeys } from "../crypto/ideal.ts";
import type { Host } from "../world/host.ts";
import type { Interceptor } from "../world/machine.ts";
import { factsToAccept } from "../../sessions/index.ts";

export interface PlannedRemoval {
  readonly atMs: number;
  /** Either machine can replace the recovery key, and the laptop can also remove its standby. */
  readonly type: "remove-standby" | "replace-key";
  readonly by: number;
  readonly removed: number;
  /** A thief has the removed machine, and makes it ignore its removal. */
  readonly isStolen?: boolean;
}

/** Whether this event would tell a node of a removal. */
export function tellsOfAuthority(event: Event): boolean {
  return event.type === "message-received" && ["authority", "authorities"].includes(event.message.kind);
}

export const THIEF: Interceptor = { name: "thief", inbound: (event) => (tellsOfAuthority(event) ? undefined : event) };

/** Just below the first recovery key. */
const NEW_RECOVERY_KEY = 999_998;

/** Returns false, and does nothing, unless the machine has the log and knows that both are the organizer's. */
export function signRemoval(
  { type, removed }: PlannedRemoval,
  host: Host,
  state: ParticipantState,
  keys: IdealKeys,
  key: Signer,
): boolean {
  const {
    contest,
    now,
    live,
    joining: { seats },
  } = state;
  const other = keys.signer(removed).id;
  if (live === null || seats === null || !seats.isHolder(other) || !seats.isHolder(host.id)) return false;
  const appointment = {
    key,
    contest,
    seats,
    seat: keys.signer(0).id,
    addresses: [],
    now,
    head: live.chain.committed.head,
    accepts: factsToAccept(state),
  };
  const message =
    type === "remove-standby"
      ? signStandby({ ...appointment, to: other }, false)
      : signKeyReplacement({ ...appointment, to: host.id }, keys.signer(NEW_RECOVERY_KEY).id);
  const body = encodeBody("authorities", { messages: [message] });
  host.receive(host.id, "direct", signMessage(keys.signer(host.index), contest, "authorities", body));
  return true;
}
