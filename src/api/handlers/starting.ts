/** Starts the contest, now or after a delay. */
import { orderOf } from "../../../protocol/model/order-request.ts";
import { utcText } from "../../../protocol/model/index.ts";
import { refused } from "../client/errors.ts";
import { askMachine, type MachineReply } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";

/** Registration closes about this long before the start anyway, so a shorter delay needs no schedule. */
const SOON_MS = 10_000;
const LEAD_MS = 5_000;

/** A later start is only scheduled, so that people can still register and the organizer can still move it. */
export async function startContest(
  context: { readonly node: ServiceNode },
  inMs: number | null,
): Promise<MachineReply<"opening"> & { readonly startsAt?: number }> {
  const { node } = context;
  const { hasLobby = false, startsAt: planned } = node.status();
  const isSoon = (inMs ?? 0) <= SOON_MS;
  if (!hasLobby && planned !== null && node.state.live === null) {
    const reason = `this contest starts automatically at ${utcText(planned)}; an earlier version of dikast created it, so its start cannot move`;
    throw refused({ type: "failed", code: "already-open", reason });
  }
  if (!hasLobby || (planned === null && isSoon))
    return await askMachine<"opening">(context, { type: "open-contest", inMs });
  const { registrations } = await askMachine<"registrations">(context, { type: "registrations" });
  if (isSoon && registrations.every(({ removed }) => removed))
    throw refused({ type: "failed", code: "nobody-registered", reason: "nobody has registered yet" });
  // The machine's clock has moved on by the time that it checks the command.
  const startsAt = Math.ceil((node.stateNow?.() ?? node.state).now + Math.max(inMs ?? LEAD_MS, 1_000));
  await askMachine<"ordered">(context, orderOf({ type: "schedule", startsAt }));
  return { type: "opening", startsAt };
}
