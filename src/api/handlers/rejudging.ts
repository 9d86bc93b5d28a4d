/** Rejudges a problem and applies the new verdicts, without a second step by the organizer. */
import type { Hash } from "../../model/index.ts";
import { orderOf } from "../../model/order-request.ts";
import { sendToLog } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";

/**
 * Resolves once the rejudging has been ordered. It is applied later, even if the page is closed. If this node stops
 * first, the rejudging stays open, and the grades say so. @throws ApiError
 */
export async function rejudgeAndApply(node: ServiceNode, problem: string): Promise<Hash> {
  const selection = { submission: null, problem, language: null, verdict: null };
  const rejudging = await sendToLog(node, orderOf({ type: "rejudge", selection, reason: "the tests were replaced" }));
  const check = (): void => {
    const { requests, rejudgings } = node.state.live?.ledger.administration ?? {};
    const status = rejudgings?.get(rejudging)?.status;
    if (requests?.has(rejudging) !== true || status === "judging") return;
    unsubscribe();
    // Another organizer may apply or cancel it first.
    if (status === "judged") sendToLog(node, orderOf({ type: "rejudge-apply", rejudging })).catch(() => undefined);
  };
  const unsubscribe = node.subscribe(check);
  check();
  return rejudging;
}
