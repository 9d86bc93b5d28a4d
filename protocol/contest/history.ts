/** A submission as a contestant's history lists it, which must be readable while its contest is closed. */
import type { Language, Verdict } from "../model/index.ts";
import { isFull, pointsOf } from "./cell.ts";

export interface PastSubmission {
  readonly submission: string;
  readonly problem: string;
  readonly label: string;
  readonly problemName: string;
  readonly language: Language;
  readonly at: number;
  readonly verdict: Verdict | null;
  readonly isPractice: boolean;
  /** It has passed the samples, and the hidden tests have not run. */
  readonly awaitsTests?: true;
  /** Only for a partial solution. `ofMicros` is null if the problem has no maximum. */
  readonly partial?: { readonly pointsMicros: number; readonly ofMicros: number | null };
}

interface Submitted extends Pick<PastSubmission, "submission" | "problem" | "language" | "verdict"> {
  readonly sentAt: number | null;
  readonly receivedAt: number | null;
  readonly scoreMicros: number | null;
  readonly practice: boolean;
}

type Worth = Parameters<typeof pointsOf>[0] & { readonly id: string; readonly optimization?: unknown };

/** `points` is null in a contest without points. */
export function pastSubmissionOf(
  { submission, problem, language, sentAt, receivedAt, verdict, scoreMicros, practice }: Submitted,
  problems: readonly { readonly id: string; readonly label: string; readonly name: string }[],
  points: readonly Worth[] | null,
  secrecy?: { readonly samplesOnly?: true; readonly pretests: readonly string[] },
): PastSubmission {
  const { label = "", name: problemName = problem } = problems.find(({ id }) => id === problem) ?? {};
  const at = receivedAt ?? sentAt ?? 0;
  const past = { submission, problem, label, problemName, language, at, verdict, isPractice: practice };
  if (verdict === "AC" && secrecy?.samplesOnly === true && secrecy.pretests.includes(problem))
    return { ...past, awaitsTests: true };
  const worth = points?.find(({ id }) => id === problem);
  if (worth === undefined || verdict === null || scoreMicros === null) return past;
  // The points of an optimization problem depend on the other teams.
  const { optimization, ...scale } = worth;
  if (optimization !== undefined || isFull({ type: "ioi" }, scale, { verdict, scoreMicros })) return past;
  const pointsMicros = pointsOf(scale, { verdict, scoreMicros });
  if (verdict !== "AC" && pointsMicros === 0) return past;
  return { ...past, partial: { pointsMicros, ofMicros: scale.fullScoreMicros === null ? null : scale.pointsMicros } };
}
