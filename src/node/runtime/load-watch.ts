/** Tells the organizer when the line or the judges fall behind, and what would help. */
import type { ParticipantState } from "../../../sessions/index.ts";

const POLL_INTERVAL_MS = 5_000;
/** The warning must not flicker between two bursts. */
const STAYS_SLOW_MS = 60_000;
/** A few submissions that wait this long may be slow programs. So many are a queue. */
const BACKLOG = { waitMs: 60_000, submissions: 10 };

const WARNINGS = {
  pages:
    "Your upload is full, so pages and scoreboards are slow. Submissions go first. Stop other uploads, or serve guests from a second machine on another connection.",
  peers:
    "Your upload is full, so other machines get their messages late. Stop other uploads, or ask some contestants to join with --internet, so that they share the relaying.",
  judges:
    "The judges are falling behind, and verdicts take over a minute. Submissions keep their time. Raise --slots if cores are idle, or add a machine with the judges' invite.",
};

export interface LoadChanged {
  readonly type: "load-changed";
  readonly warnings: readonly string[];
}

function areJudgesBehind({ live, now }: ParticipantState): boolean {
  if (live === null) return false;
  const { pending, submissions, administration } = live.ledger;
  let late = 0;
  for (const id of pending.keys()) {
    // Rejudging runs in the background, and its submissions are old by nature.
    if (administration.waiting.has(id) || administration.inWork.has(id)) continue;
    if (now - (submissions.get(id)?.at ?? now) >= BACKLOG.waitMs) late += 1;
    if (late === BACKLOG.submissions) return true;
  }
  return false;
}

export class LoadWatch {
  warnings: readonly string[] = [];
  #slowPagesMs = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  /** `organizerState` returns null unless this machine organizes the contest. */
  start(organizerState: () => ParticipantState | null, onChanged: (notice: LoadChanged) => void): void {
    const look = (): void => {
      const state = organizerState();
      const warnings: string[] = [];
      if (performance.now() - this.#slowPagesMs < STAYS_SLOW_MS) warnings.push(WARNINGS.pages);
      if (state?.line.isSlow === true) warnings.push(WARNINGS.peers);
      if (state !== null && areJudgesBehind(state)) warnings.push(WARNINGS.judges);
      if (warnings.join() === this.warnings.join()) return;
      this.warnings = warnings;
      onChanged({ type: "load-changed", warnings });
    };
    this.#timer = setInterval(look, POLL_INTERVAL_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** Call this while guests' pages or scoreboards wait long for the line. */
  noteSlowPages(): void {
    this.#slowPagesMs = performance.now();
  }
}
