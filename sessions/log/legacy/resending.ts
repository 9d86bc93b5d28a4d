/**
 * Before protocol 4 the log cannot take a command at its original time. The sage sends the dropped commands again, and
 * makes up for those whose meaning depended on their time.
 */
import { elapsedMs } from "../../../protocol/contest/index.ts";
import { openOrder } from "../../../protocol/ledger/administration/orders.ts";
import type { SignedFact } from "../../../protocol/model/messages/merge.ts";
import { requestIdOf } from "../../../protocol/model/index.ts";
import { signAdminCommand, submitRequest } from "../../administration/requests.ts";
import type { Live, Machine } from "../../state.ts";

/** A command that ends the contest now must still be valid when it is logged. */
const END_SLACK_MS = 10_000;

/** @param isOwn whether this node was on the branch. Only then does it sign anything new, so that happens once. */
export function resendCommands(m: Machine, live: Live, facts: readonly SignedFact[], isOwn: boolean): void {
  const { timeline } = live.ledger.administration;
  let { durationMs } = timeline;
  const actions = facts.map(({ message }) => openOrder(message)?.action);
  for (const [place, { message, at }] of facts.entries()) {
    const action = actions[place];
    const isSigner = isOwn && message.signer === m.self;
    const resume = facts.find((_, later) => later > place && actions[later]?.type === "resume");
    const leftMs = durationMs - elapsedMs(timeline, m.now + END_SLACK_MS);
    let byMs: number | undefined;
    if (action?.type === "pause" && resume !== undefined) byMs = resume.at - at;
    else if (action?.type === "extend" && action.byMs < -leftMs) byMs = Math.min(0, -leftMs);
    durationMs += byMs ?? (action?.type === "extend" ? action.byMs : 0);
    if (isSigner && byMs !== undefined && byMs !== 0) submitRequest(m, signAdminCommand(m, { type: "extend", byMs }));
    const endsOldPause = action?.type === "resume" && actions.slice(0, place).some((each) => each?.type === "pause");
    if (byMs === undefined && !endsOldPause && !m.requests.has(requestIdOf(message)))
      submitRequest(m, message, undefined, true);
  }
}
