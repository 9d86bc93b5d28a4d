/** How many verdicts a majority of contestants vouches for, and where it has found another result. */
import type { Hash, NodeId } from "./ids.ts";
import type { Verdict } from "./verdict.ts";
import { counted } from "./words.ts";

export interface MajorityCounts {
  /** The verdicts on the scoreboard, without the jury's rulings and those of erased teams. */
  readonly verdicts: number;
  /** Those that a cluster's majority has given, or has rerun with the same result. */
  readonly confirmed: number;
  /** Those that it has rerun with another result. */
  readonly differing: number;
  /** Those on which its members disagree, so that neither side has a majority. */
  readonly split: number;
  /** The first of those that differ or are split. */
  readonly differences: readonly RerunDifference[];
  /** Whose machines form the clusters. */
  readonly judges: "contestants" | "jurors";
  /** Why the other verdicts have not been rerun. Absent if there are none. */
  readonly rest?: "running" | "secret" | "withheld" | "too-few";
}

export interface RerunResult {
  readonly verdict: Verdict;
  readonly scoreMicros: number;
}

export interface RerunDifference {
  readonly submission: Hash;
  readonly attempt: number;
  readonly team: NodeId;
  readonly displayName: string;
  readonly problem: string;
  /** What the organizer's machine signed, and what `by` found. They are equal if only other figures differ. */
  readonly judged: RerunResult;
  readonly found: RerunResult;
  readonly by: readonly NodeId[];
  /** How many members found what was judged. It is 0 unless the vote is split. */
  readonly agreeing: number;
  /** False if they measure time, or have another version of the sandbox. Honest machines can differ then. */
  readonly isExact: boolean;
}

const REST_TEXTS: Readonly<Record<NonNullable<MajorityCounts["rest"]>, string>> = {
  running: "the rest are rerun while enough of their nodes are online",
  secret: "the rest are rerun once the tests are published",
  withheld: "the rest cannot be rerun, because the tests are not published",
  "too-few": "too few of their nodes are online to rerun the rest",
};

/** False where no cluster has run anything or will, as in a class that works in browsers. */
export function hasMajority(counts: MajorityCounts): boolean {
  return counts.confirmed + counts.differing + counts.split > 0 || expectsReruns(counts);
}

/** Whether the counts will still change if the nodes stay online. */
export function expectsReruns(counts: MajorityCounts | undefined): boolean {
  return counts?.rest === "running" || counts?.rest === "secret";
}

export function majorityText({ verdicts, confirmed, differing, split, judges, rest }: MajorityCounts): string {
  return [
    `${confirmed} of ${counted(verdicts, "verdict")} confirmed by a majority of ${judges}`,
    ...(differing === 0 ? [] : [`${differing} ${differing === 1 ? "differs" : "differ"}`]),
    ...(split === 0 ? [] : [counted(split, "split vote")]),
    ...(rest === undefined ? [] : [REST_TEXTS[rest]]),
  ].join("; ");
}

/** The two results as a reader compares them. The scores are left out if the verdicts differ. */
export function resultsOf({ judged, found }: RerunDifference): readonly [judged: string, found: string] {
  const hasScores = judged.verdict === found.verdict && judged.scoreMicros !== found.scoreMicros;
  const textOf = ({ verdict, scoreMicros }: RerunResult): string =>
    hasScores ? `${verdict} (${scoreMicros / 1_000_000})` : verdict;
  return [textOf(judged), textOf(found)];
}

/** One line for each difference. The names are as the teams chose them. */
export function differenceTexts({ differences, differing, split }: MajorityCounts): readonly string[] {
  const lines = differences.map((difference) => {
    const { submission, displayName, problem, by, agreeing, isExact } = difference;
    const [judged, found] = resultsOf(difference);
    const other = judged === found ? "other test results" : found;
    const doubt = isExact ? "" : " on sandboxes that can differ";
    const who = agreeing === 0 ? "the majority" : `${by.length} of ${by.length + agreeing} reruns`;
    return `${submission.slice(0, 8)} (${displayName}, ${problem}): judged ${judged}, but ${who} found ${other}${doubt}`;
  });
  const more = differing + split - lines.length;
  return more > 0 ? [...lines, `and ${more} more`] : lines;
}
