/** The steps around a rejudging that the organizer need not take: waiting before it, and applying it. */
import { delay } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { isJudgingOnOldTests } from "../../../protocol/ledger/administration/rejudging.ts";
import type { Rejudging } from "../../../protocol/ledger/administration/state.ts";
import type { Hash, Selection } from "../../../protocol/model/index.ts";
import { orderOf } from "../../../protocol/model/order-request.ts";
import { announceRejudging } from "./announcing.ts";
import { sendToLog } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";

const POLL_MS = 100;
/** The judges may be gone. A verdict that comes later is named among the results' caveats. */
const POLLS_MAX = 600;
/** Ten minutes without one result mean that no machine is judging. */
const RESULT_POLLS_MAX = 6000;

/** A rejudging selects only submissions with a verdict, so it would miss those that replaced tests are running on. */
export async function waitForOldTests(node: ServiceNode, selection: Selection): Promise<void> {
  for (let polls = 0; polls < POLLS_MAX; polls += 1) {
    const { live, now } = node.state;
    if (live === null || !isJudgingOnOldTests(live.ledger, selection, now)) return;
    await delay(POLL_MS, undefined, { ref: false });
  }
}

/**
 * Resolves once the rejudging has been ordered. It is applied later, even if the page is closed. If this node stops
 * first, the rejudging stays open, and the grades say so. @throws ApiError
 */
export async function rejudgeAndApply(node: ServiceNode, problem: string): Promise<Hash> {
  const selection = { submission: null, problem, language: null, verdict: null };
  await waitForOldTests(node, selection);
  const rejudging = await sendToLog(node, orderOf({ type: "rejudge", selection, reason: "the tests were replaced" }));
  const check = (): void => {
    const { requests, rejudgings } = node.state.live?.ledger.administration ?? {};
    const status = rejudgings?.get(rejudging)?.status;
    if (requests?.has(rejudging) !== true || status === "judging") return;
    unsubscribe();
    // Another organizer may apply or cancel it first.
    if (status === "judged")
      sendToLog(node, orderOf({ type: "rejudge-apply", rejudging }))
        .then(async () => await announceRejudging(node, rejudging))
        .catch(logFailure("apply a rejudging"));
  };
  const unsubscribe = node.subscribe(check);
  check();
  return rejudging;
}

/** Rejudges each submission and applies the results. None is left open, because that would block finalizing. */
export async function rejudgeEach(node: ServiceNode, submissions: readonly Hash[], reason: string): Promise<void> {
  const rejudgings: Hash[] = [];
  for (const submission of submissions) {
    const selection = { submission, problem: null, language: null, verdict: null };
    rejudgings.push(await sendToLog(node, orderOf({ type: "rejudge", selection, reason })));
  }
  let polls = 0;
  for (const rejudging of rejudgings) {
    const status = (): Rejudging["status"] =>
      node.state.live?.ledger.administration.rejudgings.get(rejudging)?.status ?? "judging";
    for (; status() === "judging" && polls < RESULT_POLLS_MAX; polls += 1)
      await delay(POLL_MS, undefined, { ref: false });
    if (status() === "judging") await sendToLog(node, orderOf({ type: "rejudge-cancel", rejudging }));
    else if (status() === "judged") {
      polls = 0;
      await sendToLog(node, orderOf({ type: "rejudge-apply", rejudging }));
    }
  }
}
