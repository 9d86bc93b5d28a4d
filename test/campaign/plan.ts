/**
 * Draws a month as plain data. Each seed enables only a few kinds of steps, so that these meet often (swarm testing).
 * A step reads its numbers modulo what exists when its turn comes, so a plan stays valid if steps are left out.
 */
import { dice } from "../support/dice.ts";

/** With their weights. */
const WORK = {
  edit: 5,
  add: 1,
  remove: 1,
  reset: 1,
  import: 1,
  join: 1,
  ranges: 2,
  replace: 2,
  notice: 1,
  submit: 4,
  question: 1,
  mailing: 1,
  "mail-rate": 1,
};
const MISHAPS = {
  crash: 6,
  "power-cut": 1,
  split: 3,
  wait: 1,
  days: 1,
  meet: 1,
  restore: 1,
  move: 1,
  takeover: 1,
  stick: 1,
  "old-backup": 1,
  recover: 1,
  "wrong-clock": 1,
};
const ONLY_IN = { remove: "waiting", replace: "waiting", submit: "running", question: "running" };
const FIELDS = ["email", "seat", "room", "organization", "name"];
/** Each phase with its most steps, and the step that ends it. */
const PHASES = [
  ["waiting", 10, "start"],
  ["running", 10, "end"],
  ["ended", 2, "finalize"],
  ["final", 3, "next-round"],
];

/** These replace a machine, which costs as much as twenty other steps. */
const LOSSES = new Set(["restore", "move", "takeover", "stick", "old-backup", "recover"]);
const LOSSES_MAX = 2;

export function drawPlan(seed) {
  const { below, pick, shuffled } = dice(seed);
  const some = (weights, count) =>
    shuffled(Object.keys(weights).flatMap((kind) => Array(weights[kind]).fill(kind))).slice(0, count);
  const [work, mishaps] = [some(WORK, 3 + below(4)), some(MISHAPS, 2 + below(2))];
  if (mishaps.includes("crash")) mishaps.push("restart");
  const steps = [];
  const add = (kind) => steps.push({ kind, at: below(2), who: below(4), what: below(420) });
  const isPossible = (kind, phase) =>
    LOSSES.has(kind)
      ? steps.length >= 2 && steps.filter((each) => LOSSES.has(each.kind)).length < LOSSES_MAX
      : (ONLY_IN[kind] ?? phase) === phase;

  // Most months end early, because many short ones find more than a few long ones.
  const phases = pick([1, 1, 2, 2, 2, 4, 5, 6, 10]);
  for (let index = 0; index < phases; index += 1) {
    const [phase, stepsMax, ending] = PHASES[index % PHASES.length];
    for (let left = stepsMax - below(stepsMax >> 1); left > 0; left -= 1)
      add(pick((below(3) === 0 ? mishaps : work).filter((kind) => isPossible(kind, phase))) ?? "edit");
    if (index < phases - 1) add(ending);
  }
  const list = pick(["roster", "roster", "club", "class"]);
  return { seed, list, hasStandby: below(6) > 0, fields: shuffled(FIELDS).slice(0, 1 + below(3)), steps };
}
