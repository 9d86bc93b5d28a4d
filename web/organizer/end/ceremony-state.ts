/**
 * The ceremony's place is kept in the browser: it goes on after a reload, and a second window on the projector shows the same step.
 * Its stages follow from the standings and the medals alone, so that a number says where it is.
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
} from "../../../src/contest/index.ts";
import { contestNow, status } from "../../state/contest.ts";
import { stored } from "../../state/settings.ts";
import { type KnownStandings, standings } from "../../state/standings.ts";

export interface Progress {
  /** Its id: another contest begins anew. */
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

/** State of this contest's ceremony; null: it was never begun here. */
export const progress = computed(() => (saved.value?.contest === status.value?.contest ? saved.value : null));

export function begin(chosen: Pick<Progress, "medals" | "withFirst" | "step">): void {
  const contest = status.peek()?.contest;
  if (contest !== undefined) saved.value = { ...chosen, contest, isShown: true };
}

export function changeProgress(change: Partial<Pick<Progress, "step" | "isShown">>): void {
  if (saved.value !== null) saved.value = { ...saved.value, ...change };
}

/** The ceremony of a contest that still runs, for a rehearsal: the last part of what has been is hidden. */
const REHEARSED = 0.8;

function hiddenFrom({ fold: { rules }, hiddenFrom: from }: KnownStandings): number | null {
  return from ?? (rules.freezeMs === null ? null : plannedFreeze(rules, rules.freezeMs));
}

/** Where the freeze was lifted, the ceremony can be held all the same. */
function plannedFreeze(rules: ScoringRules, freezeMs: number): number | null {
  const elapsed = Math.min(elapsedMs(rules, contestNow()), rules.durationMs);
  const frozenAt = Math.max(0, rules.durationMs - freezeMs);
  return instantOf(rules, elapsed > frozenAt ? frozenAt : Math.max(0, elapsed) * REHEARSED);
}

export const hasFreeze = computed(() => standings.value === null || hiddenFrom(standings.value) !== null);

/** Every stage so far is remembered: the way back costs nothing. */
export class Stages {
  readonly ceremony: Ceremony;
  readonly #known: Stage[];

  constructor(known: KnownStandings, { medals, withFirst }: Pick<Progress, "medals" | "withFirst">) {
    // Boards of their own: the page's other views keep theirs.
    const board = (from: number | null) => boardOf({ ...known.fold, shown: undefined }, from);
    const whole = board(null);
    this.ceremony = ceremonyOf(board(hiddenFrom(known)), whole, awardsOf(whole, medals, withFirst));
    this.#known = [firstStage(this.ceremony)];
  }

  /** The last one where there are not so many. */
  at(step: number): Stage {
    for (;;) {
      const last = this.#known.at(-1) as Stage;
      const next = this.#known.length > step ? null : nextStage(this.ceremony, last);
      if (next === null) return this.#known[step] ?? last;
      this.#known.push(next);
    }
  }
}
