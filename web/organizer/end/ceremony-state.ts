/**
 * The ceremony's progress is stored in the browser, so it survives a reload and a second window shows the same step.
 * The stages depend only on the standings and the medals, so a step number is enough.
 */
import { computed } from "@preact/signals";
import {
  awardsOf,
  boardOf,
  type Ceremony,
  ceremonyOf,
  elapsedMs,
  firstStage,
  instantOf,
  type Medals,
  nextStage,
  type ScoringRules,
  type Stage,
} from "../../../protocol/contest/index.ts";
import { contestNow, status } from "../../state/contest.ts";
import { stored } from "../../state/settings.ts";
import { type KnownStandings, standings } from "../../state/standings.ts";

export interface Progress {
  /** The contest id. Progress from another contest is ignored. */
  readonly contest: string;
  readonly isShown: boolean;
  readonly step: number;
  readonly medals: Medals;
  readonly withFirst: boolean;
}

const saved = stored<Progress | null>("ceremony", null, isProgress);

function isProgress(value: unknown): value is Progress | null {
  if (value === null) return true;
  const { contest, step, medals } = (value ?? {}) as Partial<Progress>;
  const counts = [step, medals?.gold, medals?.silver, medals?.bronze];
  return typeof contest === "string" && counts.every((each) => Number.isSafeInteger(each) && (each ?? -1) >= 0);
}

/** Null if this contest's ceremony was never started in this browser. */
export const progress = computed(() => (saved.value?.contest === status.value?.contest ? saved.value : null));

export function begin(chosen: Pick<Progress, "medals" | "withFirst" | "step">): void {
  const contest = status.peek()?.contest;
  if (contest !== undefined) saved.value = { ...chosen, contest, isShown: true };
}

export function changeProgress(change: Partial<Pick<Progress, "step" | "isShown">>): void {
  if (saved.value !== null) saved.value = { ...saved.value, ...change };
}

/** A rehearsal before the freeze hides everything after this fraction of the elapsed time. */
const REHEARSED = 0.8;

function hiddenFrom({ fold: { rules }, hiddenFrom: from }: KnownStandings): number | null {
  return from ?? (rules.freezeMs === null ? null : plannedFreeze(rules, rules.freezeMs));
}

/** Lets the ceremony run even after the scoreboard was unfrozen. */
function plannedFreeze(rules: ScoringRules, freezeMs: number): number | null {
  const elapsed = Math.min(elapsedMs(rules, contestNow()), rules.durationMs);
  const frozenAt = Math.max(0, rules.durationMs - freezeMs);
  return instantOf(rules, elapsed > frozenAt ? frozenAt : Math.max(0, elapsed) * REHEARSED);
}

export const hasFreeze = computed(() => standings.value === null || hiddenFrom(standings.value) !== null);

/** Caches the stages, so that stepping back is instant. */
export class Stages {
  readonly ceremony: Ceremony;
  readonly #known: Stage[];

  constructor(known: KnownStandings, { medals, withFirst }: Pick<Progress, "medals" | "withFirst">) {
    // Bypasses the cached scoreboard that other views use.
    const board = (from: number | null) => boardOf({ ...known.fold, shown: undefined }, from);
    const whole = board(null);
    this.ceremony = ceremonyOf(board(hiddenFrom(known)), whole, awardsOf(whole, medals, withFirst));
    this.#known = [firstStage(this.ceremony)];
  }

  /** Returns the last stage if `step` is beyond it. */
  at(step: number): Stage {
    for (;;) {
      const last = this.#known.at(-1) as Stage;
      const next = this.#known.length > step ? null : nextStage(this.ceremony, last);
      if (next === null) return this.#known[step] ?? last;
      this.#known.push(next);
    }
  }
}
