/** Plays a plan in a world of its own, and shrinks one that fails. */
import { openWorld } from "../support/world/index.ts";
import { meet } from "./check.ts";
import { Failure, Month, Refusal } from "./month.ts";
import { FAULT_STEPS, LOSS_STEPS } from "./steps/machines.ts";
import { MAIL_STEPS } from "./steps/mail.ts";
import { PEOPLE_STEPS } from "./steps/people.ts";
import { openFirstRound, PHASE_STEPS, ROUND_STEPS } from "./steps/rounds.ts";

const STEPS = { ...PEOPLE_STEPS, ...ROUND_STEPS, ...PHASE_STEPS, ...MAIL_STEPS, ...FAULT_STEPS, ...LOSS_STEPS };
/** If one of these is refused halfway, the month cannot continue. */
const NEVER_REFUSED = { ...PHASE_STEPS, ...FAULT_STEPS, ...LOSS_STEPS };

/** Returns `failure` or not, the `story`, and the `outcomes` of the steps, such as `edit` or `edit: DIKAST_CUT_OFF`. */
export async function play(plan, { onLine, onFailure } = {}) {
  const world = await openWorld(undefined, { seed: plan.seed });
  const [story, outcomes] = [[], []];
  const month = new Month(world, plan, onLine ?? ((line) => story.push(line)));
  try {
    await openFirstRound(month);
    for (const step of plan.steps) {
      month.noteContact();
      const outcome = await take(month, step);
      if (outcome !== "skipped") outcomes.push(outcome ?? step.kind);
    }
    await meet(month, month.rounds);
    return { story, outcomes };
  } catch (error) {
    await onFailure?.(world);
    return { failure: asFailure(error), story, outcomes };
  } finally {
    await world.close();
  }
}

async function take(month, step) {
  try {
    return await STEPS[step.kind](month, step);
  } catch (error) {
    if (!(error instanceof Refusal) || step.kind in NEVER_REFUSED) throw error;
    month.say(`refused: ${error.message}`);
    return `${step.kind}: ${error.code}`;
  }
}

function asFailure(error) {
  if (error instanceof Failure) return error;
  return error instanceof Refusal
    ? new Failure(`refused ${error.code}`, error.message)
    : new Failure("error", error.stack);
}

/** Leaves out ever shorter runs of steps, for as long as the same kind of failure remains. */
export async function shrink(failing, failed, run, runsMax) {
  let [plan, result, runs] = [failing, failed, 0];
  const adopt = async (change) => {
    runs += 1;
    const tried = runs > runsMax ? {} : await run({ ...plan, ...change });
    if (tried.failure?.kind !== failed.failure.kind) return;
    [plan, result] = [{ ...plan, ...change }, tried];
  };
  for (let length = plan.steps.length >> 1 || 1; length >= 1; length >>= 1)
    for (let end = plan.steps.length; end > 0; end -= length)
      await adopt({ steps: plan.steps.filter((_, index) => index < end - length || index >= end) });
  if (plan.hasStandby) await adopt({ hasStandby: false });
  if (plan.list !== "roster") await adopt({ list: "roster" });
  return { plan, result };
}

export function reportOf(plan, { failure, story }) {
  const ending = failure === undefined ? [] : [`${failure.kind}: ${failure.message}`];
  return [`seed ${plan.seed}, with a ${plan.list}`, ...story, ...ending].join("\n");
}
