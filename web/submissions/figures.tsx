/** A submission's time, running time and memory, none of which claims to be more exact than it is. */
import type { SubmissionView } from "../../sessions/index.ts";
import { formatBytesBound, formatMsBound } from "../../protocol/model/format.ts";
import { bytes, milliseconds } from "../parts/quantity.ts";
import { ContestTime, wallTime } from "../parts/time.tsx";
import { status, virtualMs } from "../state/contest.ts";
import { locale } from "../texts/index.ts";

/** The time that counts. Until someone has confirmed it, there is none. */
export function SubmittedAt({ submission }: { readonly submission: SubmissionView }) {
  const at = submission.receivedAt ?? submission.attestedAt;
  // Visitors practise years after a contest, and a practice set has no start at all.
  if (import.meta.site && submission.practice && at !== undefined) return <>{wallTime(at)}</>;
  return at === undefined ? <>–</> : <ContestTime at={at} />;
}

/** With secret tests, judges round both up to a tenth of the limit. Null if the program did not run. */
export function usageOf({ costMax, memoryBytesMax, local }: SubmissionView): readonly [string, string] | null {
  if (costMax === null || costMax === 0) return null;
  const level = status.value?.secrecy?.level;
  return local !== true && (level === "solvers" || level === "organizers")
    ? [formatMsBound(virtualMs(costMax), locale()), formatBytesBound(memoryBytesMax ?? 0, locale())]
    : [milliseconds(virtualMs(costMax)), bytes(memoryBytesMax ?? 0)];
}
