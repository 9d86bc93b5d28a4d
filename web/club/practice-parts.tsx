/** What a member's pages for practice share with the organizer's. */
import { useRef } from "preact/hooks";
import type { PracticeAttempt, PracticeState } from "../../src/api/views/index.ts";
import { GUEST_CONTEST } from "../base.ts";
import { type Tone, VerdictBadge } from "../parts/verdict.tsx";
import { trainingTexts } from "../texts/en/training.ts";

export const STATE_TONES: Readonly<Record<PracticeState, Tone>> = {
  solved: "good",
  upsolved: "pending",
  waiting: "quiet",
  tried: "bad",
};

export function StateBadge({ state }: { readonly state: PracticeState }) {
  return <span class={`verdict tone-${STATE_TONES[state]}`}>{trainingTexts().states[state]}</span>;
}

export function AttemptBadge({ attempt }: { readonly attempt: PracticeAttempt }) {
  const words = trainingTexts();
  const { verdict, isSolved, failedTest } = attempt;
  const onTest = failedTest === undefined ? undefined : words.onTest(failedTest);
  return <VerdictBadge verdict={verdict} more={verdict !== "AC" ? onTest : isSolved ? undefined : words.partial} />;
}

export function SeenNote() {
  const words = trainingTexts();
  return (
    <p class="muted">
      {words.seen} {GUEST_CONTEST === undefined && words.seenOnNode}
    </p>
  );
}

/** The last reply stays while the next one loads, so that a search field keeps its place and its focus. */
export function useLatest<T>(value: T | null): T | null {
  const latest = useRef(value);
  return (latest.current = value ?? latest.current);
}

interface PagerProps {
  readonly label: string;
  readonly offset: number;
  readonly size: number;
  readonly count: number;
  readonly onMove: (offset: number) => void;
}

export function Pager({ label, offset, size, count, onMove }: PagerProps) {
  const words = trainingTexts();
  const moves = [
    [words.previous, offset - size],
    [words.next, offset + size],
  ] as const;
  return (
    <div class="sheet-head" role="group" aria-label={label}>
      <span class="muted">{label}</span>
      {(count > size || offset > 0) &&
        moves.map(([text, to]) => (
          <button
            key={text}
            type="button"
            class="button compact"
            disabled={to < 0 || to >= count}
            onClick={() => onMove(to)}
          >
            {text}
          </button>
        ))}
    </div>
  );
}
