/** Holds a check of the results against what the team itself has kept. A node and a guest's browser both do that. */
import type { Hash } from "../model/index.ts";
import type { CheckedReceipt, ResultCheck } from "./differences.ts";

/** A stamp can move a submission by this much. */
const SHIFT_MS_MAX = 5000;

export interface OwnSubmission {
  readonly submission: Hash;
  /** The problem's label. */
  readonly problem: string;
  readonly signedAt: number;
  /** `vouched` means that the organizer has signed a receipt which says that it was in time. */
  readonly state: "undelivered" | "refused" | "logged" | "vouched";
}

interface Kept {
  readonly submission: Hash;
  readonly problem: string;
  readonly sentAt: number | null;
  readonly refusal: string | null;
}

export type ProblemLabels = readonly { readonly id: string; readonly label: string }[];

/** For a submission that waits in an outbox. */
export function ownSubmissionOf({ submission, problem, sentAt, refusal }: Kept, labels: ProblemLabels): OwnSubmission {
  return {
    submission,
    problem: labels.find(({ id }) => id === problem)?.label ?? problem,
    signedAt: sentAt ?? Number.POSITIVE_INFINITY,
    state: refusal === null ? "undelivered" : "refused",
  };
}

/** Adds the submissions from before the team's end that the check lacks, and the delays that it does not mention. */
export function withOwnWork(check: ResultCheck, signed: readonly OwnSubmission[]): ResultCheck {
  const receipts = new Map(check.receipts.map((each) => [each.submission, each]));
  for (const own of signed) {
    const receipt = accountFor(own, receipts.get(own.submission), check.endsAt);
    if (receipt !== undefined) receipts.set(own.submission, receipt);
  }
  return { ...check, receipts: [...receipts.values()] };
}

function accountFor(
  { submission, problem, signedAt, state }: OwnSubmission,
  known: CheckedReceipt | undefined,
  endsAt: number | undefined,
): CheckedReceipt | undefined {
  if (known === undefined) {
    // A host of 0.8.0 does not say when the team's time ended.
    const wasInTime = state === "vouched" || (endsAt !== undefined && signedAt < endsAt);
    if (!wasInTime) return undefined;
    const cause = state === "logged" || state === "vouched" ? "omitted" : state;
    return { submission, problem, counts: false, cause };
  }
  if (!known.counts || known.cause !== undefined) return known;
  const lateMs = (known.at ?? signedAt) - signedAt;
  return lateMs > SHIFT_MS_MAX ? { ...known, problem, cause: "delayed", lateMs } : known;
}
