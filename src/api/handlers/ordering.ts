/** Sends an organizer's command, with the waits before it and the warnings after it. */
import { type AdminCommand, blockersAt, blockerText, settlingCommands } from "../../../sessions/index.ts";
import { withOvertime } from "../../../protocol/contest/index.ts";
import type { SettledType } from "../../../protocol/model/blocker-types.ts";
import type { Overruling } from "../../../protocol/model/doubts.ts";
import { orderOf } from "../../../protocol/model/order-request.ts";
import { ApiError } from "../client/errors.ts";
import { afterConfirmations, afterMissedRejudgings, despiteStoppedJudge, waitForWarmUp } from "./finalizing.ts";
import { awaitImminentEnd } from "./grades.ts";
import { withMachineNames } from "./guarded.ts";
import { askMachine, type MachineReply, startedContest } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";
import { releaseFinalTests } from "./open-items/final-tests.ts";
import { waitForOldTests } from "./rejudging.ts";
import { assertRevisable, finalizationWarnings } from "./results-review.ts";

export interface Caller {
  readonly node: ServiceNode;
  readonly signal: AbortSignal;
}

/** @throws ApiError */
export async function giveOrder(
  context: Caller,
  command: AdminCommand,
  decision: Overruling,
): Promise<MachineReply<"ordered"> & { warning?: string }> {
  const { node } = context;
  if (command.type === "rejudge") await waitForOldTests(node, command.selection);
  if (command.type === "finalize") {
    assertRevisable(node);
    await awaitImminentEnd(node, context.signal, withOvertime);
  }
  await releaseFinalTests(context, command);
  await waitForWarmUp(context, command);
  const ordered = despiteStoppedJudge(node, command, async (attempt) => {
    const order = { ...orderOf(attempt), ...decision };
    const send = async () => await askMachine<"ordered">(context, order);
    return await afterMissedRejudgings(node, attempt, async () => await afterConfirmations(context, send));
  });
  const reply: Awaited<typeof ordered> & { warning?: string } = await withMachineNames(node, ordered);
  const warnings = command.type === "finalize" ? await finalizationWarnings(node) : [];
  if (warnings.length === 0) return reply;
  return { ...reply, warning: [reply.warning ?? [], warnings].flat().join("\n") };
}

/** Removes one kind of thing that blocks finalizing. @throws ApiError */
export async function settle(context: Caller, kind: SettledType, decision: Overruling): Promise<void> {
  const state = context.node.stateNow();
  if (state.live === null) throw new ApiError("DIKAST_NOT_STARTED", "the contest has not started");
  const blocker = blockersAt(state, state.live).find(({ type }) => type === kind);
  if (blocker === undefined)
    throw new ApiError("DIKAST_CANNOT_SETTLE", "there is nothing of that kind to settle now; see `dikast decide`");
  if (!blocker.canSettle)
    throw new ApiError(
      "DIKAST_CANNOT_SETTLE",
      `a contest from before dikast 0.5.0 cannot skip this: ${blockerText(blocker)}`,
    );
  for (const command of settlingCommands(state, state.live, blocker)) {
    try {
      await withMachineNames(context.node, askMachine(context, { ...orderOf(command), ...decision }));
    } catch (error) {
      // Once one problem's final tests have begun, the organizer's machines start the others automatically.
      if (command.type !== "final-tests" || context.signal.aborted || awaitsFinalTests(context, command.problem))
        throw error;
    }
  }
}

function awaitsFinalTests({ node }: Caller, problem: string): boolean {
  const { state } = node;
  return blockersAt(state, startedContest(state)).some(
    ({ type, ids }) => type === "final-tests-due" && ids.includes(problem),
  );
}
