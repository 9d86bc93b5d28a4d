/** Records in memory when this node handled each of the most recent submissions. */
import type { Notice } from "../../../sessions/index.ts";
import type { Hash } from "../../../protocol/model/index.ts";

/**
 * sent: signed by its submitter · logged: this node has its receipt · began, ended: this node judged it · shown: this
 * node's board has the verdict.
 */
export const STEPS = ["sent", "logged", "began", "ended", "shown"] as const;

export interface Step {
  readonly what: (typeof STEPS)[number];
  /** Counts from 1. Zero for a step that belongs to no attempt. */
  readonly attempt: number;
  /** By the contest's clock. */
  readonly at: number;
}

const STEP_OF_NOTICE = {
  "evaluation-started": "began",
  "evaluation-finished": "ended",
  "verdict-settled": "shown",
} as const satisfies Partial<Record<Notice["type"], Step["what"]>>;

type OfAttempt = Extract<Notice, { readonly type: keyof typeof STEP_OF_NOTICE }>;

function isOfAttempt(notice: Notice): notice is OfAttempt {
  return Object.hasOwn(STEP_OF_NOTICE, notice.type);
}

const SUBMISSIONS_MAX = 2_000;
/** The maximum number of steps per submission. */
export const STEPS_MAX = 64;

export class StepBook {
  readonly #steps = new Map<Hash, Step[]>();

  /** `sentAt` is given for this node's own submissions. */
  record(notice: Notice, at: number, sentAt: (submission: Hash) => number | null): void {
    if (notice.type === "submission-accepted") {
      const sent = sentAt(notice.submission);
      if (sent !== null) this.#add(notice.submission, { what: "sent", attempt: 0, at: sent });
      this.#add(notice.submission, { what: "logged", attempt: 0, at });
    } else if (isOfAttempt(notice)) {
      this.#add(notice.submission, { what: STEP_OF_NOTICE[notice.type], attempt: notice.attempt, at });
    }
  }

  of(submission: Hash): readonly Step[] {
    return this.#steps.get(submission) ?? [];
  }

  #add(submission: Hash, step: Step): void {
    const known = this.#steps.get(submission);
    if (known !== undefined) {
      if (known.length < STEPS_MAX) known.push(step);
      return;
    }
    const [oldest] = this.#steps.keys();
    if (this.#steps.size >= SUBMISSIONS_MAX && oldest !== undefined) this.#steps.delete(oldest);
    this.#steps.set(submission, [step]);
  }
}
