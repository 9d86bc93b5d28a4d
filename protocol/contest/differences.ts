/** How the official results differ from the independent scoreboard, as plain data and as English text. */
import { counted, type Hash, type NodeId } from "../model/index.ts";

export const DIFFERENCE_TEXTS = {
  duration: "the contest's length was changed",
  pause: "the contest was paused",
  withdrawn: "the problem was withdrawn",
  tests: "the tests were replaced",
  ignored: "a signed decision was left out",
  "extra-time": "extra time",
  window: "the start was moved or repeated",
  adjusted: "the total was adjusted",
  disqualified: "disqualified",
  "team-changed": "the name, division or eligibility was changed",
  "team-omitted": "left off the scoreboard",
  "team-added": "added to the scoreboard",
  total: "the total does not follow from the submissions",
  dismissed: "dismissed",
  omitted: "made in time, but does not count",
  counted: "counts although it was logged late or over a limit",
  moved: "counts at another time",
  verdict: "has another verdict",
  unjudged: "was not fully judged",
} as const;

/** What a difference rests on. */
export const BASIS_TEXTS = {
  rerun: "running the program again confirms it",
  "own-time": "the team's own signature confirms it",
  decision: "the jury's decision",
  stamp: "by the organizer's clock",
  correction: "judged again by the organizer's machine",
  unseen: "the results were signed without this part of the log",
  none: "no signed decision explains it",
  refuted: "running the program again disproves it",
} as const;

export type Basis = keyof typeof BASIS_TEXTS;
export type DifferenceStatus = "proved" | "decided" | "unexplained" | "false";

const STATUSES: Readonly<Record<Basis, DifferenceStatus>> = {
  rerun: "proved",
  "own-time": "proved",
  decision: "decided",
  stamp: "decided",
  correction: "decided",
  unseen: "decided",
  none: "unexplained",
  refuted: "false",
};

/** Null if the team has no rank. */
export interface RankChange {
  readonly before: number | null;
  readonly after: number | null;
}

export interface Difference {
  readonly type: keyof typeof DIFFERENCE_TEXTS;
  readonly basis: Basis;
  readonly signer: NodeId;
  /** The signed decision, which may explain many differences. */
  readonly decision?: Hash;
  readonly reason?: string;
  /** Absent if it concerns everyone, or the reader may not know the team. */
  readonly team?: NodeId;
  readonly displayName?: string;
  readonly submission?: Hash;
  /** The problem's label. */
  readonly problem?: string;
  /** For example `WA → AC` or `1:02:10 → 0:59:40`. */
  readonly change?: string;
  /** The team's rank on the independent scoreboard, and its official one. */
  readonly rank?: RankChange;
}

export interface DifferenceCounts {
  readonly decisions: number;
  /** The differences that are explained by something else than a decision. */
  readonly others: number;
  /** This includes the false ones. */
  readonly unexplained: number;
}

/** A submission that counts, or that the council received in time. */
export interface CheckedReceipt {
  readonly submission: Hash;
  readonly counts: boolean;
  /** Its official time. Absent if the log does not have it. */
  readonly at?: number;
}

/** What a node or a website tells one reader about the final results. */
export interface ResultCheck extends DifferenceCounts {
  /** The unexplained ones come first, and then the reader's own. */
  readonly differences: readonly Difference[];
  /** How many differences did not fit into the list. */
  readonly more: number;
  /** True while verdicts are frozen or encrypted. During a freeze, the list has no ranks and names no other team. */
  readonly isPartial: boolean;
  readonly receipts: readonly CheckedReceipt[];
}

export function statusOfDifference({ basis }: Pick<Difference, "basis">): DifferenceStatus {
  return STATUSES[basis];
}

export function isUnexplained({ basis }: Pick<Difference, "basis">): boolean {
  return basis === "none" || basis === "refuted";
}

export function countDifferences(differences: readonly Difference[]): DifferenceCounts {
  const decided = differences.filter(({ basis }) => basis === "decision");
  const unexplained = differences.filter(isUnexplained).length;
  return {
    decisions: new Set(decided.map(({ decision }) => decision)).size,
    others: differences.length - decided.length - unexplained,
    unexplained,
  };
}

export function rankChangeText({ before, after }: RankChange): string {
  return before === after ? `${before ?? "–"}` : `${before ?? "–"} → ${after ?? "–"}`;
}

/** For example "Ada, B, 3fa2c1d0". Empty if it concerns the whole contest. */
export function subjectText({ displayName, problem, submission }: Difference): string {
  return [displayName, problem, submission?.slice(0, 8)].filter(Boolean).join(", ");
}

/** It contains names and reasons, which the caller must escape. */
export function differenceText(difference: Difference): string {
  const { type, basis, change, reason, rank } = difference;
  const what = [subjectText(difference), DIFFERENCE_TEXTS[type]].filter(Boolean).join(": ");
  const parts = [
    change === undefined ? what : `${what} (${change})`,
    reason ? `${BASIS_TEXTS[basis]}: "${reason}"` : BASIS_TEXTS[basis],
  ];
  if (rank !== undefined)
    parts.push(
      rank.before === rank.after ? "same rank after all changes" : `rank ${rankChangeText(rank)} after all changes`,
    );
  return parts.join("; ");
}

/** The page has these sentences in each of its languages. */
export const CHECK_TEXTS = {
  checked: "Your machine checked the final results.",
  partial: "This leaves out frozen verdicts and decisions about other teams until they are revealed.",
  allCount: (total: number): string =>
    total === 1 ? "Your submission counts." : `All ${total} of your submissions count.`,
  uncounted: (missing: number): string => `${missing} of your submissions ${missing === 1 ? "does" : "do"} not count.`,
  decisions: (count: number): string => `The jury made ${counted(count, "decision")}.`,
  others: (count: number): string => `${counted(count, "change comes", "changes come")} from the organizer's machines.`,
  unexplained: (count: number): string => `${counted(count, "change has", "changes have")} no explanation.`,
};

export function checkText(check: ResultCheck, words = CHECK_TEXTS): string {
  const { receipts, decisions, others, unexplained, isPartial } = check;
  const missing = receipts.filter(({ counts }) => !counts).length;
  const sentences = [
    words.checked,
    unexplained > 0 && words.unexplained(unexplained),
    receipts.length > 0 && (missing > 0 ? words.uncounted(missing) : words.allCount(receipts.length)),
    decisions > 0 && words.decisions(decisions),
    others > 0 && words.others(others),
    isPartial && words.partial,
  ];
  return sentences.filter(Boolean).join(" ");
}

/** Whether the reader has a reason to look at the list. */
export function needsAttention({ unexplained, receipts, differences }: ResultCheck): boolean {
  return (
    unexplained > 0 || receipts.some(({ counts }) => !counts) || differences.some(({ basis }) => basis === "unseen")
  );
}
