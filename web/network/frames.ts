/** Turns a submission's events into the frames of its animation. The log is far too fast for the eye. */
import type { SignedResult, SubmissionStep } from "../../src/api/views/index.ts";
import type { Verdict } from "../../protocol/model/index.ts";

export interface Vote {
  readonly node: string;
  readonly verdict: Verdict;
  /** It was outvoted or corrected. */
  readonly isOverruled: boolean;
}

export interface Frame {
  /** Where the submission or its verdict is. */
  readonly place: "submitter" | "leader" | "cluster" | "corrector" | "log";
  readonly cluster: number | null;
  readonly verdict: Verdict | null;
  readonly votes: readonly Vote[];
  /** How long it lasts, in beats. */
  readonly beats: number;
}

/** More steps only add frames, so an animation can continue when they arrive. */
export function framesOf(steps: readonly SubmissionStep[]): readonly Frame[] {
  let last: Frame = { place: "submitter", cluster: null, verdict: null, votes: [], beats: 0.5 };
  const frames = [last];
  const add = (change: Partial<Frame>): void => void frames.push((last = { ...last, beats: 1, ...change }));
  const dissents = steps.flatMap((step) => (step.type === "outvoted" ? votesOf(step, true) : []));
  for (const step of steps) {
    switch (step.type) {
      case "received":
        add({ place: "leader" });
        break;
      case "assigned":
        add({ place: "cluster", cluster: step.cluster, verdict: null, votes: [], beats: 1.5 });
        break;
      case "judged":
        add({ place: "cluster", cluster: step.cluster, votes: [...votesOf(step, false), ...dissents] });
        add({ verdict: step.verdict });
        add({ place: "leader" });
        add({ place: "log" });
        break;
      case "outvoted":
        add({ beats: 4 });
        break;
      case "corrected":
        add({
          place: "corrector",
          verdict: step.verdict,
          votes: [...votesOf(step, false), ...votesOf(step.before, true)],
          beats: 2.5,
        });
        add({ place: "leader" });
        add({ place: "log", beats: 3 });
    }
  }
  return frames;
}

function votesOf({ signers, verdict }: SignedResult, isOverruled: boolean): readonly Vote[] {
  return signers.map((node) => ({ node, verdict, isOverruled }));
}
