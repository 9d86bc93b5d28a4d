/** Carries out the organizer's answer to open items. */
import Mutex from "p-mutex";
import { validateAdminCommand } from "../../../../protocol/ledger/administration/orders.ts";
import type { Overruling } from "../../../../protocol/model/doubts.ts";
import { orderOf } from "../../../../protocol/model/order-request.ts";
import { isEarlierNode } from "../../../node/config/index.ts";
import { ApiError, malformed } from "../../client/errors.ts";
import { type Answer, phraseText, type Preview, withParts } from "../../views/index.ts";
import { announceRejudging } from "../announcing.ts";
import { pointsAt } from "../grades.ts";
import { askMachine, assertComplete, assertOnline, sendToLog, startedContest } from "../machine.ts";
import { setMark } from "../marks.ts";
import type { ServiceNode } from "../node-info.ts";
import { type Caller, issueCommand, settle } from "../ordering.ts";
import { answerOutages } from "../outages.ts";
import { writeOffVisits } from "../presence.ts";
import { rejudgeAndApply } from "../rejudging.ts";
import { keepOldVerdicts } from "../corrections.ts";
import { blockingAmong, isForced } from "./holding-results.ts";
import { close } from "./closed.ts";
import { settleEdit } from "./edits.ts";
import {
  DESK_STEPS,
  type Item,
  idOf,
  needsLog,
  type Plan,
  publicIdOf,
  type Situation,
  type Snapshot,
  type Step,
  decisionsIn,
  previewOf,
} from "../../views/open/index.ts";
import { mayFinalizeAgain } from "../result-check.ts";
import { openItemsAt, situationWithMailAt } from "./list.ts";
import { openWork } from "../../../../protocol/ledger/administration/blockers.ts";

const locks = new WeakMap<ServiceNode, Mutex>();

export interface Particulars {
  /** Limits the answer to these teams. */
  readonly teams?: readonly string[] | undefined;
  /** What the organizer has typed, for an answer that needs it. */
  readonly input?: string | undefined;
}

function planOf(item: Item, answer: Answer, teams: Particulars["teams"]): Plan {
  const [plan, text] = [item[answer], phraseText(item.text)];
  if (plan === undefined) {
    const remedy = item.isWaiting === true ? "It only needs waiting." : item.advice && phraseText(item.advice);
    throw new ApiError("DIKAST_CANNOT_SETTLE", `there is nothing to ${answer} here: ${text}. ${remedy ?? ""}`.trim());
  }
  if (teams === undefined) return plan;
  const wanted = new Set(teams);
  const chosen = item.teams?.filter((team) => wanted.has(team)) ?? [];
  if (item.planFor === undefined || chosen.length < wanted.size)
    throw new ApiError("DIKAST_CANNOT_SETTLE", `this cannot be answered for those teams alone: ${text}`);
  return item.planFor(chosen);
}

function stepsFor(
  situation: Snapshot | Situation,
  ids: readonly string[],
  answer: Answer,
  { teams, input = "" }: Particulars,
): readonly Step[] {
  const items = new Map(withParts(decisionsIn(situation)).map((item) => [publicIdOf(situation, item), item]));
  const covered = new Set(ids.flatMap((id) => items.get(id)?.parts ?? []));
  const steps = [...new Set(ids)].flatMap((id): readonly Step[] => {
    const item = items.get(id);
    if (item === undefined)
      throw new ApiError("DIKAST_NOT_FOUND", "that item has changed or is no longer open; look at the list again");
    if (covered.has(item)) return [];
    const plan = planOf(item, answer, teams);
    if (plan.input !== undefined) {
      if (input.trim() === "") throw malformed(`this answer needs its ${plan.input.type}`);
      const further = plan.input.stepsOf(input.trim());
      if ("fault" in further) throw malformed(further.fault);
      return [...plan.steps, ...further];
    }
    if (input !== "") throw malformed(`this takes no text or points: ${phraseText(item.text)}`);
    return plan.steps.length === 0 ? [{ type: "close", subjects: [idOf(item)] }] : plan.steps;
  });
  // A draft and late work may both raise one cell, and the higher mark has to be the one that stays.
  return steps.toSorted((a, b) => pointsOf(a) - pointsOf(b));
}

