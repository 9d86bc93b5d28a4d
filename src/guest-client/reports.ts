/** Keeps the test results and compiler messages that a guest was shown, because the next host may not have them. */
import type { SubmissionView } from "../../sessions/index.ts";
import type { GuestMemory } from "./memory.ts";

const NAME = "dikast/guest-reports";
/** For all contests together. Most of a browser's storage must stay free for drafts and waiting submissions. */
const CHARACTERS_MAX = 400_000;

interface Report extends Pick<SubmissionView, "tests" | "compileLog"> {
  /** The submission and its attempt. */
  readonly id: string;
  /** The time of the submission. The oldest are dropped first. */
  readonly at: number;
}

/** Stores the reports in the guest's own views, and fills in those that are missing. */
export function withReports(memory: GuestMemory, own: string, views: readonly SubmissionView[]): SubmissionView[] {
  const stored = memory.parsed(NAME);
  const reports = new Map((Array.isArray(stored) ? (stored as Report[]) : []).map((each) => [each.id, each]));
  const count = reports.size;
  const filled = views.map((view) => {
    const { submission, attempt, submitter, verdict, tests, compileLog, receivedAt } = view;
    // While a rejudging is open, the attempt and the report may not belong together.
    if (submitter !== own || verdict === null || view.rejudging) return view;
    const id = `${submission}/${attempt}`;
    if (compileLog !== null) {
      if (!reports.has(id)) reports.set(id, { id, at: receivedAt ?? 0, tests, compileLog });
      return view;
    }
    const report = reports.get(id);
    return report === undefined ? view : { ...view, tests: report.tests, compileLog: report.compileLog };
  });
  if (reports.size === count) return filled;
  let size = 0;
  const newest = [...reports.values()].sort((a, b) => b.at - a.at);
  memory.write(NAME, JSON.stringify(newest.filter((each) => (size += JSON.stringify(each).length) <= CHARACTERS_MAX)));
  return filled;
}