function pointsOf(step: Step): number {
  // An item is closed last, so that it stays open if its mark is refused.
  if (step.type === "close") return Number.MAX_SAFE_INTEGER;
  return step.type === "mark" && step.decision?.type === "mark" ? step.decision.points : 0;
}

/** @throws ApiError */
export async function previewAnswer(
  node: ServiceNode,
  ids: readonly string[],
  answer: Answer,
  particulars: Particulars = {},
): Promise<Preview> {
  const situation = await situationWithMailAt(node);
  const steps = stepsFor(situation, ids, answer, particulars);
  if (isEarlierNode(node) && needsLog({ steps })) assertOnline(node);
  return ("ledger" in situation && previewOf(situation, steps)) || { changes: [], more: 0, needsJudging: false };
}

/** @throws ApiError */
export async function answerItems(
  { node, signal }: Caller,
  ids: readonly string[],
  answer: Answer,
  { teams, input, ...overruling }: Overruling & Particulars = {},
): Promise<void> {
  assertComplete(node);
  const lock = locks.get(node) ?? new Mutex();
  locks.set(node, lock);
  // Two presses at once must not both find the item open.
  const steps = await lock.withLock(async () => {
    const planned = stepsFor(await situationWithMailAt(node), ids, answer, { teams, input });
    if (planned.some(({ type }) => !DESK_STEPS.has(type))) assertOnline(node);
    for (const step of planned) await take({ node, signal }, step, overruling);
    return planned;
  });
  if (!steps.some(({ type }) => type === "finalize-again")) return;
  const isBlocked = !isForced(overruling) && blockingAmong(node, await openItemsAt(node)).length > 0;
  const { state } = node;
  const live = startedContest(state);
  // An accepted submission may lack its verdict, or more may be open. The list then offers to finalize afterwards.
  const canWait = steps.length > 1 && (isBlocked || openWork(live.ledger, state.now).length > 0);
  if (!canWait && (await mayFinalizeAgain(live.ledger)))
    await issueCommand({ node, signal }, { type: "finalize" }, overruling);
}

async function take(caller: Caller, step: Step, overruling: Overruling): Promise<unknown> {
  const { node } = caller;
  switch (step.type) {
    case "order": {
      const { command } = step;
      if (command.type === "unfreeze" || command.type === "publish-keys")
        return await issueCommand(caller, command, overruling);
      const { state } = node;
      // An earlier step may have accepted the same claim, or used up the team's last attempt.
      const fault =
        command.type === "accept-time" && validateAdminCommand(startedContest(state).ledger, command, state.now);
      if (fault === "not-earlier" || fault === "too-many") return undefined;
      await sendToLog(node, orderOf(command));
      if (command.type === "rejudge-cancel") await keepOldVerdicts(node, command.rejudging);
      return command.type === "rejudge-apply" ? await announceRejudging(node, command.rejudging) : undefined;
    }
    case "mark":
      return await setMark(node, await pointsAt(node), step);
    case "close":
      return await close(node, step.subjects);
    case "settle-edit":
      return await settleEdit(node, step);
    case "settle":
      return await settle(caller, step.blocker, overruling);
    case "decide-held":
      await askMachine(caller, step);
      return undefined;
    case "answer-outages":
      return await answerOutages(node, step.answer);
    case "stop-waiting":
      await writeOffVisits(node, step.teams);
      return await close(node, step.teams);
    case "rejudge":
      return await rejudgeAndApply(node, step.problem);
    case "trust-clock":
      return await askMachine(caller, step);
    case "mail":
      return await node.organizing.mail.answerFailures(step.failures, step.action);
    case "finalize-again":
      return undefined;
  }
}
